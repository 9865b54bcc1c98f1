package bundle

import (
	"errors"
	"math"
	"syscall"

	"golang.org/x/sys/windows"

	"github.com/vungxa/vungxa/internal/osfile"
)

// noFollow is 0 on Windows, where open detects links by comparing the file with its earlier Lstat.
const noFollow = 0

func isFull(err error) bool { return osfile.IsError(err, syscall.ENOSPC) }

func isReadOnly(err error) bool {
	return errors.Is(err, windows.ERROR_WRITE_PROTECT) || errors.Is(err, windows.ERROR_ACCESS_DENIED)
}

// sync makes the names on the drive durable.
func (s *Stick) sync() error { return osfile.SyncDir(s.root.Name()) }

func (s *Stick) free() int64 {
	name, err := windows.UTF16PtrFromString(s.root.Name())
	if err != nil {
		return 0
	}
	var free uint64
	if err := windows.GetDiskFreeSpaceEx(name, &free, nil, nil); err != nil {
		return math.MaxInt64 // unknown; let the write fail
	}
	return int64(min(free, math.MaxInt64))
}
