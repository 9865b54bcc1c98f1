package heartbeat_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/health"
	"github.com/vungxa/vungxa/node/internal/machine/heartbeat"
	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

func TestSendNowAnnouncesABackupWithinTheHour(t *testing.T) {
	self := testkit.NewAuthority(t).Certify("Box", identity.RoleBox, "c/03646")
	e := testkit.EngineOf(t, self)
	keeper := testkit.Must(health.Open(health.Config{
		Own: self.Claims.Device, Store: e.Store, Claims: self.Directory.ByDevice,
		Now: testkit.Now, Log: testkit.Log,
	}))
	hasBackup, announced := false, 0
	sender := heartbeat.New(heartbeat.Config{
		Device: self.Claims.Device, Dir: t.TempDir(), Engine: e.Engine, Store: e.Store, Keeper: keeper, Now: testkit.Now,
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
