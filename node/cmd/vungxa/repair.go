package main

import (
	"context"
	"encoding/json"
	"strings"

	"filippo.io/age"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

type repairCmd struct {
	Dir      string `required:"" type:"path" help:"The node's directory; the node is not running." vi:"Thư mục của nút; nút không chạy."`
	From     string `type:"existingdir" help:"Where to find the rest: a directory of backups of this node, or the directory of another node that isn't running." vi:"Nơi có thể lấy thêm: thư mục sao lưu của nút này, hoặc thư mục của một nút khác không chạy."`
	Identity string `type:"existingfile" placeholder:"FILE" help:"The recovery key that opens the backups; without it, the node's own key does, or a protected machine's password or recovery sheet." vi:"Khóa khôi phục mở các bản sao lưu; không có thì dùng khóa của chính nút, hoặc mật khẩu hay tờ khôi phục của máy đã được bảo vệ."`
	Empty    bool   `help:"If nothing can be read and there is no --from, start with an empty store." vi:"Khi không đọc được gì và không có --from: bắt đầu với một kho trống."`
	JSON     bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`

	AcceptLoss bool `help:"Give up the entries that no machine and no backup has, and save the surviving records again. Old backups then expire again." vi:"Chấp nhận mất những mục mà không máy nào, bản sao lưu nào còn giữ, và lưu lại các hồ sơ còn lại. Sau đó các bản sao lưu cũ lại được xóa dần."`
	unlock
}

// Run repairs a store, and says what came back and what did not.
func (r repairCmd) Run(ctx context.Context, c *console) error {
	opts, err := r.options(c, r.Dir, nil)
	if err != nil {
		return err
	}
	who, err := r.who(c, opts.Secrets)
	if err != nil {
		return err
	}
	order := recovery.RepairOrder{From: r.From, Who: who, Empty: r.Empty, AcceptLoss: r.AcceptLoss}
	done, err := daemon.Repair(ctx, r.Dir, order, opts)
	if err != nil {
		return err
	}
	if r.JSON {
		err = json.NewEncoder(c.out).Encode(done)
	} else {
		r.tell(c, done)
	}
	lost := !r.AcceptLoss && (done.Unsettled || len(done.Lost)+len(done.Unused) > 0)
	if err == nil && (lost || len(done.AttachedLost) > 0) {
		err = errDamage
	}
	return err
}

// who returns what opens the backups, or nil for the node's own key. A protected machine's backups from before a
// restore or a change of the data key open as they do for a restore. The node's secrets are tried before asking again.
func (r repairCmd) who(c *console, secrets []keyring.Secret) ([]age.Identity, error) {
	if r.Identity != "" {
		return readIdentity(r.Identity)
	}
	if r.From == "" || datadir.IsNode(r.From) {
		return nil, nil
	}
	if protected, err := keyring.Exists(r.From); err != nil || !protected {
		return nil, err
	}
	ring, err := keyring.ReadOnly(r.Dir, secrets...)
	if err != nil {
		return nil, err
	}
	set, err := backup.Open(r.From, backup.Own(ring.Keys()))
	if err == nil {
		return nil, set.Close()
	}
	if node.CodeOf(err) != node.Damaged {
		return nil, err
	}
	if ring, err = keyring.ReadOnly(r.From, secrets...); err != nil {
		c.warn("Các bản sao lưu này dùng khóa khác. Cần mật khẩu hoặc mã khôi phục của thời điểm sao lưu.",
			"These backups have another key. They need a password or the recovery code from when they were made.")
		if ring, _, err = r.openKeysBeside(newAsker(c, r.PasswordStdin), r.From, r.JSON); err != nil {
			return nil, err
		}
	}
	return []age.Identity{backup.Own(ring.Keys())}, nil
}

func (r repairCmd) tell(c *console, done recovery.Repaired) {
	c.say("Đã đọc lại từ các tệp trên đĩa %d mẩu dữ liệu còn nguyên (kể cả mục lục và các phiên bản cũ); %d mẩu không tin được.", "Read %d sound pieces of data from the files on the disk (indexes and earlier versions too); %d could not be trusted.", done.Values, done.ValuesBad)
	if len(done.Damaged) > 0 {
		c.say("Tệp hỏng: %s", "Damaged files: %s", strings.Join(done.Damaged, ", "))
	}
	if done.Backup > 0 {
		c.say("Đã lấy thêm từ bản sao lưu số %d.", "More was taken from backup %d.", done.Backup)
	}
	for _, number := range done.OlderBackups {
		c.say("Đã đọc cả bản sao lưu cũ hơn, số %d.", "The older backup %d was read too.", number)
	}
	c.say("Kho mới có %d mục nhật ký; hồ sơ và mục lục được dựng lại từ đó.", "The new store has %d log entries; records and indexes were computed from them.", done.Entries)
	r.tellLost(c, done)
	c.say("Việc sửa kho xóa mọi mã truy cập của phần mềm khác. Nếu có dùng, hãy tạo mã mới.",
		"A repair removes all tokens of other programs. If you had any, make new ones.")
	for _, kind := range done.Older {
		c.say("Có thể là bản cũ hơn lần ghi cuối, hãy kiểm tra lại: %s.", "This may be an older version; check it: %s.", c.text(recovery.OlderSays(kind)))
	}
	for _, name := range done.Aside {
		c.say("Để riêng vì không giải mã được (phần còn lại đã sửa xong): %s. Hãy báo cho người phụ trách phần mềm.",
			"Set aside because it can't be decoded (the rest is repaired): %s. Tell whoever maintains the software.", name)
	}
	for _, name := range done.Certificates {
		c.say("Đã lấy lại chứng thư từ bản sao lưu: %s.", "Taken back from the backup: the certificate %s.", name)
	}
	if done.Attached > 0 {
		c.say("Đã lấy lại %d tệp đính kèm.", "%d attachments came back.", done.Attached)
	}
	for _, f := range done.AttachedLost {
		c.say("Chưa có lại: %s. %s", "Not back yet: %s. %s", f.Place, c.text(f.What))
	}
	r.tellAside(c, done)
}

// tellLost says which entries are missing, what that means for the records, and how to get them back.
func (r repairCmd) tellLost(c *console, done recovery.Repaired) {
	for _, s := range done.Lost {
		if r.AcceptLoss {
			c.say("Đã bỏ: %s, mục %d-%d.", "Given up: %s, entries %d-%d.", s.Log, s.From, s.To)
		} else {
			c.say("Chưa có lại: %s, mục %d-%d.", "Not back yet: %s, entries %d-%d.", s.Log, s.From, s.To)
		}
	}
	for _, s := range done.Unused {
		c.say("Đọc được nhưng mất dấu niêm, nên chỉ giữ được nội dung: %s, mục %d-%d.",
			"Read without their seal, so only their content is kept: %s, entries %d-%d.", s.Log, s.From, s.To)
	}
	if done.Kept > 0 {
		c.say("Đã giữ lại %d hồ sơ có mục nhật ký bị mất. Chừng nào các mục đó chưa về, "+
			"máy này không gửi được các hồ sơ ấy cho máy khác, và `vungxa verify` còn báo thiếu.",
			"%d records whose entries are lost were kept. Until those entries are back, "+
				"this machine can't send these records to others, and `vungxa verify` reports the loss.", done.Kept)
	}
	for _, name := range done.TooLarge {
		c.say("Hồ sơ %s quá lớn nên chỉ giữ được một phần. Hãy giữ kho cũ cho tới khi phần còn lại về qua đồng bộ.",
			"Record %s is so large that only a part was kept. Keep the old store until syncing has brought the rest.",
			name)
	}
	if done.SavedAgain > 0 {
		c.say("Đã lưu lại %d hồ sơ, giữ nguyên số, ngày và người lưu. Các hồ sơ này sẽ được gửi đi khi đồng bộ.",
			"%d records were saved again, with their numbers, dates and authors. They will be sent when syncing.",
			done.SavedAgain)
	}
	if done.LeftToProvince > 0 {
		c.say("%d hồ sơ còn thiếu phần do cấp trên ghi. Phần đó sẽ về khi đồng bộ.",
			"%d records lack what the level above wrote in them. That comes back by syncing.", done.LeftToProvince)
	}
	if done.Emptied {
		c.say("Kho cũ từng mất toàn bộ dữ liệu, nên có thể còn thiếu những thứ không được kể ở đây.",
			"The old store had once lost all its data, so more may be missing than is listed here.")
	}
	if len(done.Lost)+len(done.Unused) == 0 && !done.Emptied {
		return
	}
	c.say("Có thể còn thiếu hồ sơ hoặc lần sửa. Hãy kiểm tra cả danh sách cán bộ và các thiết lập của máy này.",
		"Records or changes may be missing. Check the officers and this machine's settings too.")
	if r.AcceptLoss {
		c.say("Đã chấp nhận phần bị mất. `vungxa verify` không báo nữa, và các bản sao lưu cũ lại được xóa dần.",
			"The loss is accepted. `vungxa verify` no longer reports it, and old backups expire again.")
		return
	}
	if done.Unsettled {
		c.say("Những lần lưu đứng sau một mục bị mất trong cùng nhật ký cũng chưa gửi đi được, dù có nhiều đến đâu.",
			"The saves that follow a lost entry in its log can't be sent either, however many they are.")
		c.say("Chừng nào phần bị mất chưa về, `vungxa verify` còn báo thiếu và không bản sao lưu cũ nào bị xóa. "+
			"Nếu không nơi nào còn phần đó, hãy chạy lại với --accept-loss.",
			"Until what is lost is back, `vungxa verify` reports it, and no old backup expires. "+
				"If nobody has it any more, run again with --accept-loss.")
	}
	c.say("Phần mà máy khác đã nhận sẽ tự về khi đồng bộ. "+
		"Phần còn lại: chạy lại với --from (bản sao lưu, hoặc thư mục của máy khác).",
		"What other devices have received comes back by syncing. "+
			"For the rest, run again with --from (a backup, or another node's directory).")
}

// tellAside says where the old store lies, and what is to be done about it.
func (r repairCmd) tellAside(c *console, done recovery.Repaired) {
	for _, name := range done.Removed {
		c.say("Đã xóa kho cũ %s, vì có lệnh xóa dữ liệu mà nó có thể không theo.", "The older store %s was removed: it may not have obeyed an order to erase.", name)
	}
	switch {
	case done.Was == "":
	case done.Orders > 0:
		c.say("Kho cũ nằm ở %s. Nó có thể còn giữ dữ liệu đã có lệnh xóa (%d lệnh): khi đã yên tâm về kho mới, hãy xóa thư mục đó. `vungxa verify` sẽ nhắc cho tới khi xóa.",
			"The old store is in %s. It may hold what was ordered to be erased (%d orders): when you are satisfied with the new store, delete that directory. `vungxa verify` reminds you until then.", done.Was, done.Orders)
	default:
		c.say("Kho cũ vẫn nằm ở %s; hãy giữ nó cho tới khi yên tâm.", "The old store is in %s; keep it until you are satisfied with the new one.", done.Was)
	}
}

func (repairCmd) stopped() node.Text {
	return node.Text{
		VI: "Đã dừng: kho cũ vẫn ở chỗ của nó, chưa có gì thay đổi. Chạy lại lệnh này lúc nào cũng được; nó làm từ đầu.",
		EN: "stopped: the old store is unchanged. Run it again at any time; it starts over.",
	}
}
