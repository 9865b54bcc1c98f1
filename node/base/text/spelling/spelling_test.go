package spelling

import (
	"strings"
	"testing"
)

func TestOnlyTypedAccentsCount(t *testing.T) {
	for _, c := range []struct {
		typed, meant string
		want         bool
	}{
		{"ho so", "hồ sơ", true},
		{"hồ so", "hồ sơ", true},
		{"hộ số", "hồ sơ", false},
		{"sơ", "so", false},
		{"số hoá", "số hóa", true},
		{"ĐẤT", "đất", true},
		{"đo", "do", false},
		{"tre\u0302\u0303", "trễ", true},
		{"hồ", "hồ sơ", false},
	} {
		if got := Fits(strings.Fields(c.typed), strings.Fields(c.meant)); got != c.want {
			t.Errorf("%q for %q: got %v; want %v", c.typed, c.meant, got, c.want)
		}
	}
}
