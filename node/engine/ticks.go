package engine

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ledger"
	"github.com/vungxa/vungxa/node/store"
)

// Tick says where a write has got to.
type Tick = node.Tick

// The ticks, in order.
const (
	Here     = node.Here
	Office   = node.Office
	Province = node.Province
	Covered  = node.Covered
)

// recordTick is the least tick of the writes that stand in a record.
func (e *Engine) recordTick(r *crdt.Record) Tick { return e.arrival.Of(r) }

// ticks are the least and the highest tick, up to Province, of all that was ever saved here:
// in an office that has never had a line they are one.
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

// below calls f with every record of a collection that an entry without the
// tick has written. Which those of a damaged entry are, the history tells.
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

// historyTick is the least tick of the entries that have written a record: of one
// that can't be read, what can be said of it without saying too much.
func (e *Engine) historyTick(tx *store.Tx, id crdt.RecordID) (Tick, error) {
	least := Covered
	err := tx.History(id, func(l store.Log, seq uint64) (bool, error) {
		least = min(least, e.arrival.At(crdt.Pos{Log: l.ID, Seq: seq}))
		return true, nil
	})
	return least, err
}
