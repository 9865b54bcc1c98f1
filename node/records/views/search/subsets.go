package search

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/constraints/claims"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/subset"
	"github.com/vungxa/vungxa/node/storage/store"
)

// The kinds of rows that only subsets read.
const (
	indexAmended = 'm' // each of views.Record.AmendedMS
	indexRounds  = 'z' // the beginning and the end of each round of reopened work
	indexWritten = 'b' // the book's year, a log's hash and how far it has written; not with Config.ByScope

	indexUncreated = 'U' // nothing; only where naturalkey.HasLists holds, and not with Config.ByScope

	logBytes = 8
)

func (x *Index) addSubsets(r *views.Record, add func(kind byte, parts ...[]byte)) {
	for _, ms := range r.AmendedMS {
		add(indexAmended, momentBytes(ms))
	}
	for _, round := range facts.Rounds(r.Collection, r.Values) {
		state := facts.Stored(r.Collection, round)
		for _, ms := range []*int64{state.Began(), state.Ended} {
			if ms != nil {
				add(indexRounds, momentBytes(*ms))
			}
		}
	}
	if !x.cfg.ByScope {
		for _, p := range r.Written {
			add(indexWritten, number(uint32(r.BookYear)), logKey(p.Log), binary.BigEndian.AppendUint64(nil, p.Seq))
		}
		for _, claim := range r.Claims {
			add(indexClaim, claimKey(claim))
		}
		if r.Existence == crdt.Unknown && naturalkey.HasLists(r.Collection) {
			add(indexUncreated)
		}
	}
}

// logKey leaves out the scope, which is that of the record.
func logKey(log crdt.LogID) []byte {
	sum := sha256.Sum256(slices.Concat(log.Device[:], log.Incarnation[:], []byte{byte(log.Class)}))
	return sum[:logBytes]
}

var errNotIndexed = errors.New("the index lacks these rows")

// Union returns the sorted ids of the records in any of some subsets. known is false if the index can't list one.
func (x *Index) Union(
	tx *store.Tx, c *schema.Collection, subsets []subset.Subset,
) (ids []crdt.RecordID, known bool, err error) {
	s, err := x.search(tx, c)
	for i := 0; i < len(subsets) && err == nil; i++ {
		var some []crdt.RecordID
		some, err = s.inSubset(subsets[i])
		ids = append(ids, some...)
	}
	if errors.Is(err, errNotIndexed) {
		return nil, false, nil
	}
	return sorted(ids), true, err
}

func (s *search) inSubset(of subset.Subset) ([]crdt.RecordID, error) {
	switch of := of.(type) {
	case subset.Dated:
		return s.inPeriod(s.dated(of.Field, of.FromMS, of.ToMS))
	case subset.Earliest:
		return s.earliest(s.dated(of.Field, of.FromMS, math.MaxInt64))
	case subset.Equal:
		if f, ok := s.c.Field(of.Field); ok {
			return s.inAny(s.equalRows(f, of.Value))
		}
	case subset.Between:
		if f, ok := s.c.Field(of.Field); ok {
			rows := s.sortRows(f)
			rows.narrow(f.SortKey(of.From), after(f.SortKey(of.To)))
			return s.inAny(rows)
		}
	case subset.Containing:
		if f, ok := s.c.Field(of.Field); ok && f.Search && s.has(s.band(indexToken)) {
			return s.withWordsOf(f, of.Text)
		}
	case subset.OnePerValue:
		if f, ok := s.c.Field(of.Field); ok && s.lists(s.band(indexEqual, fieldBytes(f))) {
			return s.onePerTerm(s.band(indexEqual, fieldBytes(f)))
		}
	case subset.Active:
		if dates := s.c.KPI; dates != nil {
			return s.inPeriod(s.band(indexOpen), s.moments(indexRounds, of.FromMS, math.MaxInt64),
				s.dated(dates.Received, of.FromMS, math.MaxInt64), s.dated(dates.Resolved, of.FromMS, math.MaxInt64))
		}
	case subset.Restricted:
		return s.inAny(append(s.maybeRestricted(), s.band(byte(Hidden)))...)
	case subset.Deleted:
		return s.inAny(s.band(indexDeleted), s.band(byte(Edited)))
	case subset.Uncreated:
		return s.inAny(s.band(indexUncreated))
	case subset.Amended:
		return s.inAny(s.moments(indexAmended, of.FromMS, of.ToMS))
	case subset.WrittenBeyond:
		dated, errDated := s.writtenBeyond(of.Year, of.Seen)
		redated, errRedated := s.writtenBeyond(0, of.Seen)
		return append(dated, redated...), cmp.Or(errDated, errRedated)
	case subset.Claiming:
		return s.inPeriod(s.band(indexClaim, claimKey(claims.Claim(of))))
	case subset.Contested:
		return s.contested()
	case subset.Named:
		return of.IDs, nil
	case subset.Damaged:
		return s.inPeriod()
	}
	return nil, errNotIndexed
}

// lists is like has, but also knows that the pack may define no such rows.
func (s *search) lists(r band) bool {
	_, defined := s.index.today.digests[partOf(r.prefix)]
	return defined && s.has(r)
}

