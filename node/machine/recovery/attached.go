package recovery

import (
	"context"
	"path/filepath"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

var attachedWords = map[attach.Kind]node.Text{
	attach.Damaged: {VI: "Tệp đính kèm này không còn như lúc ghi nên không mở được.", EN: "This attachment is damaged and can't be opened."},
	attach.Missing: {VI: "Có hồ sơ trỏ tới tệp đính kèm này, nhưng tệp không có ở đây.", EN: "A record points to this attachment, but it is missing."},
	attach.Foreign: {VI: "Tệp lạ nằm giữa các tệp đính kèm; chương trình không dùng nó.", EN: "This file isn't an attachment, and nothing uses it."},
}

var attachedDo = node.Text{
	VI: "Khi đang chạy, nút tự lấy lại tệp từ ổ sao lưu đang cắm hoặc từ máy khác. " +
		"Với bản sao lưu ở nơi khác, hãy dừng nút rồi chạy `vungxa repair --from BẢN_SAO_LƯU`.",
	EN: "A running node gets it back from a connected backup or another machine. " +
		"For a backup elsewhere, stop the node and run `vungxa repair --from BACKUP`.",
}

var attachedUnknown = Finding{Part: "attachments", Kind: "unknown", Place: datadir.DirAttachments, What: node.Text{
	VI: "Chưa biết có thiếu tệp đính kèm nào không, vì kho có chỗ hỏng.",
	EN: "Whether attachments are missing isn't known, because the store is damaged.",
}, Do: repairDo}

func ofAttachments(f attach.Finding) Finding {
	place := filepath.ToSlash(filepath.Join(datadir.DirAttachments, f.File[:min(2, len(f.File))], f.File))
	found := Finding{Part: "attachments", Kind: string(f.Kind), Place: place, What: attachedWords[f.Kind], Do: attachedDo}
	if f.Kind == attach.Foreign {
		found.Place = filepath.ToSlash(filepath.Join(datadir.DirAttachments, f.File))
		found.Do = node.Text{VI: "Xem đó là gì rồi chuyển đi nơi khác.", EN: "See what it is, and move it elsewhere."}
	}
	return found
}

// verifyAttached reads every attachment, and returns their number. While the store is damaged, not all references are
// known, so the store's damage is reported instead of missing attachments.
func verifyAttached(ctx context.Context, s *attach.Store, e *engine.Engine, count func(Finding)) (read int, err error) {
	referenced := func(f func(attach.Hash) error) error {
		if e == nil {
			return nil
		}
		err := e.Attachments(ctx, f)
		if node.CodeOf(err) == node.Damaged {
			count(attachedUnknown)
			return nil
		}
		return err
	}
	return s.Verify(ctx, referenced, func(f attach.Finding) { count(ofAttachments(f)) })
}
