package usbdrive

import "github.com/vungxa/vungxa/node/base/system/volumes"

// Mounted returns the drives that are plugged in.
func Mounted() (drives []StickPlace) {
	for _, root := range volumes.External() {
		if drive, ok := describe(root); ok {
			drive.Label = root
			drives = append(drives, drive)
		}
	}
	return drives
}
