package home

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/shell"
	"github.com/vungxa/vungxa/node/store/durable"
)

// One of these marks lies in a directory while a node is made there. node.json is written
// last; without it, what lies beside the mark is half made and goes with the next try.
const (
	FileRestoring = "restore.begun"
	FileFounding  = "founding.begun"
)

// Finish takes the marks away, where node.json says that the node was finished: the next
// one to be made would take it away.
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
	return durable.SyncDir(dir)
}

// MayBegin says why no node can be made in a directory; nil: it isn't there, is empty, or
// the same was begun in it and not finished.
func MayBegin(dir, mark string) error {
	if IsNode(dir) {
		return node.Errorf(node.Conflict,
			"Trong thư mục %[1]s đã có một nút (chạy nó: vungxa run --dir %[1]s). Hãy chọn một thư mục mới: không có gì bị ghi đè.",
			"there is a node in %[1]s (run it: vungxa run --dir %[1]s); choose a new directory: nothing is overwritten", shell.Quote(dir))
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

// MayFound says why no office can be founded in a directory; nil if one can.
func MayFound(dir string) error { return MayBegin(dir, FileFounding) }

// Begin takes a directory in which a node may be made, and marks it.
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
	return durable.WriteFile(filepath.Join(dir, mark), []byte("vungxa\n"))
}

// isEmpty says whether a directory holds nothing but its lock, and a mark that was never
// whole.
func isEmpty(dir string) (bool, error) {
	entries, err := os.ReadDir(dir)
	return err == nil && !slices.ContainsFunc(entries, func(e os.DirEntry) bool {
		return e.Name() != fileLock && !durable.Unfinished(e.Name())
	}), err
}

// ClearAway takes away what was half made, all but the mark that says so.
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
