package table

import "math"

// stepsPerNat makes the values reach down to one in seven million, with an error of at most 13 %.
const stepsPerNat = 4

// Quantize stores a probability as a table's value.
func Quantize(chance float64) byte {
	return byte(max(0, min(MaxValue, math.Round(-stepsPerNat*math.Log(chance)))))
}

// Chance undoes Quantize.
func Chance(value byte) float64 { return chances[value] }

var chances = func() (all [MaxValue + 1]float64) {
	for value := range all {
		all[value] = math.Exp(-float64(value) / stepsPerNat)
	}
	return all
}()
