package crdt

import (
	"bytes"
	"cmp"
	"slices"
)

// Held looks up the chain hash of a log at a seq, and reports whether the caller has that entry. It returns the zero
// Hash and true, which matches any pin, for an entry that was dropped below the floor or that every device had before
// the claim on it was made (see [Authority.Past]).
type Held func(log LogID, seq uint64) (Hash, bool)

// Claim is an operation's statement that it supersedes writes in another log. It is pending while that log hasn't
// arrived up to the named position, or is present with a different history.
type Claim struct {
	By   Dot  // the operation that makes the claim
	Over Pos  // what it supersedes
	Pin  Head // the head that Over.Log must match; zero to take it from the cited checkpoint
	Cite Cite // the checkpoint that the claiming entry cites
}

// judge splits what operation i supersedes into positions that take effect now and claims that must wait. Positions in
// the entry's own log always take effect, because they are its past.
func (e *Entry) judge(i int, held Held) (counts []Pos, waits []Claim) {
	for _, p := range e.Ops[i].Over {
		claim := Claim{By: e.Dot(i), Over: p, Pin: e.pin(p.Log), Cite: e.Cites}
		if p.Log == e.Log || claim.holds(held) {
			counts = append(counts, p)
		} else {
			waits = append(waits, claim)
		}
	}
	return counts, waits
}

func (e *Entry) pin(l LogID) Head {
	i, ok := slices.BinarySearchFunc(e.Pins, l, func(p Pin, l LogID) int { return p.Log.Compare(l) })
	if !ok {
		return Head{}
	}
	return Head{Seq: e.Pins[i].Seq, Hash: e.Pins[i].Hash}
}

// holds reports whether the claim can take effect: the log it names has arrived far enough and matches the pinned hash.
func (c Claim) holds(held Held) bool {
	hash, ok := held(c.Over.Log, max(c.Pin.Seq, c.Over.Seq))
	return ok && (hash == Hash{} || c.Pin.Seq > 0 && hash == c.Pin.Hash)
}

func compareClaims(a, b Claim) int {
	return cmp.Or(a.Over.Log.Compare(b.Over.Log), a.By.Compare(b.By), cmp.Compare(a.Over.Seq, b.Over.Seq),
		cmp.Compare(a.Pin.Seq, b.Pin.Seq), bytes.Compare(a.Pin.Hash[:], b.Pin.Hash[:]))
}

// Arrived rechecks the record's pending claims on a log after more of that log has arrived. It reports whether any of
// them took effect.
func (r *Record) Arrived(log LogID, held Held) bool {
	changed := false
	r.each(func(c Cell) Cell {
		now, counted := c.count(func(p Claim) bool { return p.Over.Log == log && p.holds(held) })
		changed = changed || counted
		return now
	})
	return changed
}

// count returns the cell with those pending claims applied for which holds is true, and whether there were any.
func (c Cell) count(holds func(Claim) bool) (Cell, bool) {
	var counts []Claim
	waits := slices.DeleteFunc(slices.Clone(c.Pending), func(p Claim) bool {
		if !holds(p) {
			return false
		}
		counts = append(counts, p)
		return true
	})
	if len(counts) == 0 {
		return c, false
	}
	c.Pending = waits
	c.Writes = slices.Clone(c.Writes)
	for _, p := range counts {
		over := []Pos{p.Over}
		c.Over = union(c.Over, over)
		for i := range c.Writes {
			if c.Writes[i].Dot == p.By {
				c.Writes[i].Over = union(c.Writes[i].Over, over)
			}
		}
	}
	return c.settle(), true
}
