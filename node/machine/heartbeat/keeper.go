package heartbeat

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// KeeperConfig configures a Keeper.
type KeeperConfig struct {
	Own    crdt.Device
	Store  *store.Store
	Sign   func(message []byte) []byte // signs with this device's seal key
	Claims func(crdt.Device) (identity.Claims, bool)
	Now    func() time.Time
	Clock  *clock.Clock // if it is nil, Now is taken as true
	Boot   string       // identifies this boot of the machine; "" if unknown
	Log    *slog.Logger

	// Revoked, unless nil, reports whether a machine is revoked. Its old heartbeats may still be relayed.
	Revoked func(identity.Claims) bool
	// Relay, unless nil, wakes the sync sessions when a peer has brought a heartbeat that they may have to pass on.
	Relay func()
	// Remeasure, unless nil, asks for a new heartbeat, because a peer has later ones than this machine remembers. It
	// must not block.
	Remeasure func()
}

// Keeper stores and exchanges heartbeats. It is safe for concurrent use.
type Keeper struct {
	cfg          KeeperConfig
	hub          bool          // this machine is a province's hub
	main         bool          // it is an office's main machine
	beganElapsed time.Duration // the clock's Elapsed at this start

	mu       sync.Mutex // guards what follows
	began    time.Time
	self     self
	stated   uint64                                 // the number of the heartbeat in the last statement
	started  bool                                   // this start is counted in self
	machines map[crdt.Device]*fleet.Machine         // this one too
	dirty    map[crdt.Device]bool                   // machines with unstored changes
	touched  map[crdt.Device]bool                   // whose time of contact waits for the next Flush
	digests  map[crdt.Device]string                 // cached digests of what members share about each machine
	known    map[crdt.Device]map[crdt.Device]uint64 // the newest heartbeat that each peer has of each machine
	hubs     int                                    // the number of open sessions with a hub
	said     chan struct{}                          // closed when a hub has this machine's newest heartbeat
	unstored bool                                   // the last write has failed
	together bool                                   // writes are collected in waiting
	waiting  []func(*store.Tx) error

	refusedAt time.Time // when it gave the last statement; zero once a session has succeeded
}

// self is the stored state of this machine's own heartbeats.
type self struct {
	Number   uint64     `json:"number"` // of the newest heartbeat
	Last     fleet.Beat `json:"last"`
	Starts   uint64     `json:"starts"`    // how often the program has started
	Cuts     uint64     `json:"cuts"`      // starts after a power cut
	OffMin   uint64     `json:"off_min"`   // minutes that it was off before this start
	AliveMin uint64     `json:"alive_min"` // when it last ran for certain
	Boot     string     `json:"boot"`      // KeeperConfig.Boot at the last start
}

// Kinds of local items: each machine's record, by device; a machine's heartbeats, by the first number of each run; and
// this machine's own heartbeats.
const (
	kindMachine = "machine"
	kindOwn     = "beat"
	kindBeats   = "beats/"
	nameSelf    = "self"
)

// Open loads the stored heartbeats, and returns their Keeper.
func Open(cfg KeeperConfig) (*Keeper, error) {
	cfg.Clock = cfg.Clock.Or(cfg.Now)
	own, _ := cfg.Claims(cfg.Own)
	k := &Keeper{
		cfg: cfg, hub: own.Role == identity.RoleHub, main: own.Role == identity.RoleBox, began: cfg.Now(),
		machines: map[crdt.Device]*fleet.Machine{}, dirty: map[crdt.Device]bool{},
		known: map[crdt.Device]map[crdt.Device]uint64{}, said: make(chan struct{}), digests: map[crdt.Device]string{},
		touched: map[crdt.Device]bool{}, beganElapsed: cfg.Clock.Elapsed(),
	}
	err := cfg.Store.View(func(tx *store.Tx) error {
		b, err := tx.Local(kindOwn, nameSelf)
		if err != nil {
			return err
		}
		if b != nil {
			if err := json.Unmarshal(b, &k.self); err != nil {
				return fmt.Errorf("what this machine keeps of itself: %w", err)
			}
		}
		return tx.Locals(kindMachine, func(name string, b []byte) error {
			d, err := crdt.ParseDevice(name)
			if err != nil {
				return err
			}
			m := &fleet.Machine{}
			k.machines[d] = m
			return json.Unmarshal(b, m)
		})
	})
	for d, m := range k.machines {
		if err := k.rereadLast(d, &m.Last); err != nil { // The record stays as it is, and the node can still start.
			cfg.Log.Warn("a machine's last heartbeat can't be read again", "device", d, "error", err)
		}
	}
	return k, err
}

// start counts this start, and how the previous run ended. If only the program was killed, that is no power cut.
func (k *Keeper) start() {
	if k.started {
		return
	}
	k.started = true
	s, now := &k.self, minutes(k.began)
	s.OffMin = 0
	if s.Starts++; s.Starts > 1 {
		alive := max(s.AliveMin, s.Last.AtMin)
		if other := s.Boot == "" || s.Boot != k.cfg.Boot; other || s.Last.Bye == 1 {
			s.OffMin = now - min(now, alive)
		}
		if s.Last.Bye == 0 && (s.Boot == "" || s.Boot != k.cfg.Boot) {
			s.Cuts++
		}
	}
	s.Boot = k.cfg.Boot
}

