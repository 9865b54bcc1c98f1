package change

import "math"

// The constants of an XmR chart, as NHS England's "Making data count" uses them.
const (
	limitFactor   = 2.66  // mean moving ranges in three standard deviations
	outlierFactor = 3.267 // a moving range of this many times their mean is dropped
	runLength     = 7
)

// xmr returns the centre line of an XmR chart, and the distance from it to either limit.
func xmr(values []float64) (centre, width float64) {
	for _, v := range values {
		centre += v
	}
	meanRange := func(below float64) float64 {
		var sum, n float64
		for i := 1; i < len(values); i++ {
			if r := math.Abs(values[i] - values[i-1]); r < below {
				sum, n = sum+r, n+1
			}
		}
		return sum / max(n, 1)
	}
	return centre / float64(len(values)), limitFactor * meanRange(outlierFactor*meanRange(math.Inf(1)))
}

// side returns +1 for a value above high, -1 for one below low, and otherwise 0. Rounding errors don't count.
func side(v, low, high float64) int {
	const tolerance = 1e-9
	switch {
	case v > high+tolerance:
		return +1
	case v < low-tolerance:
		return -1
	}
	return 0
}

// runs returns the side of the centre on which the last seven values all lie, and the direction in which they all move.
// Each is 0 if there is none.
func runs(values []float64, centre float64) (shift, trend int) {
	if len(values) < runLength {
		return 0, 0
	}
	last := values[len(values)-runLength:]
	for i, v := range last {
		if shift += side(v, centre, centre); i > 0 {
			trend += side(v, last[i-1], last[i-1])
		}
	}
	return shift / runLength, trend / (runLength - 1)
}
