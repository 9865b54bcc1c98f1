//go:build unix

package volumes

import (
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

// Secondary returns nothing, because a second disk is mounted where USB drives are.
func Secondary() []string { return nil }

func volumeOf(path string) volume {
	var stat unix.Stat_t
	if unix.Stat(path, &stat) != nil {
		return volume{}
	}
	id := fmt.Sprintf("%d:%d", unix.Major(uint64(stat.Dev)), unix.Minor(uint64(stat.Dev)))
	return volume{id, disksUnder(filepath.Join("/sys/dev/block", id))}
}

// disksUnder returns the whole disks under a block device, given its entry in Linux's sysfs.
func disksUnder(device string) (disks []string) {
	device, err := filepath.EvalSymlinks(device)
	if err != nil {
		return nil
	}
	if _, err := os.Stat(filepath.Join(device, "partition")); err == nil {
		device = filepath.Dir(device)
	}
	parts, _ := os.ReadDir(filepath.Join(device, "slaves")) // only LVM, LUKS and RAID have any
	if len(parts) == 0 {
		return []string{filepath.Base(device)}
	}
	for _, part := range parts {
		disks = append(disks, disksUnder(filepath.Join(device, "slaves", part.Name()))...)
	}
	return disks
}
