package table

import "testing"

func TestAProbabilityIsKeptWithinItsError(t *testing.T) {
	for chance := 1.0; chance > 1.0/7e6; chance *= 0.97 {
		if ratio := Chance(Quantize(chance)) / chance; ratio < 1/1.134 || ratio > 1.134 {
			t.Errorf("%g comes back %.3f times as large", chance, ratio)
		}
	}
}

func TestProbabilitiesOutOfRangeTakeTheNearestValue(t *testing.T) {
	for chance, want := range map[float64]byte{0: MaxValue, 1e-30: MaxValue, 2: 0} {
		if got := Quantize(chance); got != want {
			t.Errorf("%g is stored as %d, want %d", chance, got, want)
		}
	}
}
