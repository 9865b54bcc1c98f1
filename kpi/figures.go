package kpi

import "fmt"

// Figure is the value of one measure. A ratio is Num out of Den; a count is Num, with Den 0.
type Figure struct{ Num, Den int64 }

// Share returns a ratio's value, from 0 to 1. If the denominator is 0, the share is undefined and ok is false.
func (f Figure) Share() (share float64, ok bool) {
	if f.Den == 0 {
		return 0, false
	}
	return float64(f.Num) / float64(f.Den), true
}

func (f Figure) plus(g Figure) Figure { return Figure{f.Num + g.Num, f.Den + g.Den} }

// Figures holds all measures for one month, of one group or of several merged.
type Figures struct {
	Month   Month
	AsOf    Instant  // the moment they describe, the earliest if merged; missing if nothing is known
	Covered int      // number of groups included
	Lacking int      // number of groups whose figures are unknown
	Values  []Figure // indexed by Measure; nil when nothing is known
}

// Get returns the value of one measure; ok is false when nothing is known.
func (f Figures) Get(m Measure) (v Figure, ok bool) {
	if f.Values == nil {
		return Figure{}, false
	}
	return f.Values[m], true
}

// Merge adds up the figures of several groups for one month. For ratios it adds numerators and denominators, rather
// than averaging shares. A part with unknown figures is counted in Lacking, not as 0. Merge fails if a part is for
// another month or has another set of measures.
//
// Order and nesting don't matter, so communes may be merged into provinces and those into the country.
func Merge(month Month, parts ...Figures) (Figures, error) {
	sum := Figures{Month: month}
	for i, p := range parts {
		if err := sum.add(p); err != nil {
			return Figures{}, fmt.Errorf("kpi: merging part %d of %d: %w", i+1, len(parts), err)
		}
	}
	return sum, nil
}

func (f *Figures) add(p Figures) error {
	if p.Month != f.Month {
		return fmt.Errorf("it is of %v, not of %v: ask for figures of one month", p.Month, f.Month)
	}
	if p.Values != nil && len(p.Values) != int(measures) {
		return fmt.Errorf("it has %d measures where %d are defined: it comes from another version", len(p.Values), measures)
	}
	f.Covered += p.Covered
	f.Lacking += p.Lacking
	if p.Values == nil {
		return nil
	}
	if f.Values == nil {
		f.Values = make([]Figure, measures)
	}
	for m, v := range p.Values {
		f.Values[m] = f.Values[m].plus(v)
	}
	f.AsOf = earliest(f.AsOf, p.AsOf)
	return nil
}

func earliest(a, b Instant) Instant {
	if a.orNever() <= b.orNever() {
		return a
	}
	return b
}
