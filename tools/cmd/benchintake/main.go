// Benchintake measures what it costs a province to take in its offices' saves, beside SQLite and etcd.
//
// The servers are real processes, and the offices reach them by real sync sessions (package loadgen). Costs are given
// in the servers' processor time, which hardly depends on what else the machine does. Only the rates are wall time. It
// needs Linux, and the programs sqlite3, strace and etcd. `make bench-members` runs it.
//
// SQLite gets the same rows, indexes and durability, but neither encrypts nor keeps a signed history. Both clusters
// answer once a majority has synced its log, and in both the writers are spread over the members. But etcd only stores
// a save's bytes, and syncs its database later, while each of our members also merges and indexes the save, syncs its
// store and signs a receipt. The single saves follow each other at once, so the members share the receipts that they
// exchange every second. A save that comes alone costs three members more, which hasn't been measured.
//
// No single step takes a save's time. By `perf record`, checking, merging, indexing and figures take 26 % of a single
// save and 43 % in a backlog, the sync session 36 % and 14 %, and Badger's log and memory table 13 % and 18 %. Half of
// a single save's session is decompression, which the wire format prescribes because it makes saves small.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/node/testkit/loadgen"
)

// writers is how many offices save at once when a rate is measured, each one save after the other.
const writers = 8

// bench holds the command line's settings.
type bench struct {
	program, dir, profiles  string
	saves, backlog, offices int
	rows                    []string
}

func main() {
	var b bench
	flag.StringVar(&b.program, "program", "bin/vungxa", "the program to measure")
	flag.StringVar(&b.profiles, "profiles", "", "a directory for a profile of each row, made with perf")
	flag.IntVar(&b.saves, "saves", 500, "single saves in each measurement, and of each office in a rate")
	flag.IntVar(&b.backlog, "backlog", 2000, "saves in the backlog")
	flag.IntVar(&b.offices, "offices", 168, "offices in the province, at least 8")
	rows := flag.String("rows", "single,backlog,connected,members,rate", "what to measure")
	flag.Parse()
	b.rows, b.offices = strings.Split(*rows, ","), max(b.offices, writers)
	if err := b.run(); err != nil {
		fmt.Fprintln(os.Stderr, "benchintake:", err)
		os.Exit(1)
	}
}

func (b *bench) run() (err error) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if b.dir, err = os.MkdirTemp("", "vungxa-intake-"); err != nil {
		return err
	}
	if b.wants("single") || b.wants("backlog") || b.wants("connected") {
		err = b.oneMember(ctx)
	}
	if err == nil && (b.wants("members") || b.wants("rate")) {
		err = b.threeMembers(ctx)
	}
	if err != nil {
		return fmt.Errorf("%w (the servers' logs are in %s)", err, b.dir)
	}
	return os.RemoveAll(b.dir)
}

func (b *bench) wants(row string) bool { return slices.Contains(b.rows, row) }

// found starts a province, and connects its first office.
func (b *bench) found(ctx context.Context, members int) (*loadgen.Province, error) {
	p, err := loadgen.Found(ctx, loadgen.Config{
		Program: b.program, Dir: filepath.Join(b.dir, fmt.Sprint("province-of-", members)),
		Members: members, Offices: b.offices, Now: time.Now,
	})
	if err != nil {
		return nil, err
	}
	if err := errors.Join(p.Connect(ctx, 1), saveSingly(ctx, p.Offices[0], 5)); err != nil {
		p.Close()
		return nil, err
	}
	return p, nil
}

func (b *bench) oneMember(ctx context.Context) error {
	p, err := b.found(ctx, 1)
	if err != nil {
		return err
	}
	defer p.Close()
	alone, err := b.single(ctx, p, "single")
	if err != nil {
		return err
	}
	sqlite, err := sqliteCost(ctx, b.dir, p.Dossiers, b.saves, 1)
	if err != nil {
		return err
	}
	fmt.Printf("a single save: %v; SQLite %s; %.1f times\n", alone, ms(sqlite), ratio(alone.time, sqlite))
	if b.wants("backlog") {
		if err := b.inBacklog(ctx, p); err != nil {
			return err
		}
	}
	if !b.wants("connected") {
		return nil
	}
	if err := p.Connect(ctx, b.offices); err != nil {
		return err
	}
	many, err := b.single(ctx, p, "connected")
	if err == nil {
		fmt.Printf("with %d offices connected: %v; %.2f times that with one\n",
			b.offices, many, ratio(many.time, alone.time))
	}
	return err
}

