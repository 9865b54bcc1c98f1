package engine

import (
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// When this device's side of a forked log loses, the device saves those entries again in its current logs, with their
// original values, times, authors and ids. Only a positional id from the losing side is replaced, because the winning
// side may have created a record at the same position. The new id is that of its dot in a log that nobody can write
// (crdt.BranchName). Links from the same history follow it to that id (relink.go).

// again indexes this device's set-aside entries by their original position.
type again map[crdt.Pos][]*ledger.Aside

// saveAsideAgain saves each of this device's set-aside entries again, once and in order. It also notes the
// losing histories of all devices, for the versions of records.
func (e *Engine) saveAsideAgain() error {
	places, lost := again{}, lostHistories{}
	var due []*ledger.Aside
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		return ledger.EachAside(tx, func(a *ledger.Aside) error {
			lost.add(a)
			if a.Log.Device != e.cfg.Device {
				return nil
			}
			at := crdt.Pos{Log: a.LogID(), Seq: a.Seq}
			if places[at] = append(places[at], a); len(a.Entry) > 0 {
				due = append(due, a)
			}
			return nil
		})
	})
	if err == nil {
		e.lost.Store(&lost)
	}
	moved := movedIDs{}
	if err == nil && len(due) > 0 { // A crash may have come between a record and a link to it.
		err = e.eachCreatedAgain(func(former, now crdt.Ref, _ int64) { moved.add(former, now) })
	}
	for _, a := range due { // by log and place, as the items are named
		if err == nil {
			err = e.saveAgain(places, moved, a)
		}
	}
	if err != nil {
		return fmt.Errorf("save again what another history has taken the place of: %w", err)
	}
	return e.makeAnew() // Edits from other logs may have stayed under the records' former ids.
}

func (e *Engine) saveAgain(places again, moved movedIDs, a *ledger.Aside) error {
	entry, err := wire.DecodeEntry(a.Entry)
	if err != nil {
		return err
	}
	moved.relink(entry, crdt.BranchName(a.LogID(), a.First))
	done := *a
	done.Entry = nil
	err = e.compose(entry.Officer, entry.Log.Class, func(w *writer) error {
		w.entry.Stamp, w.entry.Pack, w.entry.Epoch, w.entry.Cites = entry.Stamp, entry.Pack, entry.Epoch, crdt.Cite{}
		if cites := (crdt.Cite{Epoch: a.Cite[0], Index: a.Cite[1]}); cites.Compare(w.log.Cite) > 0 {
			w.entry.Cites = cites
		}
		// It still means the histories that its author saw, so it is judged by its pins as a peer's entry is.
		w.entry.Pins, w.saving = entry.Pins, false
		if w.entry.Ops = places.seenBy(entry, a, w.held).ops(entry); len(w.entry.Ops) > 0 {
			if done.Into, err = wire.EncodePositions([]crdt.Pos{w.entry.Pos()}); err != nil {
				return err
			}
		}
		return done.Put(w.tx)
	})
	if err == nil { // a long one was composed in a transaction that wasn't kept
		err = e.cfg.Store.Update(done.Put)
	}
	*a = done
	return err
}

// asideAt returns the set-aside entry that a save means by a position, or nil if it means the stored entry.
type asideAt func(crdt.Pos) *ledger.Aside

// seenBy resolves the positions that a set-aside entry names; of is its stored form. In its own log it means its own
// history. Another log may have forked earlier, so there its pin shows whether it means the winning history.
func (places again) seenBy(entry *crdt.Entry, of *ledger.Aside, held crdt.Held) asideAt {
	meansStored := map[crdt.LogID]bool{of.LogID(): true}
	for _, pin := range entry.Pins {
		hash, ok := held(pin.Log, pin.Seq)
		meansStored[pin.Log] = ok && hash == pin.Hash
	}
	return func(p crdt.Pos) *ledger.Aside {
		all := places[p]
		if i := slices.IndexFunc(all, func(a *ledger.Aside) bool { return a.First == of.First }); i >= 0 {
			return all[i]
		}
		if len(all) == 0 || meansStored[p.Log] {
			return nil
		}
		return all[0]
	}
}

// ops returns the operations of a set-aside entry, rewritten for saving it again. It omits those that were erased by
// law.
func (at asideAt) ops(entry *crdt.Entry) (ops []crdt.Op) {
	for _, op := range entry.Ops {
		if op.Erased != (crdt.Hash{}) {
			continue
		}
		op.Key = crdt.Key{}
		if made := (crdt.Pos{Log: op.Record.Dot.Log, Seq: op.Record.Dot.Seq}); !op.Record.ByKey() {
			if a := at(made); a != nil {
				op.Record.Dot.Log = crdt.BranchName(made.Log, a.First)
			}
		}
		if a := at(op.Made); a != nil {
			op.Made = a.SavedAt()
		}
		op.Over = at.today(op.Over)
		ops = append(ops, op)
	}
	return ops
}

// today translates positions for a repeated save. A position past the fork becomes two: the fork point, and the
// position at which its entry was saved again.
func (at asideAt) today(over []crdt.Pos) (all []crdt.Pos) {
	furthest := map[crdt.LogID]uint64{}
	for _, p := range over {
		a := at(p)
		if a == nil {
			furthest[p.Log] = max(furthest[p.Log], p.Seq)
			continue
		}
		furthest[p.Log] = max(furthest[p.Log], a.After)
		into := a.SavedAt() // zero if not saved again yet, so that write stays concurrent
		furthest[into.Log] = max(furthest[into.Log], into.Seq)
	}
	for _, log := range slices.SortedFunc(maps.Keys(furthest), crdt.LogID.Compare) {
		if furthest[log] > 0 {
			all = append(all, crdt.Pos{Log: log, Seq: furthest[log]})
		}
	}
	return all
}

// EachSavedAgain calls f with each record that this device has saved again under a new id after losing a fork:
// with the id that it had there, the time in its creation's stamp (see RuleMadeMS), and its id now.
func (e *Engine) EachSavedAgain(f func(former crdt.RecordID, madeMS int64, now crdt.RecordID)) error {
	return e.eachCreatedAgain(func(former, now crdt.Ref, madeMS int64) { f(former.ID(), madeMS, now.ID()) })
}

func (e *Engine) eachCreatedAgain(f func(former, now crdt.Ref, madeMS int64)) error {
	return e.cfg.Store.View(func(tx *store.Tx) error {
		return ledger.EachAside(tx, func(a *ledger.Aside) error {
			at := a.SavedAt()
			if a.Log.Device != e.cfg.Device || at.Seq == 0 {
				return nil
			}
			l, err := tx.Log(at.Log)
			if err != nil || l.Head.Seq < at.Seq || at.Seq <= l.Dropped.Seq { // It lost a fork too, or was compacted.
				return err
			}
			entry, err := ledger.Read(tx, l, at.Seq)
			if err != nil {
				return unlessDamaged(err)
			}
			for _, op := range entry.Ops {
				former := op.Record
				former.Dot.Log = a.LogID()
				madeHere := op.Record.Dot.Log == crdt.BranchName(a.LogID(), a.First) && op.Record.Dot.Seq == a.Seq
				if madeHere && op.Field == crdt.FieldExistence {
					f(former, op.Record, entry.Stamp.Millis())
				}
			}
			return nil
		})
	})
}
