package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// fileMade marks that a store was once opened here. Without it, an unmounted disk or a deleted directory would look
// like a new office, and an empty store would be created. Older directories get the file when their store is next
// opened.
const fileMade = "store.made"

// MarkMade durably notes that the directory has a store.
func MarkMade(dir string) error {
	name := filepath.Join(dir, fileMade)
	_, err := os.Stat(name)
	if errors.Is(err, fs.ErrNotExist) {
		err = atomicfile.WriteFile(name, []byte("vungxa store\n"))
	}
	if err != nil {
		return fmt.Errorf("note that the store was made: %w", err)
	}
	return nil
}

// MayMake refuses to create a store where one has disappeared: only a node that never had one
// gets one by being opened.
func MayMake(dir string) error {
	_, err := os.Stat(filepath.Join(dir, fileMade))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("check whether a store was made: %w", err)
	}
	at := filepath.Join(dir, DirStore)
	if store.There(at) {
		return nil
	}
	return node.Errorf(node.Damaged,
		"Kho dữ liệu %s đã từng có và nay không còn (hoặc mất cả CURRENT lẫn heads). Có thể ổ đĩa chưa được gắn: hãy gắn rồi thử lại. Nếu mất thật, hãy chạy `vungxa repair --from BẢN_SAO_LƯU`, hoặc `vungxa restore` vào thư mục mới.",
		"the store %s has disappeared, or has lost both CURRENT and heads; perhaps its disk isn't mounted: mount it and try again. If it is lost, run `vungxa repair --from BACKUP`, or `vungxa restore` to another directory", at)
}

// HasStored returns an error if the node has no store, for commands that only read and must not create one.
func HasStored(dir string) error {
	at := filepath.Join(dir, DirStore)
	if err := MayMake(dir); err != nil || store.There(at) {
		return err
	}
	return node.Errorf(node.NotFound,
		"Nút trong %s chưa lưu gì: chưa có kho dữ liệu %s. Nếu lẽ ra phải có, hãy xem ổ đĩa của nó đã được gắn chưa.",
		"the node in %s has stored nothing yet: there is no store %s; if there should be one, check whether its disk is mounted", dir, at)
}
