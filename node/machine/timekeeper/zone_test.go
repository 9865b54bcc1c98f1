package timekeeper

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

var pacific = time.FixedZone("PST", -8*3600)

func TestForeignZoneAsksOnceAndRaisesNoDoubt(t *testing.T) {
	s, _ := startedAt(t, today)
	machine := clocktest.New(t, today)
	testkit.Check(t, machine.Set(today)) // An answer from before the zone was changed doesn't count.
	machine.Reboot(today.In(pacific))
	s.Clock = machine.Clock
	testkit.Equal(t, "the shift", s.state(true).ZoneShiftMS, int64(-15*3600_000))
	testkit.Equal(t, "the doubt", s.state(true).Doubt, "")
	testkit.Equal(t, "after the answer", testkit.Must(answer(t, s, schema.Write, today)).ZoneShiftMS, int64(0))

	machine.Reboot(today.In(time.FixedZone("PDT", -7*3600)))
	s.Clock = machine.Clock
	testkit.Equal(t, "after a start in summer time", s.state(true).ZoneShiftMS, int64(0))
	_, err := answer(t, s, schema.Write, today.Add(-time.Hour))
	testkit.Refused(t, "a second answer", err, node.Forbidden)
}

func TestDeadBatteryInAForeignZoneIsOneQuestion(t *testing.T) {
	s, _ := startedAt(t, time.Date(2009, 1, 1, 0, 0, 0, 0, pacific))
	state := testkit.Must(answer(t, s, schema.Write, today))
	testkit.Equal(t, "a further question", state.Doubt != "" || state.ZoneShiftMS != 0, false)
}

func TestZoneAsksOnlyAtARealOfficeAbroad(t *testing.T) {
	for name, c := range map[string]struct {
		zone                   *time.Location
		isServer, isDemo, asks bool
	}{
		"London":   {zone: time.FixedZone("GMT", 0), asks: true},
		"Bangkok":  {zone: time.FixedZone("+07", 7*3600)},
		"UTC":      {zone: time.UTC},
		"a server": {zone: pacific, isServer: true},
		"the demo": {zone: pacific, isDemo: true},
	} {
		s, _ := startedAt(t, today.In(c.zone))
		if s.IsDemo = c.isDemo; c.isServer {
			s.Clock.AsServer()
		}
		testkit.Equal(t, name, s.state(true).ZoneShiftMS != 0, c.asks)
	}
}
