package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/term"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// This file gets a command past the guard of a protected node. Other nodes ask for nothing.

// tokenVariable names the environment variable with a token for commands that run unattended.
const tokenVariable = "VUNGXA_TOKEN"

// A service of systemd gets its token as a credential instead.
const credentialsVariable, tokenCredential = "CREDENTIALS_DIRECTORY", "vungxa-token"

// unattendedToken returns the token from the environment or from systemd, or "".
func unattendedToken() (string, error) {
	token, dir := os.Getenv(tokenVariable), os.Getenv(credentialsVariable)
	if token != "" || dir == "" {
		return token, nil
	}
	b, err := readSmall(filepath.Join(dir, tokenCredential))
	if errors.Is(err, os.ErrNotExist) {
		return "", nil
	}
	return strings.TrimSpace(string(b)), err
}

// input returns the one reader of standard input, so that no question swallows the answers to later ones.
func (c *console) input() *bufio.Reader {
	if c.stdin != os.Stdin {
		c.stdin, c.lines = os.Stdin, bufio.NewReader(io.LimitReader(os.Stdin, keyTextMax))
	}
	return c.lines
}

// requireRunning returns the control file of the node in a directory, or an error that says how to start it.
func requireRunning(dir string) (*daemon.Control, error) {
	running, err := daemon.Running(dir)
	if err != nil || running != nil {
		return running, err
	}
	if config, err := datadir.ReadConfig(dir); err == nil && config.AwaitsProtection {
		return nil, config.CheckUsable(dir)
	}
	return nil, node.Errorf(node.Unavailable,
		"Nút trong %[1]s không chạy. Hãy khởi động nó trước: vungxa run --dir %[1]s",
		"the node in %[1]s is not running; start it first: vungxa run --dir %[1]s", osfile.Quote(dir))
}

// door returns the way into a running node, with a grant for a job if the node wants one.
func (c *console) door(ctx context.Context, running *daemon.Control, job string) (client.Door, error) {
	door := client.Door{Page: running.URL, Secret: running.Secret, English: c.english}
	if !cmdguard.IsGuarded(job) {
		return door, nil
	}
	admission, err := c.admit(job, func(r cmdguard.Request) (admission cmdguard.Admission, err error) {
		err = door.Do(ctx, cmdguard.Job, r, nil, &admission)
		if node.CodeOf(err) == node.NotFound { // The node runs an older program, which has no guard.
			err = nil
		}
		return admission, err
	})
	door.Grant = admission.Grant
	return door, err
}

// admitAtRest is like door, for a node that the command has opened itself.
func (c *console) admitAtRest(ctx context.Context, d *daemon.Daemon, job string) error {
	_, err := c.admit(job, func(r cmdguard.Request) (cmdguard.Admission, error) { return d.AdmitAtRest(ctx, r) })
	return err
}

// admitOnly gets past the guard for a command that works on the node's files, whether the node is running or not.
func (c *console) admitOnly(ctx context.Context, dir string, opts daemon.Options, job string) error {
	running, err := daemon.Running(dir)
	if err != nil {
		return err
	}
	if running != nil {
		if _, err = c.door(ctx, running, job); node.CodeOf(err) != node.Unauthenticated {
			return err
		}
	} else {
		var d *daemon.Daemon
		if d, err = daemon.OpenStore(dir, opts); err == nil {
			return errors.Join(c.admitAtRest(ctx, d, job), d.Close())
		}
	}
	c.warn("%s", "%s", c.text(node.Reason(err))) // The node is locked, or its store can't be opened.
	return c.admitBySheet(dir, job)
}

// admitBySheet wants the recovery sheet on a protected machine whose passwords, which are in the store, can't be read.
func (c *console) admitBySheet(dir, command string) error {
	admits := func(code string) bool {
		return daemon.IsRecoveryCode(dir, code) ||
			cmdguard.MayUseOfficeCode(command) && protection.IsOfficeCode(dir, code)
	}
	if !daemon.NeedsRecoveryCode(dir) || admits(c.typedPassword) {
		return nil
	}
	vi, en := "Mã trên tờ khôi phục: ", "The recovery sheet's code: "
	wrong := node.Errorf(node.Forbidden, "Đó không phải mã trên tờ khôi phục.", "that is not the recovery sheet's code")
	if c.showOfficeRequest(dir) {
		vi, en = "Mã khôi phục của máy này: ", "This machine's recovery code: "
		wrong = node.Errorf(node.Forbidden, "Mã đó không dùng được cho lệnh này ở máy này.",
			"that code doesn't admit this command on this machine")
	}
	code, err := c.askCredential(vi, en)
	if err == nil && !admits(code) {
		err = wrong
	}
	return err
}

// admit presents a token or a password that was already typed, and asks for whatever the node still needs.
func (c *console) admit(
	job string, try func(cmdguard.Request) (cmdguard.Admission, error),
) (cmdguard.Admission, error) {
	if cmdguard.Continues(job, c.admittedJob) { // A second factor works only once, so don't ask for another.
		return c.admission, nil
	}
	token, err := unattendedToken()
	if err != nil {
		return cmdguard.Admission{}, err
	}
	r := cmdguard.Request{Job: job}
	if r.Token = token; r.Token == "" {
		r.Password, r.Unlocked = c.typedPassword, true
	}
	for {
		admission, err := try(r)
		switch {
		case err != nil:
			return admission, err
		case admission.Needs == "":
			c.admittedJob, c.admission = job, admission
			return admission, nil
		case admission.Needs == cmdguard.NeedsSecondFactor:
			r.SecondFactor, err = c.askSecondFactor()
		default:
			r.Password, err = c.askCredential(administratorQuestion(job, admission.NoSheet))
			r.Unlocked, c.typedPassword = false, r.Password
		}
		if err != nil {
			return admission, err
		}
	}
}

// administratorQuestion names what admits a job. On a PC, it may be that no administrator has ever signed in.
func administratorQuestion(job string, noSheet bool) (vi, en string) {
	switch {
	case noSheet && cmdguard.MayUseOfficeCode(job):
		return "Mật khẩu của người quản trị, hoặc mã do lệnh vungxa sheet code ở máy chính cấp " +
				"(đừng gõ tờ khôi phục của văn phòng ở đây): ",
			"An administrator's password, or a code from vungxa sheet code on the main machine " +
				"(never the office's recovery sheet): "
	case noSheet:
		return "Mật khẩu của người quản trị (đừng gõ tờ khôi phục của văn phòng ở đây): ",
			"An administrator's password (never the office's recovery sheet): "
	}
	return "Mật khẩu của người quản trị (hoặc mã trên tờ khôi phục): ",
		"An administrator's password (or the recovery sheet's code): "
}

func (c *console) askSecondFactor() (string, error) {
	return c.askCredential("Mã trong ứng dụng xác thực, hoặc mã dự phòng: ",
		"The authenticator app's code, or a printed code: ")
}

// askCredential asks at the terminal, or else reads a line of standard input.
func (c *console) askCredential(vi, en string) (string, error) {
	piped := !term.IsTerminal(int(os.Stdin.Fd()))
	if piped && os.Getenv(update.SlotVariable) == "" { // The menu of the box's image has asked already.
		fmt.Fprintln(os.Stderr, c.text(node.Text{VI: vi, EN: en}))
	}
	line, err := newAsker(c, piped).line(vi, en)
	if line == "" && (err == nil || piped) {
		err = cmdguard.ErrNotAdmitted
	}
	return line, err
}
