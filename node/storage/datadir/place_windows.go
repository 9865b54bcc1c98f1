package datadir

import (
	"fmt"

	"golang.org/x/sys/windows"
)

// placeOf fingerprints a store's location by its marker file's number and creation time, since some programs copy the
// latter. Windows offers no machine id that a copied disk wouldn't bring along.
func placeOf(mark string) (p place) {
	name, err := windows.UTF16PtrFromString(mark)
	if err != nil {
		return p
	}
	f, err := windows.CreateFile(name, 0, windows.FILE_SHARE_READ|windows.FILE_SHARE_WRITE|windows.FILE_SHARE_DELETE, nil, windows.OPEN_EXISTING, 0, 0)
	if err != nil {
		return p
	}
	defer windows.CloseHandle(f) //nolint:errcheck // nothing was written
	var info windows.ByHandleFileInformation
	if windows.GetFileInformationByHandle(f, &info) == nil {
		p.File = fmt.Sprintf("%x %x%08x", info.VolumeSerialNumber, info.FileIndexHigh, info.FileIndexLow)
		p.Born = fmt.Sprint(info.CreationTime.Nanoseconds())
	}
	return p
}
