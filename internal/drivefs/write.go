package drivefs

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/vungxa/vungxa/internal/osfile"
)

// Temporary is the part of a name that marks a file that [Place.Put] hasn't finished.
const Temporary = ".new-"

// WriteFile atomically and durably replaces a file, with mode 0600, and creates its directory if necessary.
func (p Place) WriteFile(name string, b []byte) error {
	_, err := p.Stat(filepath.Dir(name))
	if errors.Is(err, fs.ErrNotExist) {
		if err := p.MakeDir(filepath.Dir(name)); err != nil {
			return err
		}
	} else if errors.Is(err, ErrStalled) {
		return err
	}
	if err := p.Put(name, b); err != nil {
		return err
	}
	return p.SyncDir(filepath.Dir(name))
}

// Put is WriteFile without the sync of the directory.
func (p Place) Put(name string, b []byte) error {
	if p != Local {
		b = bytes.Clone(b)
	}
	return p.Do(func(step Step) error {
		if err := cmp.Or(os.MkdirAll(filepath.Dir(name), 0o700), step()); err != nil {
			return err
		}
		f, err := os.CreateTemp(filepath.Dir(name), filepath.Base(name)+Temporary+"*")
		if err != nil {
			return err
		}
		piece := stepBytes
		if p == Local {
			piece = len(b) // One sync will do.
		}
		if err = errors.Join(step.write(f, b, piece), f.Close(), step()); err == nil {
			err = osfile.Rename(f.Name(), name)
		}
		if err != nil {
			return errors.Join(err, os.RemoveAll(f.Name()))
		}
		// On FAT, Linux gives a file's new name no content until the file is synced again.
		// So even a late rename is synced.
		return errors.Join(step(), osfile.SyncFile(name))
	})
}

// File is what [Step.Write] needs of an [os.File].
type File interface {
	io.Writer
	Sync() error
}

// Write writes b durably. It syncs in each step, since a single sync at the end would show no progress.
func (step Step) Write(f File, b []byte) error { return step.write(f, b, stepBytes) }

func (step Step) write(f File, b []byte, piece int) error {
	for {
		if err := step(); err != nil {
			return err
		}
		n, err := f.Write(b[:min(len(b), piece)])
		if err == nil {
			err = cmp.Or(f.Sync(), step())
		}
		if b = b[n:]; err != nil || len(b) == 0 {
			return err
		}
	}
}

// MakeDir durably creates a directory and its parents. It also syncs the name of an existing directory, whose creator
// may not have done so.
func (p Place) MakeDir(dir string) error {
	return p.Do(func(step Step) error { return makeDir(dir, step) })
}

func makeDir(dir string, step Step) error {
	above := filepath.Dir(filepath.Clean(dir))
	if _, err := os.Stat(above); errors.Is(err, fs.ErrNotExist) && above != dir {
		if err := makeDir(above, step); err != nil {
			return err
		}
	}
	_, missing := os.Stat(dir)
	if err := step(); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	err := osfile.SyncDir(above)
	if missing == nil && (errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EINVAL)) {
		return nil // A disk is mounted there, in a directory of the system's.
	}
	return err
}

// SyncDir makes what was created, renamed or removed in a directory durable.
func (p Place) SyncDir(dir string) error {
	return p.Do(func(Step) error { return osfile.SyncDir(dir) })
}

// Remove is [os.Remove].
func (p Place) Remove(name string) error {
	return p.Do(func(Step) error { return os.Remove(name) })
}

// RemoveAll is [os.RemoveAll].
func (p Place) RemoveAll(root string) error {
	return p.Do(func(step Step) error {
		err := step.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
			if err == nil && !entry.IsDir() {
				_ = os.Remove(name) // What stays is tried again below, and reported.
			}
			return nil
		})
		if err := cmp.Or(err, step()); err != nil {
			return err
		}
		return os.RemoveAll(root)
	})
}
