package recovery

import (
	"errors"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// BackupPlace validates a directory for backups, and reports whether it is on the node's own disk. It refuses one that
// would be lost together with the node, or whose disk is missing.
func BackupPlace(dir, to string) (sameDisk bool, err error) {
	if !filepath.IsAbs(to) {
		return false, node.Errorf(node.Invalid, "Hãy ghi đường dẫn đầy đủ của thư mục sao lưu, ví dụ /media/usb/sao-luu.", "give the whole path of the directory for backups, as /media/usb/backups")
	}
	if Inside(dir, to) {
		return false, node.Errorf(node.Invalid,
			"Bản sao lưu nằm trong chính thư mục của nút sẽ mất cùng nó. Hãy chọn nơi khác, tốt nhất là ổ đĩa khác.",
			"a backup in the node's own directory is lost with it; choose another place, best another disk")
	}
	at := to
	if _, err := drivefs.Place(to).Stat(at); errors.Is(err, drivefs.ErrStalled) {
		return false, node.Errorf(node.Unavailable, "%s không trả lời. Hãy rút ổ ra cắm lại, hoặc kiểm tra ổ mạng.",
			"%s doesn't answer; plug the drive in again, or check the network share", to)
	} else if errors.Is(err, os.ErrNotExist) {
		at = filepath.Dir(at)
		if _, err := drivefs.Place(to).Stat(at); err != nil {
			return false, node.Errorf(node.NotFound,
				"Chưa có thư mục %s để đặt bản sao lưu: có lẽ ổ đĩa hay USB chưa được cắm, và sao lưu sẽ rơi vào ổ hệ thống. Hãy cắm nó, hoặc tự tạo thư mục này trước.",
				"there is no directory %s for the backups: perhaps the disk or USB drive isn't plugged in, and they would go to the system's disk; plug it in, or make that directory first", at)
		}
	}
	return datadir.SameDisk(dir, at), nil
}

// Inside reports whether a file lies below a directory, after following all links.
func Inside(dir, file string) bool {
	real := func(place drivefs.Place, p string) string {
		if r, err := place.EvalSymlinks(p); err == nil {
			return r
		}
		return filepath.Clean(p)
	}
	parent := real(drivefs.Place(file), filepath.Dir(file))
	rel, err := filepath.Rel(real(drivefs.Local, dir), filepath.Join(parent, filepath.Base(file)))
	return err == nil && filepath.IsLocal(rel)
}
