package order

import (
	"cmp"
	"slices"
	"testing"
)

func TestSortingAgreesWithTheStandardLibrary(t *testing.T) {
	byLastDigit := func(a, b int) int { return cmp.Compare(a%10, b%10) }
	for _, length := range []int{0, 1, 2, 11, 500} {
		items := make([]int, length)
		for i := range items {
			items[i] = (i + 1) * 7919 % 1009
		}

		stable := slices.Clone(items)
		Stable(stable, byLastDigit)
		if want := slices.SortedStableFunc(slices.Values(items), byLastDigit); !slices.Equal(stable, want) {
			t.Errorf("Stable of %d items = %v, want %v", length, stable, want)
		}

		sorted := Sorted(slices.Values(items), cmp.Compare[int])
		if want := slices.Sorted(slices.Values(items)); !slices.Equal(sorted, want) {
			t.Errorf("Sorted of %d items = %v, want %v", length, sorted, want)
		}
	}
}
