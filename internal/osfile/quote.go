package osfile

import (
	"runtime"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

var plain = lazyregexp.New(`^[\pL\pM\pN_./:+-]+$`)

// Quote returns a path as one argument for this system's shell, for a command that people paste.
//
// A path of letters, digits and harmless punctuation stays as it is. Any other path gets single quotes, as POSIX
// shells read them: /mnt/Dữ liệu becomes '/mnt/Dữ liệu'. On Windows it gets double quotes, which both cmd.exe and
// PowerShell accept, although they still expand variables inside them.
func Quote(path string) string { return quote(path, runtime.GOOS == "windows") }

func quote(path string, windows bool) string {
	switch {
	case plain.MatchString(path), windows && plain.MatchString(strings.ReplaceAll(path, `\`, "/")):
		return path
	case windows:
		// A Windows path can't contain a double quote, but a final backslash would escape the closing one.
		if strings.HasSuffix(path, `\`) {
			path += `\`
		}
		return `"` + path + `"`
	}
	return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
}
