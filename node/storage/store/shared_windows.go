package store

import (
	"os"

	"golang.org/x/sys/windows"

	"github.com/vungxa/vungxa/internal/osfile"
)

// openShared opens a file for reading that Badger may remove or replace meanwhile. os.Open
// asks for no FILE_SHARE_DELETE: Windows would refuse Badger that, or this.
func openShared(name string) (*os.File, error) {
	path, err := windows.UTF16PtrFromString(name)
	if err != nil {
		return nil, err
	}
	const share = windows.FILE_SHARE_READ | windows.FILE_SHARE_WRITE | windows.FILE_SHARE_DELETE
	var h windows.Handle
	err = osfile.Retry(func() (err error) { // a file that is being removed is refused before it is gone
		h, err = windows.CreateFile(path, windows.GENERIC_READ, share, nil, windows.OPEN_EXISTING,
			windows.FILE_ATTRIBUTE_NORMAL, 0)
		return err
	})
	if err != nil {
		return nil, &os.PathError{Op: "open", Path: name, Err: err}
	}
	return os.NewFile(uintptr(h), name), nil
}