func (s *search) inAny(bands ...band) (ids []crdt.RecordID, err error) {
	for _, r := range bands {
		if !s.lists(r) {
			return nil, errNotIndexed
		}
		some, err := s.having(r)
		if err != nil {
			return nil, err
		}
		ids = append(ids, some...)
	}
	return ids, nil
}

// inPeriod is like inAny, and adds the damaged records that the index was built without. They may belong to any
// period, so a report or a book must not look complete without them.
func (s *search) inPeriod(bands ...band) ([]crdt.RecordID, error) {
	ids, err := s.inAny(bands...)
	if err != nil {
		return nil, err
	}
	damaged, err := s.tx.DamagedRecords()
	for _, place := range damaged {
		if store.CollectionOf(place) != s.c.ID {
			continue
		}
		id, err := store.IDOf(place)
		if err != nil {
			return nil, err
		}
		if _, indexed, err := readNumber(s.tx, slotName(Hit{s.c.ID, id})); err != nil {
			return nil, err
		} else if !indexed {
			ids = append(ids, id)
		}
	}
	return ids, err
}

func (s *search) moments(kind byte, fromMS, toMS int64) band {
	rows := s.band(kind)
	rows.from, rows.to = s.band(kind, momentBytes(fromMS)).from, s.band(kind, momentBytes(toMS)).to
	return rows
}

// dated returns the rows of the dates between two moments, or the zero band if there is no such field.
func (s *search) dated(name string, fromMS, toMS int64) band {
	f, ok := s.c.Field(name)
	if !ok {
		return band{}
	}
	first, last := time.Date(1, 1, 1, 0, 0, 0, 0, s.c.Zone()), time.Date(9999, 12, 31, 0, 0, 0, 0, s.c.Zone())
	if s.c.IsDeadline(name) { // One without an hour is stored as its day's beginning, and means its end.
		fromMS = max(fromMS, first.UnixMilli()) - (24 * time.Hour).Milliseconds()
	}
	key := func(ms int64) []byte {
		if f.Type != schema.Date {
			return f.SortKey(ms)
		}
		ms = min(max(ms, first.UnixMilli()), last.UnixMilli())
		return f.SortKey(time.UnixMilli(ms).In(s.c.Zone()).Format(time.DateOnly))
	}
	rows := s.sortRows(f)
	rows.narrow(key(fromMS), after(key(toMS)))
	return rows
}

// seek returns the first row or item with a prefix from a key on, or nil.
func (s *search) seek(prefix, from []byte) (found []byte, err error) {
	err = s.tx.ScanRows(store.Scan{Prefix: prefix, From: from}, func(row []byte) (bool, error) {
		found = bytes.Clone(row)
		return false, nil
	})
	return found, err
}

func (s *search) earliest(r band) ([]crdt.RecordID, error) {
	if !s.lists(r) {
		return nil, errNotIndexed
	}
	row, err := s.seek(r.prefix, r.from)
	if row == nil || bytes.Compare(row, r.to) >= 0 {
		return nil, err
	}
	id, err := store.IDOf(row)
	return []crdt.RecordID{id}, err
}

// onePerTerm returns the first record of each term in a packed band, and skips that term's further blocks.
func (s *search) onePerTerm(r band) (ids []crdt.RecordID, err error) {
	prefix := slices.Concat([]byte{0}, []byte(itemBits), r.prefix) // See store.IsItem.
	for from := prefix; ; {
		item, err := s.seek(prefix, from)
		if item == nil {
			return ids, err
		}
		block, err := readBlock(s.tx, string(item[1:]))
		if err != nil {
			return nil, err
		}
		end := len(item) - 4
		for slot := range block.slots() {
			id, err := s.inSlot(binary.BigEndian.Uint32(item[end:])*blockSlots + slot)
			if err != nil {
				return nil, err
			}
			ids = append(ids, id)
			break
		}
		from = after(item[:end])
	}
}

// writtenBeyond returns the records of a year that some log has written beyond seen. It skips the others' rows.
func (s *search) writtenBeyond(year int, seen []crdt.Pos) (ids []crdt.RecordID, err error) {
	rows := s.band(indexWritten, number(uint32(year)))
	if !s.lists(rows) {
		return nil, errNotIndexed
	}
	covered := map[string]uint64{}
	for _, p := range seen {
		covered[string(logKey(p.Log))] = p.Seq
	}
	for from := rows.from; from != nil && err == nil; {
		scan := store.Scan{Prefix: rows.prefix, From: from}
		from = nil
		err = s.tx.ScanRows(scan, func(row []byte) (bool, error) {
			rest := row[len(rows.prefix):]
			if len(rest) != logBytes+8+idBytes {
				return false, fmt.Errorf("a book's row of the index has %d bytes", len(row))
			}
			log, seq := rest[:logBytes], binary.BigEndian.Uint64(rest[logBytes:])
			if last := covered[string(log)]; seq <= last {
				from = after(binary.BigEndian.AppendUint64(slices.Concat(rows.prefix, log), last))
				return false, nil
			}
			ids = append(ids, crdt.RecordID(rest[logBytes+8:]))
			return true, nil
		})
	}
	return ids, err
}
