// Package monitor monitors a province's offices. It applies the rules of package fleet to the machines' heartbeats and
// to what the administrator has entered. The page, Prometheus and package alarms all get that one result, so they
// always agree.
package monitor

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/server/alarms"
	"github.com/vungxa/vungxa/sync/fleet"
)

// Facts is what the province has observed up to a moment.
type Facts struct {
	Now      time.Time     // in the offices' zone
	Hub      fleet.Machine // the record of the province's own server
	DaysOff  map[string]bool
	Communes []Commune

	MembersOut   []string // the province's other members that don't serve, by name
	CentreSilent bool     // nothing goes to the centre until an administrator acts
	RestoredMS   int64    // when this server noticed that it has gone back in time; 0 if it hasn't, or that is settled
}

// Commune is a commune of the province, with its office's machines.
type Commune struct {
	Code, Name string
	JoinedMS   int64 // 0 if it hasn't joined
	Uninvited  bool
	Machines   []Machine
	// Unheard are its machines that have been unheard for too long. Machines lacks those that have sent nothing.
	Unheard []lastseen.Machine
	// Phone is the telephone number in the office's own settings, or empty.
	Phone string
	// DaysOff, unless nil, replaces those of [Facts] for an office that has entered days of its own.
	DaysOff map[string]bool
}

// Machine is what the province knows about one machine of an office.
type Machine struct {
	fleet.Machine
	Device     crdt.Device
	Name, Role string
	Connected  bool
	Direct     bool   // it has had a connection of its own, and not only USB drives or colleagues
	CutMS      int64  // 0 unless it was revoked
	NotInUse   bool   // its office has marked it as a spare
	Redundant  bool   // another machine of its office does its work while it is away
	Entries    uint64 // its saves that the province holds
}

// Store keeps items that belong to this machine.
type Store interface {
	Local(kind, name string) ([]byte, error)
	StoreLocal(kind, name string, value []byte) error
}

// Kinds and names of these items.
const (
	KindExpected = "expected" // by commune
	KindWatch    = "watch"
	nameNotes    = "notes"
	nameExcuses  = "excuses"
	nameAlarms   = "alarms"
	nameToken    = "token"
	nameTold     = "told"
)

// Config configures a Watch.
type Config struct {
	Store Store
	Stale func() bool // reports, once, that another member has written to Store; may be nil
	Facts func() (Facts, error)
	Beats func(crdt.Device) ([]fleet.Heard, error)
	Now   func() time.Time
	Clock *clock.Clock // if it is nil, Now is taken as true
	Rand  io.Reader
	Log   *slog.Logger

	// AtCentre says that provinces are watched, and not the offices of communes.
	AtCentre bool
	// Unusable, unless nil, counts the things that each machine was sent and that its program is too old for.
	Unusable func(Facts) (map[crdt.Device]int, error)
	// Attend, unless nil, adds what their records say to the offices' lists of what needs attention, for the alarms. It
	// adds what it can even if it fails. [Watch.Offices] doesn't call it, since figures and waves don't depend on that.
	Attend func(context.Context, Facts, []officestatus.Office) error
}

// Watch monitors a province's offices and raises alarms. It is safe for concurrent use.
type Watch struct {
	Alarms  *alarms.Sender
	cfg     Config
	editing sync.Mutex // held while the notes are read, changed and written
}

// New makes a Watch. It reads nothing yet.
func New(cfg Config) *Watch {
	return &Watch{cfg: cfg, Alarms: alarms.New(alarms.Config{
		Load: func() ([]byte, error) { return cfg.Store.Local(KindWatch, nameAlarms) },
		Save: func(b []byte) error { return cfg.Store.StoreLocal(KindWatch, nameAlarms, b) },
		Now:  cfg.Now, Stale: cfg.Stale,
	})}
}

// every is the time between rounds. The first waits too, so offices can reconnect after a start.
const every = 5 * time.Minute

// Loop returns the background loop that makes the rounds. Only a cluster's leader runs it, so that each alarm is
// sent once.
func (w *Watch) Loop() loop.Loop {
	return loop.Loop{
		Name: "monitoring.alarms", Run: w.round, LeaderOnly: true,
		Delay: every, Every: every, Wake: w.Alarms.Changed(), Backoff: loop.Backoff{Min: every},
	}
}

// Run makes rounds until ctx ends, for a program that has no runner of its own.
func (w *Watch) Run(ctx context.Context) {
	runner := loop.Runner{Log: w.cfg.Log, Now: w.cfg.Now}
	_ = runner.Run(ctx, w.Loop()) // A round's error is never fatal.
}

// round stores the reasons that explain offices' silences, and sends new alarms.
func (w *Watch) round(ctx context.Context) error {
	s, err := w.survey()
	if err != nil {
		return err
	}
	if next := s.nextExcuses(); !maps.Equal(next, s.excuses) {
		err = w.save(KindWatch, nameExcuses, next)
	}
	if err = errors.Join(err, w.Alarms.Raise(ctx, s.alarms())); w.cfg.Attend == nil {
		return err
	}
	if errWork := w.raiseWork(ctx, s); node.CodeOf(errWork) != node.Unavailable { // The index is being built.
		err = errors.Join(err, errWork)
	}
	return err
}

// load decodes a stored JSON item into a value, which it leaves unchanged if there is no such item.
func (w *Watch) load(kind, name string, into any) error {
	b, err := w.cfg.Store.Local(kind, name)
	if err != nil || b == nil {
		return err
	}
	if err := json.Unmarshal(b, into); err != nil {
		return fmt.Errorf("read the item %s/%s: %w", kind, name, err)
	}
	return nil
}

func (w *Watch) save(kind, name string, value any) error {
	b, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return w.cfg.Store.StoreLocal(kind, name, b)
}
