package engine

import (
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// A log forks when a disk image or virtual machine is rolled back and then writes different entries. sync/reconcile
// decides which history wins. A node that holds the losing one removes its entries from the fork point on, sets them
// aside, and rebuilds the records that they wrote. Their author saves them again (again.go); other nodes keep them for
// a person to review.

// GiveWay resolves a forked log in favour of the history that s belongs to, and sets this node's diverging entries
// aside. It implements replica.Log.
func (e *Engine) GiveWay(s *wire.Segment) error {
	e.write.Lock()
	defer e.write.Unlock()
	if err := e.payOwed(); err != nil {
		return err
	}
	p, err := e.ledger.Leaves(s)
	if err != nil || p == nil {
		return err
	}
	undo := e.remember()
	err = e.cfg.Store.Update(func(tx *store.Tx) error {
		// The entries are saved again in an empty log. Behind newer edits, they would supersede those unseen.
		current, err := tx.Log(e.ownLog(s.Log.Class))
		if err != nil {
			return err
		}
		if e.writes(s.Log) || s.Log.Device == e.cfg.Device && current.Head.Seq > 0 {
			if err := e.newIncarnation(tx); err != nil {
				return err
			}
		}
		return ledger.PutParting(tx, s.Log, *p)
	})
	if err != nil {
		undo()
		return fmt.Errorf("give way to another history of log %v: %w", s.Log, err)
	}
	e.owe(jobPartings | jobSaveAgain)
	return e.payOwed()
}

// settlePartings finishes rolling back the logs that lost a fork.
func (e *Engine) settlePartings() error {
	all, err := e.ledger.Partings()
	if err != nil {
		return err
	}
	for _, p := range all {
		if err := e.ledger.TakeOff(p); err != nil {
			return fmt.Errorf("take back log %v to entry %d: %w", p.LogID(), p.At, err)
		}
		if err := e.arrival.ForgetReceipts(p.LogID(), p.At); err != nil {
			return err
		}
		if err := e.markSavedWithLosing(p); err != nil {
			return fmt.Errorf("find the saves made on the losing history of log %v: %w", p.LogID(), err)
		}
		if err := e.makeAnew(); err != nil {
			return err
		}
		if err := e.retryLates(p); err != nil {
			return fmt.Errorf("merge the edits made on another history of log %v: %w", p.LogID(), err)
		}
		if err := e.cfg.Store.Update(func(tx *store.Tx) error { return tx.DeleteLocal(ledger.KindParting, p.LogID().String()) }); err != nil {
			return err
		}
	}
	return nil
}

// pinsPastFork reports whether an entry pins a forked log past its fork point.
func pinsPastFork(entry *crdt.Entry, p ledger.Parting) bool {
	return slices.ContainsFunc(entry.Pins, func(pin crdt.Pin) bool { return pin.Log == p.LogID() && pin.Seq > p.At })
}

// markSavedWithLosing marks for rebuilding the records that were saved together with one that the losing history wrote.
// A save has one pin for all its records, so its claims on that log no longer count in any of them.
func (e *Engine) markSavedWithLosing(p ledger.Parting) error {
	others := map[ledger.RecordName]bool{}
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Locals(ledger.KindAnew, func(place string, _ []byte) error {
			r, err := tx.RecordAt([]byte(place))
			if err != nil || r == nil {
				return unlessDamaged(err)
			}
			ops, _, err := e.allWritten(tx, r.Collection, r.Ref.ID(), true)
			for _, w := range ops {
				if pinsPastFork(w.entry, p) {
					for _, name := range ledger.RecordsOf(w.entry) {
						others[name] = true
					}
				}
			}
			return unlessDamaged(err)
		})
	})
	if err != nil {
		return err
	}
	return e.markAnew(others)
}

// markAnew marks records for makeAnew.
func (e *Engine) markAnew(records map[ledger.RecordName]bool) error {
	for name := range records {
		mark := func(tx *store.Tx) error { return tx.PutLocal(ledger.KindAnew, string(name.Place()), []byte{}) }
		if err := e.cfg.Store.Update(mark); err != nil {
			return err
		}
	}
	return nil
}

// makeAnew rebuilds the records that are marked for it from the stored entries. One that is damaged, or too large to be
// rebuilt, keeps its mark and is tried again when entries arrive.
func (e *Engine) makeAnew() error {
	var places []string
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Locals(ledger.KindAnew, func(place string, _ []byte) error {
			places = append(places, place)
			return nil
		})
	})
	for _, place := range places {
		if err != nil {
			break
		}
		err = e.transact(func(b *batch) error {
			if err := b.remake([]byte(place)); err != nil {
				return err
			}
			return b.tx.DeleteLocal(ledger.KindAnew, place)
		})
		if node.CodeOf(err) == node.Damaged || errors.Is(err, store.ErrTooBig) {
			e.awaitsPins, err = true, nil
		}
	}
	if err != nil {
		return fmt.Errorf("rebuild a record: %w", err)
	}
	return nil
}

