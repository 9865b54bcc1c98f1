package volumes

import (
	"encoding/binary"
	"fmt"
)

// This file interprets what Windows says about a drive. It builds everywhere so that it is tested
// everywhere.

// Results of GetDriveType, and values of STORAGE_BUS_TYPE.
const (
	driveRemovable = 2
	driveFixed     = 3

	busFireWire = 4
	busUSB      = 7
)

// drive is what lies behind a drive letter.
type drive struct {
	volume
	kind, bus uint32
}

// external reports whether people can unplug a drive and carry it away. Windows calls a USB hard
// disk fixed, so its bus decides, unless the system itself runs from that disk.
func (d drive) external(system volume) bool {
	pluggable := d.bus == busUSB || d.bus == busFireWire
	return d.kind == driveRemovable || d.kind == driveFixed && pluggable && !d.sharesDisk(system)
}

// secondary reports whether a drive lies on a built-in disk that the system doesn't run from.
func (d drive) secondary(system volume) bool {
	return d.kind == driveFixed && len(d.disks) > 0 && !d.external(system) && !d.sharesDisk(system)
}

// parseExtents returns the disks in a VOLUME_DISK_EXTENTS: a count, then from offset 8 extents of
// 24 bytes, each of which begins with its disk's number.
func parseExtents(b []byte) (disks []string) {
	const first, size = 8, 24
	for at := first; at+size <= len(b) && uint32(len(disks)) < binary.LittleEndian.Uint32(b); at += size {
		disks = append(disks, fmt.Sprint(binary.LittleEndian.Uint32(b[at:])))
	}
	return disks
}

// parseBus returns the bus in a STORAGE_DEVICE_DESCRIPTOR, or 0 for an unknown one.
func parseBus(b []byte) uint32 {
	const at = 28
	if len(b) < at+4 {
		return 0
	}
	return binary.LittleEndian.Uint32(b[at:])
}
