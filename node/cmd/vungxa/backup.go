package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/vungxa/vungxa/internal/agekey"
	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/machine/recovery"
)

type backupCmd struct {
	Dir         string   `required:"" type:"path" help:"The node's directory; the node may be running or not." vi:"Thư mục của nút; nút có thể đang chạy hoặc không."`
	To          string   `required:"" type:"path" help:"The directory of backups, best on another disk. It is created if necessary; later backups write only what has changed or is damaged." vi:"Thư mục sao lưu, tốt nhất trên ổ đĩa khác. Chưa có thì được tạo; lần sau chỉ ghi phần thay đổi hoặc hỏng."`
	Recipient   []string `placeholder:"age1..." help:"A recovery key's public half: whoever has the other half can restore. Kept for later backups." vi:"Nửa công khai của một khóa khôi phục: ai giữ nửa kia thì khôi phục được. Được nhớ cho các lần sau."`
	NewRecovery string   `type:"path" placeholder:"FILE" help:"Make a recovery key, write its secret half to this file and add its public half. Keep the file away from the backups." vi:"Tạo một khóa khôi phục, ghi nửa bí mật vào tệp này và thêm nửa công khai. Hãy giữ tệp xa các bản sao lưu."`
	Keep        int      `help:"Keep only this many of the newest backups; 0 keeps all." vi:"Chỉ giữ chừng này bản mới nhất; 0 giữ tất cả."`
	Daily       bool     `xor:"daily" help:"Back up now, and from then on every day while the node runs. --to is then a USB drive or an existing directory on another disk, and --keep is 30 at first." vi:"Sao lưu ngay, rồi tự sao lưu mỗi ngày khi nút đang chạy. Khi đó --to là một USB hoặc thư mục có sẵn trên ổ đĩa khác, và --keep ban đầu là 30."`
	StopDaily   bool     `xor:"daily" help:"Stop the daily backups to --to. Those that are there stay." vi:"Thôi tự sao lưu vào --to. Các bản đã có vẫn còn."`
	JSON        bool     `help:"Print one JSON object." vi:"In một đối tượng JSON."`
	unlock
}

// Run backs a node up and says what it did.
func (b backupCmd) Run(ctx context.Context, c *console) error {
	if b.Daily || b.StopDaily {
		return b.runDaily(ctx, c)
	}
	same, err := recovery.BackupPlace(b.Dir, b.To)
	if err != nil {
		return err
	}
	if same {
		c.warn("Chú ý: %s nằm cùng ổ đĩa với dữ liệu (hoặc USB chưa được gắn vào đó). Ổ này hỏng hay mất thì mất cả hai; hãy có thêm bản sao lưu ở ổ khác.",
			"Note: %s is on the node's own disk (or the USB drive is not mounted there). Both are lost with that disk; have backups on another one too.", b.To)
	}
	order := recovery.BackupOrder{To: b.To, Recipients: b.Recipient, Keep: b.Keep, Program: version}
	if b.NewRecovery != "" {
		recipient, err := b.newRecovery()
		if err != nil {
			return err
		}
		order.Recipients = append(order.Recipients, recipient)
	}
	at := atNode{ctx: ctx, console: c, dir: b.Dir, unlock: b.unlock, open: daemon.OpenStore}
	report, err := ask(at, "backup", order, func(d *daemon.Daemon) (recovery.BackupReport, error) { return d.Backup(ctx, order) }, nil)
	if b.NewRecovery != "" {
		b.tellRecovery(c, order.Recipients[len(order.Recipients)-1], err)
	}
	if err != nil {
		return err
	}
	if b.JSON {
		return errors.Join(json.NewEncoder(c.out).Encode(report), leftOut(report))
	}
	c.say("Đã sao lưu vào %s: bản số %d, gồm %d mẩu dữ liệu gốc (không kể mục lục, vì dựng lại được), %s; ghi mới %d/%d phần (%s).",
		"Backed up to %s: backup %d, of %d pieces of data (without indexes, which are computed again), %s; %d of %d parts are new (%s).",
		report.To, report.Number, report.Items, c.bytes(report.Bytes), report.PartsNew, report.Parts, c.bytes(report.BytesNew))
	if report.Expired > 0 {
		c.say("Đã bỏ các bản cũ: %d phần.", "Older backups have expired: %d parts were removed.", report.Expired)
	}
	if len(report.Recipients) == 0 && !protection.MayBeLocked(b.Dir) { // A protected machine has its recovery sheet.
		c.say("Chưa có khóa khôi phục: nếu máy này mất, chỉ bản cất giữ của tệp khóa mới mở được bản sao lưu. Hãy thêm --new-recovery TỆP.",
			"There is no recovery key: if this machine is lost, only a kept copy of its key file opens the backup. Add --new-recovery FILE.")
	}
	tellLeftOut(c, report.LeftOut)
	return tellCarried(c, report)
}

func tellLeftOut(c *console, findings []recovery.Finding) {
	for _, f := range findings {
		if f.Part == "store" { // The store is in the backup, except for what it has lost.
			c.say("%s", "%s", c.text(f.What))
		} else {
			c.say("Không vào được bản sao lưu: %s. %s", "Not in the backup: %s. %s", f.Place, c.text(f.What))
		}
	}
}

