package store

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/osfile"
)

// ballast is a preallocated file that reserves space in case others fill the disk. It is released to let Badger open or
// close on a full disk, and taken back afterwards as far as there is room.
type ballast struct {
	name string
	size int64 // bytes, when it is whole; 0: none is kept
}

// make grows the ballast file to its full size, with its disk blocks allocated.
func (b ballast) make() error { return b.take(b.size) }

// take grows the ballast file to at least size bytes, to reserve that much of the disk.
func (b ballast) take(size int64) (err error) {
	if size <= b.held() {
		return nil
	}
	f, err := os.OpenFile(b.name, os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return fmt.Errorf("make the ballast: %w", err)
	}
	err = preallocate(f, size)
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return fmt.Errorf("make the ballast: %w", err)
	}
	return nil
}

// held returns how many bytes of the disk the ballast file currently reserves.
func (b ballast) held() int64 {
	info, err := os.Stat(b.name)
	if err != nil {
		return 0
	}
	return info.Size()
}

// release deletes the ballast file, which frees the disk space that it reserved.
func (b ballast) release() error {
	if err := osfile.Remove(b.name); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("release the ballast: %w", err)
	}
	return nil
}

// replaceFile is atomicfile.WriteFile that, on a full disk, takes space from the ballast beside the file. It releases
// more on each attempt, because another program may take the space first.
func replaceFile(name string, b []byte) error {
	reserve := ballast{name: filepath.Join(filepath.Dir(name), fileBallast)}
	held := reserve.held()
	err := atomicfile.WriteFile(name, b)
	for left := held; DiskFull(err) && left > 0; {
		left = max(0, left-int64(len(b))-replaceSlack)
		if err = os.Truncate(reserve.name, left); err == nil {
			err = atomicfile.WriteFile(name, b)
		}
	}
	if err != nil || reserve.held() == held {
		return err
	}
	if err := reserve.take(held); !DiskFull(err) {
		return err
	}
	return nil // restock takes it when there is room
}

// replaceSlack is the disk space that a new file needs beyond its bytes, to fill its own and its directory's block.
const replaceSlack = 64 << 10

// DiskFull reports whether an error means that the disk is full.
func DiskFull(err error) bool { return osfile.IsError(err, syscall.ENOSPC) }

// noBlock is DiskFull that also recognizes the errors that Badger passes on only as text.
func noBlock(err error) bool {
	return DiskFull(err) || osfile.MentionsError(err, syscall.ENOSPC)
}

// writeZeros allocates a file's blocks where preallocation isn't supported.
func writeZeros(f *os.File, size int64) error {
	zeros := make([]byte, 1<<20)
	for at := int64(0); at < size; {
		n, err := f.WriteAt(zeros[:min(int64(len(zeros)), size-at)], at)
		if err != nil {
			return err
		}
		at += int64(n)
	}
	return nil
}
