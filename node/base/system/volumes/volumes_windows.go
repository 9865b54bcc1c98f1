package volumes

import (
	"path/filepath"
	"strings"

	"golang.org/x/sys/windows"
)

// Neither request needs an administrator.
const (
	ioctlDiskExtents   = 0x560000 // IOCTL_VOLUME_GET_VOLUME_DISK_EXTENTS
	ioctlQueryProperty = 0x2d1400 // IOCTL_STORAGE_QUERY_PROPERTY
)

// External returns the roots, such as `E:\`, of the USB drives, USB hard disks and memory cards.
func External() []string { return rootsOf(drive.external) }

// Secondary returns the roots of the built-in disks other than the system's.
func Secondary() []string { return rootsOf(drive.secondary) }

func rootsOf(wanted func(d drive, system volume) bool) (roots []string) {
	letters, err := windows.GetLogicalDrives()
	if err != nil {
		return nil
	}
	var system volume
	if dir, err := windows.GetSystemDirectory(); err == nil {
		system = volumeOf(dir)
	}
	for i := range 26 {
		if root := string(rune('A'+i)) + `:\`; letters&(1<<i) != 0 && wanted(ask(root, driveAt), system) {
			roots = append(roots, root)
		}
	}
	return roots
}

func driveAt(root string) drive {
	d := drive{kind: windows.GetDriveType(windows.StringToUTF16Ptr(root))}
	if d.kind == driveFixed { // asking a network drive that is gone would take long
		d.volume = volumeOf(root)
		// A STORAGE_PROPERTY_QUERY of zeros asks for the device's descriptor.
		d.bus = parseBus(control(d.id, ioctlQueryProperty, make([]byte, 12)))
	}
	return d
}

func volumeOf(path string) volume {
	if device := deviceOf(path); device != "" {
		return volume{device, parseExtents(control(device, ioctlDiskExtents, nil))}
	}
	abs, err := filepath.Abs(path)
	if err != nil {
		return volume{}
	}
	return volume{id: strings.ToUpper(filepath.VolumeName(abs))}
}

// deviceOf returns the volume of a path as `\\?\Volume{GUID}`, through links, junctions and
// substituted letters. A network drive has none.
func deviceOf(path string) string {
	h, err := open(path)
	if err != nil {
		return ""
	}
	defer windows.CloseHandle(h) //nolint:errcheck // nothing was written
	const volumeNameGUID = 1
	name := make([]uint16, windows.MAX_LONG_PATH)
	if _, err := windows.GetFinalPathNameByHandle(h, &name[0], uint32(len(name)), volumeNameGUID); err != nil {
		return ""
	}
	final := windows.UTF16ToString(name)
	return final[:strings.IndexByte(final, '}')+1]
}

// control returns a device's answer to a request, or nil if it gives none.
func control(device string, code uint32, request []byte) []byte {
	h, err := open(device)
	if err != nil {
		return nil
	}
	defer windows.CloseHandle(h) //nolint:errcheck // nothing was written
	var in *byte
	if len(request) > 0 {
		in = &request[0]
	}
	answer, n := make([]byte, 4096), uint32(0)
	if windows.DeviceIoControl(h, code, in, uint32(len(request)), &answer[0], uint32(len(answer)), &n, nil) != nil {
		return nil
	}
	return answer[:n]
}

// open opens a file, directory or volume without access to its content.
func open(path string) (windows.Handle, error) {
	name, err := windows.UTF16PtrFromString(path)
	if err != nil {
		return windows.InvalidHandle, err
	}
	const share = windows.FILE_SHARE_READ | windows.FILE_SHARE_WRITE | windows.FILE_SHARE_DELETE
	return windows.CreateFile(name, 0, share, nil, windows.OPEN_EXISTING, windows.FILE_FLAG_BACKUP_SEMANTICS, 0)
}
