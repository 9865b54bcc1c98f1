package recovery

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/verify"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Finding describes one problem in a node's stored data, and what to do about it.
type Finding struct {
	Part  string    `json:"part"`  // "store", "records", "attachments", "certificates", "erasure", "backup"
	Kind  string    `json:"kind"`  // the kind of problem within that part
	Place string    `json:"place"` // only kinds and numbers, never personal data
	What  node.Text `json:"what"`  // the problem
	Do    node.Text `json:"do"`    // the advice
}

// Verified counts what a verification has read, and the problems that it found.
type Verified struct {
	Keys     uint64 `json:"keys"`     // key-value pairs read from the store
	Entries  uint64 `json:"entries"`  // log entries read
	Records  bool   `json:"records"`  // whether the records were compared with the logs
	Attached int    `json:"attached"` // attachments read
	Backups  int    `json:"backups"`
	Findings int    `json:"findings"`
}

// Verify reads everything that the node has stored, and calls tell with what is wrong:
// first what has changed since it was written, then contradictions. The node may go on
// working.
func (n *Node) Verify(ctx context.Context, tell func(Finding) error) (v Verified, err error) {
	scrubbed, err := n.Store.Scrub(ctx, nil)
	v.Keys, v.Entries = scrubbed.Keys, scrubbed.Entries
	if err != nil {
		return v, err
	}
	count := func(f Finding) {
		v.Findings++
		if err == nil {
			err = tell(f)
		}
	}
	loss, failed := n.openLoss()
	for _, f := range loss.findings(scrubbed.Damage) {
		count(f)
	}
	err = errors.Join(err, failed)
	beside := []func() error{func() (failed error) {
		v.Attached, failed = verifyAttached(ctx, n.Attached, n.Engine, count)
		return failed
	}}
	if n.Engine != nil {
		v.Records = true
		beside = append(beside, func() error {
			return n.Engine.Verify(ctx, func(f engine.Finding) { count(OfRecords(f)) })
		}, func() error { return n.verifyCertificates(count) }, func() error { return n.verifyErasures(count) }, func() error { return n.verifyLists(count) })
	}
	for _, check := range beside {
		if err != nil {
			return v, err
		}
		if err = check(); node.CodeOf(err) == node.Damaged {
			err = nil
			count(Finding{Part: "records", Kind: "unread", What: node.Text{
				VI: "Chưa so được hết hồ sơ với nhật ký, vì kho có chỗ hỏng.", EN: "Not all records could be compared to the logs, because the store is damaged.",
			}, Do: repairDo})
		}
	}
	return v, err
}

// verifyLists reports the lists whose index isn't built. Their data is sound, but users can't see it.
func (n *Node) verifyLists(count func(Finding)) error {
	views, err := n.Engine.Views()
	for _, v := range views {
		if v.Ready || v.Err == nil {
			continue
		}
		why := node.Reason(v.Err)
		count(Finding{Part: "records", Kind: "unbuilt", What: node.Text{
			VI: "Mục lục chưa dựng xong nên danh sách và số liệu chưa xem được. " + why.VI, EN: "Lists and figures can't be shown, because their index isn't made yet. " + why.EN,
		}, Do: node.Text{
			VI: "Hết trở ngại đó thì nút đang chạy tự dựng tiếp.", EN: "A running node continues once that is solved.",
		}})
	}
	return err
}

