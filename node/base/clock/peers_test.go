package clock_test

import (
	"strconv"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
)

func hearOffices(m *clocktest.Machine, n int, now time.Time) {
	for i := range n {
		m.Hear(clock.Peer{Device: strconv.Itoa(i), Office: strconv.Itoa(i), Time: now})
	}
}

// Each announcement writes the clock's file, and wakes every sync session and page.
func TestServerInDoubtAnnouncesOnlyItsEnd(t *testing.T) {
	m := clocktest.New(t, today)
	m.AsServer()
	hearOffices(m, 3, tomorrow)
	changed := m.Changed()
	hearOffices(m, 100, tomorrow)
	want(t, m, today, clock.DiffersFromPeer)
	if m.Changed() != changed {
		t.Error("a further office's time is announced")
	}
	hearOffices(m, 100, today)
	want(t, m, today, "")
	if m.Changed() == changed {
		t.Error("the end of the doubt isn't announced")
	}
}

// The engine asks for each record and each value that it shows.
func BenchmarkDoubtedWithAThousandPeers(b *testing.B) {
	m := clocktest.New(b, today)
	m.AsServer()
	hearOffices(m, 1000, today)
	for b.Loop() {
		m.Doubted()
	}
}
