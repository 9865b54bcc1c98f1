package home

import (
	"fmt"

	"golang.org/x/sys/windows"
)

// placeOf tells the file by its number and its birth: some programs copy the latter too.
// Of a machine Windows tells only what a copied disk brings along.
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
