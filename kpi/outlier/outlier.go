// Package outlier finds typed numbers that look like slips, such as a digit too many or the wrong unit.
//
// It compares ratios, because communes differ in size by a factor and not by an amount.
package outlier

import (
	"math"
	"slices"
)

const (
	leastFactor     = 5  // half of what a digit too many gives
	leastDifference = 20 // small counts differ by any factor by chance
	deviations      = 3
	madToDeviation  = 1.4826 // turns a median absolute deviation into a normal distribution's standard deviation
)

// Usual describes the numbers with which another is compared.
type Usual struct {
	Median float64
	Count  int
	factor float64 // by which a number has to differ from the median
}

// Of describes some numbers. It ignores those that aren't positive, since many communes rightly have none of a thing.
func Of(numbers ...float64) Usual {
	numbers = slices.DeleteFunc(slices.Clone(numbers), func(n float64) bool { return !(n > 0) })
	if len(numbers) == 0 {
		return Usual{}
	}
	middle := median(numbers)
	for i, n := range numbers {
		numbers[i] = math.Abs(math.Log(n / middle))
	}
	return Usual{middle, len(numbers), max(leastFactor, math.Exp(deviations*madToDeviation*median(numbers)))}
}

// Excludes reports whether a number is far from the usual ones.
func (u Usual) Excludes(n float64) bool {
	far := n >= u.Median*u.factor || n <= u.Median/u.factor
	return u.Count > 0 && far && math.Abs(n-u.Median) >= leastDifference
}

// median sorts the numbers, and returns the lower of the middle ones, so that it is one that somebody has typed.
func median(numbers []float64) float64 {
	slices.Sort(numbers)
	return numbers[(len(numbers)-1)/2]
}
