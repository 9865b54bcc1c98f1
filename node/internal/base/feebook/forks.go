package feebook

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// When a machine's history loses a fork, it saves those entries again in another log. A colleague's correction still
// names the former position, so in the record it stands beside the payment that it corrects. But it does show that she
// replaced a value of that machine, and so took no second payment.

// withPresumed returns a field's writes, each with the saves that its unconfirmed positions are taken to mean.
func withPresumed(writes []Write) []Write {
	writes = slices.Clone(writes)
	slices.SortFunc(writes, func(a, b Write) int { return cmp.Or(cmp.Compare(a.Stamp, b.Stamp), a.Dot.Compare(b.Dot)) })
	for i, w := range writes {
		for _, claim := range w.Unconfirmed {
			savedAgain := func(at crdt.Pos) bool {
				return at.Log.Device == claim.Log.Device && at.Log.Class == claim.Log.Class && at.Log != claim.Log
			}
			at, found := lastBefore(writes, w, savedAgain)
			if !found { // The value is from before the fork, and only another field of her save named the losing side.
				at, found = lastBefore(writes, w, func(at crdt.Pos) bool { return at == claim })
			}
			if found {
				writes[i].presumed = append(writes[i].presumed, at)
			}
		}
	}
	return writes
}

// lastBefore returns the last fitting save among those that seem concurrent with w and have an earlier stamp. If none
// is earlier, then a clock was wrong, and it returns the first. The writes are sorted by their stamps.
func lastBefore(writes []Write, w Write, fits func(crdt.Pos) bool) (at crdt.Pos, found bool) {
	for _, old := range writes {
		isConcurrent := old.Dot.Log != w.Dot.Log && !old.replaces(w) && !w.replaces(old)
		if isConcurrent && fits(old.Pos()) && (!found || old.Stamp < w.Stamp) {
			at, found = old.Pos(), true
		}
	}
	return at, found
}

// overrules reports whether w is only presumed to replace a different value, which the record still holds.
func (w Write) overrules(old Write) bool {
	differs := w.number() != old.number() || w.text() != old.text()
	return differs && old.Rank > 0 && slices.Contains(w.presumed, old.Pos())
}
