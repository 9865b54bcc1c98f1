package crdt

import "slices"

// Widen extends an erasure order so that erasing doesn't bring superseded values back. It returns all the operations to
// erase, including those in order, sorted. entries are all stored entries of the affected records, under their current
// log names.
//
// An erased assignment still supersedes what it did. An erased set operation does nothing, because its element is no
// longer known, so the writes it superseded must be erased too. missing lists those that haven't arrived: when they do,
// the order must be widened again.
func (a *Authority) Widen(entries []*Entry, order []Dot, held Held) (all []Dot, missing []Pos) {
	type element struct {
		cell cellName
		over []Pos
	}
	elements := map[Dot]element{}
	for _, e := range entries {
		own := *e
		a.Complete(&own)
		for i := range own.Ops {
			op := &own.Ops[i]
			if op.Kind != Set || op.Erased != (Hash{}) {
				continue
			}
			counts, waits := own.judge(i, a.Past(own.Pos(), held))
			elements[own.Dot(i)] = element{cellName{op.Record.ID(), op.Field, string(op.Elem)}, counts}
			for _, claim := range waits {
				if _, ok := held(claim.Over.Log, claim.Over.Seq); !ok && slices.Contains(order, own.Dot(i)) {
					missing = union(missing, []Pos{claim.Over})
				}
			}
		}
	}
	all = slices.Clone(order)
	taken := map[Dot]bool{}
	for i := 0; i < len(all); i++ {
		by, set := elements[all[i]]
		if taken[all[i]] = true; !set {
			continue
		}
		for dot, x := range elements {
			if x.cell == by.cell && Covers(by.over, Pos{dot.Log, dot.Seq}) && !taken[dot] {
				all = append(all, dot)
			}
		}
	}
	slices.SortFunc(all, Dot.Compare)
	return slices.Compact(all), missing
}
