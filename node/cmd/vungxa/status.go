package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
	"unicode/utf8"

	"golang.org/x/term"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/doctor"
	"github.com/vungxa/vungxa/node/machine/updates"
)

// inspectFlags are those of the commands that only look at a node.
type inspectFlags struct {
	Dir  string `required:"" type:"path" help:"The node's directory; the node may be running or not." vi:"Thư mục của nút; nút có thể đang chạy hoặc không."`
	JSON bool   `help:"Print JSON." vi:"In ra dạng JSON."`
	unlock
}

type statusCmd struct{ inspectFlags }

// Run prints the facts, and what is wrong as far as the node knows.
func (s statusCmd) Run(ctx context.Context, c *console) error {
	d, err := s.diagnose(ctx, c, doctor.StatusJob, (*doctor.Service).Status)
	if err != nil || s.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(d) })
	}
	if err := c.printStatus(d); err != nil {
		return err
	}
	problems := slices.DeleteFunc(d.Checks, func(check doctor.HealthCheck) bool {
		return check.Result == doctor.OK || check.Result == doctor.Note && check.Advice == nil
	})
	if len(problems) > 0 {
		c.printChecks(problems, false)
		c.say("\nKiểm tra cả mạng và đồng hồ: vungxa doctor", "\nTo check the network and the clock too: vungxa doctor")
	}
	return nil
}

type doctorCmd struct{ inspectFlags }

// Run prints every check, and fails if one has.
func (r doctorCmd) Run(ctx context.Context, c *console) error {
	if !r.JSON && term.IsTerminal(int(os.Stderr.Fd())) {
		c.warn("Đang kiểm tra; có thể mất 20 giây…", "Checking; this can take 20 seconds…")
	}
	d, err := r.diagnose(ctx, c, doctor.DoctorJob, (*doctor.Service).Doctor)
	if err != nil {
		return err
	}
	if r.JSON {
		err = json.NewEncoder(c.out).Encode(d)
	} else {
		c.printHeading(d)
		c.printChecks(d.Checks, true)
	}
	if err == nil && d.Failed() {
		return errTold
	}
	return err
}

// diagnose asks the running node. Otherwise it opens as much of the node as it can without asking for a password.
func (f inspectFlags) diagnose(
	ctx context.Context, c *console, job string, run func(*doctor.Service, context.Context) doctor.Diagnosis,
) (d doctor.Diagnosis, err error) {
	running, err := c.awaitStart(ctx, f.Dir)
	if err != nil {
		return d, err
	}
	public := doctor.Config{
		Dir: f.Dir, Version: f.version(c), State: doctor.Stopped, Now: time.Now, Zone: time.Local, Log: c.log,
	}
	if running != nil {
		door, err := c.door(ctx, running, job)
		if err == nil {
			err = door.Do(ctx, job, struct{}{}, nil, &d)
		}
		if node.CodeOf(err) != node.Unauthenticated {
			return d, err
		}
		public.State, public.LockedPage = doctor.Locked, running.URL
	} else {
		ask := newAsker(c, f.PasswordStdin)
		ask.silent = !f.PasswordStdin
		opts, err := f.asked(ask, f.Dir, nil)
		if err != nil {
			return d, err
		}
		opts.Program = public.Version
		stopped, err := daemon.OpenToDiagnose(f.Dir, opts)
		if err == nil {
			return run(stopped.Diagnostics(), ctx), stopped.Close()
		}
		public.Unopened = err
	}
	service, err := doctor.FromPublicFiles(public, rand.Reader)
	if err != nil {
		return d, errors.Join(err, public.Unopened)
	}
	return run(service, ctx), nil
}

// `systemctl start` returns before the node has taken its directory, and long before it answers.
const (
	takeDirWait = 2 * time.Second
	answerWait  = 30 * time.Second
	startPoll   = 250 * time.Millisecond
)

