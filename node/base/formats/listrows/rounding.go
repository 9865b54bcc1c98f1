package listrows

import "math"

// The range of the powers of ten to which amounts are taken to be rounded.
const coarsestStep, finestStep = 1000, 1e-4

// stepOf returns the largest of those powers of which a number is a multiple.
func stepOf(n float64) float64 {
	step := float64(coarsestStep)
	for step > 2*finestStep && math.Abs(math.Remainder(n, step)) > finestStep/100 {
		step /= 10
	}
	return step
}

// roundsTo reports whether a total is a column's sum, once the total or each entry may have been rounded. Small whole
// numbers are exact, as counts are, and no difference passes that a whole entry could make.
func (c columnTally) roundsTo(total, sum float64) bool {
	if agrees(total, sum) {
		return true
	}
	difference := math.Abs(total - sum)
	isSlight := c.smallest >= unlikelyByChance && difference <= c.smallest/1000
	if difference > c.smallest/2 || c.step >= 1 && !isSlight {
		return false
	}
	ofTotal := stepOf(total)
	if !isSlight {
		ofTotal = min(ofTotal, 1)
	}
	if c.step == coarsestStep && ofTotal == coarsestStep && stepOf(total/coarsestStep) < 10 {
		return false // Thousands are usually exact, unless they divide a round amount.
	}
	return difference < max(float64(c.numbers)*c.step, ofTotal)/2+finestStep/100
}
