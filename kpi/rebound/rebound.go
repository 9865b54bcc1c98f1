// Package rebound judges whether the units that got a directive improved by more than they would have anyway.
//
// Directives go to the worst units, and those tend to recover by themselves (regression to the mean). So their gain on
// the other units is compared with that of placebos: the units that held the same ranks in each of six earlier periods.
// A directive that does nothing still beats all six up to one time in seven. It proves no cause.
package rebound

import (
	"cmp"
	"math"
	"slices"
)

// Placebos is the number of earlier comparisons that a verdict needs.
const Placebos = 6

// Value returns the figure of a group of units, before or after the day of a comparison. Comparison 0 is the
// directive's, and 1 to [Placebos] are earlier ones of the same shape that end before it was issued. A higher value must
// be better, and groups of different sizes must be comparable. ok is false if there is no value.
type Value func(units []string, comparison int, after bool) (value float64, ok bool)

// Verdict is the outcome of [Judge].
type Verdict string

// The verdicts.
const (
	Beyond   Verdict = "beyond"  // the directed units gained on the others by more than chance and every placebo
	Within   Verdict = "within"  // their gain can't be told from the usual recovery
	TooShort Verdict = "short"   // there isn't enough history
	Unknown  Verdict = "unknown" // one of the two groups has no value
)

// Result has gains in the figure's unit. Usual and Most are zero unless the verdict is Beyond or Within.
type Result struct {
	Verdict Verdict
	Gain    float64 // the directed units' change, less that of the others
	Usual   float64 // the placebos' mean gain
	Most    float64 // their largest
}

// Judge compares the gain of the directed units with those of the placebos. The gain also has to exceed chance, which
// is how far the directed units' figure moves by sampling noise alone.
func Judge(directed, others []string, chance float64, value Value) Result {
	gain, ok := value.gain(directed, others, 0)
	if !ok {
		return Result{Verdict: Unknown}
	}
	all := slices.Concat(directed, others)
	ranked := value.rank(all, 0)
	result := Result{Verdict: Within, Gain: gain, Most: math.Inf(-1)}
	for comparison := 1; comparison <= Placebos; comparison++ {
		earlier := value.rank(all, comparison)
		chosen, rest := sameRanks(ranked, directed, earlier)
		placebo, ok := value.gain(chosen, rest, comparison)
		if !ok || 2*len(earlier) < len(ranked) {
			return Result{Verdict: TooShort, Gain: gain}
		}
		result.Usual, result.Most = result.Usual+placebo/Placebos, max(result.Most, placebo)
	}
	const roundingError = 1e-9
	if gain > max(result.Most, chance)+roundingError {
		result.Verdict = Beyond
	}
	return result
}

// ShareChance returns two standard errors of the change in a percentage, with some cases in each of the two periods.
func ShareChance(before, after, cases float64) float64 {
	mean := (before + after) / 2
	return 2 * math.Sqrt(2*math.Abs(mean*(100-mean))/cases)
}

// CountChance returns two standard errors of the change in a count.
func CountChance(before, after float64) float64 { return 2 * math.Sqrt(math.Abs(before+after)) }

func (value Value) gain(chosen, rest []string, comparison int) (float64, bool) {
	var changes [2]float64
	for i, group := range [][]string{chosen, rest} {
		if len(group) == 0 {
			return 0, false
		}
		before, hasBefore := value(group, comparison, false)
		after, hasAfter := value(group, comparison, true)
		if !hasBefore || !hasAfter {
			return 0, false
		}
		changes[i] = after - before
	}
	return changes[0] - changes[1], true
}

// rank returns the units that had a value before a comparison, the worst first.
func (value Value) rank(units []string, comparison int) (ranked []string) {
	before := map[string]float64{}
	for _, unit := range units {
		if v, ok := value([]string{unit}, comparison, false); ok {
			before[unit], ranked = v, append(ranked, unit)
		}
	}
	slices.SortFunc(ranked, func(a, b string) int {
		return cmp.Or(cmp.Compare(before[a], before[b]), cmp.Compare(a, b))
	})
	return ranked
}

// sameRanks splits an earlier ranking at the places that the directed units have in the present one. The places are
// scaled if the two have different lengths.
func sameRanks(present, directed, earlier []string) (chosen, rest []string) {
	places := map[int]bool{}
	for place, unit := range present {
		if slices.Contains(directed, unit) {
			places[place*len(earlier)/len(present)] = true
		}
	}
	for place, unit := range earlier {
		if places[place] {
			chosen = append(chosen, unit)
		} else {
			rest = append(rest, unit)
		}
	}
	return chosen, rest
}
