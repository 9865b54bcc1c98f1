package upload

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node"
)

// ErrProgram refuses a file that a double click would run.
var ErrProgram = node.Errorf(node.Invalid,
	"Tệp này là một chương trình chứ không phải giấy tờ, nên không đính kèm được. Đừng mở tệp này.",
	"this file is a program, not a document, and can't be attached; don't open it")

// programEndings are those that Windows or Linux runs or installs.
var programEndings = strings.Fields(`
	.appimage .application .appref-ms .appx .bat .chm .cmd .com .cpl .deb .desktop .diagcab .dll .exe .gadget .hta .inf
	.jar .jnlp .js .jse .lnk .msc .msi .msix .msp .pif .ps1 .psm1 .py .pyw .reg .scf .scr .sh .url .vb .vbe .vbs .ws
	.wsc .wsf .wsh .xll`)

// CheckName returns the name under which a new file is kept, or ErrProgram.
func CheckName(name string) (string, error) {
	name = visibleName(name)
	if isProgram(name) {
		return "", ErrProgram
	}
	return name, nil
}

// SafeName returns the name under which a stored file is shown and saved. A program gets an ending that nothing runs.
func SafeName(name string) string {
	name = visibleName(name)
	if isProgram(name) {
		return name + ".blocked"
	}
	return name
}

// visibleName removes what would make a name look other than it is: invisible characters, among them those that reverse
// the direction of text, and the final dots and spaces that Windows ignores.
func visibleName(name string) string {
	name = strings.Map(func(r rune) rune {
		switch {
		case unicode.In(r, unicode.Cf, unicode.Cc):
			return -1
		case strings.ContainsRune(`/\:`, r):
			return '-'
		}
		return r
	}, name)
	name = strings.Join(strings.Fields(name), " ")
	return cmp.Or(strings.TrimRight(name, ". "), "tệp")
}

func isProgram(name string) bool {
	return slices.Contains(programEndings, strings.ToLower(path.Ext(name)))
}
