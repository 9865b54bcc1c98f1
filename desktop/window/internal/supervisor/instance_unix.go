//go:build unix

package supervisor

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// claim locks a named pipe, to which later starts write one byte. Once it exists, that needs no write to the disk.
func claim(home string, start Start, started func(Start)) (release func(), err error) {
	if err := os.MkdirAll(home, 0o700); err != nil {
		return nil, err
	}
	name := filepath.Join(home, "starts")
	if info, err := os.Lstat(name); err == nil && info.Mode().IsRegular() { // Copying the folder can leave a plain file.
		if err := os.Remove(name); err != nil {
			return nil, err
		}
	}
	if err := syscall.Mkfifo(name, 0o600); err != nil && !errors.Is(err, fs.ErrExist) {
		return nil, &fs.PathError{Op: "mkfifo", Path: name, Err: err}
	}
	pipe, err := os.OpenFile(name, os.O_RDWR|syscall.O_NONBLOCK, 0)
	if err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(pipe.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		if errors.Is(err, syscall.EWOULDBLOCK) {
			_, err = pipe.Write([]byte{byte(start)})
		}
		return nil, errors.Join(err, pipe.Close())
	}
	go func() {
		for b := make([]byte, 1); ; started(Start(b[0])) {
			if _, err := pipe.Read(b); err != nil {
				return // It was released.
			}
		}
	}()
	return func() { _ = pipe.Close() }, nil // A pipe has nothing to flush.
}
