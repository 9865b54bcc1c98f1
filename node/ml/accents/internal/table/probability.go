package table

import "math"

// stepsPerNat makes the values reach down to one in seven million, with an error of at most 13 %.
const stepsPerNat = 4

// Quantize stores a probability as a table's value.
func Quantize(probability float64) byte {
	return byte(max(0, min(MaxValue, math.Round(-stepsPerNat*math.Log(probability)))))
}

// Probability undoes Quantize.
func Probability(value byte) float64 { return probabilities[value] }

var probabilities = func() (all [MaxValue + 1]float64) {
	for value := range all {
		all[value] = math.Exp(-float64(value) / stepsPerNat)
	}
	return all
}()
