package heartbeat_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

func TestHeartbeatTellsOfUnsentSavesAndTheBackupsAge(t *testing.T) {
	self := testkit.NewAuthority(t).Certify("Box", identity.RoleBox, "c/03646")
	e := testkit.EngineOf(t, self)
	_, err := e.Save(t.Context(), engine.Save{Officer: "lan", Class: crdt.ClassRecords, Changes: []engine.Change{
		{Collection: "petitions", Values: map[string]any{"NoiDung": "Đường hỏng"}},
	}})
	testkit.Check(t, err)
	var peers []replica.State
	sender := heartbeat.New(heartbeat.Config{
		Env: part.Env{
			Unfiltered: e.Engine,
			Now:        func() time.Time { return testkit.Now().Add(90*time.Minute + time.Second) },
		},
		Device: self.Claims.Device, Version: "1.2.0", Dir: t.TempDir(), Store: e.Store,
		LastBackup:   func() (time.Time, bool) { return testkit.Now().AddDate(0, 0, -3), true },
		Peers:        func() []replica.State { return peers },
		BacksUpDaily: func() (bool, error) { return true, nil },
	})

	beat, err := sender.Measure()
	testkit.Check(t, err)
	if beat.Unsent != 1 || beat.OldestMin != 90 || beat.Single != 1 || beat.BackupDay != 4 || beat.Version != "1.2.0" {
		t.Errorf("the heartbeat is %+v", beat)
	}
	testkit.Equal(t, "daily backups, damage and generation",
		[]uint64{beat.DailyBackup, beat.Damaged, beat.Generation}, []uint64{1, 0, fleet.Generation})

	// While a peer refuses a log, the province may count other saves, so the heartbeat promises no bounds.
	peers = []replica.State{{Held: map[crdt.LogID]reconcile.Held{{}: {Code: reconcile.Seal}}}}
	beat, err = sender.Measure()
	testkit.Check(t, err)
	if beat.Refused != 1 || beat.Single != 0 {
		t.Errorf("with a refused log the heartbeat is %+v", beat)
	}
}
