package search

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"math"
	"math/bits"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// band is the index rows in [from, to), which all begin with prefix.
type band struct {
	prefix, from, to []byte
	exact            bool   // only a record's id follows prefix, so that one row can be looked up
	every            []byte // the prefix of a wider range with exactly one row for each record; nil if there is none
	empty            *band  // unless nil, the packed rows of that range, which a scan doesn't find
}

func (s *search) band(kind byte, parts ...[]byte) band {
	prefix := store.Row(s.c.ID, append([][]byte{{kind}}, parts...)...)
	return band{prefix: prefix, from: prefix, to: after(prefix)}
}

func (s *search) exact(kind byte, parts ...[]byte) band {
	r := s.band(kind, parts...)
	r.exact = true
	return r
}

// sortRows returns the range of index rows that sorts the collection by a field. It lacks packed empty cells.
func (s *search) sortRows(f *schema.Field) band {
	r := s.band(indexSort, fieldBytes(f))
	r.every = r.prefix
	if empty := s.emptyRows(f); !empty.unpacked() {
		r.empty = &empty
	}
	return r
}

func (s *search) equalRows(f *schema.Field, value any) band {
	if !sortTells(f) {
		return s.exact(indexEqual, fieldBytes(f), equalKey(f, value))
	}
	key := f.SortKey(value)
	if key[0] == schema.SortMissing {
		return s.emptyRows(f)
	}
	r, order := s.exact(indexSort, fieldBytes(f), key), s.sortRows(f)
	r.every, r.empty = order.every, order.empty
	return r
}

// after returns the first key past all that begin with key.
func after(key []byte) []byte {
	key = bytes.Clone(key)
	for i := len(key) - 1; i >= 0; i-- {
		if key[i]++; key[i] != 0 {
			return key[:i+1]
		}
	}
	return []byte{0xff}
}

// narrow restricts a band to the keys in [from, to), which are relative to its prefix.
func (r *band) narrow(from, to []byte) {
	if from = slices.Concat(r.prefix, from); bytes.Compare(from, r.from) > 0 {
		r.from = from
	}
	if to = slices.Concat(r.prefix, to); bytes.Compare(to, r.to) < 0 {
		r.to = to
	}
}

func (r band) unpacked() bool { return !isPacked(r.prefix) }

func (r band) bounded() bool {
	return !bytes.Equal(r.from, r.prefix) || !bytes.Equal(r.to, after(r.prefix))
}

// count counts the index rows in an unpacked range, in which no record may have two.
func (s *search) count(r band) (int, error) {
	f := look(r)
	for n := manyRows; !f.known(); n *= 2 {
		if err := s.readOn(f, n); err != nil {
			return 0, err
		}
	}
	if f.done {
		return len(f.ids), nil
	}
	all, err := count(s.tx, s.c.ID)
	return all - len(f.others.ids), err
}

// found holds the ids read so far from some rows. A condition that most records meet is resolved sooner from its
// complement.
type found struct {
	exact  []byte       // what only an id follows, as in band; nil: more does
	rows   []store.Rows // the ranges to read
	left   []store.Rows // those not yet read
	empty  *band        // packed rows that are read after them; nil: there are none
	ids    []crdt.RecordID
	done   bool   // all have been read
	others *found // all records that don't have the rows; nil: no rows tell them
}

func look(r band) *found {
	f := &found{rows: []store.Rows{{Prefix: r.prefix, From: r.from, To: r.to}}}
	if r.exact {
		f.exact = r.prefix
	}
	if r.every != nil {
		f.others = &found{rows: []store.Rows{{Prefix: r.every, From: r.every, To: r.from}, {Prefix: r.every, From: r.to, To: after(r.every)}}}
		f.others.empty = r.empty
	}
	return f
}

func (f *found) known() bool { return f.done || f.others != nil && f.others.done }

// size returns the number of rows if all have been read, and math.MaxInt until then.
func (f *found) size() int {
	if f.done {
		return len(f.ids)
	}
	return math.MaxInt
}

// readOn reads more index rows until f has at least n ids or all of them, and likewise for its complement.
func (s *search) readOn(f *found, n int) (err error) {
	if len(f.ids) < manyRows { // many rows are read from the first on, so that the store finds them again
		f.ids, f.left = f.ids[:0], slices.Clone(f.rows)
	}
	for len(f.left) > 0 && len(f.ids) < n {
		if f.ids, f.left[0], err = s.tx.RowIDs(f.left[0], n-len(f.ids), f.ids); err != nil {
			return err
		}
		if f.left[0].From == nil {
			f.left = f.left[1:]
		}
	}
	if f.done = len(f.left) == 0; f.done && f.empty != nil {
		var empty []crdt.RecordID
		if empty, f.done, err = s.atMost(*f.empty, n); err != nil {
			return err
		}
		f.ids = append(f.ids, empty...)
	}
	if f.done || f.others == nil {
		return nil
	}
	return s.readOn(f.others, n)
}

