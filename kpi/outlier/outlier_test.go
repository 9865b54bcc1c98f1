package outlier

import "testing"

func TestOnlyLargeAndUnusualFactorsAreExcluded(t *testing.T) {
	for _, c := range []struct {
		name   string
		usual  []float64
		number float64
		want   bool
	}{
		{"a digit too many", []float64{120}, 1250, true},
		{"a digit too few", []float64{120}, 12, true},
		{"none where there were many", []float64{120}, 0, true},
		{"three times as many", []float64{120}, 360, false},
		{"a small count", []float64{1}, 9, false},
		{"nothing to compare with", []float64{0, 0}, 500, false},
		{"two slips don't hide each other", []float64{90, 100, 110, 1e8, 1e8}, 1e8, true},
		{"communes that differ widely", []float64{3, 20, 100, 600, 4000}, 4000, false},
		{"most have none", []float64{0, 0, 0, 0, 80, 100}, 100, false},
	} {
		if got := Of(c.usual...).Excludes(c.number); got != c.want {
			t.Errorf("%s: got %v", c.name, got)
		}
	}
}
