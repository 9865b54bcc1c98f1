package table

import "testing"

func TestAProbabilityIsKeptWithinItsError(t *testing.T) {
	for probability := 1.0; probability > 1.0/7e6; probability *= 0.97 {
		if ratio := Probability(Quantize(probability)) / probability; ratio < 1/1.134 || ratio > 1.134 {
			t.Errorf("%g comes back %.3f times as large", probability, ratio)
		}
	}
}

func TestProbabilitiesOutOfRangeTakeTheNearestValue(t *testing.T) {
	for probability, want := range map[float64]byte{0: MaxValue, 1e-30: MaxValue, 2: 0} {
		if got := Quantize(probability); got != want {
			t.Errorf("%g is stored as %d, want %d", probability, got, want)
		}
	}
}
