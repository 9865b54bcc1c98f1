package usbdrive

import (
	"github.com/vungxa/vungxa/node/internal/base/volumes"
	"github.com/vungxa/vungxa/node/internal/feature/payload"
)

// Mounted returns the drives that are plugged in.
func Mounted() (drives []payload.StickPlace) {
	for _, root := range volumes.External() {
		if drive, ok := describe(root); ok {
			drive.Label = root
			drives = append(drives, drive)
		}
	}
	return drives
}
