package crdt

import (
	"bytes"
	"slices"
)

// Reader decides what is shown of a cell, given the known checkpoints. The result depends only on the entries and the
// checkpoints. The zero Reader has no checkpoints, and trusts every timestamp.
type Reader struct {
	Authority *Authority
	// Same reports whether two values count as equal (see package normal). Nil compares bytes.
	Same func(a, b []byte) bool
	// Compare orders values for Max and Min. Nil compares bytes.
	Compare func(a, b []byte) int
	// Prior returns all stored writes of the cell being read (see [Authority.History]). It is called only if the
	// surviving writes aren't enough: when a write is hidden, or the policy is Serial. Nil means no history.
	Prior func() []Write
	// Whole calls Prior for every cell that was ever overwritten, so that all hidden writes are listed, as a record's
	// page needs. It doesn't change what is shown.
	Whole bool
	swept []Pos        // writes that deletions of the record removed; set by In
	gone  func() []Pos // the same, from all stored deletions; may be nil
	waits []Claim      // pending claims of the cell being read
}

// Reading is the result of reading a cell: its visible writes, any conflict, and what is hidden.
type Reading struct {
	// Siblings are the writes that are visible, in the order of the policy: the
	// first is shown.
	Siblings    []Sibling
	Conflict    bool     // visible values differ
	Review      bool     // a person has to review the conflict
	Provisional bool     // the step that is shown isn't confirmed yet
	Hidden      []Hidden // current or superseded writes that are hidden
	// Lost are positions that a hidden write superseded and whose writes are no longer stored. The hub still has them.
	Lost    []Pos
	Waiting []Claim // claims that can't be checked yet
}

// Sibling is one of a cell's visible writes, with its effective time. Concurrent writes give a cell several siblings.
type Sibling struct {
	Write
	Time        Time
	Provisional bool // under State: not confirmed
	// Rests is set if the write replaced one from a revoked device or, with Reader.Whole, any hidden write.
	Rests bool
}

// Erased reports whether the payload was erased, as the law can require.
func (s Sibling) Erased() bool { return len(s.Value) == 0 }

// Hidden is a write that isn't shown, and why.
type Hidden struct {
	Write
	Why Why
}

// Shown returns the value to display, or nil if there is none.
func (r Reading) Shown() []byte {
	if len(r.Siblings) == 0 {
		return nil
	}
	return r.Siblings[0].Value
}

// In returns a Reader for the cells of r, which leaves out values that an earlier deletion removed. prior returns the
// history of the existence cell, like Prior, and may be nil.
func (rd Reader) In(r *Record, prior func() []Write) Reader {
	made := rd
	made.Prior = prior
	visible, hidden, _ := made.visible(r.Cells[FieldExistence], LWW)
	visible = rd.counting(r.Cells[FieldExistence], visible)
	rd.swept, rd.gone = r.swept(visible, rd.seenOnce(r, hidden)), nil
	if prior != nil && r.Ref.ByKey() && len(hidden) == 0 {
		rd.gone = func() (gone []Pos) {
			for _, w := range prior() {
				gone = union(gone, w.Over)
			}
			return r.swept(visible, rd.Authority.counts(gone))
		}
	}
	return rd
}

// Cell works out what a cell shows: its visible writes in the order of policy p, any conflict, and the hidden writes.
func (rd Reader) Cell(c Cell, p Policy) Reading {
	visible, hidden, lost := rd.visible(c, p)
	r := Reading{Hidden: hidden, Lost: lost}
	for _, claim := range c.Pending {
		if !rd.Authority.ended(claim) {
			r.Waiting = append(r.Waiting, claim)
		}
	}
	for _, w := range visible {
		r.Siblings = append(r.Siblings, Sibling{
			Write: w, Time: rd.Authority.Effective(w), Rests: rd.rests(w, c.Pending, hidden),
			Provisional: p == State && !rd.Authority.confirmed(w.Dot),
		})
	}
	rd.order(r.Siblings, p)
	r.Conflict = rd.differ(r.Siblings)
	r.Review = r.waits(p)
	r.Provisional = len(r.Siblings) > 0 && r.Siblings[0].Provisional
	return r
}

func (a *Authority) confirmed(d Dot) bool { return a != nil && a.verdicts[d].Ruling == Confirmed }

func (rd Reader) compare(a, b []byte) int {
	if rd.Compare == nil {
		return bytes.Compare(a, b)
	}
	return rd.Compare(a, b)
}

// differ reports whether the siblings have different values.
func (rd Reader) differ(sibs []Sibling) bool {
	same := rd.Same
	if same == nil {
		same = bytes.Equal
	}
	return slices.ContainsFunc(sibs[min(1, len(sibs)):], func(s Sibling) bool {
		return !s.Erased() && !same(s.Value, sibs[0].Value)
	})
}

// rests reports whether w replaced a hidden write, even one that never arrived here; waits is the cell's pending
// claims. Without Whole it uses only what every reader knows, so that all agree.
func (rd Reader) rests(w Write, waits []Claim, hidden []Hidden) bool {
	return rd.Whole && slices.ContainsFunc(hidden, func(h Hidden) bool { return Covers(w.Over, h.Pos()) }) ||
		slices.ContainsFunc(w.Over, rd.Authority.cutAway) ||
		slices.ContainsFunc(waits, func(c Claim) bool { return c.By == w.Dot && rd.Authority.cutAway(c.Over) })
}

// Set returns the elements of a set, sorted. prior returns an element's history, and may be nil.
func (rd Reader) Set(set map[string]Cell, prior func(elem string) []Write) []string {
	var elems []string
	for elem, cell := range set {
		rd.Prior = nil
		if prior != nil {
			rd.Prior = func() []Write { return prior(elem) }
		}
		if rd.Present(cell) {
			elems = append(elems, elem)
		}
	}
	slices.Sort(elems)
	return elems
}

// Present reports whether a set element, or a record's existence cell, is present. An add wins over a removal.
func (rd Reader) Present(c Cell) bool {
	visible, _, _ := rd.visible(c, LWW)
	return present(visible)
}

// Existence returns whether a record exists under the checkpoints, and the writes that its deletion hadn't seen. prior
// returns the history of a field or set element, and may be nil.
func (rd Reader) Existence(r *Record, prior func(field uint32, elem string) []Write) (is Existence, after []Write) {
	var hidden []Hidden
	at := func(field uint32, elem string, c Cell) (visible []Write) {
		rd.Prior = nil
		if prior != nil {
			rd.Prior = func() []Write { return prior(field, elem) }
		}
		visible, hidden, _ = rd.visible(c, LWW)
		return rd.counting(c, visible)
	}
	rd.swept = nil
	made := at(FieldExistence, "", r.Cells[FieldExistence])
	seen := rd.seenOnce(r, hidden)
	if present(made) {
		return Present, nil // the fields need not be read
	}
	var fields []Write
	for field, cell := range r.Cells {
		if field != FieldExistence {
			fields = append(fields, at(field, "", cell)...)
		}
	}
	for field, set := range r.Sets {
		for elem, cell := range set {
			fields = append(fields, at(field, elem, cell)...)
		}
	}
	slices.SortFunc(fields, func(a, b Write) int { return a.Dot.Compare(b.Dot) })
	return existence(made, fields, seen)
}