// verifyErasures reports the erasure orders that aren't fully carried out here yet.
func (n *Node) verifyErasures(count func(Finding)) error {
	all, err := n.Engine.Erasures()
	if err != nil || len(all) == 0 {
		return err
	}
	left, err := n.Engine.Unobeyed()
	if err != nil {
		return err
	}
	advice := node.Text{
		VI: "Khởi động lại nút: nó sẽ làm tiếp. Nếu kho hỏng, hãy sửa bằng `vungxa repair`.",
		EN: "Start the node again, and it continues. If the store is damaged, run `vungxa repair`.",
	}
	if n.Store.Large() {
		advice = node.Text{
			VI: "Máy chủ này dọn bản cũ mỗi đêm, từ 22 giờ. " +
				"Nếu sáng hôm sau lệnh vẫn còn ở đây, hãy xem nhật ký của máy.",
			EN: "This server purges every night from 22:00. If the order is still listed in the morning, see its log.",
		}
	}
	for _, er := range left {
		count(Finding{Part: "erasure", Kind: "unfinished", Place: er.Number, What: node.Text{
			VI: "Lệnh xóa này chưa thực hiện trọn vẹn: bản cũ, tệp đính kèm hoặc chỗ hỏng của dữ liệu đã xóa có thể còn trên đĩa.",
			EN: "This order to erase isn't completely carried out: older copies, attachments or damaged pieces of what it names may still be on the disk.",
		}, Do: advice})
	}
	aside, err := store.Aside(filepath.Join(n.Dir, datadir.DirStore))
	for _, name := range aside {
		count(Finding{Part: "erasure", Kind: "aside", Place: filepath.Base(name), What: node.Text{
			VI: "Kho cũ này có thể còn giữ dữ liệu đã có lệnh xóa.", EN: "This store that was put aside may hold what was ordered to be erased.",
		}, Do: node.Text{
			VI: "Khi đã yên tâm về kho mới, hãy xóa thư mục này.", EN: "When you are satisfied with the new store, delete this directory.",
		}})
	}
	return err
}

var storeWords = map[store.DamageKind]node.Text{
	store.DamagedFile:  {VI: "Một tệp của kho không còn như lúc ghi; phần hỏng không được dùng.", EN: "A file of the store is damaged; the damaged part isn't used."},
	store.DamagedRange: {VI: "Một vùng của kho không tin được; kho chỉ còn xem được.", EN: "Part of the store can't be trusted, so the store is read-only."},
	store.DamagedLog:   {VI: "Nhật ký thiếu mục.", EN: "Entries of a log are missing."},
	store.DamagedValue: {VI: "Một mẩu dữ liệu không còn như lúc ghi.", EN: "An item is damaged."},
}

var repairDo = node.Text{VI: "Dừng nút rồi chạy `vungxa repair`.", EN: "Stop the node and run `vungxa repair`."}

// ofStore converts the store's damage into a Finding.
func ofStore(x store.Damage) Finding {
	f := Finding{Part: "store", Kind: string(x.Kind), Place: x.Place, What: storeWords[x.Kind], Do: repairDo}
	if x.Kind == store.DamagedLog {
		f.Place, f.Do = fmt.Sprintf("%v %d-%d", x.Log, x.From, x.To), recoverOrAcceptDo
	}
	return f
}

var recordsWords = map[engine.FindingKind]node.Text{
	engine.EntryMissing:   {VI: "Nhật ký thiếu mục.", EN: "Entries of a log are missing."},
	engine.EntryWrong:     {VI: "Một mục nhật ký không phải là mục đã ghi.", EN: "An entry isn't the one that was written."},
	engine.EntryExtra:     {VI: "Có mục nhật ký thừa.", EN: "There is an extra entry."},
	engine.SealMissing:    {VI: "Nhật ký thiếu dấu niêm.", EN: "A seal of a log is missing."},
	engine.SealWrong:      {VI: "Dấu niêm của nhật ký không đúng.", EN: "A seal of a log is wrong."},
	engine.RecordMissing:  {VI: "Nhật ký có hồ sơ này mà kho không có.", EN: "The logs have this record, but the store doesn't."},
	engine.RecordWrong:    {VI: "Hồ sơ khác với những gì nhật ký ghi.", EN: "The record doesn't match the logs."},
	engine.RecordExtra:    {VI: "Hồ sơ này không có trong nhật ký nào.", EN: "No log has this record."},
	engine.HistoryMissing: {VI: "Lịch sử của hồ sơ thiếu mục.", EN: "The record's history lacks an entry."},
	engine.HistoryExtra:   {VI: "Lịch sử của hồ sơ thừa mục.", EN: "The record's history has an extra entry."},
	engine.RowMissing:     {VI: "Hồ sơ thiếu trong mục lục, nên tìm không thấy.", EN: "The record isn't found where it should be."},
	engine.RowExtra:       {VI: "Mục lục có dòng thừa.", EN: "A record is found where it shouldn't be."},
	engine.CountWrong:     {VI: "Số đếm hồ sơ không đúng.", EN: "The count of records is wrong."},
	verify.LocalMissing:   {VI: "Máy này mất một phần dữ liệu riêng.", EN: "Some of this machine's own data are lost."},
	engine.LeftOver:       {VI: "Còn dữ liệu cũ không ai đọc nữa.", EN: "Old, unused data are left."},
	engine.Unreadable:     {VI: "Không còn như lúc ghi.", EN: "It is damaged."},
}

