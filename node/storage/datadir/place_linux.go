package datadir

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// unnumbered are the file systems whose inode numbers change with each mount.
var unnumbered = []int64{unix.MSDOS_SUPER_MAGIC, unix.EXFAT_SUPER_MAGIC, unix.FUSE_SUPER_MAGIC}

// placeOf fingerprints a store's location, to detect copies. It identifies the marker file by its creation time if the
// file system has one, and otherwise by its inode. Only root can read a PC's UUID.
func placeOf(mark string) (p place) {
	var x unix.Statx_t
	if unix.Statx(unix.AT_FDCWD, mark, 0, unix.STATX_BTIME|unix.STATX_INO, &x) == nil {
		var disk unix.Statfs_t
		switch {
		case x.Mask&unix.STATX_BTIME != 0 && x.Btime.Sec != 0:
			p.Born = fmt.Sprintf("%d.%09d", x.Btime.Sec, x.Btime.Nsec)
		case unix.Statfs(mark, &disk) == nil && !slices.Contains(unnumbered, int64(disk.Type)):
			p.File = fmt.Sprint(x.Ino)
		}
	}
	for _, name := range []string{"/sys/class/dmi/id/product_uuid", "/proc/device-tree/serial-number"} {
		if b, err := os.ReadFile(name); err == nil && p.Hardware == "" {
			p.Hardware = strings.Trim(string(b[:min(len(b), 100)]), " \n\x00")
		}
	}
	return p
}
