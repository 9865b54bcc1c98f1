package hub

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/vungxa/vungxa/crdt/wire"
)

// fsm is Raft's state machine. It hands each command to the store once.
type fsm struct {
	store       Store
	items       Items
	sealer      Sealer
	epoch       uint64
	alone       bool          // there are no other members
	allReadLong func() bool   // see Group.AllReadLong; nil without a group
	storing     sync.Mutex    // held while the store's index is raised
	applied     atomic.Uint64 // the store's index

	readsLong func(member string) bool // see Group.ReadsLong

	applying atomic.Bool // the store is at work on committed commands

	moved   signal       // signalled when applied changes
	changed signal       // signalled when the leader, stuck or filling changes
	stuck   atomic.Int32 // how many wait for room on the disk
	filling atomic.Bool  // raft's log was found empty, and hasn't caught up yet
	waits   bool         // a restore waits for disk space too; false while the hub is being opened

	once   sync.Once
	err    error         // set before broken closes
	broken chan struct{} // closed at the first failure; nothing is applied after it
	fatal  chan error    // gets err

	again   time.Duration // retry interval while the store is read-only
	closing chan struct{} // closed when the hub closes, which ends all waiting
}

const tryAgain = 250 * time.Millisecond

func newFSM(store Store, sealer Sealer) (*fsm, error) {
	applied, err := store.Applied()
	if err != nil {
		return nil, fmt.Errorf("how far the store is: %w", err)
	}
	f := &fsm{store: store, sealer: sealer, broken: make(chan struct{}), fatal: make(chan error, 1), closing: make(chan struct{}), again: tryAgain}
	f.applied.Store(applied)
	return f, nil
}

// Apply applies one committed Raft command to the store, and returns nil or an error, as ApplyBatch does.
func (f *fsm) Apply(l *raft.Log) any { return f.ApplyBatch([]*raft.Log{l})[0] }

// ApplyBatch hands committed commands to the store. Consecutive commands with segments go in one call, so that they
// can share a transaction. Each answer is nil or an error, which Propose returns.
//
// After a failure nothing more is applied. A later command would raise the store's index past the failed one, and the
// next start would skip that.
func (f *fsm) ApplyBatch(logs []*raft.Log) []any {
	answers := make([]any, len(logs))
	if f.failure() == nil {
		f.applyAll(logs, answers)
	}
	if err := f.failure(); err != nil {
		for i, l := range logs {
			if l.Index > f.applied.Load() {
				answers[i] = err
			}
		}
	}
	return answers
}

// applyAll applies committed Raft commands to the store until one fails. It sets answers[i] if logs[i] gets ErrChanged.
func (f *fsm) applyAll(logs []*raft.Log, answers []any) {
	var waiting []*wire.Segment
	var last uint64 // the index of the last command in waiting
	flush := func() bool {
		ok := len(waiting) == 0 || f.keep(last, func() error { return f.store.ApplySegments(last, waiting) })
		waiting = nil
		return ok
	}
	for i, l := range logs {
		if l.Type != raft.LogCommand || l.Index <= f.applied.Load() { // Raft repeats commands after a restart.
			continue
		}
		segments, item, err := f.open(l.Data)
		if err == nil && item == nil {
			waiting, last = append(waiting, segments...), l.Index
			continue
		}
		if !flush() {
			return
		}
		if err != nil {
			_ = f.fail(fmt.Errorf("hub: command %d: %w", l.Index, err)) // ApplyBatch answers with it.
			return
		}
		var written bool
		write := func() (err error) { written, err = f.write(item); return err }
		if !f.keep(l.Index, write, func() error { return f.store.ApplySegments(l.Index, nil) }) {
			return
		}
		if !written {
			answers[i] = ErrChanged
		}
	}
	flush()
}

// keep runs the steps that make the commands up to an index durable, and reports whether they succeeded.
func (f *fsm) keep(index uint64, steps ...func() error) bool {
	f.storing.Lock()
	defer f.storing.Unlock()
	f.applying.Store(true)
	defer f.applying.Store(false)
	for _, step := range steps {
		if err := f.patiently(step); err != nil {
			_ = f.fail(fmt.Errorf("hub: command %d: store: %w", index, err)) // ApplyBatch answers with it.
			return false
		}
	}
	f.reached(index)
	return true
}

// skipTo raises the store's applied index over Raft entries that aren't commands, and reports whether it did.
func (f *fsm) skipTo(index uint64) bool {
	f.storing.Lock()
	defer f.storing.Unlock()
	if f.applied.Load() >= index || f.failure() != nil || f.store.ApplySegments(index, nil) != nil {
		return false
	}
	f.reached(index)
	return true
}

func (f *fsm) reached(index uint64) {
	f.applied.Store(index)
	f.moved.tell()
}

// patiently retries put while the store returns ErrReadOnly. Later commands wait too, safe in Raft's log.
func (f *fsm) patiently(put func() error) error {
	err := put()
	if errors.Is(err, ErrReadOnly) {
		defer f.sticks()()
	}
	for ; errors.Is(err, ErrReadOnly); err = put() {
		select {
		case <-f.closing:
			return err
		case <-time.After(f.again):
		}
	}
	return err
}

// sticks counts an operation as waiting for disk space, until the returned function is called.
func (f *fsm) sticks() (over func()) {
	f.stuck.Add(1)
	f.changed.tell()
	return func() {
		f.stuck.Add(-1)
		f.changed.tell()
	}
}

// open decrypts and decodes a command, which holds either segments or an item.
func (f *fsm) open(sealed []byte) ([]*wire.Segment, *change, error) {
	b, err := f.sealer.Open(aboutCommand, sealed)
	if err != nil {
		return nil, nil, fmt.Errorf("%w: %w", ErrCommand, err)
	}
	if item := decodeChange(b); item != nil && f.items != nil {
		return nil, item, f.knows(item.Item)
	}
	segments, err := decodeCommand(b)
	return segments, nil, err
}

// refusesLong reports whether a segment is a long one, at which another member might stop.
func (f *fsm) refusesLong(s *wire.Segment) bool {
	return f.allReadLong != nil && s.IsLong() && !f.allReadLong()
}

// fail records the first failure, and reports it through Fatal.
func (f *fsm) fail(err error) error {
	f.once.Do(func() {
		f.err = err
		close(f.broken)
		f.fatal <- err
	})
	return f.err
}

// failure returns the first failure, or nil.
func (f *fsm) failure() error {
	select {
	case <-f.broken:
		return f.err
	default:
		return nil
	}
}
