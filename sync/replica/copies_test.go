package replica

import (
	"testing"
	"time"
)

func TestCountersShowACopyButNoRestore(t *testing.T) {
	for name, c := range map[string]struct {
		counters []uint64
		apart    time.Duration
		copied   bool
	}{
		"moved":                    {[]uint64{7, 8, 9, 12, 13}, time.Second, false},
		"restored":                 {[]uint64{90, 5, 6, 7, 8, 9, 10}, time.Second, false},
		"one backup, many times":   {[]uint64{90, 5, 6, 5, 6, 5, 5, 5}, time.Second, false},
		"older and older backups":  {[]uint64{90, 80, 70, 60, 50}, time.Second, false},
		"restored every other day": {[]uint64{7, 7, 8, 8, 9, 9}, 24 * time.Hour, false},
		"a fresh copy":             {[]uint64{7, 7, 8, 8, 9, 9}, time.Second, true},
		"an old copy":              {[]uint64{90, 5, 91, 6, 7, 92, 8}, time.Minute, true},
	} {
		var w counterWatch
		now, copied := time.Unix(1_800_000_000, 0), false
		for _, counter := range c.counters {
			now = now.Add(c.apart)
			copied = w.showsCopy(counter, now) || copied
		}
		if copied != c.copied {
			t.Errorf("%s: a copy was seen: %t", name, copied)
		}
	}
}
