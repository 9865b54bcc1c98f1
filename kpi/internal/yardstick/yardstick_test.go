package yardstick

import (
	"math"
	"testing"
)

// The values have the mean 5 and the variance 32/7. By the tables, Student's t for 90 % and 7 degrees is 1.415.
func TestMarginIsThePredictionInterval(t *testing.T) {
	const z = 1.2816
	values := []float64{2, 4, 4, 4, 5, 5, 7, 9}
	for noise, want := range map[float64]float64{0: 1.415 * math.Sqrt(32.0/7*9/8), 8: z * 3} {
		p := Of(values, noise)
		if got := p.Margin(z, noise); p.Level != 5 || math.Abs(got/want-1) > 0.01 {
			t.Errorf("with noise %v: %v ± %v, want 5 ± %v", noise, p.Level, got, want)
		}
	}
}

func TestRecentFollowsASlide(t *testing.T) {
	if got, want := Recent([]float64{10, 8, 6, 4, 2}, 0.5), (Past{3, 1.5, 5}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
