package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/term"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// This file has the steps that all commands share which found an office or a server.

type practiceFlag struct {
	Practice bool `help:"For training with made-up data: it needs no protection, marks every page, and joins only other practice nodes." vi:"Để tập huấn với dữ liệu giả: không cần bảo vệ, mọi trang đều ghi rõ, và chỉ nối với các máy tập huấn khác."`
}

// questions asks at a terminal until an answer is right. From other input it takes one line for each question, and
// fails at a wrong one.
type questions struct {
	*console
	atTerminal bool
}

func newQuestions(c *console) questions {
	return questions{console: c, atTerminal: term.IsTerminal(int(os.Stdin.Fd()))}
}

func (q questions) repeat(try func() (mistake, err error)) error {
	for {
		mistake, err := try()
		if err != nil || mistake == nil || !q.atTerminal {
			return errors.Join(err, mistake)
		}
		q.warn("%s", "%s", q.text(node.Reason(mistake)))
	}
}

func (q questions) ask(vi, en string, take func(answer string) error) error {
	return q.repeat(func() (mistake, err error) {
		q.warn(vi, en)
		line, err := q.readUnlessStopped(q.input())
		if errors.Is(err, io.EOF) && line == "" {
			return nil, node.Errorf(node.Invalid, "Còn câu hỏi chưa được trả lời, nên chưa có gì được lập.",
				"a question wasn't answered, so nothing was founded")
		}
		if err != nil && !errors.Is(err, io.EOF) {
			return nil, err
		}
		return take(strings.TrimSpace(line)), nil
	})
}

// askPassword asks for the password of a protected node's first administrator. place is the node's code.
func (q questions) askPassword(officer, place string, fromStdin bool) (password string, err error) {
	err = q.repeat(func() (mistake, err error) {
		if password, err = newAsker(q.console, fromStdin).newLine(); node.CodeOf(err) == node.Invalid && !fromStdin {
			return err, nil // The two differ.
		} else if err != nil {
			return nil, err
		}
		return checkFirstPassword(password, officer, place), nil
	})
	return password, err
}

// checkFirstPassword refuses what founding would refuse, before anybody has printed a recovery sheet.
func checkFirstPassword(password, officer, place string) error {
	if _, err := keyring.PasswordSecret(password); err != nil {
		return node.Errorf(node.Invalid, "Mật khẩu cần ít nhất %d ký tự và tối đa %d byte.",
			"a password has at least %d characters and at most %d bytes", auth.MinPassword, auth.MaxPassword)
	}
	return auth.RefuseCommon(password, append(auth.PlaceNames(place), officer, handleOf(officer))...)
}

func handleOf(officer string) string {
	return officers.Handle(officer, func(string) bool { return false })
}

// askBackups asks where the node in dir will be backed up, and returns "" for "not now". A script may also leave the
// line empty, but a person who only presses Enter is asked again.
func (q questions) askBackups(dir string) (to string, err error) {
	if q.atTerminal {
		for _, drive := range backups.Places(dir, usbdrive.Disks(), datadir.SameDisk) {
			q.warn("Đang cắm: %s", "Plugged in: %s", drive.Path)
		}
	}
	err = q.ask("Sao lưu hằng ngày vào đâu? Gõ thư mục trên một USB hoặc ổ khác, như /media/usb, hoặc gõ \"để sau\":",
		"Where do the daily backups go? Type a folder on a USB drive or another disk, such as /media/usb, "+
			"or \"not now\":",
		func(answer string) (err error) {
			words := strings.Join(fold.Words(answer), " ")
			switch {
			case slices.Contains([]string{"de sau", "not now"}, words), answer == "" && !q.atTerminal:
				to = ""
			case answer == "":
				err = node.Errorf(node.Invalid, "Không có bản sao lưu thì hỏng ổ đĩa là mất dữ liệu.",
					"without a backup, the data are lost with this machine's disk")
			default:
				to, err = backupFolder(answer, dir)
			}
			return err
		})
	return to, err
}

// backupFolder returns the absolute path of a folder that can take the backups of dir.
func backupFolder(typed, dir string) (string, error) {
	folder, err := filepath.Abs(typed)
	if err != nil {
		return "", err
	}
	return folder, backups.CheckPlace(dir, folder, datadir.SameDisk)
}

// askSafeguards asks where a new node's backups go, and then has its recovery sheet printed and typed back.
func (q questions) askSafeguards(dir string) (sheet keyring.Secret, backupsTo string, err error) {
	if backupsTo, err = q.askBackups(dir); err == nil {
		sheet, err = q.typeSheetBack(false)
	}
	return sheet, backupsTo, err
}

// warnSheetIsVoid follows an error that came after a recovery sheet was shown.
func (c *console) warnSheetIsVoid() {
	c.warn("Chưa có gì được lập. Nếu đã in giấy, hãy hủy nó.", "Nothing was founded. If you have printed a paper, destroy it.")
}

// startBackups makes a protected node's first backup, and sets the daily ones up. It does nothing if to is empty.
func startBackups(ctx context.Context, c *console, dir, to string, secrets ...keyring.Secret) error {
	if to == "" {
		return nil
	}
	opts := options(c, nil)
	opts.Secrets = secrets
	d, err := daemon.OpenStore(dir, opts)
	if err == nil {
		_, err = d.ConfigureDailyBackups(ctx, backups.DailyRequest{To: to})
		err = errors.Join(err, d.Close())
	}
	if err != nil {
		return node.Errorf(node.Unavailable,
			"Máy đã được lập và bảo vệ, nhưng chưa sao lưu được: %w. Hãy đặt sao lưu trong Cài đặt › Sao lưu.",
			"the machine is founded and protected, but its first backup has failed: %w; "+
				"set it up under Settings › Backup", err)
	}
	return nil
}

// explainBackups says where startBackups has backed up to, or how to begin.
func (c *console) explainBackups(dir, to string) {
	if to != "" {
		c.say("Đã sao lưu vào %s, và sẽ sao lưu vào đó mỗi ngày.", "Backed up to %s, and will do so every day.", to)
		return
	}
	c.say("Chưa có bản sao lưu nào. Khi có ổ đĩa, hãy chạy: vungxa backup --daily --to Ổ_ĐĨA --dir %s",
		"There is no backup yet. When you have a drive, run: vungxa backup --daily --to DRIVE --dir %s",
		osfile.Quote(dir))
}

// finishFounding makes a protected node's first backup. For any other node, it says what that is good for.
func (c *console) finishFounding(ctx context.Context, dir string, sheet keyring.Secret, backupsTo string) error {
	config, err := datadir.ReadConfig(dir)
	switch {
	case err != nil:
		return err
	case config.AwaitsProtection:
		c.say("Máy chỉ làm việc sau khi được bảo vệ. Bước tiếp theo:\n\n    %s\n",
			"It works only once it is protected. The next step:\n\n    %s\n", config.ProtectCommand(dir))
	case config.Protected:
		if err = startBackups(ctx, c, dir, backupsTo, sheet); err == nil {
			c.explainBackups(dir, backupsTo)
		}
	}
	if config.Practice {
		c.sayPractice()
	}
	return err
}

func (c *console) sayPractice() {
	c.say("Đây là máy tập huấn: chỉ nhập dữ liệu giả.", "This is a practice node: enter only made-up data.")
}

// withNextStep adds to what a founding command prints as JSON the command that must follow, if there is one.
func withNextStep(out map[string]any, config *datadir.Config, dir string) map[string]any {
	if config.AwaitsProtection {
		out["next"] = config.ProtectCommand(dir)
	}
	return out
}
