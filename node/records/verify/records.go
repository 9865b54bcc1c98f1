package verify

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"unique"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// An import's entry writes many records, whose ids lie far apart. So records are sorted by their first entries, a
// portion at a time, and the entries that were last decoded are kept.
const (
	portionRecords = 1 << 18 // 12 MiB
	keptEntries    = 32
)

// entryKey names an entry by its log's number in this store.
type entryKey struct {
	log uint32
	seq uint64
}

type queuedRecord struct {
	ledger.RecordName
	first entryKey
}

type decodedEntry struct {
	*crdt.Entry
	records []ledger.RecordName
}

// records compares every record with its entries, and notes its index rows.
func (v *verifier) records() error {
	var portion []queuedRecord
	err := v.tx.Places(nil, func(place []byte) (bool, error) {
		id, err := store.IDOf(place)
		if err != nil {
			return false, err
		}
		collection := unique.Make(store.CollectionOf(place)).Value()
		r := queuedRecord{RecordName: ledger.RecordName{Collection: collection, ID: id}}
		err = v.tx.History(id, func(l store.Log, seq uint64) (bool, error) {
			r.first = entryKey{l.Number(), seq}
			return false, nil
		})
		if err != nil && node.CodeOf(err) != node.Damaged { // A damaged history only has no place in the order.
			return false, err
		}
		if portion = append(portion, r); len(portion) < portionRecords {
			return true, v.ctx.Err()
		}
		err, portion = v.portion(portion), portion[:0]
		return true, err
	})
	return cmp.Or(v.portion(portion), err) // What came before a damaged key is still compared.
}

func (v *verifier) portion(records []queuedRecord) error {
	slices.SortStableFunc(records, func(a, b queuedRecord) int {
		return cmp.Or(cmp.Compare(a.first.log, b.first.log), cmp.Compare(a.first.seq, b.first.seq))
	})
	for _, r := range records {
		if err := v.ctx.Err(); err != nil {
			return err
		}
		if err := v.record(r.RecordName); err != nil {
			return err
		}
	}
	return nil
}

// decoded returns a stored entry, which the caller must not change.
func (v *verifier) decoded(l store.Log, seq uint64) (decodedEntry, error) {
	key := entryKey{l.Number(), seq}
	if _, kept := v.entries[key]; !kept {
		entry, err := ledger.Read(v.tx, l, seq)
		if err != nil {
			return decodedEntry{}, err
		}
		if len(v.entries) == keptEntries {
			clear(v.entries)
		}
		v.entries[key] = decodedEntry{entry, ledger.RecordsOf(entry)}
	}
	return v.entries[key], nil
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
		entry, err := v.decoded(l, seq)
		if err != nil {
			return false, err
		}
		written = written || slices.Contains(entry.records, name)
		return true, merge(entry.Entry)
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
