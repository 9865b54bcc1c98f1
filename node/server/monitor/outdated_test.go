package monitor

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/server/requests"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

// mixedOffice is a commune whose machines are: current, older, older but revoked, and never heard.
type mixedOffice struct {
	*testkit.World
	t        *testing.T
	outdated *Outdated
	asks     *requests.Province
	rules    []*rules.Rule
	machines []Machine
}

func newMixedOffice(t *testing.T) *mixedOffice {
	o := &mixedOffice{World: testkit.NewWorld(t), t: t, machines: make([]Machine, 4)}
	hub := o.Province("00001")
	o.asks = &requests.Province{
		Reader: requests.Reader{Records: hub, Pack: testkit.Pack(t), Now: o.Now}, SaveIn: hub.SaveIn,
	}
	o.outdated = &Outdated{
		Asks: o.asks.Reader, Rules: func() ([]*rules.Rule, error) { return o.rules, nil },
		Registers: func([]downlink.Commune) (map[crdt.Device]int, error) { return map[crdt.Device]int{}, nil },
		Revision:  func() uint64 { return hub.Revision(requests.Collection) },
	}
	for i := range o.machines {
		o.machines[i].Device, o.machines[i].Last.Number = crdt.Device{byte(i)}, 1
	}
	o.machines[0].Last.Generation, o.machines[2].CutMS, o.machines[3].Last.Number = fleet.Generation, 1, 0
	return o
}

func (o *mixedOffice) send(kind string) string {
	request := requests.Ask{Kind: kind, Due: "2100-01-01"}
	return testkit.Must(o.asks.Send(o.t.Context(), request, []places.Commune{{Code: "00001"}}))
}

func (o *mixedOffice) counts() (each []int) {
	facts := Facts{Now: o.Now(), Communes: []Commune{{Code: "00001", Machines: o.machines}}}
	counts := testkit.Must(o.outdated.Count(facts))
	for _, m := range o.machines {
		each = append(each, counts[m.Device])
	}
	return each
}

func TestAnOlderProgramIsNamedOnlyWhileItOwesACheck(t *testing.T) {
	o := newMixedOffice(t)
	o.send(requests.Log)
	testkit.Equal(t, "with a request that it knows", o.counts(), "[0 0 0 0]")
	o.send(requests.Doctor)
	verify := o.send(requests.Verify)
	testkit.Equal(t, "with two checks", o.counts(), "[0 2 0 0]")
	testkit.Check(t, o.asks.Withdraw(t.Context(), "Lan", verify))
	testkit.Equal(t, "after a withdrawal", o.counts(), "[0 1 0 0]")
	o.machines[1].Last.Number, o.machines[1].Last.Generation = 2, fleet.Generation
	testkit.Equal(t, "after its update", o.counts(), "[0 0 0 0]")
}

func TestARuleThatArrivesAndIsNotConfirmedNamesTheOlderProgram(t *testing.T) {
	o := newMixedOffice(t)
	here, sentMS := []string{"00001"}, o.Now().UnixMilli()
	o.rules = []*rules.Rule{
		{AtMS: sentMS, From: "2026-01-01", Arrived: here},
		{AtMS: sentMS, From: "2026-01-01", Applied: here},
		{AtMS: sentMS, From: "2026-01-01", Queued: here},
		{AtMS: sentMS, From: "2026-01-01", Until: "2026-02-01", Arrived: here},
		{AtMS: sentMS, From: "2030-01-01", Until: "2029-12-31", Arrived: here}, // withdrawn
	}
	testkit.Equal(t, "at once", o.counts(), "[0 0 0 0]")
	o.Advance(time.Hour)
	testkit.Equal(t, "after an hour", o.counts(), "[0 1 0 0]")
}

func TestATermInClockHoursNamesOlderProgramsAtOnceThoughTheyConfirmIt(t *testing.T) {
	o := newMixedOffice(t)
	o.machines[1].Last.Generation = sinceChecks
	o.send(requests.Doctor)
	here, sentMS := []string{"00001"}, o.Now().UnixMilli()
	o.rules = []*rules.Rule{
		{Generation: 2, AtMS: sentMS, From: "2030-03-01", Applied: here},
		{Generation: 2, AtMS: sentMS, From: "2030-03-01", Queued: here},
		{Generation: 2, AtMS: sentMS, From: "2030-03-01", Applied: []string{"00002"}},
		{Generation: 2, AtMS: sentMS, From: "2030-03-01", Until: "2030-02-28", Applied: here}, // withdrawn
	}
	testkit.Equal(t, "before its update", o.counts(), "[0 2 0 0]")
	o.machines[1].Last.Number, o.machines[1].Last.Generation = 2, fleet.Generation
	testkit.Equal(t, "after its update", o.counts(), "[0 0 0 0]")
}
