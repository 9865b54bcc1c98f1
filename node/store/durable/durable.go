// Package durable replaces small files atomically. A crash or a power cut at any moment leaves either the old file or
// the new one, and never a partial file.
//
//	write a temporary file -> fsync -> rename over the old file -> fsync the file and the directory
//
// A crash may leave a temporary file, whose name ends in ".new-" and a number. [Sweep] removes those.
package durable

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/vungxa/vungxa/internal/osfile"
)

// beside is the part of a file's name that marks it as a temporary file of this package.
const beside = ".new-"

// WriteFile atomically and durably replaces a file, with mode 0600, and creates its directory if necessary.
func WriteFile(name string, b []byte) error {
	if _, err := os.Stat(filepath.Dir(name)); errors.Is(err, fs.ErrNotExist) {
		if err := MakeDir(filepath.Dir(name)); err != nil {
			return err
		}
	}
	if err := Put(name, b); err != nil {
		return err
	}
	return SyncDir(filepath.Dir(name))
}

// Put is WriteFile without the sync of the directory, for writing many files at once. The file's name is durable only
// after [SyncDir].
func Put(name string, b []byte) (err error) {
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	f, err := os.CreateTemp(filepath.Dir(name), filepath.Base(name)+beside+"*")
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, os.RemoveAll(f.Name()))
		}
	}()
	_, err = f.Write(b)
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	if err := osfile.Rename(f.Name(), name); err != nil {
		return err
	}
	// On FAT, Linux gives a file's new name no content until the file is synced again.
	return osfile.SyncFile(name)
}

// MakeDir durably creates a directory and its parents. It also syncs the name of an existing directory, whose creator
// may not have done so.
func MakeDir(dir string) error {
	above := filepath.Dir(filepath.Clean(dir))
	if _, err := os.Stat(above); errors.Is(err, fs.ErrNotExist) {
		if err := MakeDir(above); err != nil {
			return err
		}
	}
	_, missing := os.Stat(dir)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	err := SyncDir(above)
	if missing == nil && (errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EINVAL)) {
		return nil // a disk is mounted there, in a directory of the system's
	}
	return err
}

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
