package verify

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// records compares every record with its entries, and looks for its index rows.
func (v *verifier) records() error {
	return v.tx.Places(nil, func(place []byte) (bool, error) {
		id, err := store.IDOf(place)
		if err != nil {
			return false, err
		}
		if err := v.ctx.Err(); err != nil {
			return false, err
		}
		return true, v.record(ledger.RecordName{Collection: store.CollectionOf(place), ID: id})
	})
}

func (v *verifier) record(name ledger.RecordName) error {
	r, err := v.tx.Record(name.Collection, name.ID)
	if node.CodeOf(err) == node.Damaged {
		v.report(Finding{Kind: Unreadable, Place: placeOf(name), Do: doRecompute})
		return nil
	}
	if err != nil || r == nil {
		return err
	}
	merged, err := v.merged(name, r)
	switch {
	case node.CodeOf(err) == node.Damaged:
		// An entry of it can't be read, which has been reported: nothing to compare with.
	case err != nil:
		return err
	case merged == nil:
		v.report(Finding{Kind: RecordExtra, Place: placeOf(name), Do: doRecompute})
	default:
		same, err := v.alike(r, merged)
		if err != nil {
			return err
		}
		if !same {
			v.report(Finding{Kind: RecordWrong, Place: placeOf(name), Do: doRecompute})
		}
	}
	read, err := v.Read(v.tx, r)
	if err != nil {
		return err
	}
	return v.index.Record(&read)
}

// histories compares the number of history rows with those that entries account
// for, and looks at each only where there are more.
func (v *verifier) histories() error {
	n, err := v.tx.CountHistories()
	if err != nil || n == v.written {
		return err
	}
	return v.tx.Histories(func(id crdt.RecordID, l store.Log, seq uint64) error {
		if err := v.ctx.Err(); err != nil {
			return err
		}
		if seq != 0 && seq <= l.Dropped.Seq {
			return nil // it is swept with its entry
		}
		entry, err := ledger.Read(v.tx, l, seq)
		if node.CodeOf(err) == node.Damaged {
			if v.isReported(l, seq) {
				return nil
			}
			entry, err = nil, nil
		}
		if err != nil {
			return err
		}
		if entry == nil || !slices.ContainsFunc(ledger.RecordsOf(entry), func(name ledger.RecordName) bool { return name.ID == id }) {
			v.report(Finding{Kind: HistoryExtra, Place: fmt.Sprintf("history of %v, log %d entry %d", id, l.Number(), seq), Do: doRecompute})
		}
		return nil
	})
}

// isReported reports whether a missing entry is a finding already, as part of a hole or of a log's lost end.
func (v *verifier) isReported(l store.Log, seq uint64) bool {
	return seq != 0 && seq <= l.Head.Seq || slices.ContainsFunc(v.Store.Wants(), func(w store.Want) bool {
		return w.Log == l.ID && w.From <= seq && seq <= w.To
	})
}

// merged returns the record that its entries produce, or nil if it has none. After compaction the dropped entries'
// effect is only in the record, so the remaining entries are merged into a copy of it.
func (v *verifier) merged(name ledger.RecordName, r *crdt.Record) (*crdt.Record, error) {
	fresh, written := crdt.NewRecord(r.Scope, r.Collection, r.Ref), v.dropped
	if v.dropped {
		fresh = r.Clone()
	}
	merge := v.Merger(v.tx, fresh)
	err := v.tx.History(name.ID, func(l store.Log, seq uint64) (bool, error) {
		entry, err := ledger.Read(v.tx, l, seq)
		if err != nil {
			return false, err
		}
		written = written || slices.Contains(ledger.RecordsOf(entry), name)
		return true, merge(entry)
	})
	if err != nil || !written {
		return nil, err
	}
	return fresh, nil
}

// alike reports whether two records are equal, ignoring state that compaction may have pruned from one of them.
func (v *verifier) alike(a, b *crdt.Record) (bool, error) {
	if !v.dropped {
		return sameRecord(a, b)
	}
	a, b = a.Clone(), b.Clone()
	for _, r := range []*crdt.Record{a, b} {
		dropped, err := ledger.Dropped(v.tx, r)
		if err != nil {
			return false, err
		}
		r.Compact(dropped)
	}
	return sameRecord(a, b)
}

func sameRecord(a, b *crdt.Record) (bool, error) {
	if store.IsLarge(a) || store.IsLarge(b) { // They may be too large to be encoded.
		a, b = store.AllStubs(a), store.AllStubs(b)
	}
	x, err := wire.EncodeRecord(a)
	if err != nil {
		return false, err
	}
	y, err := wire.EncodeRecord(b)
	return bytes.Equal(x, y), err
}