func minutes(t time.Time) uint64 { return uint64(max(0, t.Unix()/60)) }

// A machine measures its state at the interval Every, and sends an unchanged heartbeat again after Repeat.
const (
	Every  = time.Hour
	Repeat = 24 * time.Hour
)

// Due returns the time until the next measurement, so that a machine that keeps restarting doesn't send a heartbeat
// each time.
func (k *Keeper) Due() time.Duration {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.self.Number == 0 || k.self.Last.Bye == 1 || k.cfg.Clock.Held() != (k.self.Last.TimeHeld == 1) {
		return 0
	}
	since := timeOf(minutes(k.cfg.Now())).Sub(timeOf(k.self.Last.AtMin)).Abs()
	return max(0, Every-since)
}

// Last returns this machine's newest heartbeat, which may be from before this start.
func (k *Keeper) Last() fleet.Beat {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.self.Last
}

// Beat records a measurement of this machine, and reports whether it is to be sent as a new heartbeat.
func (k *Keeper) Beat(b fleet.Beat) (bool, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.start()
	now := k.cfg.Now()
	corrected := k.wasCorrected(now) // The province then has to measure this clock again.
	if k.cfg.Clock.Held() {
		b.TimeHeld = 1
	}
	b.AtMin, b.UpMin = minutes(now), minutes(now)-min(minutes(now), minutes(k.began))
	b.Starts, b.Cuts, b.OffMin = k.self.Starts, k.self.Cuts, k.self.OffMin
	k.self.AliveMin = b.AtMin
	if !k.hub && k.touch(k.machine(k.cfg.Own)) { // The others' silence is counted in the days on which this one ran.
		k.changed(k.cfg.Own)
	}
	quiet := timeOf(b.AtMin).Sub(timeOf(k.self.Last.AtMin)).Abs()
	if k.self.Number > 0 && !b.News(k.self.Last) && quiet < Repeat && !corrected {
		return false, k.store()
	}
	k.self.Number++
	k.self.Last = b
	if k.hub {
		r, err := fleet.Sign(k.cfg.Own, k.self.Number, 0, []fleet.Beat{b}, k.cfg.Sign)
		if err != nil {
			return false, err
		}
		_, err = k.take(r, true)
		return false, errors.Join(k.store(), err)
	}
	return true, k.store(putJSON(kindOwn, number(k.self.Number), b))
}

func number(n uint64) string { return fmt.Sprintf("%012d", n) }

// write is one write to the store, which Keeper.store runs in a transaction.
type write = func(*store.Tx) error

// store writes the changed state to the store, with the further writes more. On a full disk it stays in memory, so that
// the machine can still say that its disk is full. The caller holds mu.
//
// A province's machines don't fit into one transaction. Their records come last, so that after a crash none claims
// heartbeats that weren't stored.
func (k *Keeper) store(more ...write) error {
	if k.together {
		k.waiting = append(k.waiting, more...)
		return nil
	}
	writes := append([]write{putJSON(kindOwn, nameSelf, k.self)}, more...)
	for d := range k.dirty {
		writes = append(writes, putJSON(kindMachine, d.String(), k.machines[d]))
	}
	err := store.UpdateEach(k.cfg.Store, writes, func(tx *store.Tx, w write) error { return w(tx) })
	if k.unstored = err != nil; err == nil {
		clear(k.dirty)
	}
	if store.DiskFull(err) || node.CodeOf(err) == node.ReadOnly {
		k.cfg.Log.Debug("how machines are isn't kept: the disk takes nothing", "error", err)
		return nil
	}
	return err
}

func putJSON(kind, name string, value any) write {
	return func(tx *store.Tx) error {
		b, err := json.Marshal(value)
		if err != nil {
			return err
		}
		return tx.PutLocal(kind, name, b)
	}
}

// Together batches all writes that f causes, since a simulated history has thousands of messages.
func (k *Keeper) Together(f func() error) error {
	k.mu.Lock()
	k.together = true
	k.mu.Unlock()
	err := f()
	k.mu.Lock()
	defer k.mu.Unlock()
	all := k.waiting
	k.together, k.waiting = false, nil
	return errors.Join(err, k.store(all...))
}

// kept is the stored form of a run of heartbeats.
type kept struct {
	_        struct{} `cbor:",toarray"`
	GotMin   uint64   // when it arrived, in minutes since 1970
	Direct   bool     // AheadMin was measured on this run
	AheadMin int64    // how far the machine's clock was ahead, in minutes
	Run      []byte   // the signed run, as it was received
}

const maxKept = 2 * fleet.MaxWord

