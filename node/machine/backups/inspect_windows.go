package backups

import (
	"path/filepath"

	"golang.org/x/sys/windows"
)

// isReadOnly reports whether a directory is known to be on a read-only drive.
func isReadOnly(dir string) bool {
	var flags uint32
	root, err := windows.UTF16PtrFromString(filepath.VolumeName(dir) + `\`)
	if err == nil {
		err = windows.GetVolumeInformation(root, nil, 0, nil, nil, &flags, nil, 0)
	}
	return err == nil && flags&windows.FILE_READ_ONLY_VOLUME != 0
}
