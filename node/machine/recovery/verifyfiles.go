package recovery

import (
	"context"
	"fmt"
	"maps"
	"path"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// afterAttachments sorts after the name of every attachment in a backup, and before those of the node's own files.
const afterAttachments = backupAttach + "\xff"

// verifyFiles returns a finding if an otherwise sound backup lacks files that a restored node needs. Every node has at
// least one file in certificates/: that of its office, its province or a peer.
func verifyFiles(ctx context.Context, set *backup.Set, number uint64) (*Finding, error) {
	m, err := set.Manifest(number)
	if err != nil {
		return nil, err
	}
	files := nodeFiles{}
	if err := set.FilesFrom(ctx, m, afterAttachments, files.piece); err != nil {
		return nil, err
	}
	finding := &Finding{Part: "backup", Kind: "incomplete", Place: fmt.Sprintf("%06d", number), Do: node.Text{
		VI: "Hãy chạy lại `vungxa backup` bằng chương trình này. Nếu phải khôi phục từ bản đó, " +
			"sau đó hãy chép thư mục certificates của nút cũ vào nút mới.",
		EN: "Run `vungxa backup` again with this program. If you have to restore that backup, " +
			"copy the old node's certificates directory into the new node afterwards.",
	}}
	isCertificate := func(name string) bool { return path.Dir(name) == datadir.DirCertificates }
	if !slices.ContainsFunc(slices.Collect(maps.Keys(files)), isCertificate) {
		finding.What = node.Text{
			VI: "Bản sao lưu thiếu các chứng thư của nút (thư mục certificates).",
			EN: "The backup lacks the node's certificates (the directory certificates).",
		}
		return finding, nil
	}
	if _, _, _, err := files.vouchedFor(m, ""); err != nil {
		finding.What = node.Reason(err)
		finding.Do = node.Text{
			VI: "Bản này không khôi phục được; hãy chạy lại `vungxa backup`.",
			EN: "This backup can't be restored; run `vungxa backup` again.",
		}
		return finding, nil
	}
	return nil, nil
}

// verifyLosses returns a finding if a backup lacks attachments that its node had noted as lost. As in [Node.Backup],
// a loss that an administrator has accepted doesn't count.
func verifyLosses(ctx context.Context, set *backup.Set, number uint64) (*Finding, error) {
	m, err := set.Manifest(number)
	if err != nil {
		return nil, err
	}
	lacking := map[attach.Hash]bool{}
	err = set.StoreItems(ctx, m, func(key, value []byte) error {
		loss, err := attachrefs.ExportedLoss(key, value)
		if err != nil || !loss.Open() {
			return err
		}
		_, carried, err := readCopy(ctx, set, m, loss.Hash)
		if !carried {
			lacking[loss.Hash] = true
		}
		return err
	})
	if err != nil || len(lacking) == 0 {
		return nil, err
	}
	return &Finding{
		Part: "backup", Kind: "incomplete", Place: fmt.Sprintf("%06d", number),
		What: node.Textf(
			"Bản sao lưu thiếu %d tệp đính kèm đã mất hoặc hỏng trên máy. Phần còn lại vẫn khôi phục được.",
			"The backup lacks attachments (%d) that were lost or damaged on its machine. The rest can be restored.",
			len(lacking)),
		Do: node.Text{
			VI: "Hãy lấy lại các tệp đó hoặc chấp nhận đã mất, rồi chạy lại `vungxa backup`.",
			EN: "Get those files back or accept their loss, and run `vungxa backup` again.",
		},
	}, nil
}

// verifyAllFiles calls tell for each backup that lacks needed files and isn't in broken already, and counts them.
func verifyAllFiles(
	ctx context.Context, set *backup.Set, broken []brokenBackup, tell func(Finding) error,
) (int, error) {
	numbers, err := set.Manifests()
	if err != nil {
		return 0, err
	}
	found := 0
	for _, number := range numbers {
		if slices.ContainsFunc(broken, func(b brokenBackup) bool { return b.first.Number == number }) {
			continue
		}
		finding, err := verifyFiles(ctx, set, number)
		if err == nil && finding == nil && number == slices.Max(numbers) { // An older one's losses may be settled.
			finding, err = verifyLosses(ctx, set, number)
		}
		if err == nil && finding != nil {
			found++
			err = tell(*finding)
		}
		if err != nil {
			return found, err
		}
	}
	return found, nil
}