// inBacklog measures an office that connects with many saves. SQLite gets them in transactions of a segment's size.
func (b *bench) inBacklog(ctx context.Context, p *loadgen.Province) error {
	const segment = 128
	office := p.Offices[1]
	defer office.Disconnect()
	if err := office.Save(b.backlog); err != nil {
		return err
	}
	used, err := b.measure(ctx, p, "backlog", func() error {
		return errors.Join(office.Connect(ctx, p.Members[0]), office.AwaitReceipt(ctx))
	})
	if err != nil {
		return err
	}
	each := used / time.Duration(b.backlog)
	sqlite, err := sqliteCost(ctx, b.dir, p.Dossiers, b.backlog, segment)
	if err == nil {
		fmt.Printf("a save in a backlog of %d: %s; SQLite %s; %.1f times\n",
			b.backlog, ms(each), ms(sqlite), ratio(each, sqlite))
	}
	return err
}

func (b *bench) threeMembers(ctx context.Context) error {
	const members = 3
	p, err := b.found(ctx, members)
	if err != nil {
		return err
	}
	defer p.Close()
	if b.wants("members") {
		together, err := b.single(ctx, p, "members")
		if err != nil {
			return err
		}
		fmt.Printf("a single save, three members together: %v\n", together)
	}
	if !b.wants("rate") {
		return nil
	}
	if err := p.Connect(ctx, writers); err != nil {
		return err
	}
	ours := rate{saves: writers * b.saves}
	ours.used, err = b.measure(ctx, p, "rate", func() (err error) {
		ours.took, err = together(func(i int) error { return saveSingly(ctx, p.Offices[i], b.saves) })
		return err
	})
	if err != nil {
		return err
	}
	// etcd gets the machine to itself. Our offices pack and sign their saves on the servers' processors, while etcd's
	// clients have next to nothing to do, so the rates are compared by the servers' processor time as well.
	p.Close()
	etcd, err := etcdRate(ctx, b.dir, p.Dossiers, members, b.saves)
	if err == nil {
		fmt.Printf("%d offices, three members: %v; etcd %v; %.2f of etcd's rate, %.2f by processor time\n",
			writers, ours, etcd, ratio(etcd.took, ours.took), ratio(etcd.used, ours.used))
	}
	return err
}

// single measures saves of the first office, each of which is signed for before the next.
func (b *bench) single(ctx context.Context, p *loadgen.Province, row string) (c cost, err error) {
	const traced = 40 // Tracing is slow, so the syncs are counted apart.
	used, err := b.measure(ctx, p, row, func() error { return saveSingly(ctx, p.Offices[0], b.saves) })
	if err != nil {
		return c, err
	}
	syncs, err := countSyncs(ctx, b.dir, p, func() error { return saveSingly(ctx, p.Offices[0], traced) })
	return cost{used / time.Duration(b.saves), float64(syncs) / traced / float64(len(p.Members))}, err
}

func saveSingly(ctx context.Context, office *loadgen.Office, n int) error {
	for range n {
		if err := errors.Join(office.Save(1), office.AwaitReceipt(ctx)); err != nil {
			return err
		}
	}
	return nil
}

// together runs all writers at once, and returns how long the slowest took.
func together(write func(writer int) error) (time.Duration, error) {
	var all errgroup.Group
	began := time.Now()
	for i := range writers {
		all.Go(func() error { return write(i) })
	}
	err := all.Wait()
	return time.Since(began), err
}

// cost is what one save takes: the processor time of all members, and the syncs of each.
type cost struct {
	time  time.Duration
	syncs float64
}

func (c cost) String() string { return fmt.Sprintf("%s, %.1f syncs", ms(c.time), c.syncs) }

// rate is the wall time and the servers' processor time for some saves.
type rate struct {
	saves      int
	took, used time.Duration
}

func (r rate) String() string {
	return fmt.Sprintf("%.0f saves a second, %s each",
		float64(r.saves)/r.took.Seconds(), ms(r.used/time.Duration(r.saves)))
}

func ms(d time.Duration) string { return fmt.Sprintf("%.3g ms", d.Seconds()*1000) }

func ratio(a, b time.Duration) float64 { return float64(a) / float64(b) }
