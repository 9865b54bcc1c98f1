package engine

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// held returns a log's chain hash at seq, which decides whether an entry's claim about another log is valid. It returns
// the zero Hash for a compacted entry.
func (b *batch) held(log crdt.LogID, seq uint64) (crdt.Hash, bool) {
	l, err := b.log(log)
	if err != nil {
		b.failed = err
		return crdt.Hash{}, false
	}
	hash, ok, err := ledger.HashHeld(b.tx, *l, seq)
	if err != nil {
		b.failed = err
	}
	return hash, ok
}

// arrivals re-evaluates only those records that were waiting for the entries this transaction has added.
func (b *batch) arrivals() error {
	for log, l := range maps.Clone(b.logs) {
		if l.Head.Seq == b.from[log] {
			continue
		}
		places, err := b.tx.Waiting(log, b.from[log], l.Head.Seq)
		if err != nil {
			return err
		}
		for _, place := range places {
			if err := b.arrived(log, place); err != nil {
				return err
			}
		}
	}
	return b.failed
}

// arrived re-evaluates a record that was waiting for entries of a log.
func (b *batch) arrived(log crdt.LogID, place []byte) error {
	t, err := b.at(place)
	if node.CodeOf(err) == node.Damaged {
		return nil // once repaired, it is rebuilt from its entries
	}
	if err != nil || t == nil {
		return err
	}
	if b.refuted(t.record, log) {
		b.doubt = append(b.doubt, place)
	}
	t.dirty = t.record.Arrived(log, b.held) || t.dirty
	return b.failed
}

// arriveSingly is arrivals for a log's stored entries after a position, with one transaction for each waiting record.
func (e *Engine) arriveSingly(log crdt.LogID, after uint64) error {
	var places [][]byte
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		l, err := tx.Log(log)
		if err == nil {
			places, err = tx.Waiting(log, after, l.Head.Seq)
		}
		return err
	})
	if err != nil {
		return err
	}
	for _, place := range places {
		if err := e.transact(func(b *batch) error { return b.arrived(log, place) }); err != nil {
			return err
		}
	}
	return nil
}

// refuted reports whether a write in a record was waiting for a different history of a log than the one that arrived.
// Had the write arrived later, it might have been kept out of the record; see tellsMaker.
func (b *batch) refuted(r *crdt.Record, log crdt.LogID) (refuted bool) {
	r.EachCell(func(c crdt.Cell) {
		for _, claim := range c.Pending {
			if claim.Over.Log == log {
				hash, held := b.held(log, claim.Pin.Seq)
				refuted = refuted || held && hash != claim.Pin.Hash
			}
		}
	})
	return refuted
}

// waitsOf returns the log entries, not yet arrived, that a record's writes refer to, sorted.
func waitsOf(r *crdt.Record) []store.Wait {
	var waits []store.Wait
	place := string(store.Place(r.Collection, r.Ref.ID()))
	r.EachCell(func(c crdt.Cell) {
		for _, p := range c.Pending {
			waits = append(waits, store.Wait{For: crdt.Pos{Log: p.Over.Log, Seq: max(p.Over.Seq, p.Pin.Seq)}, Place: place})
		}
	})
	slices.SortFunc(waits, compareWaits)
	return slices.Compact(waits)
}

func compareWaits(a, b store.Wait) int {
	if c := a.For.Log.Compare(b.For.Log); c != 0 {
		return c
	}
	return int(min(max(int64(a.For.Seq)-int64(b.For.Seq), -1), 1))
}

// putWaits updates a record's stored dependencies on missing log entries from the list before to the list after.
func (b *batch) putWaits(before, after []store.Wait) error {
	for _, w := range before {
		if !slices.Contains(after, w) {
			if err := b.tx.DeleteWait(w); err != nil {
				return err
			}
		}
	}
	for _, w := range after {
		if !slices.Contains(before, w) {
			if err := b.tx.PutWait(w); err != nil {
				return err
			}
		}
	}
	return nil
}
