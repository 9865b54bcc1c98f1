package engine

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ledger"
	"github.com/vungxa/vungxa/node/store"
)

// begin reads the store's incarnation and clock, or draws and starts them. Where
// this device's logs may have come further than the store now knows, or the store is a
// copy, it goes on under a new incarnation: what it would write under the old one could be
// a second history of it.
//
// A store of which part can't be believed is only read, under the name that it has:
// where neither can be read, neither is needed.
func (e *Engine) begin() error {
	own := func(tx *store.Tx) error {
		if err := e.loadClock(tx); err != nil {
			return err
		}
		name, err := tx.Meta("incarnation")
		if err != nil {
			return err
		}
		copy(e.incarnation[:], name)
		if e.cfg.Store.ReadOnly() {
			return nil
		}
		moved, err := e.settleIn(tx)
		if err == nil && (moved || name == nil || e.cfg.Store.Recovered().OwnAhead(e.cfg.Device)) {
			err = e.newIncarnation(tx)
		}
		return err
	}
	if !e.cfg.Store.ReadOnly() {
		err := e.cfg.Store.Update(own)
		if node.CodeOf(err) == node.ReadOnly { // the new name stands, and is stored with whatever is stored next
			e.cfg.Store.First(func(tx *store.Tx) error {
				log := e.ownLog(0)
				_, err := e.settleIn(tx)
				return errors.Join(err, tx.PutMeta("incarnation", log.Incarnation[:]))
			})
			return nil
		}
		return err
	}
	if err := e.cfg.Store.View(own); node.CodeOf(err) != node.Damaged {
		return err
	}
	return nil
}

// settleIn notes where the store lies, and says whether that is another place than before.
func (e *Engine) settleIn(tx *store.Tx) (moved bool, err error) {
	if e.cfg.Elsewhere == nil {
		return false, nil
	}
	kept, err := tx.Meta("place")
	if err != nil {
		return false, err
	}
	now, moved, err := e.cfg.Elsewhere(kept)
	if err != nil || bytes.Equal(now, kept) {
		return moved, err
	}
	return moved, tx.PutMeta("place", now)
}

// beginAnew is newIncarnation in a transaction of its own: where that fails, the name on
// the disk stands here too. The caller holds e.write.
func (e *Engine) beginAnew() error {
	undo := e.remember()
	err := e.cfg.Store.Update(e.newIncarnation)
	if err != nil {
		undo()
	}
	return err
}

// newIncarnation gives this device's logs a new name, under which it begins
// again at seq 1.
func (e *Engine) newIncarnation(tx *store.Tx) error {
	var name crdt.Incarnation
	if _, err := io.ReadFull(e.cfg.Rand, name[:]); err != nil {
		return fmt.Errorf("draw an incarnation: %w", err)
	}
	e.state.Lock()
	e.incarnation = name
	e.state.Unlock()
	return tx.PutMeta("incarnation", name[:])
}

// ownLog is the log that this device writes in a class.
func (e *Engine) ownLog(class crdt.Class) crdt.LogID {
	e.state.Lock()
	defer e.state.Unlock()
	return crdt.LogID{Device: e.cfg.Device, Incarnation: e.incarnation, Scope: e.cfg.Scopes[0], Class: class}
}

// Incarnation is that under which this device writes its logs now.
func (e *Engine) Incarnation() crdt.Incarnation { return e.ownLog(0).Incarnation }

// writes says whether this device writes a log today.
func (e *Engine) writes(log crdt.LogID) bool {
	own := e.ownLog(log.Class)
	return log.Device == own.Device && log.Incarnation == own.Incarnation
}

// meetOwn begins a new incarnation when this device meets its own log ahead of
// itself: its store was rolled back, and what it writes under the old name would
// be a second history of it. What it is just writing itself has no seal yet.
func (e *Engine) meetOwn(tx *store.Tx, s *ledger.Staged) error {
	if len(s.Seals) == 0 || !e.writes(s.LogID()) || e.composed[s.LogID()] == s.Seals[0].Head() {
		return nil
	}
	return e.newIncarnation(tx)
}

// GoOnElsewhere begins logs of a new name if that log is this device's own and the one
// that it writes today: what is saved from now on doesn't lie behind what a peer refuses.
func (e *Engine) GoOnElsewhere(log crdt.LogID) (begun bool, err error) {
	e.write.Lock()
	defer e.write.Unlock()
	if !e.writes(log) {
		return false, nil
	}
	if err := e.beginAnew(); err != nil {
		return false, err
	}
	return true, nil
}
