package engine

import (
	"io/fs"
	"os"
	"slices"
	"strings"
)

// openStoreFS returns the files of a store that is open, to be copied. It leaves out the locks, which
// Windows lets nobody read while they are held.
func openStoreFS(dir string) fs.FS { return withoutLocks{os.DirFS(dir)} }

type withoutLocks struct{ fs.FS }

// ReadDir implements fs.ReadDirFS.
func (w withoutLocks) ReadDir(name string) ([]fs.DirEntry, error) {
	entries, err := fs.ReadDir(w.FS, name)
	return slices.DeleteFunc(entries, func(e fs.DirEntry) bool { return strings.EqualFold(e.Name(), "lock") }), err
}
