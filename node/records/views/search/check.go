package search

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Fault is a kind of inconsistency between the index and the records.
type Fault string

// The ways in which the search index can disagree with the records.
const (
	RowMissing Fault = "row_missing" // a record isn't found where it should be
	RowExtra   Fault = "row_extra"   // a record is found where it shouldn't be
	CountWrong Fault = "count_wrong" // of the records of a collection
	Unreadable Fault = "unreadable"  // a row that isn't as it was written
)

// Check compares the index that is read with the records: first each record (Record), then
// what is left over (Rest).
type Check struct {
	index  *Index
	tx     *store.Tx
	report func(fault Fault, place string)
	made   *parts            // what the index is of; nil: there is none
	rows   map[string]uint64 // that are there and should be, by collection
	shown  map[string]int    // how many visible records were seen, by collection
	pages  map[string][]byte // of ids, as far as they were read
}

// Check starts a consistency check of the index, which calls report with each fault.
func (x *Index) Check(tx *store.Tx, report func(fault Fault, place string)) (*Check, error) {
	g, err := tx.Generations()
	if err != nil {
		return nil, err
	}
	made, err := x.madeOf(tx, g.Index)
	return &Check{index: x, tx: tx, report: report, made: made, rows: map[string]uint64{}, shown: map[string]int{}, pages: map[string][]byte{}}, err
}

// Record looks for the index rows that a record should have.
func (k *Check) Record(r *views.Record) error {
	if k.made == nil || r.Collection == nil {
		return nil
	}
	collection := r.Collection.ID
	k.shown[collection] += shown(r)
	missing := false
	for _, row := range k.made.shared(k.index.today, k.index.rowsOf(r)) {
		has, err := k.has(Hit{collection, r.ID}, row)
		if err != nil && node.CodeOf(err) != node.Damaged {
			return err
		}
		if has {
			k.rows[collection]++
		}
		missing = missing || !has
	}
	if missing {
		k.report(RowMissing, fmt.Sprintf("%s %v", collection, r.ID))
	}
	return nil
}

// Rest finishes the check by looking for extra rows and wrong counts. It examines a collection's rows only if their
// number is wrong.
func (k *Check) Rest(ctx context.Context) error {
	if k.made == nil {
		return nil
	}
	there := map[string]uint64{}
	err := k.eachRow(ctx, func(row []byte) error {
		there[store.CollectionOf(row)]++
		return nil
	})
	if err != nil {
		return err
	}
	for _, collection := range slices.Sorted(maps.Keys(there)) {
		if there[collection] == k.rows[collection] {
			continue
		}
		if err := k.extraRows(ctx, collection); err != nil {
			return err
		}
	}
	return k.counts()
}

// eachRow calls f with every row of a part that the index and today's pack have
// alike. The others are removed with their generation.
func (k *Check) eachRow(ctx context.Context, f func(row []byte) error) error {
	unreadable := func([]byte) bool {
		k.report(Unreadable, "index")
		return true
	}
	err := k.tx.ScanRows(store.Scan{Damaged: unreadable}, func(row []byte) (bool, error) {
		if store.IsItem(row) || !k.made.has(k.index.today, row) {
			return true, ctx.Err()
		}
		return true, f(row)
	})
	if err != nil {
		return err
	}
	if err = k.eachPacked(ctx, f); node.CodeOf(err) == node.Damaged {
		return nil // the scan above has reported it
	}
	return err
}

// eachPacked calls f with every index row that is stored as a bit in a bitmap, as eachRow does for the others.
func (k *Check) eachPacked(ctx context.Context, f func(row []byte) error) error {
	return eachBlock(k.tx, nil, func(term []byte, first uint32, stored []byte) error {
		m := make(bitmap, blockSlots/8)
		if err := m.add(0, stored); err != nil || !k.made.has(k.index.today, term) {
			return err
		}
		for slot := range m.slots() {
			id, err := k.idAt(store.CollectionOf(term), first+slot)
			if err != nil {
				return err
			}
			if err := f(slices.Concat(term, id[:])); err != nil {
				return err
			}
		}
		return ctx.Err()
	})
}

// has reports whether a row of a record is there, packed or not.
func (k *Check) has(h Hit, row []byte) (bool, error) {
	if !isPacked(row) {
		return k.tx.HasRow(row)
	}
	slot, has, err := readNumber(k.tx, slotName(h))
	if err != nil || !has {
		return false, err
	}
	if id, err := k.idAt(h.Collection, slot); err != nil || id != h.ID {
		return false, err
	}
	m, err := readBlock(k.tx, blockName(termOf(row), slot))
	return err == nil && m.has(slot%blockSlots), err
}

func (k *Check) idAt(collection string, slot uint32) (id crdt.RecordID, err error) {
	name := pageName(collection, slot)
	if k.pages[name] == nil {
		k.pages[name], err = k.tx.IndexItem(name)
	}
	return idIn(k.pages[name], slot), err
}

func (k *Check) extraRows(ctx context.Context, collection string) error {
	return k.eachRow(ctx, func(row []byte) error {
		if store.CollectionOf(row) != collection {
			return nil
		}
		id, err := store.IDOf(row)
		if err != nil {
			return err
		}
		read, err := k.index.readAt(k.tx, store.Place(collection, id))
		if err != nil {
			return err
		}
		if !containsKey(k.made.shared(k.index.today, k.index.rowsOf(read)), row) {
			k.report(RowExtra, fmt.Sprintf("index %q of %s %v", string(kindOf(row)), collection, id))
		}
		return nil
	})
}

func kindOf(row []byte) byte {
	if i := bytes.IndexByte(row, 0) + 1; i < len(row) {
		return row[i]
	}
	return '?'
}

func (k *Check) counts() error {
	for _, c := range k.index.cfg.Pack.Collections {
		if !k.made.knows(c) {
			continue
		}
		n, err := count(k.tx, c.ID)
		if err != nil && node.CodeOf(err) != node.Damaged {
			return err
		}
		if err != nil || n != k.shown[c.ID] {
			k.report(CountWrong, "index of "+c.ID)
		}
	}
	return nil
}