// addTakenOff adds to a record's past the entries that have just lost a fork, until the record is rebuilt. It then
// still reads as the views hold it, so that they can take it out exactly.
func (x *reader) addTakenOff() error {
	if !x.engine.dependsOnPast(x.record) { // Searching all those entries for every record would be slow.
		return nil
	}
	name := ledger.NameOf(x.record)
	if mark, err := x.tx.Local(ledger.KindAnew, string(name.Place())); mark == nil || err != nil {
		return err
	}
	return ledger.EachAside(x.tx, func(a *ledger.Aside) error {
		parting, err := x.tx.Local(ledger.KindParting, a.LogID().String())
		if parting == nil || len(a.Entry) == 0 || err != nil {
			return err
		}
		entry, err := wire.DecodeEntry(a.Entry)
		if err != nil || !slices.Contains(ledger.RecordsOf(entry), name) {
			return err
		}
		entry.Cites = crdt.Cite{Epoch: a.Cite[0], Index: a.Cite[1]}
		x.past = append(x.past, entry)
		return x.leaveOut(entry)
	})
}

// retryLates rebuilds the records of the late operations whose entries pin a log past its fork point. They were
// compared with the history that has now been removed, and may belong to the one that takes its place.
func (e *Engine) retryLates(p ledger.Parting) error {
	var lates []written
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		return ledger.EachLateEntry(tx, p.LogID().Scope, func(entry *crdt.Entry, i int) {
			lates = append(lates, written{entry, i})
		})
	})
	if err != nil {
		return err
	}
	for _, w := range lates {
		err := e.transact(func(b *batch) error {
			b.authority(w.entry.Log.Scope).Complete(w.entry)
			if !pinsPastFork(w.entry, p) {
				return b.failed
			}
			op := &w.entry.Ops[w.index]
			t, err := b.record(w.entry.Log.Scope, op.Collection, op.Record) // It may not be stored yet.
			if err != nil {
				return err
			}
			return b.remakeLoaded(t)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// remake rebuilds a record from its entries, and removes it if no entry writes it any more.
func (b *batch) remake(place []byte) error {
	t, err := b.at(place)
	if err != nil || t == nil {
		return err
	}
	return b.remakeLoaded(t)
}

// remakeLoaded is remake for a record that is already in the batch.
func (b *batch) remakeLoaded(t *touched) error {
	ops, whole, err := b.engine.allWritten(b.tx, t.record.Collection, t.record.Ref.ID(), true)
	if err != nil || !whole {
		return err
	}
	t.record, t.dirty = crdt.NewRecord(t.record.Scope, t.record.Collection, t.record.Ref), true
	for _, w := range ops {
		b.authority(w.entry.Log.Scope).Complete(w.entry)
		if err := b.awaitPins(w.entry); err != nil { // What it pins may have been removed with a losing history.
			return err
		}
		late, err := b.lateNow(w)
		if err != nil {
			return err
		}
		if !late {
			t.record.Apply(w.entry, w.index, b.now[w.entry.Log.Scope].Past(w.entry.Pos(), b.held))
		}
	}
	t.gone = len(t.record.Cells) == 0 && len(t.record.Sets) == 0
	return b.failed
}

// lateNow reports whether an operation is excluded from its record under the current histories, and adds or removes its
// late mark accordingly.
func (b *batch) lateNow(w written) (late bool, err error) {
	if w.entry.Makes(w.index) {
		return false, nil
	}
	told, err := b.tellsMaker(w.entry, w.index)
	if err != nil {
		return false, err
	}
	if !told {
		b.lates = append(b.lates, w)
		return true, nil
	}
	noted, err := ledger.IsLate(b.tx, w.entry, w.index)
	if err != nil || !noted {
		return false, err
	}
	if late, err = b.comesLate(w.entry, w.index); late || err != nil {
		return late, err
	}
	return false, ledger.DropLate(b.tx, w.entry, w.index)
}

// SetAside keeps the entries of a segment that belong to another history of its log, so that
// nothing read from an old disk or a backup is lost. This device saves its own again.
func (e *Engine) SetAside(s *wire.Segment) error {
	e.write.Lock()
	defer e.write.Unlock()
	if s.Log.Device == e.cfg.Device {
		e.owe(jobSaveAgain)
	}
	if err := e.ledger.SetAside(s); err != nil {
		return err
	}
	return e.eraseAside()
}
