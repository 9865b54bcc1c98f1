package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/vungxa/vungxa/deploy/roadmap"
	"github.com/vungxa/vungxa/desktop/frontend"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/internal/boxclock"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

type runCmd struct {
	Dir      string   `required:"" type:"path" help:"The node's directory." vi:"Thư mục của nút."`
	Listen   string   `placeholder:"ADDRESS" help:"Loopback address of the page, in place of the one in node.json. An office that is founded here keeps it; else it takes the first free port from 8700 on." vi:"Địa chỉ loopback của trang, thay cho địa chỉ trong node.json. Văn phòng lập ở đây sẽ giữ địa chỉ này; nếu không ghi thì lấy cổng trống đầu tiên từ 8700."`
	JSON     bool     `help:"Print one JSON object when ready; before it, where there is no office yet, one with the link that founds it." vi:"In một đối tượng JSON khi sẵn sàng; trước đó, nếu chưa có văn phòng, một đối tượng có liên kết để lập văn phòng."`
	Packs    []string `type:"existingdir" help:"Directories of further registers (YAML)." vi:"Các thư mục chứa sổ bổ sung (YAML)."`
	Network  string   `placeholder:"ADDRESS" help:"This machine's address on the office's network, where it has several; used when it first opens a port for the office's other machines." vi:"Địa chỉ của máy này trên mạng văn phòng, nếu có nhiều; dùng khi lần đầu mở cổng cho các máy khác của văn phòng."`
	Practice bool     `help:"Make what is founded on the page a practice node, for training with made-up data. A real node is refused." vi:"Máy lập trên trang sẽ là máy tập huấn, với dữ liệu giả. Máy thật thì bị từ chối."`
	UntilEOF bool     `hidden:"" help:"End when standard input does: with the process that holds its other end." vi:"Dừng khi đầu vào đóng: cùng với tiến trình giữ đầu kia của nó."`
	Ask      bool     `hidden:"" help:"Where the store wants its password, print {\"ask\": \"password\"} and read it from standard input." vi:"Khi kho cần mật khẩu: in {\"ask\": \"password\"} rồi đọc từ đầu vào."`
	unlock
}

// opened is what is told of a node when it is ready.
type opened struct {
	Name   string `json:"name"`
	Role   string `json:"role"`
	URL    string `json:"url"`
	SignIn string `json:"sign_in"` // good for one sign-in
	PID    int    `json:"pid"`
	Dir    string `json:"dir"`

	Protection string `json:"protection"` // the class of what opens the store
}

// Run runs one node until it is told to stop.
func (r runCmd) Run(ctx context.Context, c *console) error {
	if r.Ask { // A line for a window that has just quit must not kill the node before it has closed its store.
		signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
		if err := endLastAtShutdown(); err != nil {
			return err
		}
	}
	if config, err := datadir.ReadConfig(r.Dir); err == nil && r.Practice && !config.IsPractice() {
		return node.Errorf(node.Conflict, "Đây là máy thật. Để tập huấn, hãy chọn một thư mục mới.",
			"this is a real node; for practice, choose a new directory")
	}
	if os.Getenv(update.Launched) != "" {
		return r.launched(ctx, c)
	}
	ask := newAsker(c, r.PasswordStdin)
	if r.Ask {
		ask = newAsker(c, true)
		ask.before = func() error { return json.NewEncoder(c.out).Encode(map[string]string{"ask": "password"}) }
	}
	ask.silent = !r.PasswordStdin && protection.MayBeLocked(r.Dir) // The page asks instead.
	opts, err := r.asked(ask, r.Dir, r.Packs)
	if err != nil {
		return err
	}
	if r.UntilEOF {
		ctx = untilEOF(ctx, os.Stdin)
	}
	return r.launch(ctx, c, opts)
}

// serve runs the node in this process. It is update.ErrAgain where that gives way to another program.
func (r runCmd) serve(ctx context.Context, c *console, opts daemon.Options) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	opts.Network, opts.Listen, opts.Again = r.Network, r.Listen, func() { stop(update.ErrAgain) }
	opts.Practice = r.Practice
	opts.SharedPC = r.Ask // Only the window passes that flag, and it shows whichever address it is told.
	if r.Ask {
		opts.Window = c.out
	}
	d, err := r.open(ctx, c, opts)
	if d == nil || err != nil {
		return updates.FailTrial(updates.OpenShelf(r.Dir, opts.Now), opts.Slots, r.Dir, opts.Program, err)
	}
	o, err := describe(d, r.Dir)
	if err != nil {
		return errors.Join(err, d.Close())
	}
	if r.JSON {
		err = json.NewEncoder(c.out).Encode(o)
	} else {
		c.announce(o)
		c.say("\nNhấn Ctrl-C để dừng.", "\nPress Ctrl-C to stop.")
	}
	if err != nil {
		return errors.Join(err, d.Close())
	}
	err = errors.Join(d.Run(ctx), d.Close())
	if errors.Is(context.Cause(ctx), update.ErrAgain) {
		return errors.Join(update.ErrAgain, err)
	}
	if err == nil && !r.JSON {
		c.say("\nĐã dừng. Lần chạy sau tiếp tục với dữ liệu trong %s.", "\nStopped. The next start continues with the data in %s.", r.Dir)
	}
	return err
}

