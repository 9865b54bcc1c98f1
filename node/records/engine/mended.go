package engine

import (
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// mended rebuilds a damaged record from its entries. It returns damage if some of them are missing.
func (b *batch) mended(collection string, id crdt.RecordID, damage error) (*crdt.Record, error) {
	ops, whole, err := b.engine.allWritten(b.tx, collection, id, false)
	if err != nil {
		return nil, err
	}
	if !whole || len(ops) == 0 {
		return nil, damage
	}
	first := ops[0].entry
	r := crdt.NewRecord(first.Log.Scope, collection, ops[0].op().Record)
	for _, w := range ops {
		b.authority(w.entry.Log.Scope).Complete(w.entry)
		r.Apply(w.entry, w.index, b.now[w.entry.Log.Scope].Past(w.entry.Pos(), b.held))
	}
	return r, b.failed
}

// allWritten returns a record's operations, including late ones if lates is set. whole reports that the list is
// complete: no entry is damaged and no log was compacted.
func (e *Engine) allWritten(tx *store.Tx, collection string, id crdt.RecordID, lates bool) (ops []written, whole bool, err error) {
	whole = true
	err = tx.History(id, func(l store.Log, seq uint64) (bool, error) {
		entry, err := ledger.Read(tx, l, seq)
		if node.CodeOf(err) == node.Damaged || errors.Is(err, store.ErrDropped) {
			whole = false
			return true, nil
		}
		if err != nil {
			return false, err
		}
		for i, op := range entry.Ops {
			if op.Collection != collection || op.Record.ID() != id {
				continue
			}
			late, err := ledger.IsLate(tx, entry, i)
			if err != nil {
				return false, err
			}
			if !late || lates {
				ops = append(ops, written{entry, i})
			}
		}
		return true, nil
	})
	if err != nil {
		return nil, false, err
	}
	compacted, err := isCompacted(tx)
	return ops, whole && !compacted, err
}

// isCompacted reports whether any log has dropped entries.
func isCompacted(tx *store.Tx) (compacted bool, err error) {
	err = tx.Logs(func(l store.Log) error {
		compacted = compacted || l.Dropped.Seq > 0
		return nil
	})
	return compacted, err
}
