package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
)

// One of these marker files is in a directory while a node is being created there. node.json is written last. Without
// it the other files are incomplete, and the next attempt removes them.
const (
	FileRestoring = "restore.begun"
	FileFounding  = "founding.begun"
)

// Finish removes the marker files once node.json has been written. If they stayed, a later attempt to create a node
// could clear the directory.
func Finish(dir string) error {
	gone := false
	for _, mark := range []string{FileRestoring, FileFounding} {
		err := os.Remove(filepath.Join(dir, mark))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("remove the mark of an unfinished node: %w", err)
		}
		gone = gone || err == nil
	}
	if !gone {
		return nil
	}
	return atomicfile.SyncDir(dir)
}

// MayBegin returns an error if no node can be created in a directory. One can if the directory is missing or empty, or
// has the given marker from an unfinished attempt.
func MayBegin(dir, mark string) error {
	if IsNode(dir) {
		return node.Errorf(node.Conflict,
			"Trong thư mục %[1]s đã có một nút (chạy nó: vungxa run --dir %[1]s). Hãy chọn một thư mục mới: không có gì bị ghi đè.",
			"there is a node in %[1]s (run it: vungxa run --dir %[1]s); choose a new directory: nothing is overwritten",
			osfile.Quote(dir))
	}
	empty, err := isEmpty(dir)
	if errors.Is(err, fs.ErrNotExist) || empty || IsThere(dir, mark) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("look for a node: %w", err)
	}
	return node.Errorf(node.Conflict,
		"Thư mục %s không trống. Hãy chọn một thư mục mới: không có gì bị ghi đè.",
		"the directory %s is not empty; choose a new one: nothing is overwritten", dir)
}

// MayFound returns an error if no new office can be created in a directory; see [MayBegin].
func MayFound(dir string) error { return MayBegin(dir, FileFounding) }

// Begin prepares a directory for creating a node: it checks [MayBegin], clears an unfinished attempt, and writes the
// marker file mark, which is FileFounding or FileRestoring.
func Begin(dir, mark string) error {
	if err := MayBegin(dir, mark); err != nil {
		if IsNode(dir) {
			err = errors.Join(err, Finish(dir))
		}
		return err
	}
	if err := ClearAway(dir, mark); err != nil {
		return err
	}
	return atomicfile.WriteFile(filepath.Join(dir, mark), []byte("vungxa\n"))
}

// isEmpty reports whether a directory holds nothing but its lock, and a mark that was never
// whole.
func isEmpty(dir string) (bool, error) {
	entries, err := os.ReadDir(dir)
	return err == nil && !slices.ContainsFunc(entries, func(e os.DirEntry) bool {
		return e.Name() != fileLock && !atomicfile.Unfinished(e.Name())
	}), err
}

// ClearAway removes the files of an unfinished node, except its marker and the lock.
func ClearAway(dir, mark string) error {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if err == nil && e.Name() != fileLock && e.Name() != mark {
			err = os.RemoveAll(filepath.Join(dir, e.Name()))
		}
	}
	if err != nil {
		return fmt.Errorf("remove an unfinished node: %w", err)
	}
	return nil
}
