package usbdrive

import "github.com/vungxa/vungxa/node/base/system/volumes"

// Disks returns the built-in disks besides the system's, and then the drives that are plugged in. Except on Windows,
// both kinds are mounted in the same places, and [Mounted] has them all.
func Disks() (disks []StickPlace) {
	for _, root := range volumes.Secondary() {
		if disk, ok := describe(root); ok {
			disk.Label = root
			disks = append(disks, disk)
		}
	}
	return append(disks, Mounted()...)
}
