package roadmap

import (
	"testing"
	"time"
)

func TestOnlyADirectiveWithAFigureCountsAsMeasured(t *testing.T) {
	for aims, want := range map[string]int{`[{"figure":"f","target":95}]`: 1, "[]": 0, "null": 0} {
		var o observed
		o.now = time.Date(2026, time.December, 1, 0, 0, 0, 0, time.UTC)
		o.countDirective(provinceDirectives, map[string]any{"NgayGiao": "2026-10-01", "MucTieu": aims})
		if o.directives != want {
			t.Errorf("with the aims %s, %d are counted, want %d", aims, o.directives, want)
		}
	}
}
