package crdt

import (
	"bytes"
	"cmp"
	"slices"
)

// Write is one operation's value in a cell, with its author and time.
type Write struct {
	Dot     Dot
	Stamp   Stamp  // the time by its device's clock
	Officer string // who was signed in
	Epoch   uint64 // the authority epoch that its entry names
	Cite    Cite   // the checkpoint that its device held; zero: none
	// Over is what the write superseded, without pending claims, as the highest seq in each log. The replaced value is
	// the newest write to this cell (or, for a deletion, to this record) at or below each position.
	Over  []Pos
	Value []byte // canonical CBOR; empty where the payload was erased
}

// Pos returns the position of the write's entry.
func (w Write) Pos() Pos { return Pos{Log: w.Dot.Log, Seq: w.Dot.Seq} }

// Cell is one field of one record, or one element of a set. Its state is a
// function of the set of operations applied and of what is held, not of the
// order of arrival.
type Cell struct {
	// Writes are those that no write has superseded, newest stamp first, then the larger dot. A Reader decides which of
	// them is shown.
	Writes []Write
	// Over is the union of what the cell's writes supersede: one (log, highest
	// seq) per log, sorted by log. A write at or below it is superseded,
	// whether it arrived before or comes later.
	Over []Pos
	// Pending are the claims that wait for the entries they name, sorted.
	Pending []Claim
}

// Record is the merged state of one record, such as a dossier: a cell for each field or set element ever written.
type Record struct {
	Ref        Ref
	Scope      Scope
	Collection string
	Cells      map[uint32]Cell            // fields of kind Assign
	Sets       map[uint32]map[string]Cell // fields of kind Set: by element
}

// NewRecord returns a record without any cells.
func NewRecord(scope Scope, collection string, ref Ref) *Record {
	return &Record{
		Ref: ref, Scope: scope, Collection: collection,
		Cells: map[uint32]Cell{}, Sets: map[uint32]map[string]Cell{},
	}
}

// Clone returns a copy whose cells can be changed without changing r's. Values and Write.Over are shared, because they
// are never modified in place.
func (r *Record) Clone() *Record {
	c := NewRecord(r.Scope, r.Collection, r.Ref)
	for f, cell := range r.Cells {
		c.Cells[f] = cell.clone()
	}
	for f, set := range r.Sets {
		c.Sets[f] = make(map[string]Cell, len(set))
		for elem, cell := range set {
			c.Sets[f][elem] = cell.clone()
		}
	}
	return c
}

func (c Cell) clone() Cell {
	return Cell{Writes: slices.Clone(c.Writes), Over: slices.Clone(c.Over), Pending: slices.Clone(c.Pending)}
}

// each replaces every cell of the record, including those of sets, with what f returns for it.
func (r *Record) each(f func(Cell) Cell) {
	for field, cell := range r.Cells {
		r.Cells[field] = f(cell)
	}
	for _, set := range r.Sets {
		for elem, cell := range set {
			set[elem] = f(cell)
		}
	}
}

// all calls f with every cell of the record.
func (r *Record) all(f func(Cell)) {
	r.each(func(c Cell) Cell {
		f(c)
		return c
	})
}

// Apply merges the entry's i-th operation into the record. Applying it twice changes nothing. Applying an erased copy
// keeps a payload that is already there, so the caller must carry out an erasure itself, on stored and on incoming
// entries. e.Cites must have been filled in by [Entry.Citing], and held must come from [Authority.Past].
func (r *Record) Apply(e *Entry, i int, held Held) {
	op := &e.Ops[i]
	if op.Kind == Assign {
		w, waits := e.write(i, held)
		r.Cells[op.Field] = r.Cells[op.Field].apply(w, waits)
		return
	}
	if op.Erased != (Hash{}) {
		return // erasing an element erases all its writes, so nothing is left to supersede
	}
	if r.Sets[op.Field] == nil {
		r.Sets[op.Field] = map[string]Cell{}
	}
	w, waits := e.write(i, held)
	set := r.Sets[op.Field]
	set[string(op.Elem)] = set[string(op.Elem)].apply(w, waits)
}

// Adopt merges into the record those writes of another copy of it for which wanted returns true, as applying their
// operations would. It is for writes whose entries are lost.
func (r *Record) Adopt(other *Record, wanted func(Write) bool) {
	adopt := func(into, from Cell) (_ Cell, adopted bool) {
		for _, w := range from.Writes {
			if wanted(w) {
				waits := slices.DeleteFunc(slices.Clone(from.Pending), func(p Claim) bool { return p.By != w.Dot })
				into, adopted = into.apply(w, waits), true
			}
		}
		return into, adopted
	}
	for field, from := range other.Cells {
		if cell, adopted := adopt(r.Cells[field], from); adopted {
			r.Cells[field] = cell
		}
	}
	for field, set := range other.Sets {
		for elem, from := range set {
			cell, adopted := adopt(r.Sets[field][elem], from)
			if !adopted {
				continue
			}
			if r.Sets[field] == nil {
				r.Sets[field] = map[string]Cell{}
			}
			r.Sets[field][elem] = cell
		}
	}
}

// write converts the entry's i-th operation to a Write. It also returns the claims that can't be checked yet.
func (e *Entry) write(i int, held Held) (Write, []Claim) {
	counts, waits := e.judge(i, held)
	return Write{
		Dot: e.Dot(i), Stamp: e.Stamp, Officer: e.Officer, Epoch: e.Epoch, Cite: e.Cites, Over: counts, Value: e.Ops[i].Value,
	}, waits
}

func (c Cell) apply(w Write, waits []Claim) Cell {
	merged := Cell{Over: union(c.Over, w.Over), Pending: c.Pending, Writes: slices.Clone(c.Writes)}
	if len(waits) > 0 {
		merged.Pending = slices.Concat(c.Pending, waits)
		slices.SortFunc(merged.Pending, compareClaims)
		merged.Pending = slices.Compact(merged.Pending)
	}
	merged.Writes = slices.DeleteFunc(merged.Writes, func(old Write) bool {
		if old.Dot == w.Dot && len(w.Value) == 0 {
			w.Value = old.Value
		}
		return old.Dot == w.Dot
	})
	merged.Writes = append(merged.Writes, w)
	return merged.settle()
}

// settle returns the cell without its superseded writes, and with the rest sorted newest first.
func (c Cell) settle() Cell {
	c.Writes = slices.DeleteFunc(c.Writes, func(w Write) bool { return Covers(c.Over, w.Pos()) })
	slices.SortFunc(c.Writes, func(a, b Write) int {
		return cmp.Or(cmp.Compare(b.Stamp, a.Stamp), b.Dot.Compare(a.Dot))
	})
	return c
}

// Known returns the log positions that a new write must supersede to replace everything in the cell: the surviving
// writes, and all that they superseded.
func (c Cell) Known() []Pos {
	known := c.Over
	for _, w := range c.Writes {
		known = union(known, []Pos{w.Pos()})
	}
	return known
}

// Known returns, for each log, the highest seq that a reader of the whole record has seen.
func (r *Record) Known() []Pos {
	var known []Pos
	r.all(func(c Cell) { known = union(known, c.Known()) })
	return known
}

// Exists reports whether the record has been created and not deleted; one surviving creation is enough. Writes that
// arrive before the record's creation are kept, but not shown.
func (r *Record) Exists() bool { return present(r.Cells[FieldExistence].Writes) }

// present reports whether any of the writes to a set element or existence cell is True: an add wins over a removal.
func present(ws []Write) bool {
	return slices.ContainsFunc(ws, func(w Write) bool { return bytes.Equal(w.Value, []byte{True}) })
}