// tellCarried names the attachments that only the backups still have, and returns the damage that a backup met.
func tellCarried(c *console, report recovery.BackupReport) error {
	for _, f := range report.Carried {
		c.say("Đã mất khỏi máy này, nên được chép từ bản sao lưu trước: %s.",
			"Vanished from this machine, and so taken from an older backup: %s.", f.Place)
	}
	if len(report.Carried) > 0 {
		c.say("Nút đang chạy sẽ tự lấy lại các tệp đó khi ổ này còn cắm. Hãy kiểm tra bằng `vungxa doctor`.",
			"A running node gets those files back while this drive is connected. Check with `vungxa doctor`.")
	}
	return leftOut(report)
}

// tellRecovery says where the secret half is and what to do with it, also after a
// backup that failed: the file is there.
func (b backupCmd) tellRecovery(c *console, recipient string, failed error) {
	c.warn("Đã ghi khóa khôi phục vào %s. Ai có tệp này và bản sao lưu thì đọc được tất cả: hãy cất nó ở nơi khác, xa máy này và xa bản sao lưu, và thử mở bằng `vungxa verify --backup %s --identity %[1]s`.",
		"The recovery key is in %s. Whoever has this file and the backups can read everything: keep it elsewhere, "+
			"away from this machine and from the backups, and try it with "+
			"`vungxa verify --backup %s --identity %[1]s`.",
		osfile.Quote(b.NewRecovery), osfile.Quote(b.To))
	if failed != nil {
		c.warn("Lần sao lưu này chưa xong. Khi chạy lại, hãy dùng chính khóa đó: --recipient %s", "This backup isn't finished. When you run it again, use the same key: --recipient %s", recipient)
	}
}

func (backupCmd) stopped() node.Text {
	return node.Text{
		VI: "Đã dừng: bản này chưa xong nên không được tính; các bản trước vẫn nguyên. Hãy chạy lại: phần đã ghi được dùng lại.",
		EN: "stopped: this backup isn't finished, and the earlier ones are unchanged. Run it again to continue.",
	}
}

// leftOut is the damage that a backup met.
func leftOut(r recovery.BackupReport) error {
	if len(r.LeftOut)+len(r.Carried) > 0 {
		return errDamage
	}
	return nil
}

// newRecovery writes a new recovery key's secret half, before anything rests on it,
// and gives its public half.
func (b backupCmd) newRecovery() (recipient string, err error) {
	if recovery.Inside(b.Dir, b.NewRecovery) || recovery.Inside(b.To, b.NewRecovery) {
		return "", node.Errorf(node.Invalid,
			"Khóa khôi phục để cạnh dữ liệu hoặc cạnh bản sao lưu thì ai lấy được cái này cũng có cái kia. Hãy chọn nơi khác.",
			"whoever takes the data or the backups would get a recovery key that lies beside them; choose another place")
	}
	if _, err := os.Lstat(b.NewRecovery); !errors.Is(err, os.ErrNotExist) {
		return "", errors.Join(err, node.Errorf(node.Conflict, "Tệp %s đã có. Hãy chọn tên khác: một khóa khôi phục không được ghi đè.",
			"the file %s already exists; choose another name: a recovery key is never overwritten", b.NewRecovery))
	}
	id, err := agekey.Generate()
	if err != nil {
		return "", fmt.Errorf("make a recovery key: %w", err)
	}
	recipient = id.Recipient().String()
	return recipient, atomicfile.WriteFile(b.NewRecovery, fmt.Appendf(nil, "# vungxa backup recovery key\n# public key: %s\n%s\n", recipient, id))
}

// atNode is where a command does its work: at the node that runs on a directory, or
// else on the directory itself.
type atNode struct {
	ctx     context.Context
	console *console
	dir     string
	unlock  unlock
	open    func(dir string, o daemon.Options) (*daemon.Daemon, error)

	// admitted, unless nil, asks for the rest of the order once the guard has let the command in.
	admitted func() error
}

func (at atNode) completeOrder() error {
	if at.admitted == nil {
		return nil
	}
	return at.admitted()
}

// readingJobs also work on a disk that refuses writes.
var readingJobs = []string{"backup", "dump", "export", "rescue", "verify"}

// ask has the running node do a job, or does it at rest. told gets what either tells
// meanwhile.
func ask[R any](at atNode, job string, order any, rest func(*daemon.Daemon) (R, error), told func(json.RawMessage) error) (result R, err error) {
	running, err := daemon.Running(at.dir)
	if err != nil {
		return result, err
	}
	if running != nil {
		door, err := at.console.door(at.ctx, running, job)
		if err == nil {
			err = at.completeOrder()
		}
		if err == nil {
			err = door.Do(at.ctx, job, order, told, &result)
		}
		return result, err
	}
	opts, err := at.unlock.options(at.console, at.dir, nil)
	if err != nil {
		return result, err
	}
	opts.OnlyReads = slices.Contains(readingJobs, job)
	d, err := at.open(at.dir, opts)
	if err != nil {
		return result, err
	}
	if err := firstOf(at.console.admitAtRest(at.ctx, d, job), at.completeOrder); err != nil {
		return result, errors.Join(err, d.Close())
	}
	maintenance.FavourSpeed()
	err = d.RunJob(at.ctx, job, order, func() (err error) {
		result, err = rest(d)
		return err
	})
	return result, errors.Join(err, d.Close())
}
