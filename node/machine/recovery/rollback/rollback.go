// Package rollback is the one place that knows that a machine has gone back in time: it was restored from a backup,
// its data directory or its whole disk was put back, or it is the survivor of a province's members.
//
// Whoever finds that out calls [Service.Notice]. The rollback then stays open, and is shown, until an administrator
// closes it. Other features ask [Service.Open] whether decisions may be missing, and add what a person must still
// check with [Service.AddChecks].
package rollback

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Config holds what a [Service] needs.
type Config struct {
	Store      *store.Store
	Unfiltered *engine.Engine
	Device     crdt.Device
	Scope      crdt.Scope // the one that this machine writes to
	Server     bool       // it is a province's or the centre's
	// Member is set on a server with several members. The others refill it, so its own rollback isn't the province's.
	Member bool
	Level  level.Level

	// Offices counts a server's offices, and names those that haven't been in touch since the rollback.
	Offices func() (total int, unheard []string, err error)
	// TemporaryCodes is [Digit.WhyTemporary]. It may be nil.
	TemporaryCodes func() (*node.Text, error)
	// EndSessions and RevokeTokens end those that are older than a moment.
	EndSessions  func(before time.Time, why error)
	RevokeTokens func(ctx context.Context, beforeMS int64) error
	// MarkCodesStale has officers asked for new printed codes. It is called once for each rollback, and may be nil.
	MarkCodesStale func() error
	Audit          func(ctx context.Context, officer, about string) error
	Now            func() time.Time
}

// Service keeps a machine's latest rollback. It is safe for concurrent use.
type Service struct {
	cfg    Config
	checks []func(context.Context) ([]Check, error)

	startedWithMS int64 // the time of the newest thing that the store had when it was opened
	endedMS       int64 // the NoticedMS for which sessions were ended; only EndCredentials uses it

	writing sync.Mutex // held from reading the stored state until state is replaced
	mu      sync.Mutex // guards what follows
	state   *State     // never changed in place
	changed chan struct{}
}

// Check is something that a person must still check after a rollback.
type Check struct {
	Text node.Text `json:"text"`
	Page string    `json:"page,omitempty" doc:"The path of the page on which she does it."`
	// Required keeps the notice from being closed, since nothing else leads to that page.
	Required bool `json:"-"`
}

// Load returns the service of an open store.
func Load(cfg Config) (*Service, error) {
	s := &Service{cfg: cfg, changed: make(chan struct{})}
	err := cfg.Store.View(func(tx *store.Tx) (err error) {
		s.state, err = Read(tx)
		return err
	})
	if err == nil {
		s.startedWithMS, err = NewestMS(cfg.Unfiltered, cfg.Now())
	}
	return s, ignoreDamage(err)
}

// ignoreDamage lets a damaged node open and sync, so that it can be repaired.
func ignoreDamage(err error) error {
	if node.CodeOf(err) == node.Damaged {
		return nil
	}
	return err
}

// Notice notes that the machine has gone back to the moment toMS. Further evidence of a rollback that is known already,
// by a moment before it was noticed, changes nothing.
func (s *Service) Notice(cause Cause, toMS int64) error {
	return s.update(func(tx *store.Tx) error { return Record(tx, cause, toMS, s.cfg.Now().UnixMilli()) })
}

// Recovered notes that the journal has brought back all decisions. Call it after Notice. The counts of calls add up.
func (s *Service) Recovered(r Recovery) error {
	return s.editOpen(func(state *State) {
		was := cmp.Or(state.Recovery, &Recovery{})
		state.Recovery = &Recovery{max(r.ThroughMS, was.ThroughMS), r.Entries + was.Entries, r.Items + was.Items}
	})
}

// JournalEndsEarly notes that a peer has something which the journal didn't bring, so the gap isn't closed after all.
func (s *Service) JournalEndsEarly() error {
	if latest := s.Latest(); latest == nil || latest.Recovery == nil {
		return nil
	}
	return s.edit(func(state *State) { state.Recovery = nil })
}

// Reopen shows the latest rollback again, because something has turned up that a person must check.
func (s *Service) Reopen() error { return s.edit(func(state *State) { state.ClosedMS = 0 }) }

// State returns the rollback that no administrator has closed yet, or nil. The caller must not change it.
func (s *Service) State() *State {
	if state := s.Latest(); state.IsOpen() {
		return state
	}
	return nil
}

// Open reports whether decisions may still be missing: no journal has closed the gap, and no administrator the notice.
func (s *Service) Open() bool {
	state := s.State()
	return state != nil && state.Recovery == nil
}

// Changed returns a channel that is closed when the state next changes.
func (s *Service) Changed() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.changed
}

// AddChecks adds a source of what a person must still check. Call it while the parts are constructed.
func (s *Service) AddChecks(source func(context.Context) ([]Check, error)) {
	s.checks = append(s.checks, source)
}

// Latest returns the latest rollback, also if it is closed, or nil if there was none. The caller must not change it.
func (s *Service) Latest() *State {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state
}

// edit changes the latest rollback, if there is one.
func (s *Service) edit(change func(*State)) error {
	return s.update(func(tx *store.Tx) error {
		state, err := Read(tx)
		if err != nil || state == nil {
			return err
		}
		change(state)
		return write(tx, state)
	})
}

// editOpen changes the open rollback, if there is one.
func (s *Service) editOpen(change func(*State)) error {
	return s.edit(func(state *State) {
		if state.IsOpen() {
			change(state)
		}
	})
}

// update changes the stored state, and then the one in memory.
func (s *Service) update(change func(*store.Tx) error) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	var state *State
	err := s.cfg.Store.Update(func(tx *store.Tx) (err error) {
		if err = change(tx); err == nil {
			state, err = Read(tx)
		}
		return err
	})
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	close(s.changed)
	s.state, s.changed = state, make(chan struct{})
	return nil
}
