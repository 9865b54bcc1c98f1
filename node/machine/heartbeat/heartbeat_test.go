package heartbeat_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

func TestSendNowAnnouncesABackupWithinTheHour(t *testing.T) {
	self := testkit.NewAuthority(t).Certify("Box", identity.RoleBox, "c/03646")
	e := testkit.EngineOf(t, self)
	keeper := testkit.Must(heartbeat.Open(heartbeat.KeeperConfig{
		Own: self.Claims.Device, Store: e.Store, Claims: self.Directory.ByDevice,
		Now: testkit.Now, Log: testkit.Log,
	}))
	hasBackup, announced := false, 0
	sender := heartbeat.New(heartbeat.Config{
		Env: part.Env{Unfiltered: e.Engine, Now: testkit.Now}, Device: self.Claims.Device, Dir: t.TempDir(),
		Store: e.Store, Keeper: keeper,
		LastBackup: func() (time.Time, bool) { return testkit.Now(), hasBackup },
		Peers:      func() []replica.State { return nil },
		Announce:   func() { announced++ },
	})
	send := sender.OfficePart().Loops[0]
	testkit.Check(t, send.Run(t.Context()))
	testkit.Equal(t, "passes that are due", len(send.Wake), 0)

	hasBackup = true
	sender.SendNow()
	testkit.Equal(t, "passes that are due after SendNow", len(send.Wake), 1)
	testkit.Check(t, send.Run(t.Context()))
	testkit.Equal(t, "heartbeats announced", announced, 2)
}

func TestADamagedMachineRepeatsWhatItCannotMeasure(t *testing.T) {
	self := testkit.NewAuthority(t).Certify("Box", identity.RoleBox, "c/03646")
	e := testkit.EngineOf(t, self)
	testkit.Must(e.Save(t.Context(), engine.Save{Officer: "lan", Class: crdt.ClassRecords, Changes: []engine.Change{
		{Collection: "petitions", Values: map[string]any{"NoiDung": "Đường hỏng"}},
	}}))
	var unreadable error
	startAndSend := func() []uint64 {
		keeper := testkit.Must(heartbeat.Open(heartbeat.KeeperConfig{
			Own: self.Claims.Device, Store: e.Store, Claims: self.Directory.ByDevice,
			Now: testkit.Now, Log: testkit.Log,
		}))
		sender := heartbeat.New(heartbeat.Config{
			Env: part.Env{Unfiltered: e.Engine, Now: testkit.Now}, Device: self.Claims.Device, Dir: t.TempDir(),
			Store: e.Store, Keeper: keeper,
			LastBackup: func() (time.Time, bool) { return time.Time{}, false },
			Peers:      func() []replica.State { return nil },
			LostFiles:  func() (int, error) { return 2, unreadable },
			Announce:   func() {},
		})
		testkit.Check(t, sender.OfficePart().Loops[0].Run(t.Context()))
		beat := keeper.Last()
		return []uint64{beat.Saves, beat.Unsent, beat.LostFiles, beat.Single, min(1, beat.Damaged)}
	}
	const what = "saves, unsent saves, lost files, the promise of single records, and damage"
	testkit.Equal(t, what, startAndSend(), []uint64{1, 1, 2, 1, 0})

	for id := range testkit.Must(e.Heads("c/03646")) {
		testkit.Check(t, e.Store.Update(func(tx *store.Tx) error {
			return tx.PutEntry(testkit.Must(tx.Log(id)), 1, store.Stored{})
		}))
	}
	testkit.Must(e.Store.Scrub(t.Context(), nil))
	unreadable = errors.New("the list of lost files is damaged")
	testkit.Equal(t, what, startAndSend(), []uint64{1, 1, 2, 0, 1})
}

func TestOnlyAChangeOfTroublesSendsAHeartbeat(t *testing.T) {
	self := testkit.NewAuthority(t).Certify("Box", identity.RoleBox, "c/03646")
	e := testkit.EngineOf(t, self)
	keeper := testkit.Must(heartbeat.Open(heartbeat.KeeperConfig{
		Own: self.Claims.Device, Store: e.Store, Claims: self.Directory.ByDevice, Now: testkit.Now, Log: testkit.Log,
	}))
	var found trouble.Set
	var sent []uint64
	loops := heartbeat.New(heartbeat.Config{
		Env: part.Env{Unfiltered: e.Engine, Now: testkit.Now}, Dir: t.TempDir(), Store: e.Store, Keeper: keeper,
		LastBackup: func() (time.Time, bool) { return time.Time{}, false },
		Peers:      func() []replica.State { return nil },
		Troubles:   func(context.Context) trouble.Set { return found },
		Announce:   func() { sent = append(sent, keeper.Last().Codes) },
	}).OfficePart().Loops
	send, look := loops[0], loops[1]
	for _, found = range []trouble.Set{0, 0, 2, 2, 2, 0, 0} {
		testkit.Check(t, look.Run(t.Context()))
		if len(send.Wake) > 0 {
			<-send.Wake
			testkit.Check(t, send.Run(t.Context()))
		}
	}
	testkit.Equal(t, "the heartbeats' codes", sent, "[2 0]")
}

func TestHeartbeatsCarryReadinessApartFromTroubles(t *testing.T) {
	self := testkit.NewAuthority(t).Certify("Box", identity.RoleBox, "c/03646")
	e := testkit.EngineOf(t, self)
	keeper := testkit.Must(heartbeat.Open(heartbeat.KeeperConfig{
		Own: self.Claims.Device, Store: e.Store, Claims: self.Directory.ByDevice, Now: testkit.Now, Log: testkit.Log,
	}))
	var ready bool
	var unreadable error
	var open trouble.Items
	var sent [][3]uint64
	sender := heartbeat.New(heartbeat.Config{
		Env: part.Env{Unfiltered: e.Engine, Now: testkit.Now, Log: testkit.Log},
		Dir: t.TempDir(), Store: e.Store, Keeper: keeper,
		LastBackup: func() (time.Time, bool) { return time.Time{}, false },
		Peers:      func() []replica.State { return nil },
		Ready:      func(context.Context) (bool, trouble.Items, error) { return ready, open, unreadable },
		Announce: func() {
			last := keeper.Last()
			sent = append(sent, [3]uint64{last.Readiness, last.OpenItems, last.Codes})
		},
	})
	send := sender.OfficePart().Loops[0]
	for i, items := range []trouble.Items{3, 3, 9, 9, 1} {
		ready, open = i >= 2, items
		if sender.NoteReady(ready, open); len(send.Wake) > 0 {
			<-send.Wake
			testkit.Check(t, send.Run(t.Context()))
		}
	}
	unreadable = errors.New("the key file is damaged")
	testkit.Check(t, send.Run(t.Context()))
	testkit.Equal(t, "readiness, items and codes", sent, "[[2 3 0] [1 9 0] [1 1 0] [0 0 0]]")
}
