// Package rebound judges whether the units that got a directive improved by more than they would have anyway.
//
// Directives go to the worst units, and those tend to recover by themselves (regression to the mean). So their lead on
// the other units is compared with their own lead in six earlier periods, and a return to that level is no effect.
// Some directives that do nothing still pass, as kpi/DESIGN.md shows. It proves no cause.
package rebound

import (
	"math"
	"slices"

	"github.com/vungxa/vungxa/kpi/internal/yardstick"
)

// Placebos is the number of earlier comparisons that a verdict needs.
const Placebos = 6

// Value returns the figure of a group of units, before or after the day of a comparison. Comparison 0 is the
// directive's, and 1 to [Placebos] are earlier ones of which only the value before is read. A higher value must
// be better, and groups of different sizes must be comparable. ok is false if there is no value.
type Value func(units []string, comparison int, after bool) (value float64, ok bool)

// Verdict is the outcome of [Judge].
type Verdict string

// The verdicts.
const (
	Beyond   Verdict = "beyond"  // the directed units lead the others by clearly more than before and than usual
	Within   Verdict = "within"  // their gain can't be told from the usual recovery
	TooShort Verdict = "short"   // there isn't enough history
	Unknown  Verdict = "unknown" // one of the two groups has no value
)

// Result has gains in the figure's unit. Usual and Most are zero unless the verdict is Beyond or Within.
type Result struct {
	Verdict Verdict
	Gain    float64 // the directed units' change, less that of the others
	Usual   float64 // the gain that brings them back to their usual lead
	Most    float64 // the largest gain that needs no directive to explain it
	Back    bool    // they were worse than usual, and have returned to their level
}

// sigmas is exceeded by chance one time in fifteen. That leaves room for a bias: findings pick units whose past
// happened to be calm.
const sigmas = 1.5

// Judge compares the directed units with their own past, less what has moved the others too. chance is two standard
// errors of the change in the directed units' figure.
func Judge(directed, others []string, chance float64, value Value) Result {
	before, hasBefore := value.lead(directed, others, 0, false)
	after, hasAfter := value.lead(directed, others, 0, true)
	if !hasBefore || !hasAfter {
		return Result{Verdict: Unknown}
	}
	r := Result{Verdict: TooShort, Gain: after - before}
	// The period just before the directive is left out of the level, because the units were chosen by it.
	leads := make([]float64, Placebos)
	for i := range leads {
		var ok bool
		if leads[i], ok = value.lead(directed, others, Placebos-i, false); !ok {
			return r
		}
	}
	// A group's past is its own only if its units kept records then.
	if 10*value.active(directed, Placebos) < 9*value.active(directed, 0) ||
		2*value.active(others, Placebos) < value.active(others, 0) {
		return r
	}
	const roundingError = 1e-9
	noise := chance * chance / 8 // A change has the variance of two periods.
	past := yardstick.Recent(leads, noise)
	margin := past.Margin(sigmas, noise) + roundingError
	// A dip of several periods lowers the recent level. Returning from it to the median is no effect either.
	usual := median(leads)
	r.Verdict, r.Usual = Within, usual-before
	r.Most = max(max(past.Level-before, 0)+margin, r.Usual+sigmas*math.Sqrt(noise)+roundingError, chance)
	if r.Gain > r.Most {
		r.Verdict = Beyond
	} else {
		r.Back = r.Usual > margin && after >= usual-margin && r.Gain > r.Usual/2 && value.returned(directed, margin)
	}
	return r
}

// returned reports whether the units' own figure has risen to within margin of its usual level. Their lead also
// returns when the others fall. The units must have a value in every comparison.
func (value Value) returned(units []string, margin float64) bool {
	past := make([]float64, Placebos)
	for i := range past {
		past[i], _ = value(units, i+1, false)
	}
	before, _ := value(units, 0, false)
	after, _ := value(units, 0, true)
	return after > before && math.Abs(after-median(past)) <= margin
}

func median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

// ShareChance returns two standard errors of the change in a percentage, with some cases in each of the two periods.
func ShareChance(before, after, cases float64) float64 {
	mean := (before + after) / 2
	return 2 * math.Sqrt(2*math.Abs(mean*(100-mean))/cases)
}

// CountChance returns two standard errors of the change in a count.
func CountChance(before, after float64) float64 { return 2 * math.Sqrt(math.Abs(before+after)) }

// lead returns by how much the directed units are better than the others.
func (value Value) lead(directed, others []string, comparison int, after bool) (float64, bool) {
	if len(directed) == 0 || len(others) == 0 {
		return 0, false
	}
	own, hasOwn := value(directed, comparison, after)
	rest, hasRest := value(others, comparison, after)
	return own - rest, hasOwn && hasRest
}

// active counts the units that had a value before a comparison.
func (value Value) active(units []string, comparison int) (n int) {
	for _, unit := range units {
		if _, ok := value([]string{unit}, comparison, false); ok {
			n++
		}
	}
	return n
}
