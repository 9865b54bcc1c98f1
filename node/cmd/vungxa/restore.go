package main

import (
	"context"
	"encoding/json"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"filippo.io/age"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

type restoreCmd struct {
	From        string `required:"" type:"existingdir" help:"The directory of backups." vi:"Thư mục sao lưu."`
	Dir         string `required:"" type:"path" help:"A new directory for the node; it must be empty." vi:"Thư mục mới cho nút; phải trống."`
	Number      uint64 `help:"Which backup; by default the newest." vi:"Bản số mấy; không nói thì bản mới nhất."`
	Identity    string `type:"existingfile" placeholder:"FILE" help:"The recovery key: a file with a line AGE-SECRET-KEY-1..." vi:"Khóa khôi phục: tệp có dòng AGE-SECRET-KEY-1..."`
	Keys        string `type:"existingdir" placeholder:"DIR" help:"Instead of a recovery key: a directory with a kept copy of the old node's key file." vi:"Thay cho khóa khôi phục: thư mục có bản cất giữ của tệp khóa (keys) của nút cũ."`
	Authority   string `placeholder:"HEX" help:"Restore only if the node's certificate was issued under this public key (authority in the old node.json)." vi:"Khóa công khai của cơ quan cấp chứng thư cho nút; hãy đối chiếu nếu có thể."`
	NewPassword bool   `help:"Let a new password open the new store; without it, the key lies beside the disk." vi:"Đặt mật khẩu mới để mở kho mới; không có thì khóa nằm cạnh đĩa."`
	ForRescue   bool   `help:"Restore only so that vungxa rescue can take work out. Nobody can sign in on this copy." vi:"Chỉ khôi phục để lệnh vungxa rescue lấy việc ra. Không ai đăng nhập được ở bản này."`
	JSON        bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
	unlock
}

// Run makes a node anew from its backup.
func (r restoreCmd) Run(ctx context.Context, c *console) error {
	if err := refuseFolderAbove(r.From); err != nil {
		return err
	}
	asker := newAsker(c, r.PasswordStdin)
	order := recovery.RestoreOrder{From: r.From, Number: r.Number, Secret: keyring.BesideSecret(), Authority: r.Authority}
	protected, err := keyring.Exists(r.From)
	if err != nil {
		return err
	}
	if !protected || r.Identity != "" || r.Keys != "" {
		order.Who, err = r.who(asker)
	}
	if err == nil && !protected { // Anyone can remove the key file that lies beside the backups.
		protected, err = recovery.IsProtectedBackup(ctx, order)
	}
	var more []newSlot
	if err == nil && protected {
		more, err = r.planProtected(ctx, asker, &order)
	} else if err == nil && r.NewPassword {
		order.Secret, err = newRestoredPassword(ctx, asker, order)
	}
	if err != nil {
		return err
	}
	done, err := daemon.Restore(ctx, r.Dir, order, options(c, nil))
	if node.CodeOf(err) == node.ReadOnly || osfile.IsError(err, syscall.ENOSPC) {
		err = noRoom(r.Dir, err)
	}
	if err == nil {
		err = addSlots(r.Dir, order.Secret, more)
	}
	if err == nil {
		err = r.checkIdentity(ctx, c, order.Secret)
	}
	if err != nil {
		return err
	}
	if r.JSON {
		return json.NewEncoder(c.out).Encode(done)
	}
	c.say("Đã khôi phục %q vào %s từ bản số %d, lúc %s: %d mẩu dữ liệu, %s.",
		"Restored %q to %s from backup %d, of %s: %d pieces of data, %s.",
		done.Name, done.Dir, done.Number, c.when(done.MadeMS), done.Items, c.bytes(done.Bytes))
	if done.Incomplete {
		c.say("Bản sao lưu này không đầy đủ: nó được tạo sau khi kho đã mất một số hồ sơ hoặc mục nhật ký. "+
			"Hãy lấy lại từ các bản cũ hơn: vungxa repair --dir %s --from %s",
			"This backup is incomplete: it was made after the store had lost records or log entries. "+
				"Get them back from the older ones: vungxa repair --dir %s --from %s",
			osfile.Quote(done.Dir), osfile.Quote(order.From))
	}
	if done.DamagedParts > 0 {
		c.say("Bản sao lưu có %d phần bị hỏng, chỉ chứa tệp đính kèm; các hồ sơ vẫn nguyên. "+
			"Đừng dùng ổ này để sao lưu nữa.",
			"Damaged parts of the backup: %d. They held only attachments, so the records are whole. "+
				"Don't back up to this drive again.", done.DamagedParts)
	}
	if done.MissingFiles > 0 {
		c.say("Còn thiếu %d tệp đính kèm. Khi chạy, máy này sẽ xin lại từ các máy khác; "+
			"xem danh sách ở Sổ khác › Máy này.",
			"Missing attachments: %d. Once it runs, this machine asks the others for them, "+
				"and lists them under Other registers › This machine.", done.MissingFiles)
	}
	if done.DecisionsMS != 0 {
		c.say("Các quyết định về sau đã trở lại tới lúc nơi sao lưu còn ghi được: %s. Hãy làm lại những gì sau lúc đó.",
			"The later decisions are back as far as the backups reach: %s. Repeat any that were made after that.",
			c.when(done.DecisionsMS))
	}
	c.say("Khóa cơ quan cấp: %s", "Authority: %s", done.Authority)
	if r.ForRescue {
		c.say("Lấy những việc chưa gửi: vungxa rescue viec.zip --dir %s",
			"Take the unsent work out: vungxa rescue work.zip --dir %s", osfile.Quote(done.Dir))
		return nil
	}
	adviseAfterRestore(c, done.Dir)
	if order.Secret.Kind == keyring.KeyFile {
		c.say("Máy này mở bằng chính USB hoặc tệp khóa vừa mở bản sao lưu. Khi thiếu nó, hãy dùng tờ khôi phục, "+
			"hoặc mật khẩu của cán bộ đã đăng nhập ở đây sau khi khôi phục.",
			"It opens with the USB drive or key file that opened the backup. Without that, use the recovery sheet, "+
				"or the password of an officer who has signed in here since the restore.")
	}
	if !r.NewPassword && !protected {
		c.say("%s Thêm mật khẩu: vungxa keys add password --dir %s",
			"%s Add a password: vungxa keys add password --dir %s", c.text(keyring.ClassNone.Says()),
			osfile.Quote(done.Dir))
	}
	return nil
}

// refuseFolderAbove names the directories of backups below dir, if dir isn't one itself. People give the drive that
// they chose for daily backups, but those lie two levels further down.
func refuseFolderAbove(dir string) error {
	if backup.Exists(dir) {
		return nil
	}
	var found []string
	for _, pattern := range []string{"*", "*/*"} {
		names, err := drivefs.Get(drivefs.Place(dir), func(drivefs.Step) ([]string, error) {
			return fs.Glob(os.DirFS(dir), pattern)
		})
		if err != nil {
			return node.Errorf(node.Unavailable, "Không đọc được bản sao lưu: %w", "the backups can't be read: %w", err)
		}
		for _, name := range names {
			if below := filepath.Join(dir, name); backup.Exists(below) {
				found = append(found, osfile.Quote(below))
			}
		}
	}
	if len(found) == 0 {
		return nil
	}
	return node.Errorf(node.Invalid,
		"Bản sao lưu không nằm ngay trong %s. Hãy gõ lại lệnh với thư mục của đúng máy cần dùng: %s",
		"the backups don't lie directly in %s; repeat the command with the folder of the machine that you mean: %s",
		dir, strings.Join(found, ", "))
}

// adviseAfterRestore says what is left to do, which differs between a server and an office.
func adviseAfterRestore(c *console, dir string) {
	c.say("Máy này thay cho máy cũ. Đừng bao giờ chạy lại máy cũ.",
		"This machine replaces the old one. Never start the old machine again.")
	c.say("Chạy nó: vungxa run --dir %s", "Run it: vungxa run --dir %s", osfile.Quote(dir))
	if !protection.MayBeLocked(dir) {
		c.say("Từ nay hãy sao lưu vào một thư mục mới, với khóa khôi phục mới.",
			"From now on, back up into a new directory, with a new recovery key.")
	} else if serverIn(dir) != "" {
		c.say("Máy chủ sẽ khởi động ở trạng thái khóa, và chưa nhận gì từ các xã. Để nó tự mở, hãy tạo khóa mới: "+
			"vungxa keys add environment --dir %s",
			"The server will start locked, and take nothing from the offices. To let it unlock itself, make a new "+
				"key: vungxa keys add environment --dir %s", osfile.Quote(dir))
	}
	if serverIn(dir) != "" {
		c.say("Máy chủ này phải dùng địa chỉ cũ. Trang đầu của nó cho biết những gì đã trở lại và những gì cần kiểm tra.",
			"This server needs the old address. Its first page says what has come back, and what you have to check.")
		return
	}
	c.say("Đừng nhờ tỉnh cắt máy cũ: máy này sẽ bị cắt theo. Nếu máy cũ bị mất cắp thì đừng dùng máy này; "+
		"hãy làm theo Cài đặt › Các máy › Thay máy.",
		"Don't have the province revoke the old machine, because that revokes this one too. If the old one was "+
			"stolen, don't use this one, and follow Settings › Machines › Replace instead.")
}

// noRoom is a disk that doesn't hold what is to be restored.
func noRoom(dir string, err error) error {
	return node.Errorf(node.Unavailable,
		"Ổ đĩa của %[1]s không đủ chỗ để khôi phục. Bản sao lưu vẫn nguyên. Hãy giải phóng chỗ hoặc chọn ổ khác (--dir), rồi chạy lại cùng lệnh này. (%[2]w)",
		"the disk of %[1]s is too full to restore this backup; the backups are unchanged. Make room or choose another disk (--dir), and run the same command again (%[2]w)", dir, err)
}

// who are the identities that open the set.
func (r restoreCmd) who(ask *asker) ([]age.Identity, error) {
	if r.Identity == "" && r.Keys == "" {
		return nil, node.Errorf(node.Invalid,
			"Hãy nói bằng gì mở bản sao lưu: --identity TỆP (khóa khôi phục), hoặc --keys THƯ_MỤC (có bản cất giữ của tệp khóa).",
			"say what opens the backup: --identity FILE (a recovery key), or --keys DIR (with a kept copy of the key file)")
	}
	return identities(ask, r.unlock, r.Identity, r.Keys)
}

// newRestoredPassword asks for a password that will open the store which an order restores.
func newRestoredPassword(ctx context.Context, ask *asker, order recovery.RestoreOrder) (keyring.Secret, error) {
	config, err := recovery.ConfigIn(ctx, order)
	if err != nil {
		return keyring.Secret{}, err
	}
	if config == nil { // The restore will refuse this backup.
		config = &datadir.Config{}
	}
	return ask.newPassword(config)
}

func (restoreCmd) stopped() node.Text {
	return node.Text{
		VI: "Đã dừng: thư mục mới chưa thành nút. Hãy chạy lại cùng lệnh này; nó dọn phần dở và làm từ đầu.",
		EN: "stopped: the new directory isn't a node yet. Run the same command again; it clears the directory and starts over.",
	}
}

// identities open a set of backups: a recovery key, or the key file of its store.
func identities(ask *asker, u unlock, file, keys string) ([]age.Identity, error) {
	if file != "" {
		return readIdentity(file)
	}
	secrets, err := u.secrets(ask, keys)
	if err != nil {
		return nil, err
	}
	ring, err := keyring.ReadOnly(keys, secrets...)
	if err != nil {
		return nil, err
	}
	return []age.Identity{backup.Own(ring.Keys())}, nil
}

// maxIdentity is more than any recovery key's file, in bytes.
const maxIdentity = 64 << 10

func readIdentity(name string) ([]age.Identity, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	ids, err := age.ParseIdentities(io.LimitReader(f, maxIdentity))
	if err != nil {
		// The cause may quote a line of the file: it stays out of the sentence.
		return nil, node.Errorf(node.Invalid, "Tệp khóa khôi phục %s không đúng dạng: cần một dòng bắt đầu bằng %s.",
			"the recovery key's file %s can't be read: it needs a line that begins with %s", name, strings.ToUpper("age-secret-key-1"))
	}
	return ids, nil
}
