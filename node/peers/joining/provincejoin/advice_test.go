package provincejoin

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/places/level"
)

func TestOnlyAnOfficeIsAdvisedToJoinByUSBDrive(t *testing.T) {
	for above, want := range map[level.Level]int{level.Province: 2, level.Centre: 0} {
		text := textUnreachable(above, "a.example", nil)
		if both := text.VI + text.EN; strings.Count(both, "USB") != want || strings.ContainsAny(both, "%{") {
			t.Errorf("it says %s", both)
		}
	}
}
