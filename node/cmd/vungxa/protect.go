package main

import (
	"bufio"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/keys/boxkey"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/keys/recoverysheet"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

type protectCmd struct {
	Dir      string `required:"" type:"path" help:"The node's directory." vi:"Thư mục của nút."`
	Officer  string `placeholder:"ID" help:"The administrator whose password is asked for; without it, the first one." vi:"Người quản trị sẽ gõ mật khẩu (tên đăng nhập); không có thì là người đầu tiên."`
	Server   bool   `help:"Also make a key for systemd, so that the machine starts without a person. A province's server always gets one." vi:"Tạo thêm khóa cho systemd, để máy tự khởi động không cần người. Máy chủ tỉnh luôn có khóa này."`
	Shared   bool   `help:"Use one recovery sheet and shared passwords for the whole office. The main machine prints that sheet, and its other machines then need none." vi:"Cả văn phòng dùng chung một tờ khôi phục và mật khẩu. Máy chính in tờ đó; sau đó các máy khác không cần tờ riêng."`
	Backup   string `xor:"backup" type:"path" placeholder:"DRIVE" help:"Make the first backup on this drive, and a new one there every day." vi:"Sao lưu lần đầu vào ổ này, rồi sao lưu vào đó mỗi ngày."`
	NoBackup bool   `xor:"backup" help:"Don't ask for a backup drive: not now." vi:"Không hỏi ổ sao lưu: để sau."`
	JSON     bool   `help:"Print JSON objects: the recovery code, and then the result." vi:"In các đối tượng JSON: mã khôi phục, rồi kết quả."`
	boxKey
	unlock
}

// Run converts a node. It asks for the store's password if there is one, for an administrator's, and for the sheet.
func (p protectCmd) Run(ctx context.Context, c *console) error {
	config, err := datadir.ReadConfig(p.Dir)
	if err != nil {
		return err
	}
	slots, err := keyring.Read(p.Dir)
	if err != nil {
		return err
	}
	if protection.Holds(config, slots) {
		return p.complete(ctx, c, config, slots)
	}
	if err := protection.CheckConvertible(p.Dir); err != nil {
		return err
	}
	if running, err := daemon.Running(p.Dir); running != nil {
		return node.Errorf(node.Unavailable,
			"Nút đang chạy. Hãy dừng nó trước, hoặc bấm Bật bảo vệ trong Cài đặt của trang.",
			"the node is running; stop it first, or press the button in the settings of its page")
	} else if err != nil {
		return err
	}
	ask := newAsker(c, p.PasswordStdin)
	ask.silent = slots.Has(keyring.Beside) && !slots.Rotating
	opts, err := p.asked(ask, p.Dir, nil)
	if err != nil {
		return err
	}
	if protection.MayBeLocked(p.Dir) && !config.Protected { // An earlier attempt was interrupted.
		if isDone, err := daemon.SettleProtection(p.Dir, opts); err != nil {
			return err
		} else if isDone {
			c.warn("Lần trước đã làm xong, nên tờ khôi phục của lần đó vẫn dùng.",
				"The earlier attempt has succeeded, so its recovery sheet is the valid one.")
			p.again, p.Server = true, p.forSystemd() // A server's key was never shown.
			return p.Run(ctx, c)
		}
	}
	box, err := p.store(p.Dir) // before any change, so that a missing TPM or drive stops nothing halfway
	if err != nil {
		return err
	}
	backupsTo, err := p.backupFolder(newQuestions(c), config.AwaitsProtection)
	if err != nil {
		return err
	}
	if p.KeyDrive != "" && backupsTo != "" && recovery.Inside(p.KeyDrive, backupsTo) {
		return boxkey.ErrBackupDrive
	}
	if err := daemon.CheckConditions(ctx, p.Dir, opts, p.Officer, box != nil || p.forSystemd()); err != nil {
		return err // before a sheet is printed
	}
	request, key, err := p.request(ask)
	if err != nil {
		return err
	}
	started := func() {
		c.warn("Đang ghi lại toàn bộ dữ liệu dưới khóa mới…", "Encrypting all data again with a new key…")
	}
	if err = daemon.Protect(ctx, p.Dir, opts, request, started); errors.Is(err, recoverysheet.ErrNeedsOwn) {
		c.warn("%s", "%s", c.text(node.Reason(err)))
		if request.Sheet, err = c.typeSheetBack(p.JSON); err == nil {
			err = daemon.Protect(ctx, p.Dir, opts, request, started)
		}
	}
	if err == nil {
		err = addBoxKey(p.Dir, box, request.Sheet, keyring.TypedPassword(request.Password))
	}
	if err != nil {
		return err
	}
	if p.JSON {
		err = json.NewEncoder(c.out).Encode(map[string]any{"protected": true, "key": key})
	} else {
		c.explainProtected(key, config.AwaitsProtection)
		c.explainBoxKey(box)
	}
	// The key has been shown by now, so a backup that fails doesn't lose it.
	err = errors.Join(err, startBackups(ctx, c, p.Dir, backupsTo, request.Sheet, keyring.TypedPassword(request.Password)))
	if err == nil && !p.JSON && (backupsTo != "" || config.AwaitsProtection) {
		c.explainBackups(p.Dir, backupsTo)
	}
	return err
}

// backupFolder returns where the first backup goes, or "". For a new node, a person at a terminal is asked.
func (p protectCmd) backupFolder(q questions, isNew bool) (string, error) {
	switch {
	case p.Backup != "":
		return backupFolder(p.Backup, p.Dir)
	case isNew && q.atTerminal && !p.NoBackup && !p.JSON:
		return q.askBackups(p.Dir)
	}
	return "", nil
}

// complete carries the flags out on a node that is already protected, as one is that was founded at a terminal.
func (p protectCmd) complete(ctx context.Context, c *console, config *datadir.Config, slots keyring.Protection) error {
	wantsKey := p.Server || config.Province != nil && !slots.Has(keyring.Environment)
	var key string
	var box *boxkey.Key
	var secret keyring.Secret
	if wantsKey || p.TPM || p.KeyDrive != "" || p.Backup != "" {
		ring, _, err := changing{keysFlags{Dir: p.Dir}, p.unlock, cmdguard.Protect}.open(ctx, c)
		if err != nil {
			return err
		}
		if key, box, err = p.addKeys(ring, wantsKey); err != nil {
			return err
		}
		secret = ring.Secret()
	}
	var err error
	if p.JSON {
		err = json.NewEncoder(c.out).Encode(map[string]any{"protected": true, "key": key})
	} else {
		c.say("Máy này đã được bảo vệ.", "This machine is protected.")
		c.explainCredential(key)
		c.explainBoxKey(box)
		if key != "" && slots.Has(keyring.Environment) {
			c.say("Khóa cũ của systemd không dùng được nữa, nên hãy thay nó trước lần khởi động tới.",
				"The former key for systemd no longer works, so replace it before the next start.")
		}
	}
	if p.Shared && config.Commune != nil && !slots.Has(keyring.OfficeSheet) {
		c.warn("Văn phòng chưa dùng chung tờ khôi phục. Để dùng chung, hãy chạy vungxa sheet new trên máy chính.",
			"The office doesn't share a recovery sheet yet. For that, run vungxa sheet new on its main machine.")
	}
	if err != nil || p.Backup == "" {
		return err
	}
	to, err := backupFolder(p.Backup, p.Dir)
	if err == nil {
		err = startBackups(ctx, c, p.Dir, to, secret)
	}
	if err == nil && !p.JSON {
		c.explainBackups(p.Dir, to)
	}
	return err
}

// addKeys gives a protected machine the box's key that the flags ask for and, if wanted, a key for systemd.
func (p protectCmd) addKeys(ring *keyring.Ring, forSystemd bool) (key string, box *boxkey.Key, err error) {
	if box, err = p.store(p.Dir); err == nil && box != nil {
		err = box.AddTo(ring)
	}
	if err != nil || !forSystemd {
		return "", box, err
	}
	key, secret, err := newCredential()
	if err != nil {
		return "", box, err
	}
	return key, box, protection.AddCredential(ring, *secret)
}

// request asks for what will open the node. key is the text of the key for systemd, if one is wanted.
func (p protectCmd) request(ask *asker) (r daemon.ProtectRequest, key string, err error) {
	r.Officer = p.Officer
	r.Password, err = ask.line("Mật khẩu của người quản trị (nếu chưa có, gõ mật khẩu mới): ",
		"The administrator's password (if there is none yet, a new one): ")
	if err == nil && r.Password == "" {
		err = node.Errorf(node.Invalid, "Cần mật khẩu của người quản trị.", "an administrator's password is needed")
	}
	if err != nil {
		return r, "", err
	}
	self, err := datadir.ReadPublic(p.Dir)
	if err != nil {
		return r, "", err
	}
	if r.Shared = p.Shared && self.Claims.Role == identity.RoleBox; r.Shared || !p.Shared {
		if r.Sheet, err = ask.console.typeSheetBack(p.JSON); err != nil {
			return r, "", err
		}
	}
	if p.forSystemd() {
		key, r.Credential, err = newCredential()
	}
	return r, key, err
}

// forSystemd reports whether the conversion makes a key for systemd.
func (p protectCmd) forSystemd() bool { return p.Server || serverIn(p.Dir) != "" }

func (protectCmd) stopped() node.Text {
	return node.Text{
		VI: "Đã dừng: máy chưa được bảo vệ, dữ liệu vẫn nguyên. Hãy hủy tờ khôi phục vừa in rồi chạy lại lệnh này.",
		EN: "stopped: the machine isn't protected, and nothing is lost. Destroy the new sheet, and run this again.",
	}
}

// typeSheetBack shows a new recovery code, and returns its secret once a person has typed it back.
func (c *console) typeSheetBack(asJSON bool) (keyring.Secret, error) {
	sheet, err := c.printSheet(asJSON)
	if err != nil {
		return keyring.Secret{}, err
	}
	return protection.SheetSecret(sheet)
}

// printSheet shows a new recovery code, and returns it once a person has typed it back.
func (c *console) printSheet(asJSON bool) (protection.RecoverySheet, error) {
	code, err := keyring.NewSheet(rand.Reader)
	if err == nil {
		err = c.showSheet(code, asJSON)
	}
	for err == nil {
		c.warn("Gõ lại mã từ tờ giấy:", "Type the code back from the paper:")
		var typed string
		if typed, err = c.readLine(); err != nil {
			break
		}
		sheet := protection.RecoverySheet{Code: code, Typed: typed}
		_, mistake := protection.SheetSecret(sheet)
		if mistake == nil {
			return sheet, nil
		}
		c.warn("%s", "%s", c.text(node.Reason(mistake)))
	}
	return protection.RecoverySheet{}, err
}

// readLine reads the recovery code that is typed back.
func (c *console) readLine() (string, error) {
	line, err := c.readUnlessStopped(c.input())
	switch {
	case !errors.Is(err, io.EOF):
		return line, err
	case line == "":
		return "", node.Errorf(node.Invalid, "Mã khôi phục chưa được gõ lại, nên chưa có gì thay đổi.",
			"the recovery code wasn't typed back, so nothing was changed")
	}
	return line, nil
}

// readUnlessStopped reads a line, or returns errStopped if the command is stopped first.
func (c *console) readUnlessStopped(from *bufio.Reader) (string, error) {
	var line string
	done := make(chan error, 1)
	go func() {
		var err error
		line, err = from.ReadString('\n')
		done <- err
	}()
	select {
	case <-c.stopped:
		return "", errStopped
	case err := <-done:
		return line, err
	}
}

func (c *console) showSheet(code string, asJSON bool) error {
	if asJSON {
		return json.NewEncoder(c.out).Encode(map[string]string{"recovery_code": code})
	}
	c.say("\nTỜ KHÔI PHỤC\n\n    %s\n", "\nRECOVERY SHEET\n\n    %s\n", code)
	c.say("Hãy in hoặc chép mã này ra giấy, ghi tên máy, và cất vào két. Ai có mã và máy này thì đọc được tất cả.",
		"Print or copy this code, name the machine on it, and put it in the safe. It opens all of the machine's data.")
	return nil
}

func newCredential() (text string, secret *keyring.Secret, err error) {
	if text, err = keyring.NewKeyText(rand.Reader); err != nil {
		return "", nil, err
	}
	key, err := keyring.KeySecret(keyring.Environment, text)
	return text, &key, err
}

// explainProtected follows a conversion. isNew says that the node has never worked, so that no old copies can exist.
func (c *console) explainProtected(key string, isNew bool) {
	c.say("Máy này đã được bảo vệ. Mật khẩu của bạn mở được nó; cán bộ khác mở được sau lần đăng nhập tới của họ.",
		"This machine is protected. Your password unlocks it, and other officers' will after their next sign-in.")
	c.explainCredential(key)
	if isNew {
		return
	}
	c.say("Các bản sao lưu và bản chép thư mục làm trước lúc này vẫn KHÔNG được bảo vệ. "+
		"Hãy sao lưu lại vào một thư mục mới, rồi hủy các bản cũ.",
		"Backups and copies of the directory that were made before now are still NOT protected. "+
			"Make a backup in a new directory, and then destroy the old ones.")
	c.say("Mỗi máy khác của cơ quan cũng cần được bảo vệ.", "Each of the other machines has to be protected too.")
}

// explainCredential tells an operator how to give a protected server its key, if there is one.
func (c *console) explainCredential(key string) {
	if key == "" {
		return
	}
	c.say("\nKhóa cho systemd, chỉ hiện một lần:\n\n    %s\n",
		"\nThe key for systemd, shown only once:\n\n    %s\n", key)
	c.say("Với quyền root, hãy chạy lệnh sau, dán khóa vào, rồi nhấn Enter và Ctrl-D:",
		"As root, run this command, paste the key, and press Enter and Ctrl-D:")
	fmt.Fprintf(c.out, "\n    mkdir -p /etc/credstore.encrypted && "+
		"systemd-creds encrypt --with-key=tpm2 --tpm2-pcrs= - /etc/credstore.encrypted/%s\n\n", sealedCredential)
	c.say("Máy không có TPM thì để khóa trong tệp /etc/credstore/%s, với thư mục đó nằm trên một ổ khác ổ dữ liệu. "+
		"Thiếu khóa, máy sẽ chờ mật khẩu trên trang sau mỗi lần khởi động.",
		"Without a TPM, put the key in the file /etc/credstore/%s, and keep that directory on another disk than the "+
			"data. Without the key, the machine waits for a password on its page after each start.", credential)
}
