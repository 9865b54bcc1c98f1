package kpi

// Figure is the value of one measure. A ratio is Num out of Den; a count is Num, with Den 0.
type Figure struct{ Num, Den int64 }

// Share returns a ratio's value, from 0 to 1. If the denominator is 0, the share is undefined and ok is false.
func (f Figure) Share() (share float64, ok bool) {
	if f.Den == 0 {
		return 0, false
	}
	return float64(f.Num) / float64(f.Den), true
}

// Figures holds all measures for one month, of one scope or of several together.
type Figures struct {
	Month   Month
	AsOf    Instant  // the moment they describe; missing if nothing is known
	Covered int      // number of scopes included
	Lacking int      // number of scopes whose figures are unknown
	Values  []Figure // indexed by Measure; nil when nothing is known
}

// Get returns the value of one measure; ok is false when nothing is known.
func (f Figures) Get(m Measure) (v Figure, ok bool) {
	if f.Values == nil {
		return Figure{}, false
	}
	return f.Values[m], true
}
