package monitor

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

func TestALockedMainMachineIsNamedUntilItRunsAgain(t *testing.T) {
	const morning = 29_800_000 // in minutes
	heard := func(beat fleet.Beat, got uint64, ahead int64) fleet.Heard {
		return fleet.Heard{Beat: beat, Number: 1, GotMin: got, AheadMin: ahead}
	}
	goodbye := heard(fleet.Beat{AtMin: morning - 900, Bye: 1}, morning-900, 0)
	report := heard(fleet.Beat{AtMin: morning, MainLocked: 1}, morning, 0)
	running := func(at uint64) fleet.Heard { return heard(fleet.Beat{AtMin: at}, at, 0) }
	for _, c := range []struct {
		name     string
		main, pc fleet.Heard
		change   func(all []Machine) []Machine
		locked   bool
	}{
		{name: "a PC reports it", main: goodbye, pc: report, locked: true},
		{name: "it has never been heard", pc: report, locked: true},
		{name: "the PC doesn't see it locked", main: goodbye, pc: running(morning)},
		{name: "it is heard again while the PC is off", main: running(morning + 30), pc: report},
		{name: "it is heard within the same minute", main: running(morning), pc: report},
		{name: "it was restarted within the same minute", pc: report, locked: true,
			main: heard(fleet.Beat{AtMin: morning, Bye: 1}, morning, 0)},
		{name: "the PC delivers its old heartbeat afterwards", pc: report, locked: true,
			main: heard(fleet.Beat{AtMin: morning - 60}, morning+5, 0)},
		{name: "an old report arrives late", main: running(morning + 30),
			pc: heard(report.Beat, morning+600, 0)},
		{name: "the PC's clock is an hour ahead", main: running(morning + 30),
			pc: heard(fleet.Beat{AtMin: morning + 60, MainLocked: 1}, morning+40, 60)},
		{name: "the PC's clock is in 2009", main: goodbye, locked: true,
			pc: heard(fleet.Beat{AtMin: 20_600_000, MainLocked: 1}, morning, 20_600_000-morning)},
		{name: "it is connected", main: goodbye, pc: report,
			change: func(all []Machine) []Machine { all[0].Connected = true; return all }},
		{name: "the PC is revoked", main: goodbye, pc: report,
			change: func(all []Machine) []Machine { all[1].CutMS = 1; return all }},
		{name: "it has been replaced", main: goodbye, pc: report, change: func(all []Machine) []Machine {
			return append(all, Machine{Role: "box", Machine: fleet.Machine{Last: running(morning + 90)}})
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			now := time.UnixMilli(minMS(morning + 600))
			machines := []Machine{
				{Device: crdt.Device{1}, Name: "Máy chính", Role: "box", Machine: fleet.Machine{Last: c.main}},
				{Device: crdt.Device{2}, Name: "Máy số 2", Role: "laptop", Machine: fleet.Machine{Last: c.pc}},
			}
			for i := range machines {
				machines[i].Touch(now)
			}
			if c.change != nil {
				machines = c.change(machines)
			}
			s := &survey{Facts: Facts{Now: now}}
			commune := Commune{Code: "01290", Name: "Xã Thử", JoinedMS: 1, Machines: machines}
			s.offices = []*office{s.office(commune, expected{})}
			s.findNeeds()
			var named, alarms, want, wantAlarms string
			for _, need := range s.offices[0].Needs {
				if need.Kind == string(trouble.Locked) {
					named += need.Machine
				}
			}
			for _, alarm := range s.alarms() {
				if alarm.Kind == string(trouble.Locked) {
					alarms += alarm.English
				}
			}
			if c.locked {
				want, wantAlarms = "Máy chính", "Xã Thử: the main machine is locked, and waits for a password."
			}
			testkit.Equal(t, "the machine that is named", named, want)
			testkit.Equal(t, "the alarms", alarms, wantAlarms)
		})
	}
}

// A PC calls the province whenever its main machine is off, so also on the weekends for which somebody leaves it on.
func TestAPCThatIsLeftOnDoesNotChangeTheOfficesSchedule(t *testing.T) {
	p := newProvince(t, workdays, always)
	pc := p.Communes[1].Machines[0]
	pc.Role = "laptop"
	p.Communes, p.habits = p.Communes[:1], p.habits[:1]
	p.Communes[0].Machines = append(p.Communes[0].Machines, pc)
	week := func(pcRuns habit) {
		for range 7 * 24 {
			if p.hour(); pcRuns(p.Now) {
				p.Communes[0].Machines[1].Touch(p.Now)
			}
			p.shows()
		}
	}
	week(always)
	week(workdays)

	p.fail(0)
	for range 3 * 24 {
		p.hour()
		p.Communes[0].Machines[1].Touch(p.Now)
	}
	p.shows("0 missing")
}
