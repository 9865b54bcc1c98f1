package members

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// silence is a session that has no asides of its own.
type silence struct{ replica.Talk }

func (silence) Next(bool) ([]byte, error) { return nil, nil }

func TestOfficeIsSentEachRosterInThreeSessions(t *testing.T) {
	p := newProvince(t)
	c := p.openClustered()
	sent := func(to *datadir.Self) (n int) {
		for range 5 {
			session := &sessionAsides{Talk: silence{}, cluster: c, peer: to.Claims.Device}
			for range 2 {
				message, err := session.Next(false)
				testkit.Check(t, err)
				if Places(message) != nil {
					n++
				}
			}
		}
		return n
	}
	for serial := range uint64(2) {
		c.adoptRoster(p.roster(serial+1, p.one, p.two))
		if toBox, toMember := sent(p.box), sent(p.two); toBox != 3 || toMember != 0 {
			t.Errorf("roster %d went to the box %d times, and to a member %d times", serial+1, toBox, toMember)
		}
	}
}

func TestOfficeDialsCertifiedMembersAndDropsFormerOnes(t *testing.T) {
	p := newProvince(t)
	p.certify(1, p.one)
	p.box.Config.Peers = []datadir.Peer{{Device: deviceID(p.one), Address: "127.0.0.1:1"}}
	c := p.open(p.box)
	first := replica.Peer{Device: p.one.Claims.Device, PeerKey: p.one.Claims.PeerKey, Address: "127.0.0.1:1"}
	sync := testkit.Replica(t, p.box, c.cfg.Unfiltered, first)
	c.cfg.Replica = func() *replica.Replica { return sync }
	follow := c.OfficePart(func(p datadir.Peer) string { return p.Address }).Loops[0]
	wantPeers := func(when string, want ...string) {
		t.Helper()
		testkit.Check(t, follow.Run(t.Context()))
		config, err := datadir.ReadConfig(c.cfg.Dir)
		testkit.Check(t, err)
		var got []string
		for _, peer := range config.Peers {
			got = append(got, peer.Address)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: node.json has %q, want %q", when, got, want)
		}
	}
	addresses, err := p.roster(1, p.one, p.two, p.three).Word()
	testkit.Check(t, err)

	laptop := p.Certify("Laptop", identity.RoleLaptop, testkit.CommuneScope)
	testkit.Check(t, c.receiveAside(laptop.Claims.Device, addresses))
	if c.holds(t, kindMembers, nameAddresses) || follow.Changed[0]() != nil {
		t.Error("addresses from a laptop are taken")
	}
	testkit.Check(t, c.receiveAside(p.one.Claims.Device, addresses))
	wantPeers("before the group is certified", "127.0.0.1:1")
	p.certify(2, p.one, p.two)
	wantPeers("with a second member", "127.0.0.1:1", "127.0.0.1:2")
	p.certify(3, p.two, p.three)
	wantPeers("after the first has left", "127.0.0.1:2", "127.0.0.1:3")
	if shown := c.VisiblePeers(); len(shown) != 1 || shown[0].Device == p.one.Claims.Device {
		t.Errorf("the province is shown as %+v, want one current member", shown)
	}
}