// OfRecords converts a finding of the engine into a Finding with readable text.
func OfRecords(f engine.Finding) Finding {
	return Finding{Part: "records", Kind: string(f.Kind), Place: f.Place, What: recordsWords[f.Kind], Do: f.Do}
}

// Unopened turns the error of a node that can't be opened into a finding; nil if the
// error isn't about damage.
func Unopened(err error) *Finding {
	if bad := (datadir.BadFile{}); errors.As(err, &bad) {
		finding := ofFile(bad)
		return &finding
	}
	if node.CodeOf(err) != node.Damaged {
		return nil
	}
	return &Finding{Part: "store", Kind: "unopened", What: node.Reason(err), Do: node.Text{
		VI: "Nếu không còn cách nào khác, hãy chạy `vungxa repair --from BẢN_SAO_LƯU`, " +
			"hoặc khôi phục vào thư mục mới bằng `vungxa restore`.",
		EN: "If nothing else helps, run `vungxa repair --from BACKUP`, " +
			"or rebuild the node in another directory with `vungxa restore`.",
	}}
}

// VerifyBackups reads every backup in a set, and calls tell with each problem.
func VerifyBackups(ctx context.Context, set *backup.Set, tell func(Finding) error) (v Verified, err error) {
	var wrong []brokenBackup
	v.Backups, err = set.CheckAll(ctx, func(p backup.Problem) {
		if n := len(wrong); n > 0 && wrong[n-1].first.Number == p.Number {
			if wrong[n-1].count++; wrong[n-1].first.OnlyAttachments && !p.OnlyAttachments {
				wrong[n-1].first = p
			}
			return
		}
		wrong = append(wrong, brokenBackup{p, 1})
	})
	for _, b := range wrong {
		v.Findings++
		err = errors.Join(err, tell(b.finding()))
	}
	if err != nil {
		return v, err
	}
	incomplete, err := verifyAllFiles(ctx, set, wrong, tell)
	if v.Findings += incomplete; err != nil {
		return v, err
	}
	lacking, err := verifyCensus(ctx, set, wrong, tell)
	v.Findings += lacking
	return v, err
}

// brokenBackup is a backup with faults. Only the first that prevents a restore is reported, or else the first of all.
// The others, which mostly have the same cause, are counted.
type brokenBackup struct {
	first backup.Problem
	count int
}

func (b brokenBackup) finding() Finding {
	f := Finding{Part: "backup", Kind: "damaged", Place: strings.TrimSpace(fmt.Sprintf("%06d %s", b.first.Number, b.first.Where)), What: b.first.What, Do: node.Text{
		VI: "Khi nút còn tốt, chạy lại `vungxa backup`: nó ghi lại phần hỏng mà bản mới còn cần.", EN: "While the node is in good order, run `vungxa backup` again: it rewrites what is damaged and still needed.",
	}}
	if b.first.Number == 0 {
		f.Place = b.first.Where
	}
	if more := b.count - 1; more > 0 {
		f.What.VI += fmt.Sprintf(" Bản này còn %d chỗ hỏng nữa.", more)
		f.What.EN += fmt.Sprintf(" Further faults in this backup: %d.", more)
	}
	return f
}