// awaitStart is like [daemon.Running], but gives a node that has just been started the time to come up.
func (c *console) awaitStart(ctx context.Context, dir string) (*daemon.Control, error) {
	for waited := time.Duration(0); ; {
		running, err := daemon.Running(dir)
		pause := startPoll
		switch isTaken := err != nil && node.CodeOf(err) == node.Unavailable; {
		case err == nil && running == nil && waited == 0:
			pause = takeDirWait // Each look takes the directory for a moment, and could keep the node from starting.
		case !isTaken:
			return running, err
		case waited >= answerWait:
			return nil, node.Errorf(node.Unavailable,
				"Nút trong %s chưa trả lời: nó còn đang khởi động, hoặc một lệnh khác đang dùng thư mục này. "+
					"Hãy thử lại sau ít phút.",
				"the node in %s doesn't answer yet: it is still starting, or another command is using the directory; "+
					"try again in a few minutes", dir)
		}
		select {
		case <-c.after(pause):
			waited += pause
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// version returns that of the program which runs the node: an update may have replaced this one.
func (f inspectFlags) version(c *console) string {
	if state, err := updates.OpenShelf(f.Dir, options(c, nil).Now).State(); err == nil && state.Running != nil {
		return state.Running.Version
	}
	return version
}

// machineWords are the kinds and states of nodes and their peers.
var machineWords = map[string]node.Text{
	"box":            {VI: "máy chính", EN: "main machine"},
	"laptop":         {VI: "máy cán bộ", EN: "officer's PC"},
	"province":       {VI: "máy chủ", EN: "server"},
	"centre":         {VI: "máy chủ trung ương", EN: "centre's server"},
	doctor.Running:   {VI: "đang chạy", EN: "running"},
	doctor.Locked:    {VI: "đang khóa", EN: "locked"},
	doctor.Stopped:   {VI: "không chạy", EN: "stopped"},
	doctor.Here:      {VI: "máy này", EN: "this machine"},
	doctor.Connected: {VI: "đang kết nối", EN: "connected"},
	doctor.Down:      {VI: "không kết nối", EN: "not connected"},
	doctor.Refuses:   {VI: "từ chối máy này", EN: "refuses this machine"},
	doctor.Revoked:   {VI: "đã bị cắt", EN: "revoked"},
	doctor.Blocked:   {VI: "đã bị chặn", EN: "blocked"},
	doctor.Paused:    {VI: "đã cắt mạng (trình diễn)", EN: "paused by the demo"},
	doctor.Unknown:   {VI: "-", EN: "-"},
}

func (c *console) pick(vi, en string) string { return c.text(node.Text{VI: vi, EN: en}) }

// whenOr is like when, with a word for a time that is zero.
func (c *console) whenOr(ms int64, none string) string {
	if ms == 0 {
		return none
	}
	return c.when(ms)
}

func (c *console) printHeading(d doctor.Diagnosis) {
	about := []string{c.text(machineWords[d.Kind]), d.Office, d.Province}
	state := c.text(machineWords[d.State])
	if d.RevokedMS != 0 {
		state += ", " + c.text(machineWords[doctor.Revoked])
	}
	fmt.Fprintf(c.out, "%s (%s): %s\n", d.Name,
		strings.Join(slices.DeleteFunc(about, func(s string) bool { return s == "" }), ", "), state)
}

// maxPeersShown keeps a province's status on one screen.
const maxPeersShown = 8

func (c *console) printStatus(d doctor.Diagnosis) error {
	c.printHeading(d)
	table := tabwriter.NewWriter(c.out, 0, 0, 2, ' ', 0)
	row := func(vi, en string, args ...any) { c.write(table, "  "+vi, "  "+en, args) }
	row("Mã máy\t%s", "Device\t%s", d.Device)
	row("Phiên bản\t%s", "Version\t%s", d.Version)
	if d.Page != "" {
		row("Trang\t%s", "Page\t%s", d.Page)
	}
	row("Đồng hồ\t%s", "Clock\t%s", c.when(d.NowMS))
	if d.DiskTotal > 0 {
		row("Ổ đĩa\tcòn %s trong %s", "Disk\t%s free of %s", c.bytes(d.DiskFree), c.bytes(d.DiskTotal))
	}
	if d.StoreRead {
		row("Sao lưu\t%s", "Backup\t%s", c.whenOr(d.BackupMS, c.pick("chưa có", "none")))
	}
	switch {
	case !d.StoreRead || d.IsServer() || d.Province == "" && len(d.Peers) == 0:
	case d.OldestUnsentMS != 0:
		row("Chưa tới tỉnh\t%d việc, từ %s", "Unsent\t%d, since %s", d.Unsent, c.when(d.OldestUnsentMS))
	case d.UnsentFiles > 0:
		row("Chưa tới tỉnh\t%d việc, %d tệp đính kèm", "Unsent\t%d; attachments: %d", d.Unsent, d.UnsentFiles)
	default:
		row("Chưa tới tỉnh\t%d việc", "Unsent\t%d", d.Unsent)
	}
	if d.Conflicts > 0 {
		row("Cần chọn\t%d hồ sơ", "Conflicts\t%d", d.Conflicts)
	}
	c.write(table, "", "", nil)
	shown := d.Peers
	if len(shown) > maxPeersShown {
		shown = slices.DeleteFunc(slices.Clone(shown), func(p doctor.PeerStatus) bool { return !p.IsServer() })
	}
	for _, p := range shown {
		row("%s\t%s\t%s\t%s", "%s\t%s\t%s\t%s", p.Name, cmp.Or(p.Address, "-"), c.text(machineWords[p.State]),
			c.lastContact(p))
	}
	if connected := countConnected(d.Peers); len(shown) < len(d.Peers) {
		row("%d trong %d máy đang kết nối. Xem tất cả: vungxa machines",
			"%d of %d machines are connected. To list them: vungxa machines", connected, len(d.Peers))
	} else if len(d.Peers) == 0 && d.IsServer() {
		row("Xem các máy mà máy chủ này biết: vungxa machines",
			"To list the machines that this server knows: vungxa machines")
	} else if len(d.Peers) == 0 {
		row("Chưa có kết nối với máy nào.", "It has no connection to any other machine.")
	}
	return table.Flush()
}

func (c *console) lastContact(p doctor.PeerStatus) string {
	if p.State == doctor.Connected || p.LastContactMS == 0 {
		return ""
	}
	return c.pick("liên lạc lần cuối ", "last contact ") + c.when(p.LastContactMS)
}

func countConnected(peers []doctor.PeerStatus) (n int) {
	for _, p := range peers {
		if p.State == doctor.Connected {
			n++
		}
	}
	return n
}

// resultWords are words and not symbols, which an old Windows console lacks.
var resultWords = map[string]node.Text{
	doctor.OK:      {VI: "tốt", EN: "ok"},
	doctor.Note:    {VI: "ghi chú", EN: "note"},
	doctor.Warning: {VI: "CHÚ Ý", EN: "WARNING"},
	doctor.Failed:  {VI: "LỖI", EN: "FAILED"},
}

func (c *console) printChecks(checks []doctor.HealthCheck, withDetails bool) {
	fmt.Fprintln(c.out)
	for _, check := range checks {
		c.printWrapped(c.text(resultWords[check.Result]), c.text(node.Text(check.Finding)))
		if check.Advice != nil {
			c.printWrapped("", "→ "+c.text(node.Text(*check.Advice)))
		}
		if withDetails && check.Detail != "" {
			c.printWrapped("", "("+check.Detail+")")
		}
	}
}

// printWrapped prints a paragraph beside a label, within 80 columns.
func (c *console) printWrapped(label, text string) {
	const width = 68
	line := ""
	for word := range strings.FieldsSeq(text) {
		if line != "" && utf8.RuneCountInString(line+" "+word) > width {
			fmt.Fprintf(c.out, "  %-8s %s\n", label, line)
			label, line = "", ""
		}
		line = strings.TrimLeft(line+" "+word, " ")
	}
	fmt.Fprintf(c.out, "  %-8s %s\n", label, line)
}