// open opens the node, where there is none yet after someone has founded an office on the
// page; nil if this was stopped before.
func (r runCmd) open(ctx context.Context, c *console, opts daemon.Options) (*daemon.Daemon, error) {
	if datadir.MayFound(r.Dir) != nil {
		d, err := daemon.New(r.Dir, opts)
		if node.CodeOf(err) == node.Unauthenticated && protection.MayBeLocked(r.Dir) {
			return r.awaitUnlock(ctx, c, opts, err)
		}
		return d, err
	}
	setup, err := daemon.NewSetup(r.Dir, opts)
	if err != nil {
		return nil, err
	}
	if r.JSON {
		err = json.NewEncoder(c.out).Encode(map[string]string{"setup": setup.URL()})
	} else {
		c.say("Trong %s chưa có văn phòng nào. Hãy mở liên kết này trên máy này để lập văn phòng:\n\n    %s\n",
			"There is no office in %s yet. Open this link on this machine to found one:\n\n    %s\n", r.Dir, setup.URL())
		c.say("Nếu ở đây lẽ ra đã có văn phòng: nhấn Ctrl-C, rồi xem ổ đĩa của nó đã được gắn chưa.",
			"If there should be one: press Ctrl-C, and see whether its disk is mounted.")
	}
	if err != nil {
		return nil, err
	}
	return setup.Run(ctx)
}

// awaitUnlock serves a page that takes a password, and then opens the node. why is what kept it from opening.
func (r runCmd) awaitUnlock(ctx context.Context, c *console, opts daemon.Options, why error) (*daemon.Daemon, error) {
	locked, err := daemon.NewLocked(r.Dir, opts)
	if err != nil {
		return nil, err
	}
	if len(opts.Secrets) == 0 {
		why = errors.New("no key was given")
	}
	c.log.Warn("the node is locked, and doesn't sync until someone unlocks it on its page", "why", why)
	if r.JSON {
		err = json.NewEncoder(c.out).Encode(map[string]any{"url": locked.URL(), "locked": true})
	} else {
		c.say("Dữ liệu đang khóa. Hãy mở trang này trên máy này và gõ mật khẩu của bạn:\n\n    %s\n",
			"The data are locked. Open this page on this machine, and type your password:\n\n    %s\n", locked.URL())
	}
	if err != nil {
		return nil, errors.Join(err, locked.Close())
	}
	return locked.Run(ctx)
}

// untilEOF ends when in does.
func untilEOF(ctx context.Context, in io.Reader) context.Context {
	ctx, stop := context.WithCancel(ctx)
	go func() {
		_, _ = io.Copy(io.Discard, in) // however it ends, nobody is there any more
		stop()
	}()
	return ctx
}

func options(c *console, packs []string) daemon.Options {
	o := daemon.Options{UI: frontend.Files(), Importer: importer(), Program: version, Now: time.Now, Rand: rand.Reader, Log: c.log}
	o.Roadmap, o.OrganisationRoadmap, o.Uptime = roadmap.File, roadmap.Organisations, clock.Uptime
	if socket := os.Getenv(boxclock.SocketVariable); socket != "" {
		o.SetSystemClock = func(t time.Time) error { return boxclock.Set(socket, t) }
	}
	for _, dir := range packs {
		o.Packs = append(o.Packs, os.DirFS(dir))
	}
	return o
}

func describe(d *daemon.Daemon, dir string) (opened, error) {
	var signIn signin.Link
	var err error
	if !d.Protected() { // Any officer can start a protected node, and must not get an administrator's link for that.
		signIn, err = d.SignIn("")
	}
	if err != nil && d.Arriving() == nil { // who works at the office comes with its records
		return opened{}, err
	}
	i := d.Info()
	return opened{Name: i.Name, Role: i.Role, URL: d.URL(), SignIn: signIn.URL, PID: os.Getpid(), Dir: dir, Protection: i.Protection.Class}, nil
}

// announce prints a node's page and its one-time sign-in.
func (c *console) announce(o opened) {
	fmt.Fprintf(c.out, "\n  %s\n", o.Name)
	c.say("    trang:               %s", "    page:                %s", o.URL)
	if o.SignIn == "" {
		c.say("    đăng nhập:           bằng mật khẩu, hoặc mã từ người quản trị",
			"    sign in:             with a password, or by an administrator's code")
	} else {
		c.say("    đăng nhập (1 lần):   %s", "    sign in (once):      %s", o.SignIn)
	}
	c.say("    bảo vệ đĩa:          %s", "    disk protection:     %s", c.text(keyring.Class(o.Protection).Says()))
}

type openapiCmd struct{}

// Run prints the OpenAPI document.
func (openapiCmd) Run(c *console) error {
	b, err := daemon.Spec()
	if err != nil {
		return err
	}
	_, err = c.out.Write(b)
	return err
}
