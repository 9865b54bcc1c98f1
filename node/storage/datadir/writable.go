package datadir

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
)

// CheckWritable returns an error that says what to do if the data directory or its store is on a disk that refuses
// writes. It changes nothing, and leaves other faults to whoever meets them.
func CheckWritable(dir string) error {
	for _, at := range []string{dir, filepath.Join(dir, DirStore)} {
		// A file system that was mounted read-only passes a sync, and one that has failed may pass the opening.
		f, err := os.OpenFile(filepath.Join(at, fileLock), os.O_WRONLY, 0)
		if err == nil {
			err = errors.Join(f.Close(), osfile.SyncDir(at))
		}
		if osfile.IsError(err, syscall.EROFS) || osfile.IsError(err, syscall.EIO) {
			return node.Errorf(node.Unavailable,
				"Ổ đĩa của thư mục %[1]s chỉ đọc được hoặc đang hỏng (%[2]w). Trước hết hãy sao lưu sang ổ khác: "+
					"`vungxa backup --dir %[1]s --to THƯ_MỤC`. Sau đó nhờ sửa ổ, hoặc khôi phục bản sao lưu đó "+
					"trên ổ khác.",
				"the disk of the directory %[1]s is read-only or failing (%[2]w). First back up to another disk: "+
					"`vungxa backup --dir %[1]s --to DIRECTORY`. Then have the disk repaired, or restore that backup "+
					"on another disk", osfile.Quote(dir), err)
		}
	}
	return nil
}
