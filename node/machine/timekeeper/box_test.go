package timekeeper

import (
	"errors"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func boxStartedAt(t *testing.T, system time.Time) (*Service, *[]audit.Act) {
	s, events := startedAt(t, system)
	testkit.Equal(t, "the loops of another machine", len(s.boxLoops()), 0)
	s.Clock = testkit.Must(clock.Open(clock.Config{
		System: func() time.Time { return system }, Uptime: func() time.Duration { return 0 },
	}))
	s.SetSystem = func(to time.Time) error { system = to; return nil }
	return s, events
}

func TestBoxAuditsOnlyALargeStepFromTheProvince(t *testing.T) {
	s, events := boxStartedAt(t, time.Date(2009, 1, 1, 0, 0, 0, 0, time.UTC))
	for _, now := range []time.Time{today, today.Add(time.Minute)} {
		s.Clock.Hear(clock.Peer{Device: "province", IsServer: true, Time: now})
		testkit.Check(t, s.followProvince(t.Context()))
		testkit.Equal(t, "the system's time", s.Clock.System().Unix(), now.Unix())
		testkit.Equal(t, "the events", len(*events), 1)
	}
}

func TestAnAnswerReachesTheBoxsSystemAtOnceOrInTheNextPass(t *testing.T) {
	s, events := boxStartedAt(t, today.AddDate(0, 0, -3))
	testkit.Equal(t, "the system's time", testkit.Must(answer(t, s, schema.Manage, today)).SystemMS, today.UnixMilli())

	working, refusal, later := s.SetSystem, errors.New("refused"), today.Add(time.Hour)
	s.SetSystem = func(time.Time) error { return refusal }
	_, err := answer(t, s, schema.Manage, later)
	testkit.Equal(t, "the failure is reported", errors.Is(err, refusal), true)
	testkit.Equal(t, "the events", len(*events), 2)
	s.SetSystem = working
	testkit.Check(t, s.followProvince(t.Context()))
	testkit.Equal(t, "the system's time", s.Clock.System().Unix(), later.Unix())
}
