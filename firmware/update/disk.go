package update

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/internal/osfile"
)

// disk abstracts the directory in which a Shelf keeps its files, so that tests can simulate power cuts. A file's
// content is durable after its Sync, and names after the disk's.
type disk interface {
	Open(name string) (file, error)
	Create(name string) (file, error) // or open to write; it keeps what is in the file
	Rename(from, to string) error
	Remove(name string) error
	Names() ([]string, error)
	Sync() error
}

type file interface {
	io.ReaderAt
	io.WriterAt
	io.Closer
	Sync() error
}

// directory is the disk implementation for a real directory at this path, which is created with its first file.
type directory string

func (d directory) path(name string) string { return filepath.Join(string(d), name) }

func (d directory) Open(name string) (file, error) { return os.Open(d.path(name)) }

func (d directory) Create(name string) (file, error) {
	switch err := os.Mkdir(string(d), 0o700); {
	case err == nil:
		if err := directory(filepath.Dir(string(d))).Sync(); err != nil {
			return nil, err
		}
	case !errors.Is(err, fs.ErrExist):
		return nil, err
	}
	return osfile.OpenFile(d.path(name), os.O_RDWR|os.O_CREATE, 0o700)
}

func (d directory) Rename(from, to string) error { return osfile.Rename(d.path(from), d.path(to)) }
func (d directory) Remove(name string) error     { return osfile.Remove(d.path(name)) }

func (d directory) Names() (names []string, err error) {
	all, err := os.ReadDir(string(d))
	for _, e := range all {
		names = append(names, e.Name())
	}
	return names, unlessAbsent(err)
}

func (d directory) Sync() error { return osfile.SyncDir(string(d)) }

func unlessAbsent(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}
