package osfile

import (
	"errors"
	"io/fs"
	"syscall"

	"golang.org/x/sys/windows"
)

// SyncDir makes what was created, renamed or removed in a directory durable.
//
// Windows flushes a directory only through a handle with write access. A user has none to some
// directories, such as the root of the system's drive, and network drives refuse the flush in
// several ways. Nothing more can be done there, so only a failure of the disk is an error.
func SyncDir(dir string) error {
	err := flushDir(dir)
	if errors.Is(err, fs.ErrNotExist) || IsError(err, syscall.EIO) || IsError(err, syscall.ENOSPC) {
		return &fs.PathError{Op: "sync", Path: dir, Err: err}
	}
	return nil
}

func flushDir(dir string) error {
	name, err := windows.UTF16PtrFromString(dir)
	if err != nil {
		return err
	}
	const share = windows.FILE_SHARE_READ | windows.FILE_SHARE_WRITE | windows.FILE_SHARE_DELETE
	h, err := windows.CreateFile(name, windows.GENERIC_WRITE, share, nil, windows.OPEN_EXISTING,
		windows.FILE_FLAG_BACKUP_SEMANTICS, 0)
	if err != nil {
		return err
	}
	return errors.Join(windows.FlushFileBuffers(h), windows.CloseHandle(h))
}
