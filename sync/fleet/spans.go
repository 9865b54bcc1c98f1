package fleet

import (
	"slices"

	"github.com/vungxa/vungxa/internal/order"
)

// Span is a row of numbers, both ends included.
type Span struct {
	_           struct{} `cbor:",toarray"`
	First, Last uint64
}

// Spans are the numbers of the beats that are held of a machine, or known to be gone, in
// order and apart from each other.
type Spans []Span

// maxSpans bounds the gaps that are remembered: the oldest are given up.
const maxSpans = 64

// Add notes a span. It says whether any of it is new.
func (s Spans) Add(first, last uint64) (Spans, bool) {
	if slices.ContainsFunc(s, func(x Span) bool { return x.First <= first && last <= x.Last }) {
		return s, false
	}
	all := append(slices.Clone(s), Span{First: first, Last: last})
	order.Sort(all, func(a, b Span) int { return int(int64(a.First) - int64(b.First)) })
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

// To is the highest number; 0: there is none.
func (s Spans) To() uint64 {
	if len(s) == 0 {
		return 0
	}
	return s[len(s)-1].Last
}

// Gap is the lowest numbers that are missing below the highest; zeros: none is.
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
