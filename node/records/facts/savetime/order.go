package savetime

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
)

// Horizon returns the latest time, in Unix milliseconds, that a save can credibly have. Clocks may differ by an hour
// before one is doubted.
func Horizon(nowMS int64) int64 { return nowMS + time.Hour.Milliseconds() }

// Last returns the write that was made last, or the zero Write if there is none. Versions decide wherever they can.
// Only writes that didn't know of each other go by their times, and a time beyond the horizon then counts as oldest.
func Last(writes iter.Seq[crdt.Write], horizonMS int64) (last crdt.Write) {
	heads := make([]crdt.Write, 0, 2) // the last write of each log
	for w := range writes {
		if i := slices.IndexFunc(heads, func(h crdt.Write) bool { return h.Dot.Log == w.Dot.Log }); i < 0 {
			heads = append(heads, w)
		} else if w.Dot.Seq > heads[i].Dot.Seq {
			heads[i] = w
		}
	}
	if len(heads) == 0 {
		return last
	}
	rank := func(head crdt.Write) int64 {
		for w := range writes {
			if w.Dot.Log != head.Dot.Log && follows(w, head) {
				return -2
			}
		}
		if ms := OfWrite(head).MS; ms <= horizonMS {
			return ms
		}
		return -1
	}
	return slices.MaxFunc(heads, func(a, b crdt.Write) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.Stamp, b.Stamp), a.Dot.Compare(b.Dot))
	})
}

// follows reports whether w is known to have been made after a write of another log. One store's stamps only grow.
func follows(w, earlier crdt.Write) bool {
	a, b := w.Dot.Log, earlier.Dot.Log
	sameStore := a.Device == b.Device && a.Incarnation == b.Incarnation
	return sameStore && w.Stamp > earlier.Stamp || crdt.Covers(w.Over, earlier.Pos())
}
