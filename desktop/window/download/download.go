// Package download chooses the names of the files that the desktop window saves.
//
// A browser asks its user where to save, or keeps a list of downloads. WebKitGTK leaves both to the embedding program,
// and gives it only the name that the page or a response header suggested.
package download

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// Unused is a path for a file in a folder where there is none yet: "list.xlsx",
// "list (2).xlsx". The name comes from a page and may be any text.
func Unused(folder, name string) string {
	name = strings.Map(func(r rune) rune {
		if r < ' ' || strings.ContainsRune(`/\:`, r) {
			return '-'
		}
		return r
	}, name)
	if name = strings.TrimLeft(name, "."); name == "" {
		name = "vungxa"
	}
	extension := filepath.Ext(name)
	path := filepath.Join(folder, name)
	for n := 2; ; n++ {
		if _, err := os.Lstat(path); err != nil {
			return path
		}
		path = filepath.Join(folder, fmt.Sprintf("%s (%d)%s", strings.TrimSuffix(name, extension), n, extension))
	}
}
