// Package atomicfile replaces small files atomically. A crash or a power cut at any moment leaves either the old file
// or the new one, and never a partial file.
//
//	write a temporary file -> fsync -> rename over the old file -> fsync the file and the directory
//
// A crash may leave a temporary file, whose name ends in ".new-" and a number. [Sweep] removes those.
package atomicfile

import (
	"errors"
	"path/filepath"
	"strings"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/internal/osfile"
)

// beside is the part of a file's name that marks it as a temporary file of this package.
const beside = drivefs.Temporary

// WriteFile atomically and durably replaces a file, with mode 0600, and creates its directory if necessary.
func WriteFile(name string, b []byte) error { return drivefs.Local.WriteFile(name, b) }

// MakeDir durably creates a directory and its parents. It also syncs the name of an existing directory, whose creator
// may not have done so.
func MakeDir(dir string) error { return drivefs.Local.MakeDir(dir) }

// Unfinished reports whether name is that of a temporary file of this package.
func Unfinished(name string) bool { return strings.Contains(filepath.Base(name), beside) }

// Sweep removes the temporary files that crashes left beside a file. Nobody may be writing the file.
func Sweep(name string) error {
	left, err := osfile.WithPrefix(name + beside)
	if err != nil {
		return err
	}
	var errs []error
	for _, l := range left {
		errs = append(errs, osfile.Remove(l))
	}
	return errors.Join(errs...)
}

// SyncDir makes what was created, renamed or removed in a directory durable.
func SyncDir(dir string) error { return osfile.SyncDir(dir) }
