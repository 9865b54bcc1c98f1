//go:build !linux && !windows

package usbdrive

import "path/filepath"

// Mounted returns the volumes of macOS. On other systems the user types a path.
func Mounted() (drives []StickPlace) {
	names, err := filepath.Glob("/Volumes/*")
	if err != nil {
		return nil
	}
	for _, name := range names {
		if drive, ok := describe(name); ok {
			drives = append(drives, drive)
		}
	}
	return drives
}
