package usbdrive

import (
	"os"
	"slices"
	"strings"
)

// Mounted returns the drives that are plugged in.
func Mounted() (drives []StickPlace) {
	table, err := os.ReadFile("/proc/self/mounts")
	if err != nil {
		return nil // The user can still type a path.
	}
	for _, path := range removableMounts(string(table)) {
		if drive, ok := describe(path); ok {
			drives = append(drives, drive)
		}
	}
	return drives
}

// removableMounts returns those mount points of the kernel's table where a removable drive is expected.
//
// The service's sandbox mounts /media and /mnt on themselves to make them writable. So the table can have a drive
// twice, and can have /mnt although that is only a directory of the system's disk.
func removableMounts(table string) (paths []string) {
	unescape := strings.NewReplacer(`\040`, " ", `\011`, "\t", `\012`, "\n", `\134`, `\`)
	var systemDisk string
	for line := range strings.Lines(table) {
		fields := strings.Fields(line)
		if len(fields) < 2 {
			continue
		}
		switch disk, path := fields[0], unescape.Replace(fields[1]); {
		case path == "/":
			systemDisk = disk
		case path == "/mnt" && disk == systemDisk:
		case isRemovableMount(path) && !slices.Contains(paths, path):
			paths = append(paths, path)
		}
	}
	return paths
}

// isRemovableMount reports whether a path is where desktops and people mount what is plugged in: /media/USER/NAME,
// /media/NAME, /run/media/USER/NAME, /mnt or /mnt/NAME.
func isRemovableMount(path string) bool {
	for parent, depth := range map[string]int{"/media/": 2, "/run/media/": 2, "/mnt/": 1} {
		if rest, ok := strings.CutPrefix(path, parent); ok && strings.Count(rest, "/") < depth {
			return true
		}
	}
	return path == "/mnt"
}
