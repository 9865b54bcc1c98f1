package online

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

type (
	link  = ProvinceLink
	peers = []replica.State
)

var roles = []identity.Role{identity.RoleHub, identity.RoleBox, identity.RoleLaptop}

const server, main, pc = 0, 1, 2

func peer(role byte, isConnected bool, lastMS int64) replica.State {
	return replica.State{Peer: replica.Peer{Device: crdt.Device{role}}, Connected: isConnected, LastContactMS: &lastMS}
}

type machine struct {
	Watch
	peers             peers
	elapsed           time.Duration
	unsent, announced int
}

func newMachine(all peers, ofMain *link) *machine {
	m := &machine{peers: all}
	m.Peers, m.OfMain = func() peers { return m.peers }, func() *link { return ofMain }
	m.RoleOf = func(device crdt.Device) (identity.Role, bool) { return roles[device[0]], true }
	m.Unsent = func() (int, *int64, error) { return m.unsent, nil, nil }
	m.Elapsed, m.Announce = func() time.Duration { return m.elapsed }, func() { m.announced++ }
	return m
}

func (m *machine) expectAfter(t *testing.T, seconds int, want string) {
	t.Helper()
	m.elapsed += time.Duration(seconds) * time.Second
	testkit.Check(t, m.follow(t.Context()))
	testkit.Equal(t, "the state", m.Link().State, want)
}

func TestOnlyAWayToTheProvinceCounts(t *testing.T) {
	up, withMain := link{State: connected}, peers{peer(main, true, 9)}
	downSince := func(ms int64) link { return link{State: down, SinceMS: ms} }
	for name, c := range map[string]struct {
		peers  peers
		ofMain *link
		want   link
	}{
		"only a colleague is connected": {peers{peer(server, false, 5), peer(pc, true, 9)}, nil, downSince(5)},
		"one of the servers is":         {peers{peer(server, true, 9), peer(server, false, 5)}, nil, up},
		"the main machine is online":    {withMain, &up, up},
		"it is offline":                 {withMain, new(downSince(5)), downSince(5)},
		"it gets no answer":             {withMain, &link{State: unanswered}, link{State: unanswered}},
		"it runs the last release":      {withMain, nil, link{State: unknown}},
		"it runs a later one":           {withMain, &link{State: "by satellite"}, link{State: unknown}},
		"it was online, and has gone":   {peers{peer(main, false, 7)}, &up, downSince(7)},
		"the PC calls in its place":     {peers{peer(main, false, 7), peer(server, true, 9)}, new(downSince(5)), up},
	} {
		testkit.Equal(t, name, *newMachine(c.peers, c.ofMain).Link(), c.want)
	}
}

func TestOnlineEndsWhenASaveGoesUnansweredAndReturnsWithTheReceipt(t *testing.T) {
	for _, first := range []byte{server, main} {
		m := newMachine(peers{peer(first, true, 1)}, &link{State: connected})
		m.expectAfter(t, 0, connected)
		testkit.Equal(t, "an idle machine's timer", m.next(), time.Duration(0))
		m.unsent = 1
		m.expectAfter(t, 3600, connected)
		m.unsent = 2
		m.expectAfter(t, 19, connected)
		m.expectAfter(t, 1, unanswered)
		m.expectAfter(t, 60, unanswered)
		testkit.Equal(t, "a waiting machine's timer", m.next(), 5*time.Second)
		m.unsent = 0
		m.expectAfter(t, 1, connected)
		testkit.Equal(t, "announcements", m.announced, 2)
	}
}

func TestALongBacklogStaysOnlineWhileTheProvinceAnswers(t *testing.T) {
	m := newMachine(nil, nil)
	m.unsent = 5000
	for i := range int64(20) {
		m.peers = peers{peer(server, true, i)}
		m.expectAfter(t, 15, connected)
	}
	m.peers = append(m.peers, peer(pc, true, 99))
	m.expectAfter(t, 20, unanswered)
}

func TestARefusedSaveHasBeenAnswered(t *testing.T) {
	m := newMachine(peers{peer(server, true, 1)}, nil)
	m.unsent, m.peers[0].Held = 1, map[crdt.LogID]reconcile.Held{{}: {}}
	m.expectAfter(t, 0, connected)
	m.expectAfter(t, 60, connected)

	behind := newMachine(peers{peer(main, true, 1)}, m.Link())
	behind.unsent = 1
	behind.expectAfter(t, 0, connected)
	behind.expectAfter(t, 60, connected)
}
