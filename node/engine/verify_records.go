package engine

import (
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ledger"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/views/search"
)

// records compares every record with its entries, and looks for its index rows.
func (v *verifier) records() error {
	return v.tx.Places(nil, func(place []byte) (bool, error) {
		id, err := store.IDOf(place)
		if err != nil {
			return false, err
		}
		return true, firstError(v.ctx.Err, func() error { return v.record(ledger.RecordName{Collection: store.CollectionOf(place), ID: id}) })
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
	read, err := v.engine.readNow(v.tx, r)
	if err != nil {
		return err
	}
	return v.index.Record(&read)
}

// wrongIndex reports what is wrong with the index.
func (v *verifier) wrongIndex(fault search.Fault, place string) {
	v.report(Finding{Kind: FindingKind(fault), Place: place, Do: doReindex})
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
