package replica_test

import (
	"crypto/sha256"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestARemovedPeerIsNotCalledUntilItIsAddedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		net := newNetwork()
		laptop, hub := newStation(t, net, "laptop", identity.RoleLaptop), newStation(t, net, "hub", identity.RoleHub)
		join(laptop, hub)
		start(laptop, hub)
		time.Sleep(time.Minute)
		laptop.r.Remove(hub.node.Claims.Device)
		laptop.r.Remove(hub.node.Claims.Device) // It is no peer by now.
		dials, held := net.count(), hub.holds()
		laptop.save(3)
		laptop.r.Kick()
		time.Sleep(time.Hour)
		if len(laptop.r.Peers()) > 0 || hub.state(laptop).Connected || net.count() != dials || hub.holds() != held {
			t.Errorf("peers %+v, and %d more calls", laptop.r.Peers(), net.count()-dials)
		}
		must(t, laptop.r.Add(laptop.peers[0]))
		time.Sleep(time.Minute)
		same(t, laptop, hub)
		halt(laptop, hub)
	})
}

func TestRecordsOnlyCarriesNoFileInEitherDirection(t *testing.T) {
	for _, recordsOnly := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			net := newNetwork()
			laptop := newStation(t, net, "laptop", identity.RoleLaptop)
			hub := newStation(t, net, "hub", identity.RoleHub)
			join(laptop, hub)
			laptop.peers[0].Terms.RecordsOnly = recordsOnly
			up, down := sha256.Sum256([]byte("a scan")), sha256.Sum256([]byte("an update"))
			laptop.files, hub.files = newShelf("a scan"), newShelf("an update")
			laptop.files.wanted, hub.files.wanted = [][32]byte{down}, [][32]byte{up}
			laptop.save(3)
			start(laptop, hub)
			time.Sleep(time.Hour)
			same(t, laptop, hub)
			if !laptop.received(hub, laptop.node.Log(scope, crdt.ClassRecords), 3) {
				t.Error("the receipt hasn't come")
			}
			halt(laptop, hub)
			sent, fetched := hub.files.held[up] != nil, laptop.files.held[down] != nil
			if sent == recordsOnly || fetched == recordsOnly {
				t.Errorf("with RecordsOnly %v: sent %v, fetched %v", recordsOnly, sent, fetched)
			}
		})
	}
}
