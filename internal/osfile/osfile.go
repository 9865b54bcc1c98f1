// Package osfile has the file operations that need more care on Windows than package os takes.
//
// A virus scanner or the search indexer opens a file as soon as it is written, and until it lets
// go, Windows refuses to rename, replace or remove the file. The functions here wait for that. On
// other systems they try once.
package osfile

import (
	"errors"
	"io/fs"
	"os"
	"runtime"
	"syscall"
	"time"
)

// The pause between two tries doubles from firstPause to longestPause. After maxWait in all, the
// refusal is taken to be final.
const (
	firstPause   = time.Millisecond
	longestPause = 250 * time.Millisecond
	maxWait      = 10 * time.Second
)

// Rename is os.Rename that waits for another program to let go of either file.
func Rename(from, to string) error { return Retry(func() error { return os.Rename(from, to) }) }

// Remove is os.Remove that waits for another program to let go of the file.
func Remove(name string) error { return Retry(func() error { return os.Remove(name) }) }

// OpenFile is os.OpenFile that waits for another program to let go of the file.
func OpenFile(name string, flag int, perm fs.FileMode) (f *os.File, err error) {
	err = Retry(func() (err error) {
		f, err = os.OpenFile(name, flag, perm)
		return err
	})
	return f, err
}

// SyncFile makes the content of the named file durable.
func SyncFile(name string) error {
	f, err := OpenFile(name, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

// Retry repeats a file operation while Windows refuses it as it refuses a file that another
// program has open. It returns the last try's error.
func Retry(op func() error) error {
	if runtime.GOOS != "windows" {
		return op()
	}
	return retry(op, time.Sleep)
}

func retry(op func() error, sleep func(time.Duration)) error {
	var waited time.Duration
	for pause := firstPause; ; pause = min(2*pause, longestPause) {
		err := op()
		if !inUse(err) || waited >= maxWait {
			return err
		}
		sleep(pause)
		waited += pause
	}
}

// inUse reports whether err may pass by itself. Replacing an open file, or renaming a directory
// with an open file in it, fails with "access denied", which only time tells from a lack of rights.
func inUse(err error) bool { return IsError(err, syscall.EBUSY) || errors.Is(err, fs.ErrPermission) }
