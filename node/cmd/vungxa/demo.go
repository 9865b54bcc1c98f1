package main

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"crypto/rand"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/deploy/roadmap"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

type demoCmd struct {
	Dir      string   `default:"./var" type:"path" help:"Where the nodes live." vi:"Nơi đặt các nút."`
	Listen   string   `default:"127.0.0.1:8700" help:"Loopback address of the first page; the others take the ports after it. Port 0: any free ones." vi:"Địa chỉ loopback của trang đầu; các trang khác lấy các cổng sau đó. Cổng 0: cổng trống bất kỳ."`
	JSON     bool     `help:"Print one JSON object when ready." vi:"In một đối tượng JSON khi sẵn sàng."`
	Apart    bool     `help:"Run each node as a process of its own." vi:"Chạy mỗi nút thành một tiến trình riêng."`
	Seed     uint64   `default:"1" help:"Random seed of the generated office, used when it is first filled." vi:"Hạt giống của dữ liệu mẫu, khi tạo lần đầu."`
	Communes int      `help:"Communes of the province, with the one that runs. The others have a past of up to 90 days. Used when the demo is first made." vi:"Số xã của tỉnh, kể cả xã đang chạy. Các xã khác có lịch sử đến 90 ngày. Dùng khi tạo lần đầu."`
	Roadmap  bool     `help:"The other communes get a good release, a bad one and a phase, in waves. Used when the demo is first made; 60 communes unless --communes says otherwise." vi:"Các xã khác nhận một bản tốt, một bản lỗi và một bước mới, theo đợt. Dùng khi tạo lần đầu; 60 xã nếu không có --communes."`
	Tour     bool     `help:"Show the whole program: twelve communes, their province, the centre and the citizens' page. Prints one link, to a page that chooses a role and offers a tour. Not with --apart, --communes or --roadmap." vi:"Cho xem toàn bộ chương trình: mười hai xã, tỉnh, trung ương và trang của người dân. In ra một liên kết tới trang chọn vai và tham quan. Không dùng cùng --apart, --communes hay --roadmap."`
	Packs    []string `type:"existingdir" help:"Directories of further registers (YAML)." vi:"Các thư mục chứa sổ bổ sung (YAML)."`

	tourPort net.Listener // nil without a tour
}