const (
	firstLook = 64   // rows of each band that are read before any is read whole
	manyRows  = 1024 // are read in one go
	lookUp    = 8    // to look one row up takes as long as to read so many
)

// all intersects some bands and sorted sets, at least one. If most records meet every condition it returns the
// complement instead, and sets but. It reads the bands in turn until the smallest is known, which bounds how much of
// the others must be read.
func (s *search) all(bands []band, sets ...[]crdt.RecordID) (ids []crdt.RecordID, but bool, err error) {
	var of []*found
	for _, ids := range sets {
		of = append(of, &found{ids: ids, done: true})
	}
	var packed []band
	for _, r := range bands {
		if isPacked(r.prefix) {
			packed = append(packed, r)
		} else {
			of = append(of, look(r))
		}
	}
	if len(packed) > 0 {
		f, err := s.packed(packed)
		if err != nil {
			return nil, false, err
		}
		of = append(of, f)
	}
	done, unknown := func(f *found) bool { return f.done }, func(f *found) bool { return !f.known() }
	for n := firstLook; !slices.ContainsFunc(of, done) && slices.ContainsFunc(of, unknown); n = max(manyRows, 2*n) {
		for _, f := range of {
			if f.known() {
				continue
			}
			if err := s.readOn(f, n); err != nil {
				return nil, false, err
			}
		}
	}
	slices.SortFunc(of, func(a, b *found) int { return cmp.Compare(a.size(), b.size()) })
	if !of[0].done {
		for _, f := range of {
			ids = append(ids, f.others.ids...)
		}
		return sorted(ids), true, nil
	}
	ids = sorted(of[0].ids)
	for _, f := range of[1:] {
		if len(ids) == 0 {
			break
		}
		if ids, err = s.both(ids, f); err != nil {
			return nil, false, err
		}
	}
	return ids, false, nil
}

// both returns those of ids that are also in f.
func (s *search) both(ids []crdt.RecordID, f *found) (out []crdt.RecordID, err error) {
	for !f.known() && (f.exact == nil || len(f.ids) < lookUp*len(ids)) {
		if err := s.readOn(f, max(manyRows, 2*len(f.ids))); err != nil {
			return nil, err
		}
	}
	switch {
	case f.done:
		return those(ids, sorted(f.ids), true), nil
	case f.known():
		return those(ids, sorted(f.others.ids), false), nil
	}
	return s.withRow(ids, f.exact)
}

// withRow returns those of ids that have a row in the exact band with a prefix.
func (s *search) withRow(ids []crdt.RecordID, prefix []byte) (out []crdt.RecordID, err error) {
	for _, id := range ids {
		in, err := s.tx.HasRow(slices.Concat(prefix, id[:]))
		if err != nil {
			return nil, err
		}
		if in {
			out = append(out, id)
		}
	}
	return out, nil
}

// those intersects ids with set if in is true, and otherwise subtracts set from ids. Both must be sorted.
func those(ids, set []crdt.RecordID, in bool) (out []crdt.RecordID) {
	for _, id := range ids {
		for len(set) > 0 && compareIDs(set[0], id) < 0 {
			set = set[1:]
		}
		if (len(set) > 0 && set[0] == id) == in {
			out = append(out, id)
		}
	}
	return out
}

func compareIDs(a, b crdt.RecordID) int {
	if c := cmp.Compare(binary.BigEndian.Uint64(a[:]), binary.BigEndian.Uint64(b[:])); c != 0 {
		return c
	}
	return bytes.Compare(a[:], b[:])
}

func sorted(ids []crdt.RecordID) []crdt.RecordID {
	if len(ids) < manyRows {
		slices.SortFunc(ids, compareIDs)
	} else {
		bucketSort(ids)
	}
	return slices.Compact(ids)
}

// bucketSort sorts in linear time, because ids are hashes: their first bits spread them evenly over small buckets.
func bucketSort(ids []crdt.RecordID) {
	width := bits.Len(uint(len(ids) / 4))
	bucketOf := func(id crdt.RecordID) uint64 { return binary.BigEndian.Uint64(id[:]) >> (64 - width) }
	next := make([]int32, 1<<width+1) // where each bucket's next id goes
	for _, id := range ids {
		next[bucketOf(id)+1]++
	}
	for i := 1; i < len(next); i++ {
		next[i] += next[i-1]
	}
	for _, id := range slices.Clone(ids) {
		bucket := bucketOf(id)
		ids[next[bucket]] = id
		next[bucket]++
	}
	var begin int32
	for _, end := range next {
		slices.SortFunc(ids[begin:end], compareIDs)
		begin = end
	}
}

func holds(ids []crdt.RecordID, id crdt.RecordID) bool {
	_, ok := slices.BinarySearchFunc(ids, id, compareIDs)
	return ok
}