// take durably stores a verified run of heartbeats, and reports whether any of it was new. direct says that it came
// live from the machine itself. The caller holds mu.
func (k *Keeper) take(r *fleet.Run, direct bool) (fresh bool, err error) {
	m := k.machine(r.Device)
	next, news := m.Take(r, k.cfg.Now(), direct)
	if len(news) == 0 {
		return false, nil
	}
	*m = next
	k.changed(r.Device)
	last := news[len(news)-1]
	b, err := wire.Marshal(kept{GotMin: last.GotMin, Direct: last.Direct, AheadMin: last.AheadMin, Run: r.Bytes})
	if err != nil {
		return false, err
	}
	return true, k.store(func(tx *store.Tx) error { return tx.PutLocal(kindBeats+r.Device.String(), number(r.From), b) })
}

func (k *Keeper) machine(d crdt.Device) *fleet.Machine {
	if k.machines[d] == nil {
		k.machines[d] = &fleet.Machine{}
	}
	return k.machines[d]
}

// changed notes that a machine's record has to be written, and compared with other members'. The caller holds mu.
func (k *Keeper) changed(d crdt.Device) {
	k.dirty[d] = true
	delete(k.digests, d)
}

// Touch records a contact with machines. An office's machine records none with a server.
func (k *Keeper) Touch(devices ...crdt.Device) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, d := range devices {
		if !k.hub && k.isMember(d) {
			continue
		}
		k.touched[d] = true
		if k.touch(k.machine(d)) {
			k.changed(d)
		}
	}
}

// NoteCopy records a contact which has shown that two machines run with the keys of an office's machine.
func (k *Keeper) NoteCopy(d crdt.Device) {
	if k.isMember(d) {
		return
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	m := k.machine(d)
	k.touch(m)
	m.NoteCopy()
	k.changed(d)
}

// Flush writes what has changed, with the times of contact. Those change too often to go with every other write.
func (k *Keeper) Flush() error {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.repairTimes()
	maps.Copy(k.dirty, k.touched)
	clear(k.touched)
	if len(k.dirty) == 0 {
		return nil
	}
	return k.store()
}

// Tend writes pending changes, and deletes heartbeats older than fleet.KeepDays days.
func (k *Keeper) Tend() error {
	k.mu.Lock()
	defer k.mu.Unlock()
	var deletions []write
	forget := func(kind, name string) {
		deletions = append(deletions, func(tx *store.Tx) error { return tx.DeleteLocal(kind, name) })
	}
	err := k.cfg.Store.View(func(tx *store.Tx) error {
		for d := range k.machines {
			kind := kindBeats + d.String()
			err := tx.Locals(kind, func(name string, b []byte) error {
				var r kept
				if err := wire.Unmarshal(b, maxKept, &r); err != nil || k.isOld(r.GotMin) {
					forget(kind, name)
				}
				return nil
			})
			if err != nil {
				return err
			}
		}
		return tx.Locals(kindOwn, func(name string, b []byte) error {
			var own fleet.Beat
			if name != nameSelf && (json.Unmarshal(b, &own) != nil || k.isOld(own.AtMin)) {
				forget(kindOwn, name)
			}
			return nil
		})
	})
	if err != nil || len(k.dirty)+len(deletions) == 0 {
		return err
	}
	return k.store(deletions...)
}

// Machines returns the records of all known machines, by device. No contact is in the future, and no clock is
// called wrong for differing from a time that is in doubt here.
func (k *Keeper) Machines() map[crdt.Device]fleet.Machine {
	k.mu.Lock()
	defer k.mu.Unlock()
	out := map[crdt.Device]fleet.Machine{}
	now, periods, doubted := k.cfg.Now(), k.cfg.Clock.Periods(), k.cfg.Clock.Doubted()
	for d, m := range k.machines {
		c := *m
		c.Held, c.CutsMin, c.Troubles = slices.Clone(c.Held), slices.Clone(c.CutsMin), maps.Clone(c.Troubles)
		c.Touched.Bits = slices.Clone(c.Touched.Bits)
		repair(&c, now, periods)
		if doubted {
			forgetClockError(&c)
		}
		c.TouchMS = min(c.TouchMS, now.UnixMilli())
		out[d] = c
	}
	return out
}

// Beats returns a machine's stored heartbeats in order. Of a heartbeat that arrived twice it returns the first copy.
func (k *Keeper) Beats(d crdt.Device) (all []fleet.Heard, err error) {
	runs, err := k.storedRuns(d)
	for _, r := range runs {
		if k.hub && k.isOld(r.GotMin) {
			continue // members delete these at different hours
		}
		for i, beat := range r.run.Beats {
			h := fleet.Heard{Beat: beat, Number: r.From + uint64(i), GotMin: r.GotMin}
			if h.Number == r.To {
				h.Direct, h.AheadMin = r.Direct, r.aheadMin
			}
			all = append(all, h)
		}
	}
	slices.SortFunc(all, func(a, b fleet.Heard) int {
		return cmp.Or(cmp.Compare(a.Number, b.Number), fleet.Earlier(b, a))
	})
	return slices.CompactFunc(all, func(a, b fleet.Heard) bool { return a.Number == b.Number }), err
}
