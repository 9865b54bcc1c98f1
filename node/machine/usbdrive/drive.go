package usbdrive

import (
	"path/filepath"
	"strings"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/sync/bundle"
)

// Open opens the drive at a path that a user has given. It refuses a path inside the node's data directory.
func Open(dataDir, path string) (*bundle.Stick, error) {
	if volume := filepath.VolumeName(path); volume == path && volume != "" {
		path += string(filepath.Separator) // "E:" means the drive's root, and not its current directory.
	}
	if !filepath.IsAbs(path) {
		return nil, errRelativePath
	}
	own, err := filepath.Abs(dataDir)
	if err != nil {
		return nil, err
	}
	if Inside(own, path) {
		return nil, errDataDirectory
	}
	drive, err := bundle.OpenStick(path)
	if err != nil {
		return nil, Explain(err)
	}
	return drive, nil
}

var (
	errRelativePath = node.Errorf(node.Invalid,
		"Hãy viết đường dẫn đầy đủ của USB, chẳng hạn /media/ten/USB hay E:\\.",
		"write the whole path of the USB drive, such as /media/name/USB or E:\\")
	errDataDirectory = node.Errorf(node.Invalid,
		"Đó là thư mục dữ liệu của máy này, không phải USB.", "that is this node's own directory, not a USB drive")
)

// Inside reports whether a path is a directory or lies below it, after following symbolic links.
func Inside(dir, path string) bool {
	if resolved, err := drivefs.Place(path).EvalSymlinks(path); err == nil {
		path = resolved
	}
	if resolved, err := filepath.EvalSymlinks(dir); err == nil {
		dir = resolved
	}
	relative, err := filepath.Rel(dir, path)
	return err == nil && relative != ".." && !strings.HasPrefix(relative, ".."+string(filepath.Separator))
}

// Files returns the names of the regular files in a drive's root that match a pattern when written in capitals. Some
// file systems change the case of names.
func Files(path string, pattern *lazyregexp.Regexp) (names []string, err error) {
	entries, err := drivefs.Place(path).ReadDir(path)
	for _, e := range entries {
		if pattern.MatchString(strings.ToUpper(e.Name())) && e.Type().IsRegular() {
			names = append(names, e.Name())
		}
	}
	return names, err
}

// describe returns the drive at a mount point, if it answers and this user can open it.
func describe(path string) (StickPlace, bool) {
	if drivefs.Place(path).Stalled() {
		return StickPlace{}, false
	}
	drive, err := bundle.OpenStick(path)
	if err != nil {
		return StickPlace{}, false
	}
	place := StickPlace{Path: path, Label: filepath.Base(path), Free: drive.Free()}
	return place, drive.Close() == nil
}
