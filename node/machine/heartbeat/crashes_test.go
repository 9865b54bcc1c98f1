package heartbeat_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

func TestHeartbeatsSayThatTheProgramDiedThreeTimesInADay(t *testing.T) {
	for system, boot := range map[string]string{"with names for its boots": "first", "with only an uptime": ""} {
		t.Run(system, func(t *testing.T) {
			self := testkit.NewAuthority(t).Certify("Box", identity.RoleBox, "c/03646")
			e := testkit.EngineOf(t, self)
			now := testkit.Now()
			clock, booted := func() time.Time { return now }, now
			// start runs the program after a while. Unless its result is called, that run dies.
			start := func(when string, after time.Duration, want bool) context.CancelFunc {
				t.Helper()
				now = now.Add(after)
				keeper := testkit.Must(heartbeat.Open(heartbeat.KeeperConfig{
					Own: self.Claims.Device, Store: e.Store, Claims: self.Directory.ByDevice, Now: clock, Log: testkit.Log,
				}))
				sender := heartbeat.New(heartbeat.Config{
					Env: part.Env{Unfiltered: e.Engine, Now: clock, Log: testkit.Log}, Dir: t.TempDir(),
					Store: e.Store, Keeper: keeper, Boot: boot, Uptime: func() time.Duration { return now.Sub(booted) },
					LastBackup: func() (time.Time, bool) { return time.Time{}, false },
					Peers:      func() []replica.State { return nil },
					Troubles:   func(context.Context) trouble.Set { return 0 },
					Announce:   func() {},
				})
				_, stop := sender.UntilGoodbye(context.Background())
				testkit.Check(t, sender.OfficePart().Loops[0].Run(t.Context()))
				if got := trouble.Set(keeper.Last().Codes) == trouble.SetOf(trouble.Crashes); got != want {
					t.Fatalf("%s: the heartbeat has the trouble: %v, want %v", when, got, want)
				}
				return stop
			}
			for range 4 {
				start("after a stop", time.Minute, false)()
			}
			start("before the power cuts", time.Minute, false)
			for cut := range 4 {
				if booted = now.Add(time.Hour); boot != "" {
					boot = fmt.Sprint("after cut ", cut)
				}
				start("after a power cut", time.Hour+time.Minute, false)
			}
			start("after a crash", time.Minute, false)
			start("after two", time.Hour, false)
			start("after three", time.Minute, true)
			start("after four", time.Minute, true)()
			start("23 hours later", 23*time.Hour, true)()
			start("a day later", time.Hour, false)
			start("after one more", time.Minute, false)
			start("after two more", time.Minute, false)
			start("after three more", time.Minute, true)()
			start("with a clock that was set back", -48*time.Hour, false)()
		})
	}
}
