package crdt

import (
	"cmp"
	"slices"
)

// Policy decides which of a cell's concurrent writes is shown, and whether a person has to review them. It applies to
// cells of kind Assign. A pack may change it, because it affects nothing that is stored.
type Policy uint8

// The policies.
const (
	LWW    Policy = iota // the newest by effective time
	Review               // the newest is shown, and differing writes wait for a person
	Max                  // the largest value
	Min                  // the smallest value
	// Serial shows the first value ever written, even if it was superseded, because a printed number must never change.
	// Confirmed writes come first, then those the hub committed earliest, then the earliest timestamp, so setting a
	// clock back can't displace what the hub has. More than one value needs review.
	Serial
	// State is for workflow steps: confirmed ones win over provisional ones, then the newest. A rejected step is
	// hidden, along with the steps built on it.
	State
)

// order sorts visible writes by the policy's preference. Erased ones come last, since they have nothing to show.
func (rd Reader) order(sibs []Sibling, p Policy) {
	by := newest
	switch p {
	case Max:
		by = func(a, b Sibling) int { return cmp.Or(rd.compare(b.Value, a.Value), newest(a, b)) }
	case Min:
		by = func(a, b Sibling) int { return cmp.Or(rd.compare(a.Value, b.Value), newest(a, b)) }
	case Serial:
		by = rd.first
	case State:
		by = func(a, b Sibling) int { return cmp.Or(falseFirst(a.Provisional, b.Provisional), newest(a, b)) }
	}
	slices.SortFunc(sibs, func(a, b Sibling) int {
		return cmp.Or(falseFirst(a.Erased(), b.Erased()), by(a, b))
	})
}

// first sorts concurrent writes for the Serial policy: confirmed first, then by the hub's commit time, then their own.
func (rd Reader) first(a, b Sibling) int {
	return cmp.Or(
		falseFirst(!rd.Authority.confirmed(a.Dot), !rd.Authority.confirmed(b.Dot)),
		falseFirst(!a.Time.Witnessed, !b.Time.Witnessed), cmp.Compare(a.Time.UntilMS, b.Time.UntilMS),
		cmp.Compare(serialTime(a), serialTime(b)), a.Dot.Compare(b.Dot))
}

// serialTime returns a write's sort key for the Serial policy: its effective time, shifted so that 0 sorts last.
func serialTime(s Sibling) Stamp { return s.Time.At - 1 }

func falseFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	}
	return 1
}

// waits reports whether a person has to review the visible writes.
func (r Reading) waits(p Policy) bool {
	if !r.Conflict {
		return false
	}
	if p == Review || p == Serial || p == State {
		return true
	}
	return p == LWW && slices.ContainsFunc(r.Siblings, func(s Sibling) bool { return s.Time.Suspect })
}
