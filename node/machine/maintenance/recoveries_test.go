package maintenance

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestThreeRecoveriesWithinAWeekAreATrouble(t *testing.T) {
	for name, c := range map[string]struct {
		daysAgo []int
		want    bool
	}{
		"none":                      {nil, false},
		"two":                       {[]int{0, 0}, false},
		"three":                     {[]int{6, 3, 0}, true},
		"the first is too old":      {[]int{8, 3, 2}, false},
		"the latest three count":    {[]int{9, 8, 5, 4, 3}, true},
		"the clock was a year fast": {[]int{-365, -365, -365}, false},
		"the clock was a day fast":  {[]int{-1, 0, 0}, true},
	} {
		dir, now := t.TempDir(), testkit.Now()
		for _, days := range c.daysAgo {
			testkit.Check(t, NoteRecovery(dir, now.AddDate(0, 0, -days)))
		}
		if got, err := RecoversOften(dir, now); got != c.want || err != nil {
			t.Errorf("%s: %t, %v; want %t", name, got, err, c.want)
		}
	}
}
