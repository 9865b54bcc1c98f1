package engine

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Tick is a write's delivery status: how far it has replicated.
type Tick = node.Tick

// The delivery statuses, from least to most replicated.
const (
	Here     = node.Here
	Office   = node.Office
	Province = node.Province
	Covered  = node.Covered
)

// recordTick returns the lowest delivery status among a record's current writes.
func (e *Engine) recordTick(r *crdt.Record) Tick { return e.arrival.Of(r) }

// ticks returns the lowest and highest delivery status of all stored entries, capped at Province. They are equal in an
// office that has never been connected.
func (e *Engine) ticks(tx *store.Tx) (least, most Tick, err error) {
	least, most = Province, Here
	err = tx.Logs(func(l store.Log) error {
		for _, seq := range []uint64{1, l.Head.Seq} {
			at := min(e.arrival.At(crdt.Pos{Log: l.ID, Seq: seq}), Province)
			least, most = min(least, at), max(most, at)
		}
		return nil
	})
	return least, most, err
}

// below calls f with every record of a collection written by an entry whose delivery status is below tick. For a
// damaged entry it finds the records in the history rows.
func (e *Engine) below(tx *store.Tx, collection string, tick Tick, f func(crdt.RecordID)) error {
	lost := map[crdt.Pos]bool{}
	err := tx.Logs(func(l store.Log) error {
		for seq := l.Head.Seq; seq > 0 && e.arrival.At(crdt.Pos{Log: l.ID, Seq: seq}) < tick; seq-- {
			entry, err := ledger.Read(tx, l, seq)
			if node.CodeOf(err) == node.Damaged {
				lost[crdt.Pos{Log: l.ID, Seq: seq}] = true
				continue
			}
			if err != nil {
				return err
			}
			for _, op := range entry.Ops {
				if op.Collection == collection {
					f(op.Record.ID())
				}
			}
		}
		return nil
	})
	if err != nil || len(lost) == 0 {
		return err
	}
	return tx.Histories(func(id crdt.RecordID, l store.Log, seq uint64) error {
		if lost[crdt.Pos{Log: l.ID, Seq: seq}] {
			f(id)
		}
		return nil
	})
}

// historyTick returns the lowest delivery status of the entries that wrote a record, a safe lower bound for a damaged
// record.
func (e *Engine) historyTick(tx *store.Tx, id crdt.RecordID) (Tick, error) {
	least := Covered
	err := tx.History(id, func(l store.Log, seq uint64) (bool, error) {
		least = min(least, e.arrival.At(crdt.Pos{Log: l.ID, Seq: seq}))
		return true, nil
	})
	return least, err
}
