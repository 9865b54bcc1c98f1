package redating

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/testkit"
)

// The cases are the examples in the comment on Reason.
func TestEachRuleJudgesItsExample(t *testing.T) {
	const hour, day, year, hourMS = time.Hour, 24 * time.Hour, 365 * 24 * time.Hour, 3_600_000
	type period = clock.Period
	setback := []period{{Step: -2 * hour, Behind: 2 * hour}}
	for _, c := range []struct {
		name    string
		period  period
		later   []period
		doubted bool
		want    verdict
	}{
		{"an undone setback", period{Behind: 2 * hour, Error: 2 * hour}, nil, false, verdict{Wrong, 2 * hourMS, false}},
		{"a long setback", period{Behind: year}, nil, false, verdict{reason: SetBack}},
		{"a short setback", period{Behind: 2 * hour}, nil, false, verdict{SetBack, 2 * hourMS, true}},
		{"slow before a setback", period{Error: day - 2*hour}, setback, false, verdict{Wrong, 24 * hourMS, true}},
		{"fast only by a setback", period{Error: -2 * hour}, setback, false, verdict{Possible, -2 * hourMS, true}},
		{"slow", period{Error: day}, nil, false, verdict{Wrong, 24 * hourMS, false}},
		{"another setback", period{Behind: year, Error: time.Minute}, nil, false, verdict{reason: SetBack}},
		{"slow at a later start", period{Restart: true}, []period{{Restart: true, Error: 3 * hour}}, false,
			verdict{Possible, 3 * hourMS, true}},
		{"a peer ahead", period{PeerAhead: 2 * hour, Until: testkit.Start},
			[]period{{Restart: true, From: testkit.Start.Add(day)}}, false, verdict{Possible, 2 * hourMS, true}},
		{"an open question", period{}, nil, true, verdict{reason: Doubted}},
		{"within the tolerance", period{Error: clock.Tolerance}, nil, false, verdict{}},
	} {
		if got := judge(c.period, c.later, c.doubted); got != c.want {
			t.Errorf("%s: got %+v, want %+v", c.name, got, c.want)
		}
	}
}
