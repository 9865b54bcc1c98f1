package osfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// Match returns the sorted paths of the entries of dir whose names match a pattern of [filepath.Match].
// A directory that doesn't exist has none.
//
// It replaces filepath.Glob, which reads the whole path as a pattern and so finds nothing in a directory such as
// "Dữ liệu [xã]", and which takes a directory that can't be read for an empty one.
func Match(dir, pattern string) ([]string, error) {
	if _, err := filepath.Match(pattern, ""); err != nil {
		return nil, err
	}
	return find(dir, func(name string) bool {
		matches, _ := filepath.Match(pattern, name) // the pattern was checked above
		return matches
	})
}

// WithPrefix returns the sorted paths that begin with prefix and lie in its directory, prefix itself included.
func WithPrefix(prefix string) ([]string, error) {
	start := filepath.Base(prefix)
	return find(filepath.Dir(prefix), func(name string) bool { return strings.HasPrefix(name, start) })
}

func find(dir string, wanted func(name string) bool) (paths []string, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, entry := range entries {
		if wanted(entry.Name()) {
			paths = append(paths, filepath.Join(dir, entry.Name()))
		}
	}
	return paths, nil
}
