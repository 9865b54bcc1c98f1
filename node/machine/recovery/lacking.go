package recovery

import (
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/store"
)

var recoverDo = node.Text{
	VI: "Dừng nút, chạy `vungxa repair` (thêm --from BẢN_SAO_LƯU nếu có), rồi cho nút đồng bộ.",
	EN: "Stop the node, run `vungxa repair` (with --from BACKUP if there is one), and then let the node sync.",
}

var recoverOrAcceptDo = node.Text{
	VI: recoverDo.VI + " Nếu không máy nào, bản sao lưu nào còn phần đã mất, hãy chạy `vungxa repair --accept-loss`.",
	EN: recoverDo.EN + " If no machine and no backup has what is lost, run `vungxa repair --accept-loss`.",
}

var storeEmptied = Finding{Part: "store", Kind: "emptied", What: node.Text{
	VI: "Kho từng mất toàn bộ dữ liệu sau một lần ghi đĩa thất bại. Những gì lưu trước đó có thể vẫn còn thiếu.",
	EN: "The store once lost all its data after a failed write. What was saved before may still be missing.",
}, Do: recoverOrAcceptDo}

var storeLacks = Finding{Part: "store", Kind: "lacking", Place: "store", What: node.Text{
	VI: "Kho dữ liệu đã mất một số hồ sơ hoặc mục nhật ký, nên bản sao lưu này không đầy đủ. " +
		"Các bản cũ đều được giữ lại. Hãy chạy `vungxa verify`.",
	EN: "The store has lost records or log entries, so this backup is incomplete. " +
		"All older ones are kept. Run `vungxa verify`.",
}, Do: recoverDo}

// export returns the store's items for a backup. Once they have been read, the report says if the store lacks any.
func (n *Node) export(r *BackupReport) backup.Items {
	return func(yield func(key, value []byte) error) error {
		var census store.Census
		err := n.Store.Export(func(key, value []byte) error {
			if err := census.Add(key, value); err != nil {
				return err
			}
			return yield(key, value)
		})
		if err != nil {
			return err
		}
		loss, err := n.openLoss()
		if loss.any() || !census.Whole() || len(n.Store.Wants()) > 0 {
			r.LeftOut = append(r.LeftOut, storeLacks)
		}
		return err
	}
}

// verifyCensus calls tell for each of a set's newest backups that was made of a store which had lost records or
// entries, and counts them. It stops at the first that lacks nothing, and passes over the broken ones.
func verifyCensus(
	ctx context.Context, set *backup.Set, broken []brokenBackup, tell func(Finding) error,
) (found int, err error) {
	numbers, err := set.Manifests()
	if err != nil {
		return 0, err
	}
	for _, number := range slices.Backward(numbers) {
		if slices.ContainsFunc(broken, func(b brokenBackup) bool { return b.first.Number == number }) {
			continue
		}
		var census store.Census
		m, err := set.Manifest(number)
		if err == nil && m.StoreFormat == store.Format {
			err = set.StoreItems(ctx, m, census.Add)
		}
		if err != nil || census.Whole() {
			return found, err
		}
		found++
		err = tell(Finding{Part: "backup", Kind: "lacking", Place: fmt.Sprintf("%06d", number), What: node.Text{
			VI: "Bản này được tạo khi kho dữ liệu đã mất một số hồ sơ hoặc mục nhật ký.",
			EN: "This backup was made after the store had lost records or log entries.",
		}, Do: node.Text{
			VI: "Hãy giữ các bản cũ hơn. Chạy `vungxa repair --from BẢN_SAO_LƯU` cho nút đó (cả sau khi khôi phục bản này), " +
				"rồi sao lưu lại.",
			EN: "Keep the older ones. Run `vungxa repair --from BACKUP` on that node (also after restoring this backup), " +
				"and back it up again.",
		}})
		if err != nil {
			return found, err
		}
	}
	return found, nil
}
