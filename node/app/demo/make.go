package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"path/filepath"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// Order holds the options for creating a demo.
type Order struct {
	Seed     uint64
	Now      time.Time
	Communes int // that the province has, with the demo's own; 0 is 1
	// Roadmap is the file of deploy/roadmap. With it the other communes get releases and a phase in waves.
	Roadmap []byte
	// Phases is the same file. With it and without Roadmap, the other communes are only placed in their phases.
	Phases []byte
	// Tour makes the demo that shows the whole program, whatever Communes and Roadmap say. A [Tour] completes it.
	Tour bool
}

// options returns the options of the nodes while the demo is made. Their clock stands still.
func (o Order) options(rand io.Reader, log *slog.Logger) daemon.Options {
	return daemon.Options{Now: func() time.Time { return o.Now }, Rand: rand, Log: log, Roadmap: o.Roadmap}
}

// Make creates a complete demo in dir: the nodes, and half a year of records up to now on the office's box. The
// province's other communes get only a simulated history, and no runnable nodes.
func Make(ctx context.Context, dir string, o Order, rand io.Reader, log *slog.Logger) error {
	opts := o.options(rand, log)
	if o.Tour {
		return makeTour(ctx, dir, o, opts)
	}
	home, err := homeOf(o.Communes)
	if err != nil {
		return err
	}
	if err := Empty(ctx, dir, o, opts); err != nil {
		return err
	}
	if err := fill(ctx, filepath.Join(dir, "box"), downlink.ScopeOf(home.Code), o.Seed, o.Now, rand, log); err != nil {
		return fmt.Errorf("fill the sample office: %w", err)
	}
	if o.Communes > 1 {
		if err := settle(ctx, dir, home, o, opts); err != nil {
			return fmt.Errorf("make the sample province's other communes: %w", err)
		}
	}
	if err := lead(ctx, dir, home, o, opts); err != nil {
		return fmt.Errorf("give the sample instructions: %w", err)
	}
	return finish(dir, done{Communes: o.Communes})
}

// Empty is the first step of [Make]: it makes the nodes, and has the office join its province. They have no records.
func Empty(ctx context.Context, dir string, o Order, opts daemon.Options) error {
	home, err := homeOf(o.Communes)
	if err != nil {
		return err
	}
	if err := provision(dir, home, Nodes[founder:], opts); err != nil {
		return err
	}
	early := opts
	if o.Communes > 1 {
		early.Now = func() time.Time { return o.Now.AddDate(0, 0, -daysKnown) }
	}
	if err := joinProvince(ctx, dir, home, early); err != nil {
		return fmt.Errorf("join the sample province: %w", err)
	}
	return nil
}

// savesTogether is the number of generated records per save, about a morning's work for one officer.
const savesTogether = 20

func fill(ctx context.Context, dir string, scope crdt.Scope, seed uint64, now time.Time, rand io.Reader, log *slog.Logger) (err error) {
	clock := now
	office, err := daemon.OpenOffice(dir, daemon.Options{Now: func() time.Time { return clock }, Rand: rand, Log: log})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, office.Close()) }()
	if err := numberLaptop(ctx, office, filepath.Dir(dir)); err != nil {
		return fmt.Errorf("give the laptop a digit: %w", err)
	}
	var waiting []sample.Record
	save := func() error {
		s := engine.Save{Officer: waiting[0].Officer, Class: crdt.ClassRecords, Keeper: officers.Collection}
		for _, r := range waiting {
			s.Changes = append(s.Changes, engine.Change{Collection: r.Collection, Key: r.Key, Values: r.Values})
		}
		clock = waiting[len(waiting)-1].At
		_, err := office.Engine().Save(ctx, s)
		waiting = waiting[:0]
		return err
	}
	for _, r := range sample.Office(seed, now, office.Pack(), scope) {
		if len(waiting) == savesTogether || len(waiting) > 0 && waiting[0].Officer != r.Officer {
			if err := save(); err != nil {
				return err
			}
		}
		waiting = append(waiting, r)
	}
	if len(waiting) > 0 {
		if err := save(); err != nil {
			return err
		}
	}
	if err := addHouseholds(ctx, office, scope, seed, now); err != nil {
		return fmt.Errorf("add the households: %w", err)
	}
	return holdSeries(ctx, office, dir, scope, now, rand)
}

// laptopDigit begins the laptop's numbers. The box, on which the office is founded, has 1.
const laptopDigit = 2

// numberLaptop gives the laptop its digit, as the box does for a machine that joins by an invitation.
func numberLaptop(ctx context.Context, box *daemon.Daemon, demoDir string) error {
	laptop, err := datadir.ReadDevice(filepath.Join(demoDir, "laptop"))
	if err != nil {
		return err
	}
	numbers := &reception.Numbers{Engine: box.Engine()}
	return numbers.Give(ctx, Nodes[founder].Officer.Name, laptop.String(), laptopDigit)
}
