package search

import (
	"bytes"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Most sortable cells of a record are empty. Such a cell has no row in its field's order, but only a bit in a bitmap
// (packed.go). Lists and their cursors still treat it as the row of schema.SortMissing and the record's id.
//
// Releases up to 1.1.0 stored all those rows. Such a part has another digest, and is called fuller. It is read and
// written in its own form until the index is rebuilt, so it stays right for either release.

// sortEmpty takes the place of schema.SortMissing in the rows that are packed.
const sortEmpty = 0xfe

// emptyPacking is the version of that form. It goes into the digests of the orders that have it.
const emptyPacking = "empty cells packed 1"

// needsEmptyRows reports whether a field's empty cells keep their rows. Everyday lists end with the records that lack
// the date of their usual order, and figures and reports ask for undated and for unfinished work. Those are few, and
// with rows they cost the same however long the history is.
func needsEmptyRows(c *schema.Collection, f *schema.Field) bool {
	return f.Name == c.Sort.Field || c.KPI != nil && (f.Name == c.KPI.Received || f.Name == c.KPI.Resolved)
}

// packsEmpty reports whether p has the empty cells of an order as bits. part is the order's name.
func (p *parts) packsEmpty(today *parts, part []byte) bool {
	fuller, packs := today.fuller[string(part)]
	return packs && p != nil && (p == today || p.digests[string(part)] != fuller)
}

// isFuller reports whether p has an order as today defines it, except that its empty cells have rows.
func (p *parts) isFuller(today *parts, part string) bool {
	fuller, packs := today.fuller[part]
	return packs && p.digests[part] == fuller
}

// sortKey returns what follows the field in a record's row of an order.
func (x *Index) sortKey(c *schema.Collection, f *schema.Field, value any) []byte {
	key := f.SortKey(value)
	if key[0] == schema.SortMissing {
		part := append(append(append(make([]byte, 0, 64), c.ID...), 0, indexSort), fieldBytes(f)...)
		if x.today.packsEmpty(x.today, part) {
			key[0] = sortEmpty
		}
	}
	return key
}

// unpackedEmpty returns an empty cell's packed row as a fuller part stores it.
func unpackedEmpty(row []byte) []byte {
	row = bytes.Clone(row)
	row[len(row)-idBytes-1] = schema.SortMissing
	return row
}

// emptyRows returns the band of the records that have no value in a sortable field.
func (s *search) emptyRows(f *schema.Field) band {
	order := s.band(indexSort, fieldBytes(f)).prefix
	if s.made.packsEmpty(s.index.today, order) {
		return s.exact(indexSort, fieldBytes(f), []byte{sortEmpty})
	}
	r := s.exact(indexSort, fieldBytes(f), []byte{schema.SortMissing})
	r.every = order
	return r
}

// atMost returns the records in a packed band, unless there are more than n. Then it stops reading, and ok is false.
func (s *search) atMost(r band, n int) (ids []crdt.RecordID, ok bool, err error) {
	err = eachBlock(s.tx, r.prefix, func(_ []byte, _ uint32, stored []byte) error {
		if n -= bitmap(stored[min(1, len(stored)):]).count(); n < 0 {
			return errEnough
		}
		return nil
	})
	if errors.Is(err, errEnough) {
		return nil, false, nil
	}
	if err == nil {
		ids, err = s.having(r)
	}
	return ids, true, err
}

// A walk looks up the bits of firstMisses records that have a value, and of missesPerEmpty more for each that has none.
// Beyond that the empty cells are so rare that listing them all is quicker.
const (
	firstMisses    = 32
	missesPerEmpty = 8
)

// scanEmpty is like ScanRows for the end of the list, where the empty cells are packed. It goes through the list's
// records by id and looks up their bits, so a page of a mostly empty field costs the same in any size of register.
func (o *ordered) scanEmpty(scan store.Scan, f func(row []byte) (bool, error)) error {
	empty, blocks := *o.within.empty, map[string]bitmap{}
	var last []byte // the id after which the list goes on
	if scan.After != nil {
		last = scan.After[len(scan.Prefix):]
	}
	visit := func(id crdt.RecordID) (bool, error) { return f(slices.Concat(scan.Prefix, id[:])) }
	missesLeft := firstMisses
	err := o.eachListed(last, func(id crdt.RecordID) (bool, error) {
		isEmpty, err := o.hasBit(empty.prefix, id, blocks)
		if err != nil {
			return false, err
		}
		if last = id[:]; isEmpty {
			missesLeft += missesPerEmpty
			return visit(id)
		}
		missesLeft--
		return missesLeft > 0, nil
	})
	if err != nil || missesLeft > 0 {
		return err
	}
	ids, err := o.having(empty)
	if err != nil {
		return err
	}
	return o.eachAfter(sorted(ids), last, visit)
}

// hasBit reports whether a record has a packed term. blocks holds those that were read before.
func (s *search) hasBit(term []byte, id crdt.RecordID, blocks map[string]bitmap) (bool, error) {
	slot, has, err := readNumber(s.tx, slotName(Hit{s.c.ID, id}))
	if err != nil || !has {
		return false, err
	}
	name := blockName(term, slot)
	if blocks[name] == nil {
		if blocks[name], err = readBlock(s.tx, name); err != nil {
			return false, err
		}
	}
	return blocks[name].has(slot % blockSlots), nil
}

// eachListed is like eachAfter for the records that may be in the list. Deleted ones may be among them.
func (o *ordered) eachListed(last []byte, f func(crdt.RecordID) (bool, error)) error {
	if o.some {
		return o.eachAfter(o.matches, last, f)
	}
	scan := store.Scan{Prefix: []byte("\x00" + itemSlot + o.c.ID + "\x00"), Reverse: o.q.Desc} // See store.IsItem.
	if last != nil {
		scan.After = slices.Concat(scan.Prefix, last)
	}
	return o.tx.ScanRows(scan, func(item []byte) (bool, error) {
		id, err := store.IDOf(item)
		if err != nil || holds(o.without, id) {
			return err == nil, err
		}
		return f(id)
	})
}

// eachAfter calls f with some sorted ids in the list's direction, until it returns false. Unless last is nil, it begins
// after that.
func (o *ordered) eachAfter(ids []crdt.RecordID, last []byte, f func(crdt.RecordID) (bool, error)) error {
	inOrder, passed := slices.All(ids), -1
	if o.q.Desc {
		inOrder, passed = slices.Backward(ids), 1
	}
	for _, id := range inOrder {
		if order := bytes.Compare(id[:], last); last != nil && (order == 0 || order == passed) {
			continue
		}
		if more, err := f(id); err != nil || !more {
			return err
		}
	}
	return nil
}
