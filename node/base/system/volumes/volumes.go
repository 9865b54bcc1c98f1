// Package volumes tells which physical disk a path lies on, and which drives are plugged in from
// outside. A backup protects from a broken disk only if it is on another one, and two drive letters
// or two file systems are often partitions of the same disk.
package volumes

import (
	"slices"

	"github.com/vungxa/vungxa/internal/drivefs"
)

// volume is a file system and the disks under it.
type volume struct {
	id    string   // empty if the path could not be looked at
	disks []string // empty if the system doesn't tell, as for a network drive
}

// SameDisk reports whether two existing paths lie on one file system or share a physical disk.
func SameDisk(a, b string) bool { return ask(a, volumeOf).sharesDisk(ask(b, volumeOf)) }

// ask returns the zero value, which means unknown, if the drive doesn't answer.
func ask[T any](path string, about func(string) T) T {
	answer, _ := drivefs.Get(drivefs.Place(path), func(drivefs.Step) (T, error) { return about(path), nil })
	return answer
}

func (v volume) sharesDisk(other volume) bool {
	if v.id != "" && v.id == other.id {
		return true
	}
	return slices.ContainsFunc(v.disks, func(disk string) bool { return slices.Contains(other.disks, disk) })
}
