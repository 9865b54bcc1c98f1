package monitor

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
)

// needs checks what the page shows for the province as a whole.
func (p *province) needs(want ...string) {
	p.t.Helper()
	var got []string
	for _, need := range p.page().Needs {
		got = append(got, fmt.Sprint(need.Kind, " ", len(need.Communes)))
	}
	if !slices.Equal(got, want) {
		p.t.Fatalf("the province needs %q, want %q", got, want)
	}
}

func TestNobodyReachableIsShownOnTheFirstDay(t *testing.T) {
	p := newProvince(t)
	p.Communes = []Commune{{Code: code(0), JoinedMS: p.Now.UnixMilli(), Machines: []Machine{{Role: "box"}}}}
	box := &p.Communes[0].Machines[0]
	p.needs()
	p.Now = p.Now.Add(unreachableAfter)
	p.needs("unreachable 1") // It has joined, but the port for syncing is closed.

	box.Touch(p.Now)
	p.Now = p.Now.Add(time.Hour)
	p.needs() // A USB drive has come.

	box.Direct, box.Connected = true, true
	p.needs()
	box.Connected = false
	p.needs("unreachable 1")
}

func TestOfficesThatKeepTheirRhythmAreNotUnreachable(t *testing.T) {
	p := newProvince(t, workdays, fridays)
	for i := range p.Communes {
		p.Communes[i].Machines[0].Direct = true
	}
	p.needs() // It is midnight.
}

func TestOfficeNeedsAttentionUntilItsMainMachineIsReplaced(t *testing.T) {
	p := newProvince(t, always, always)
	p.listen()
	p.Communes[1].Machines[0].CutMS = p.Now.UnixMilli()
	p.pass(1)
	p.shows("1 replace")
	if !slices.Equal(p.sent, []string{"replace"}) {
		t.Errorf("the alarms are %q", p.sent)
	}
	machines := &p.Communes[1].Machines
	*machines = append(*machines, Machine{Device: crdt.Device{9}, Role: "laptop"})
	p.shows("1 replace")
	*machines = append(*machines, Machine{Device: crdt.Device{10}, Role: "box", Connected: true})
	p.shows()
}

func TestRestoredServerWaitsBeforeItCallsItselfUnreachable(t *testing.T) {
	p := newProvince(t)
	p.Communes = []Commune{{Code: code(0), JoinedMS: p.Now.UnixMilli(), Machines: []Machine{{Role: "box"}}}}
	p.Now = p.Now.Add(time.Hour)
	p.RestoredMS = p.Now.UnixMilli()
	p.needs("restored 1")
	p.Now = p.Now.Add(unreachableAfter)
	p.needs("unreachable 1", "restored 1")
}

func TestRestoredServerListsTheOfficesThatItHasNotHeard(t *testing.T) {
	p := newProvince(t, always, fridays)
	p.RestoredMS = p.Now.UnixMilli() + 1
	p.needs("restored 2")
	p.pass(1)
	p.needs("restored 1")
	p.pass(5 * 24)
	p.needs()
}

func TestLostMajorityIsOneAlarmAndWritesNothing(t *testing.T) {
	p := newProvince(t)
	p.listen()
	stored, lost := string(p.items[KindWatch+nameAlarms]), false
	round := p.MajorityLoop("Máy chủ 2", func() bool { return lost }).Run
	after := func(state bool, lasts time.Duration, want int) {
		t.Helper()
		lost = state
		for end := p.Now.Add(lasts); !p.Now.After(end); p.Now = p.Now.Add(majorityEvery) {
			p.must(round(t.Context()))
		}
		if len(p.sent) != want {
			t.Fatalf("the alarms are %q, want %d", p.sent, want)
		}
	}
	after(true, majorityEvery, 0)
	after(false, time.Minute, 0)
	after(true, time.Hour, 1)
	after(false, time.Minute, 1)
	after(true, time.Minute, 1)
	after(false, majorityCalm, 1)
	after(true, time.Minute, 2)
	if string(p.items[KindWatch+nameAlarms]) != stored {
		t.Error("something was saved, which a member can't do without a leader")
	}
}

func TestEachDoubtOfTheServersTimeIsOneAlarm(t *testing.T) {
	p := newProvince(t)
	p.listen()
	m := clocktest.New(t, p.Now)
	p.cfg.Clock = m.Clock
	round := p.ClockLoop("Máy chủ 2").Run
	for _, step := range []struct{ yearsAhead, alarms int }{{0, 0}, {1, 1}, {1, 1}, {0, 1}, {-1, 2}} {
		m.SetSystem(p.Now.AddDate(step.yearsAhead, 0, 0))
		p.must(round(t.Context()))
		if len(p.sent) != step.alarms {
			t.Fatalf("at %+v the alarms are %q", step, p.sent)
		}
	}
}
