package store

import (
	"errors"
	"os"
	"syscall"
)

// preallocate extends a file to size and allocates its blocks.
func preallocate(f *os.File, size int64) error {
	err := uninterrupted(func() error { return syscall.Fallocate(int(f.Fd()), 0, 0, size) })
	if errors.Is(err, syscall.EOPNOTSUPP) {
		return writeZeros(f, size)
	}
	return err
}

// sparseFiles is true where a file that was only given its length has no blocks yet.
const sparseFiles = true

// back allocates the blocks of a sparse file without changing its content. It does nothing on file systems that don't
// support that.
func back(f *os.File, size int64) error {
	err := uninterrupted(func() error { return syscall.Fallocate(int(f.Fd()), 0, 0, size) })
	if errors.Is(err, syscall.EOPNOTSUPP) {
		return nil
	}
	return err
}

// uninterrupted makes a system call again as long as a signal interrupts it: the Go
// runtime sends itself some.
func uninterrupted(call func() error) error {
	for {
		if err := call(); !errors.Is(err, syscall.EINTR) {
			return err
		}
	}
}

// syncData makes a file's content and length durable, but not its timestamps. After an overwrite, that spares the file
// system a commit of its journal.
func syncData(f *os.File) error {
	return os.NewSyscallError("fdatasync", uninterrupted(func() error { return syscall.Fdatasync(int(f.Fd())) }))
}
