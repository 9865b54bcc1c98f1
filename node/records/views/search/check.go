package search

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"hash/maphash"
	"math"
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

// Check compares the index that is read with the records: first each record (Record), then the index (Rest).
//
// Looking up each row would cost more than writing it did. So the check adds up a hash of each row that a record should
// have, subtracts that of each row that is there, and looks up only the records of a sum that doesn't come to 0. The
// hash has a random seed, so faults cancel each other once in 2^64 checks.
type Check struct {
	index  *Index
	tx     *store.Tx
	report func(fault Fault, place string)
	made   *parts // what the index is of; nil: there is none
	seed   maphash.Seed
	sums   []uint64          // by the last two bytes of a record's id
	shown  map[string]int    // how many visible records were seen, by collection
	pages  map[string][]byte // of ids, as far as they were read
}

// noSlot stands for the slot of a row that isn't packed.
const noSlot = math.MaxUint32

// Check starts a consistency check of the index, which calls report with each fault.
func (x *Index) Check(tx *store.Tx, report func(fault Fault, place string)) (*Check, error) {
	g, err := tx.Generations()
	if err != nil {
		return nil, err
	}
	made, err := x.madeOf(tx, g.Index)
	return &Check{
		index: x, tx: tx, report: report, made: made, seed: maphash.MakeSeed(), sums: make([]uint64, 1<<16),
		shown: map[string]int{}, pages: map[string][]byte{},
	}, err
}

// Record notes the index rows that a record should have. Records may come in any order.
func (k *Check) Record(r *views.Record) error {
	if k.made == nil || r.Collection == nil {
		return nil
	}
	k.shown[r.Collection.ID] += shown(r)
	slot, has, err := readNumber(k.tx, slotName(Hit{r.Collection.ID, r.ID}))
	if err != nil && node.CodeOf(err) != node.Damaged {
		return err
	}
	for _, row := range k.rowsOf(r) {
		if !isPacked(row) {
			*k.sumOf(row) += k.hash(row, noSlot)
		} else if has {
			*k.sumOf(row) += k.hash(row, slot)
		} else {
			*k.sumOf(row)++ // No stored row makes up for it.
		}
	}
	return nil
}

func (k *Check) rowsOf(r *views.Record) [][]byte {
	return k.made.shared(k.index.today, k.index.rowsOf(r))
}

// sumOf returns the sum of the record with whose id a row or a place ends.
func (k *Check) sumOf(key []byte) *uint64 {
	if len(key) < idBytes {
		return &k.sums[0]
	}
	return &k.sums[binary.BigEndian.Uint16(key[len(key)-2:])]
}

func (k *Check) hash(row []byte, slot uint32) uint64 {
	return maphash.Comparable(k.seed, [2]uint64{maphash.Bytes(k.seed, row), uint64(slot)})
}

// Rest finishes the check, and reports the missing rows, the extra rows and the wrong counts.
func (k *Check) Rest(ctx context.Context) error {
	if k.made == nil {
		return nil
	}
	scanErr := k.eachRow(ctx, func(row []byte, slot uint32) error {
		*k.sumOf(row) -= k.hash(row, slot)
		return nil
	})
	differs := slices.ContainsFunc(k.sums, func(sum uint64) bool { return sum != 0 })
	if differs { // If damage has stopped the scan, the lookups still tell which records it affects.
		if err := k.missingRows(ctx); err != nil {
			return err
		}
	}
	if scanErr != nil {
		return scanErr
	}
	if differs {
		if err := k.extraRows(ctx); err != nil {
			return err
		}
	}
	return k.counts()
}

// eachRow calls f with every row of a part that the index and today's pack have alike, and with its slot. The others
// are removed with their generation. The row is f's only until it returns.
func (k *Check) eachRow(ctx context.Context, f func(row []byte, slot uint32) error) error {
	unreadable := func([]byte) bool {
		k.report(Unreadable, "index")
		return true
	}
	err := k.tx.ScanRows(store.Scan{Damaged: unreadable}, func(row []byte) (bool, error) {
		if store.IsItem(row) || !k.made.has(k.index.today, row) {
			return true, ctx.Err()
		}
		return true, f(row, noSlot)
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
func (k *Check) eachPacked(ctx context.Context, f func(row []byte, slot uint32) error) error {
	return eachBlock(k.tx, nil, func(term []byte, first uint32, stored []byte) error {
		m := make(bitmap, blockSlots/8)
		if err := m.add(0, stored); err != nil || !k.made.has(k.index.today, term) {
			return err
		}
		collection, row := store.CollectionOf(term), slices.Concat(term, make([]byte, idBytes))
		for slot := range m.slots() {
			id, err := k.idAt(collection, first+slot)
			if err != nil {
				return err
			}
			if err := f(append(termOf(row), id[:]...), first+slot); err != nil {
				return err
			}
		}
		return ctx.Err()
	})
}

// missingRows looks up the rows of the records whose sums differ.
func (k *Check) missingRows(ctx context.Context) error {
	return k.tx.Places(nil, func(place []byte) (bool, error) {
		if err := ctx.Err(); err != nil || *k.sumOf(place) == 0 {
			return true, err
		}
		r, err := k.index.readAt(k.tx, place)
		if err != nil {
			return false, err
		}
		for _, row := range k.rowsOf(r) {
			has, err := k.has(Hit{r.Collection.ID, r.ID}, row)
			if err != nil && node.CodeOf(err) != node.Damaged {
				return false, err
			}
			if !has {
				k.report(RowMissing, fmt.Sprintf("%s %v", r.Collection.ID, r.ID))
				break
			}
		}
		return true, nil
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

// extraRows compares the rows whose sums differ with their records.
func (k *Check) extraRows(ctx context.Context) error {
	return k.eachRow(ctx, func(row []byte, _ uint32) error {
		if *k.sumOf(row) == 0 {
			return nil
		}
		collection := store.CollectionOf(row)
		id, err := store.IDOf(row)
		if err != nil {
			return err
		}
		read, err := k.index.readAt(k.tx, store.Place(collection, id))
		if err != nil {
			return err
		}
		if !containsKey(k.rowsOf(read), row) {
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