// Run makes the demo where there is none, and runs it until it is told to stop.
func (r demoCmd) Run(ctx context.Context, c *console) (err error) {
	if err := r.mayBegin(); err != nil {
		return err
	}
	unlock, err := datadir.Lock(r.Dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	if r.tourPort, err = r.listenTour(c); err != nil {
		return err
	}
	run := r.together
	if r.Apart {
		run = r.apart
	}
	if r.tourPort != nil {
		defer r.tourPort.Close()
		run = r.tour
	} else if err := r.prepare(ctx, c); err != nil {
		return r.interrupted(ctx, c, err)
	}
	if err := run(ctx, c); err != nil {
		return r.interrupted(ctx, c, err)
	}
	if !r.JSON {
		r.sayStopped(c, "\nĐã dừng. Lần chạy sau tiếp tục với dữ liệu trong %[1]s.",
			"\nStopped. The next start continues with the data in %[1]s.", r.Dir)
	}
	return nil
}

// sayStopped adds the English line for the tour's visitor, who may not know of --lang.
func (r demoCmd) sayStopped(c *console, vi, en string, args ...any) {
	if r.Tour {
		vi += en
	}
	c.say(vi, en, args...)
}

// mayBegin refuses what would leave a directory behind that nobody wanted.
func (r demoCmd) mayBegin() error {
	if r.Tour && (r.Apart || r.Roadmap || r.Communes != 0) {
		return node.Errorf(node.Invalid, "--tour không dùng cùng --apart, --communes hay --roadmap.",
			"--tour can't be used with --apart, --communes or --roadmap")
	}
	if err := demo.Fits(r.Dir); err != nil {
		return err
	}
	if _, err := os.Stat(r.Dir); errors.Is(err, os.ErrNotExist) {
		return demo.Free(r.Listen)
	}
	return nil
}

// interrupted is no error when someone stopped the first fill, and only that: what
// is half made is made again.
func (r demoCmd) interrupted(ctx context.Context, c *console, err error) error {
	if ctx.Err() == nil || !errors.Is(err, ctx.Err()) {
		return err
	}
	if !r.JSON {
		r.sayStopped(c, "\nĐã dừng khi văn phòng mẫu chưa tạo xong. Lần chạy sau sẽ tạo lại.",
			"\nStopped before the sample office was complete. The next start makes it again.")
	}
	return nil
}

func (r demoCmd) prepare(ctx context.Context, c *console) error {
	ready, err := demo.Ready(r.Dir)
	if err != nil {
		return err
	}
	if err := demo.Free(r.Listen); err != nil {
		return err // before an office is made that then can't be shown
	}
	if !ready {
		r.announceMaking(c)
		if err := demo.Make(ctx, r.Dir, r.order(), rand.Reader, c.log); err != nil {
			return err
		}
	} else if err := demo.Has(r.Dir, int(r.Communes)); err != nil {
		return err
	}
	if err := demo.Certify(r.Dir, rand.Reader); err != nil {
		return err
	}
	return demo.Address(r.Dir, r.Listen)
}

// announceMaking says what the first start makes, and how long that takes.
func (r demoCmd) announceMaking(c *console) {
	switch communes := r.order().Communes; {
	case r.JSON:
	case r.Tour:
		// Someone who reads no Vietnamese doesn't know of --lang yet, so she too is told how long to wait.
		const english = "Making the demo in %[1]s. This happens only once, and usually takes about a minute."
		c.say("Tạo bản dùng thử trong %[1]s. Việc này chỉ làm một lần, thường mất một phút.\n"+english,
			english, r.Dir)
	case communes > 1:
		c.say("Tạo một tỉnh mẫu có %d xã trong %s (lần đầu có thể mất vài phút)…",
			"Making a sample province of %d communes in %s (can take minutes the first time)…", communes, r.Dir)
	default:
		c.say("Tạo một văn phòng mẫu trong %s (lần đầu mất vài giây)…",
			"Making a sample office in %s (takes a few seconds the first time)…", r.Dir)
	}
}

func (r demoCmd) order() demo.Order {
	o := demo.Order{Seed: r.Seed, Now: time.Now(), Communes: r.Communes, Phases: roadmap.File, Tour: r.Tour}
	if r.Roadmap {
		o.Communes, o.Roadmap = cmp.Or(r.Communes, 60), roadmap.File
	}
	return o
}

// together runs the nodes in this process.
func (r demoCmd) together(ctx context.Context, c *console) error {
	return r.inProcess(ctx, c, func(_ context.Context, g *nodeGroup) error {
		if err := g.start(demo.Nodes); err != nil {
			return err
		}
		return r.announce(c, g.nodes)
	})
}

// nodeGroup is the nodes that run in this process. One that fails stops the others.
type nodeGroup struct {
	*errgroup.Group
	nodes []opened
	start func([]demo.Node) error // opens further nodes, and then runs them in the background
}

// inProcess has begin start nodes, and runs them until ctx ends or anything in the group fails.
func (r demoCmd) inProcess(ctx context.Context, c *console, begin func(context.Context, *nodeGroup) error) error {
	var daemons []*daemon.Daemon
	opts := options(c, r.Packs)
	opts.NoReserves = r.tourPort != nil
	g := &nodeGroup{}
	g.Group, ctx = errgroup.WithContext(ctx)
	g.start = func(nodes []demo.Node) error {
		running := len(daemons)
		for _, n := range nodes {
			dir := filepath.Join(r.Dir, n.Name)
			d, err := daemon.New(dir, opts)
			if err != nil {
				return fmt.Errorf("%s: %w", n.Name, err)
			}
			daemons = append(daemons, d)
			o, err := describe(d, dir)
			if err != nil {
				return err
			}
			g.nodes = append(g.nodes, o)
		}
		for _, d := range daemons[running:] {
			g.Go(func() error { return d.Run(ctx) })
		}
		return nil
	}
	g.Go(func() error { return begin(ctx, g) })
	err := g.Wait()
	for _, d := range slices.Backward(daemons) {
		err = errors.Join(err, d.Close())
	}
	return err
}

// apart runs the nodes as processes, `vungxa run`, and stops them when this one is
// told to. A node that ends before is told of, and the others go on.
func (r demoCmd) apart(ctx context.Context, c *console) (err error) {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	var nodes []opened
	ctx, stop := context.WithCancel(ctx)
	var running errgroup.Group
	defer func() { // no node outlives this process
		stop()
		err = errors.Join(err, running.Wait())
	}()
	for _, n := range demo.Nodes {
		args := []string{"run", "--json", "--until-eof", "--dir", filepath.Join(r.Dir, n.Name)}
		for _, p := range r.Packs {
			args = append(args, "--packs", p)
		}
		if c.english {
			args = append(args, "--lang", "en")
		}
		o, wait, err := start(ctx, self, args)
		if err != nil {
			return fmt.Errorf("%s: %w", n.Name, err)
		}
		nodes = append(nodes, o)
		running.Go(func() error {
			if ended := wait(); ended != nil {
				fmt.Fprintln(os.Stderr, "vungxa:", explain(c, ended))
			}
			return nil
		})
	}
	if err := r.announce(c, nodes); err != nil {
		return err
	}
	return r.untilStopped(ctx, &running)
}

// untilStopped waits until this process is told to stop, or no node runs.
func (r demoCmd) untilStopped(ctx context.Context, nodes *errgroup.Group) error {
	ended := make(chan error, 1)
	go func() { ended <- nodes.Wait() }()
	select {
	case <-ctx.Done():
		return nil
	case err := <-ended:
		if ctx.Err() != nil {
			return err
		}
		return errors.Join(err, node.Errorf(node.Unavailable, "Không còn nút nào chạy.", "all nodes have stopped"))
	}
}

// start starts a node's process and waits until it says that it is ready.
func start(ctx context.Context, self string, args []string) (o opened, wait func() error, err error) {
	cmd := exec.CommandContext(ctx, self, args...)
	cmd.Stderr = os.Stderr
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = 30 * time.Second
	out, err := cmd.StdoutPipe()
	if err != nil {
		return o, nil, err
	}
	// Nobody writes to it: it ends with this process, however that ends, and the
	// node with it.
	if _, err := cmd.StdinPipe(); err != nil {
		return o, nil, err
	}
	if err := cmd.Start(); err != nil {
		return o, nil, err
	}
	line, err := bufio.NewReader(out).ReadBytes('\n')
	if err == nil {
		err = json.Unmarshal(line, &o)
	}
	if err != nil {
		return o, nil, errors.Join(cmd.Wait(), errors.New("the node did not start"))
	}
	return o, func() error {
		_ = cmd.Wait() // howEnded tells it
		if ctx.Err() != nil {
			return nil
		}
		how := howEnded(cmd.ProcessState)
		return node.Errorf(node.Unavailable,
			"Nút %[1]s đã dừng (%[2]s). Các nút khác vẫn chạy. Chạy lại nó: vungxa run --dir %[4]s",
			"the node %[1]s has stopped (%[3]s); the others go on. Run it again: vungxa run --dir %[4]s", o.Name,
			how.VI, how.EN, osfile.Quote(o.Dir))
	}, nil
}

// howEnded says how a process ended.
func howEnded(s *os.ProcessState) node.Text {
	if w, is := s.Sys().(syscall.WaitStatus); is && w.Signaled() {
		return node.Textf("bị buộc dừng, tín hiệu %d", "killed by signal %d", w.Signal())
	}
	return node.Textf("mã thoát %d", "exit code %d", s.ExitCode())
}

// announce tells where the pages are, in the order in which people use them.
func (r demoCmd) announce(c *console, nodes []opened) error {
	if r.JSON {
		return json.NewEncoder(c.out).Encode(map[string]any{"nodes": nodes})
	}
	c.say("\nVùng Xa, bản dùng thử: dữ liệu do máy sinh ra, không của ai.", "\nVùng Xa, demo: the data are generated and belong to nobody.")
	for i := len(nodes) - 1; i >= 0; i-- {
		c.announce(nodes[i])
	}
	province, err := datadir.ReadConfig(filepath.Join(r.Dir, demo.Nodes[0].Name))
	if err != nil {
		return err
	}
	if ports.Number(province.Public) > 0 {
		c.say("\n  Người dân tra cứu bằng mã ở cuối phiếu hẹn: http://%s/",
			"\n  Citizens look a dossier up by the code at the foot of its slip: http://%s/", province.Public)
	}
	c.say("\n  Câu mật khẩu của khóa tỉnh, để chứng nhận xã mới: %s", "\n  Passphrase of the province's key, to certify further communes: %s", demo.Passphrase)
	c.say("\nNhấn Ctrl-C để dừng.", "\nPress Ctrl-C to stop.")
	return nil
}
