package search

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Kinds of index, the first byte after the collection's name. What follows is
// ordered bytes, and then the record's id.
const (
	indexSort    = 's' // field, sort key or sortEmpty
	indexEqual   = 'f' // field, value; where the sort index doesn't tell (sortTells)
	indexToken   = 't' // word 0
	indexDigits  = 'n' // the first bytes of a word that begins with a digit, 0
	indexScope   = 'x' // scope 0
	indexFlag    = '!' // nothing
	indexOpen    = 'o' // due moment, or 0xff if none: records received and not resolved
	indexDeleted = 'd' // the moment of the deletion, so that the newest is found first
	// work.go has those of what waits, and Mark is those that have nothing but the id.
)

// Mark is a kind of index row that lists records which may need a person's attention.
type Mark byte

// The reasons for which the index marks a record as needing attention.
const (
	Conflict Mark = 'c' // a person has to settle something
	Edited   Mark = 'e' // edited after the deletion
	Hidden   Mark = 'q' // it has a write that a checkpoint hides
)

// Rows returns the prefix of the index rows of a collection's records with this mark.
func (m Mark) Rows(collection string) []byte { return store.Row(collection, []byte{byte(m)}) }

// rowsOf is the index rows of a record, sorted.
func (x *Index) rowsOf(r *views.Record) (rows [][]byte) {
	c := r.Collection
	if c == nil {
		return nil
	}
	var buf []byte
	if r.Shown() { // room for a usual dossier
		buf, rows = make([]byte, 0, 3<<10), make([][]byte, 0, 80)
	}
	add := func(kind byte, parts ...[]byte) {
		start := len(buf)
		buf = append(append(buf, c.ID...), 0, kind) // as store.Row begins
		for _, part := range parts {
			buf = append(buf, part...)
		}
		buf = append(buf, r.ID[:]...)
		rows = append(rows, slices.Clip(buf[start:]))
	}
	if r.Hides && (r.Shown() || r.Existence == crdt.Unknown) {
		add(byte(Hidden))
	}
	if r.Shown() || len(r.Paid) > 0 {
		addRare(r, x.rare[c.ID], add)
	}
	x.addSubsets(r, add)
	switch r.Existence {
	case crdt.Present:
		x.addShown(r, add)
		if x.cfg.ByScope {
			addScopeOrder(r, add)
		}
	case crdt.EditedAfter:
		add(byte(Edited))
	case crdt.Deleted:
		add(indexDeleted, momentBytes(r.DeletedMS))
	}
	slices.SortFunc(rows, bytes.Compare)
	return slices.CompactFunc(rows, bytes.Equal)
}

// addShown calls add with each index row of a visible record: its sort keys, filter values, words, tags and so on.
func (x *Index) addShown(r *views.Record, add func(kind byte, parts ...[]byte)) {
	c := r.Collection
	holder := facts.Holder(c, r.Values)
	for _, f := range c.Fields {
		value := r.Values[f.Name]
		if f.Sortable {
			add(indexSort, fieldBytes(f), x.sortKey(c, f, value))
		}
		if f.Name == c.AssignedField && holder != "" {
			value = holder
		}
		if f.Filter && !sortTells(f) {
			add(indexEqual, fieldBytes(f), equalKey(f, value))
		}
	}
	for _, word := range c.Tokens(r.Values) {
		add(indexToken, wordKey(word), []byte{0})
		if beginsWithDigit(word) {
			add(indexDigits, []byte(word[:min(len(word), packedDigits)]), []byte{0})
		}
	}
	for _, tag := range c.TagsWithHolder(r.Values, holder) {
		add(indexTag, tagKey(tag))
	}
	if status, ok := facts.DerivedStatus(c, r.Values); ok {
		add(indexStatus, []byte(status.Code), []byte{0})
	}
	if r.Disputed {
		add(indexDisputed)
	}
	add(indexScope, []byte(r.Scope), []byte{0})
	if len(r.Flags) > 0 {
		add(indexFlag)
	}
	if len(r.Conflicts) > 0 {
		add(byte(Conflict))
	}
	if c.KPI != nil {
		state := facts.Stored(c, r.Values)
		if state.Open() {
			add(indexOpen, dueKey(state.RunningDue()))
		}
		addWork(r, state, holder, add)
	}
}

// maxKeyPart bounds what one value gives to an index key.
const maxKeyPart = 64

// equalKey encodes a value with a length prefix, so that no key is a prefix of another. A long value is hashed.
func equalKey(f *schema.Field, value any) []byte {
	b := f.Encode(value)
	if len(b) > maxKeyPart {
		sum := sha256.Sum256(b)
		b = append([]byte{0xff}, sum[:]...) // 0xff begins no CBOR item
	}
	return append(binary.BigEndian.AppendUint16(nil, uint16(len(b))), b...)
}

// wordKey truncates a word to the length that is indexed.
func wordKey(word string) []byte { return []byte(word[:min(len(word), maxKeyPart)]) }

func fieldBytes(f *schema.Field) []byte { return binary.BigEndian.AppendUint32(nil, f.ID) }

// dueKey returns a deadline as a sort key: all 0xff if there is none.
func dueKey(at *int64) []byte {
	if !known(at) {
		return []byte{0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff}
	}
	return momentBytes(*at)
}

// known reports whether a time is set and within the range that the figures count.
func known(ms *int64) bool {
	if ms == nil {
		return false
	}
	_, ok := kpi.At(*ms).MS()
	return ok
}

// momentBytes encodes Unix milliseconds as bytes that sort in time order, before 1970 too.
func momentBytes(ms int64) []byte {
	return binary.BigEndian.AppendUint64(nil, uint64(ms)^1<<63)
}
