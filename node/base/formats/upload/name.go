package upload

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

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

// maxNameBytes is what a file's hash, size and type leave of a set's element (crdt.MaxElem). A Vietnamese letter takes
// up to three bytes.
const maxNameBytes = 175

// keptEndBytes is how much of a long name's end is kept. It has the file's ending, and often tells annexes apart.
const keptEndBytes = 40

// CheckName returns the name under which a new file is kept, or ErrProgram. A long name loses its middle.
func CheckName(name string) (string, error) {
	name = visibleName(name)
	if isProgram(name) {
		return "", ErrProgram
	}
	return shorten(norm.NFC.String(name)), nil
}

func shorten(name string) string {
	if len(name) <= maxNameBytes {
		return name
	}
	const gap = "…"
	start, end := name[:maxNameBytes-keptEndBytes-len(gap)], name[len(name)-keptEndBytes:]
	if i := strings.LastIndexByte(start, ' '); i > len(start)/2 {
		start = start[:i]
	}
	if i := strings.IndexByte(end, ' '); i >= 0 && i < len(end)/2 {
		end = end[i:]
	}
	return strings.ToValidUTF8(start+gap+end, "") // A cut may have split a letter.
}

// SafeName returns the name under which a stored file is shown and saved. A program gets an ending that nothing runs.
func SafeName(name string) string {
	name = visibleName(name)
	if isProgram(name) {
		return name + ".blocked"
	}
	return name
}

// ArchiveName is like SafeName for a file in an archive, where no browser replaces the characters that Windows
// forbids.
func ArchiveName(name string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(`<>"|?*`, r) {
			return '_'
		}
		return r
	}, SafeName(name))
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
