package heartbeat_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

func hasClockTrouble(hub *heartbeat.Keeper, d crdt.Device) bool {
	_, has := hub.Machines()[d].Troubles[fleet.TroubleClock]
	return has
}

func TestAContactFromNextYearDoesNotKeepAnOfficeWell(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	_, hubID := v.open(2, identity.RoleHub)
	v.beats(box, 1)
	contact := v.now
	ahead := v.reopenWith(hubID, clocktest.New(t, v.now.AddDate(1, 0, 0)).Clock)
	v.meet(box, boxID, ahead, hubID)
	testkit.Check(t, ahead.Flush())

	for _, days := range []int{250, 366} {
		v.now = contact.AddDate(0, 0, days)
		hub := v.reopen(hubID)
		testkit.Equal(t, "the last contact", hub.LastContacts()[boxID], contact.UnixMilli())
		known := fleet.Known{Last: time.UnixMilli(hub.Machines()[boxID].TouchMS), Ran: hub.ProvinceHours()}
		testkit.Equal(t, "the state", fleet.Usual.Judge(known, v.now).State, fleet.Silent)
		testkit.Equal(t, "the office is blamed", hasClockTrouble(hub, boxID), false)
		testkit.Check(t, hub.Flush())
	}
}

func TestAServersHeldTimeBlamesNoOfficeAndDeletesNoHeartbeat(t *testing.T) {
	v := newValley(t)
	_, boxID := v.open(1, identity.RoleBox)
	_, hubID := v.open(2, identity.RoleHub)
	server := clocktest.New(t, v.now)
	v.now = v.now.AddDate(0, 0, 100)
	box := v.reopen(boxID)
	v.beats(box, 1)
	server.Reboot(v.now)
	hub := v.reopenWith(hubID, server.Clock)
	v.meet(box, boxID, hub, hubID)
	testkit.Equal(t, "blamed while the time is held", hasClockTrouble(hub, boxID), false)
	testkit.Check(t, server.Set(v.now))
	testkit.Equal(t, "blamed after the answer", hasClockTrouble(hub, boxID), false)
	testkit.Check(t, hub.Tend())
	testkit.Equal(t, "heartbeats", v.held(hub, boxID), 1)
}

func TestTheProvinceSeesAnOfficesDoubtAndEachCorrection(t *testing.T) {
	v := newValley(t)
	_, boxID := v.open(1, identity.RoleBox)
	hub, hubID := v.open(2, identity.RoleHub)
	pc := clocktest.New(t, v.now)
	box := v.reopenWith(boxID, pc.Clock)
	wantTrouble := func(when string, want bool) {
		t.Helper()
		testkit.Must(box.Beat(fleet.Beat{Full: 40}))
		v.meet(box, boxID, hub, hubID)
		testkit.Equal(t, when, hasClockTrouble(hub, boxID), want)
	}
	wantTrouble("with a right clock", false)
	pc.SetSystem(v.now.AddDate(1, 0, 0))
	wantTrouble("while the time is held", true)
	for _, wrong := range []time.Time{pc.System(), v.now.Add(-time.Hour)} {
		testkit.Check(t, pc.Set(wrong))
		wantTrouble("after a wrong answer", true)
		testkit.Check(t, pc.Set(v.now))
		wantTrouble("after the correction", false)
	}
}
