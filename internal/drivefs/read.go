package drivefs

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
)

// The most that one step reads or writes. A drive must manage about 26 kB a second.
const (
	stepBytes   = 512 << 10
	stepEntries = 256
)

// Stat is [os.Stat].
func (p Place) Stat(name string) (fs.FileInfo, error) {
	return Get(p, func(Step) (fs.FileInfo, error) { return os.Stat(name) })
}

// EvalSymlinks is [filepath.EvalSymlinks].
func (p Place) EvalSymlinks(name string) (string, error) {
	return Get(p, func(Step) (string, error) { return filepath.EvalSymlinks(name) })
}

// ReadFile is [os.ReadFile].
func (p Place) ReadFile(name string) ([]byte, error) {
	return Get(p, func(step Step) ([]byte, error) {
		f, err := os.Open(name)
		if err != nil {
			return nil, err
		}
		defer f.Close()
		info, err := f.Stat()
		if err != nil {
			return nil, err
		}
		return step.ReadAll(f, info.Size())
	})
}

// ReadAll is [io.ReadAll] in steps. size is what r is expected to hold.
func (step Step) ReadAll(r io.Reader, size int64) ([]byte, error) {
	all := bytes.NewBuffer(make([]byte, 0, size+bytes.MinRead))
	for {
		if err := step(); err != nil {
			return nil, err
		}
		if n, err := all.ReadFrom(io.LimitReader(r, stepBytes)); err != nil || n < stepBytes {
			return all.Bytes(), err
		}
	}
}

// ReadDir is [os.ReadDir].
func (p Place) ReadDir(name string) ([]fs.DirEntry, error) {
	return Get(p, func(step Step) ([]fs.DirEntry, error) {
		dir, err := os.Open(name)
		if err != nil {
			return nil, err
		}
		defer dir.Close()
		return step.ReadDir(dir, math.MaxInt)
	})
}

// ReadDir reads at most limit entries of a directory in steps, and sorts them by name.
func (step Step) ReadDir(dir *os.File, limit int) (all []fs.DirEntry, err error) {
	for err == nil && len(all) < limit {
		some, readErr := dir.ReadDir(min(stepEntries, limit-len(all)))
		all, err = append(all, some...), cmp.Or(readErr, step())
	}
	slices.SortFunc(all, func(a, b fs.DirEntry) int { return cmp.Compare(a.Name(), b.Name()) })
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return all, err
}

// WalkDir is [filepath.WalkDir] with a step for each entry.
func (step Step) WalkDir(root string, visit fs.WalkDirFunc) error {
	return filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
		if err := step(); err != nil {
			return err
		}
		return visit(name, entry, err)
	})
}
