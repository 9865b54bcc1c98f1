package clock_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
)

func newServer(t *testing.T) *clocktest.Machine {
	m := clocktest.New(t, today)
	m.AsServer()
	return m
}

func TestServerAsksIfMostOfficesAndAtLeastThreeDisagree(t *testing.T) {
	// A letter is a machine of that office, and S another server.
	for name, c := range map[string]struct {
		differing, agreeing string
		by                  time.Duration
		doubt               clock.Reason
	}{
		"two offices":                   {"ab", "", day, ""},
		"three offices":                 {"abc", "", day, clock.DiffersFromPeer},
		"three of five":                 {"abc", "de", -day, clock.DiffersFromPeer},
		"three of six":                  {"abc", "def", day, ""},
		"many machines of one office":   {"aaaaa", "b", day, ""},
		"against one large office":      {"abc", "ddddd", day, clock.DiffersFromPeer},
		"one wrong PC in each office":   {"abc", "abc", day, ""},
		"servers with the same error":   {"abc", "SSS", day, clock.DiffersFromPeer},
		"another server":                {"S", "", day, clock.DiffersFromPeer},
		"enough for them to be blamed":  {"abc", "", 14*time.Minute + time.Second, clock.DiffersFromPeer},
		"too little for anybody's harm": {"abc", "", 10 * time.Minute, ""},
	} {
		t.Run(name, func(t *testing.T) {
			m := newServer(t)
			for i, office := range strings.Split(c.differing+c.agreeing, "") {
				peer := clock.Peer{Device: strconv.Itoa(i), Office: office, IsServer: office == "S", Time: today}
				if i < len(c.differing) {
					peer.Time = today.Add(c.by)
				}
				m.Hear(peer)
			}
			want(t, m, today, c.doubt)
		})
	}
}

func TestOfficesQuestionAServersMistypedYear(t *testing.T) {
	m := newServer(t)
	hearOffices(m, 4, today)
	for _, mistake := range []time.Time{today.Add(year), today.Add(2 * year)} {
		if err := m.Set(mistake); err != nil {
			t.Fatal(err)
		}
		want(t, m, mistake, clock.DiffersFromPeer)
	}
	if s := m.Status(); s.Offices != 4 || !s.Peer.Time.Equal(today) {
		t.Errorf("the question names %d offices, and offers %v", s.Offices, s.Peer.Time)
	}
	answer(t, m, today)
}

func TestServerThatIsConfirmedAgainstItsOfficesAsksNoMore(t *testing.T) {
	const ahead = 20 * time.Minute
	m := newServer(t)
	hearOffices(m, 3, today.Add(ahead))
	answer(t, m, today)
	m.Reboot(tomorrow)
	m.AsServer()
	hearOffices(m, 3, tomorrow.Add(ahead))
	want(t, m, tomorrow, "")
}
