package engine

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// begin loads or initializes the store's incarnation and clock. If the store is a copy, or this device's logs may have
// gone further than it knows, begin starts a new incarnation, because writing under the old one could fork a log.
//
// A store that is read-only because of damage keeps its incarnation. If that or the clock is unreadable, neither is
// needed.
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
		if node.CodeOf(err) == node.ReadOnly { // use the new incarnation, and store it with the next write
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

// settleIn records the store's location and reports whether it has changed.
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

// beginAnew runs newIncarnation in its own transaction, and keeps the old incarnation if that fails. The caller holds
// e.write.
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

// Incarnation returns the identity under which this device currently writes its logs.
func (e *Engine) Incarnation() crdt.Incarnation { return e.ownLog(0).Incarnation }

// writes reports whether this device currently writes to a log.
func (e *Engine) writes(log crdt.LogID) bool {
	own := e.ownLog(log.Class)
	return log.Device == own.Device && log.Incarnation == own.Incarnation
}

// meetOwn starts a new incarnation when this device receives entries of its own log that it lacks. Its store was then
// rolled back, and further writes would fork the log. The device's own new entries are told apart by having no seal
// yet.
func (e *Engine) meetOwn(tx *store.Tx, s *ledger.Staged) error {
	if len(s.Seals) == 0 || !e.writes(s.LogID()) || e.composed[s.LogID()] == s.Seals[0].Head() {
		return nil
	}
	return e.newIncarnation(tx)
}

// GoOnElsewhere starts a new incarnation if log is one that this device currently writes, so that later saves aren't
// stuck behind an entry that a peer refuses. It reports whether it did.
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
