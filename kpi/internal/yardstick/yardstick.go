// Package yardstick measures how far a unit's figure may lie from its own past without meaning anything.
//
// Findings, named parts and the verdicts on directives all use it, and differ in how sure they have to be. It doesn't
// assume that cases are independent: if delays come in clusters, the past moves more, and the margin grows with it.
package yardstick

import "math"

// Past summarises a unit's values in earlier periods.
type Past struct {
	Level   float64
	Drift   float64 // the variance between periods that sampling noise doesn't explain
	Periods int
}

// Of summarises at least one value. noise is the sampling variance of each.
func Of(values []float64, noise float64) Past {
	p := Past{Periods: len(values)}
	for _, v := range values {
		p.Level += v / float64(p.Periods)
	}
	var squares float64
	for _, v := range values {
		squares += (v - p.Level) * (v - p.Level)
	}
	p.Drift = max(0, squares/p.freedom()-noise)
	return p
}

// Recent is like [Of] for a unit that may have been sliding, as the worst ones often have. Its level is that of the
// last two values, and its drift comes from the steps between values, which a slide hardly enlarges (von Neumann).
func Recent(values []float64, noise float64) Past {
	p := Past{Level: Of(values[len(values)-2:], noise).Level, Periods: len(values)}
	var squares float64
	for i, v := range values[1:] {
		squares += (v - values[i]) * (v - values[i]) / 2
	}
	p.Drift = max(0, squares/p.freedom()-noise)
	return p
}

func (p Past) freedom() float64 { return float64(max(p.Periods-1, 1)) }

// Margin returns the distance from the level that a new value exceeds as rarely as a normal variable exceeds z standard
// deviations. noise is the new value's sampling variance.
func (p Past) Margin(z, noise float64) float64 {
	// The drift is estimated from a few periods, so its threshold is Student's, by the first term of the
	// Cornish-Fisher expansion. The level is an estimate too.
	t := z + (z*z*z+z)/(4*p.freedom())
	return math.Sqrt((z*z*noise + t*t*p.Drift) * (1 + 1/float64(p.Periods)))
}
