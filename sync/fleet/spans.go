package fleet

import (
	"slices"
)

// Span is an inclusive range of heartbeat numbers.
type Span struct {
	_           struct{} `cbor:",toarray"`
	First, Last uint64
}

// Spans lists the numbers of a machine's heartbeats that were received or are known to be lost, as sorted, disjoint
// ranges.
type Spans []Span

// maxSpans bounds the gaps that are remembered: the oldest are given up.
const maxSpans = 64

// Add returns s with a range added, and reports whether any of it is new.
func (s Spans) Add(first, last uint64) (Spans, bool) {
	if slices.ContainsFunc(s, func(x Span) bool { return x.First <= first && last <= x.Last }) {
		return s, false
	}
	all := append(slices.Clone(s), Span{First: first, Last: last})
	slices.SortFunc(all, func(a, b Span) int { return int(int64(a.First) - int64(b.First)) })
	out := all[:1]
	for _, x := range all[1:] {
		if end := &out[len(out)-1]; x.First <= end.Last+1 {
			end.Last = max(end.Last, x.Last)
		} else {
			out = append(out, x)
		}
	}
	if over := len(out) - maxSpans; over > 0 {
		out[over].First = out[0].First
		out = out[over:]
	}
	return out, true
}

// To returns the highest number, or 0 if s is empty.
func (s Spans) To() uint64 {
	if len(s) == 0 {
		return 0
	}
	return s[len(s)-1].Last
}

// Gap returns the lowest range of missing numbers below the highest, or zeros if there is none.
func (s Spans) Gap() (first, last uint64) {
	switch {
	case len(s) == 0:
		return 0, 0
	case s[0].First > 1:
		return 1, s[0].First - 1
	case len(s) > 1:
		return s[0].Last + 1, s[1].First - 1
	}
	return 0, 0
}
