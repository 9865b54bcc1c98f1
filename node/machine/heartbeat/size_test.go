package heartbeat_test

import (
	"strconv"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestFlushStoresAllMachinesOfTheLargestProvince(t *testing.T) {
	const machines = 168 * 12
	v := newValley(t)
	hub, device := v.open(1, identity.RoleHub)
	for i := range machines {
		hub.Touch(crdt.Device{2, byte(i), byte(i >> 8)})
	}
	if err := hub.Flush(); err != nil {
		t.Fatal(err)
	}
	if stored := len(v.reopen(device).Machines()); stored != machines {
		t.Errorf("%d of %d machines are stored", stored, machines)
	}
}

func TestTendForgetsMoreHeartbeatsThanOneTransactionTakes(t *testing.T) {
	v := newValley(t)
	hub, device := v.open(1, identity.RoleHub)
	err := hub.Together(func() (err error) {
		for n := 0; err == nil && n < 2*store.MaxKeys; n++ {
			v.now = v.now.Add(time.Minute)
			_, err = hub.Beat(fleet.Beat{Version: "v1.0." + strconv.Itoa(n)}) // A new version is always reported.
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if held, err := hub.Beats(device); err != nil || len(held) <= store.MaxKeys {
		t.Fatalf("%d heartbeats are held: %v", len(held), err)
	}
	v.now = v.now.Add((fleet.KeepDays + 1) * 24 * time.Hour)
	if err := hub.Tend(); err != nil {
		t.Fatal(err)
	}
	if held, err := hub.Beats(device); err != nil || len(held) > 0 {
		t.Errorf("%d old heartbeats are left: %v", len(held), err)
	}
}
