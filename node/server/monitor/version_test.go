package monitor

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestAHalfUpdatedOfficeShowsItsOldestVersion(t *testing.T) {
	for _, older := range []string{"0.0.0-2026123123", "f83b1fc", "v0.9.0", "1.9.0"} {
		for _, versions := range [][]string{{"1.10.0", older}, {older, "1.10.0"}} {
			var o office
			for _, version := range versions {
				var m Machine
				m.Last.Number, m.Last.Version = 1, version
				o.add(&m)
			}
			testkit.Equal(t, "the office's version", o.Version, older)
		}
	}
}
