//go:build linux && integration

package systemtest

import (
	"fmt"
	"math/bits"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/machine/timekeeper"
)

const (
	aNight   = 15 * time.Hour
	aDay     = 24 * time.Hour
	aWeekend = 2*aDay + aNight
	tetBreak = 9*aDay + aNight
	aYear    = 365 * aDay

	deadBattery = -18 * aYear
)

// clockAnswer is what the person at a machine does about its wrong clock.
type clockAnswer string

const (
	answersRightly clockAnswer = "answers rightly at once"
	answersLate    clockAnswer = "answers only at the end"
	answersWrongly clockAnswer = "answers wrongly, and corrects that at the end"
	answersNever   clockAnswer = "waits for the system's clock to be put right"
)

// clockFault is a time during which a machine's system clock is wrong.
type clockFault struct {
	wrongBy time.Duration
	off     time.Duration // how long the machine was off before; zero if the clock jumps while it runs
	long    bool          // it lasts until the next working day, weeks later, and not just for some saves
	answer  clockAnswer
	dates   []*givenDate // those that the machine has given meanwhile
}

// planMornings returns how each working day begins. Two consecutive seeds together give each kind of machine a clock
// that is ahead and behind, for a short and a long time, from a start and while it runs. Other days follow a break.
func (y *year) planMornings(seed uint64) (mornings []func(day time.Time)) {
	for _, kind := range []machineKind{aPC, aBox, aServer} {
		answers := []clockAnswer{answersRightly, answersLate, answersWrongly, answersNever}
		y.clockPlan.Shuffle(len(answers), reflect.Swapper(answers))
		for variant := range uint(8) {
			if bits.OnesCount(variant)%2 != int(seed%2) {
				continue
			}
			f := clockFault{long: variant&1 != 0, answer: answers[variant/2]}
			f.wrongBy = oneOf(y.clockPlan, []time.Duration{3 * aDay, aYear})
			if variant&2 != 0 {
				f.wrongBy = oneOf(y.clockPlan, []time.Duration{-3 * aDay, -aYear, deadBattery})
			}
			if variant&4 != 0 {
				f.off = oneOf(y.clockPlan, []time.Duration{aNight, aWeekend, tetBreak})
			}
			mornings = append(mornings, func(day time.Time) { y.morningWithFault(day, kind, f) })
		}
	}
	for i := 0; len(mornings) < workingDays; i++ {
		off := []time.Duration{aNight, aWeekend, tetBreak}[i%3]
		mornings = append(mornings, func(day time.Time) { y.morningAfterBreak(day, off) })
	}
	y.clockPlan.Shuffle(len(mornings), reflect.Swapper(mornings))
	return mornings
}

func (y *year) oneOfKind(kind machineKind) *yearMachine {
	return oneOf(y.clockPlan, slices.DeleteFunc(y.machines(), func(m *yearMachine) bool { return m.kind != kind }))
}

// passWeeks lets the time between two working days pass, and ends the long fault that lasted through it.
func (y *year) passWeeks(until time.Time) {
	y.skipTo(until)
	y.checkClocks(y.machines()...)
	for _, m := range y.machines() {
		if m.fault != nil && m.fault.long {
			y.saveAround(m)
			y.endFault(m)
		}
	}
}

func (y *year) morningWithFault(day time.Time, kind machineKind, f clockFault) {
	m := y.oneOfKind(kind)
	y.passWeeks(day.Add(-f.off))
	y.endFault(m)
	if f.off != 0 {
		m.shutDown()
		y.skipTo(day)
	}
	y.beginFault(m, f)
	if !f.long {
		y.endFault(m)
	}
}

// morningAfterBreak starts a machine that was off, or one of each kind after Tết. That must bring no question.
func (y *year) morningAfterBreak(day time.Time, off time.Duration) {
	resting := []*yearMachine{y.oneOfKind(aServer), y.oneOfKind(aBox), y.oneOfKind(aPC)}
	if off != tetBreak {
		resting = []*yearMachine{oneOf(y.clockPlan, resting)}
	}
	y.passWeeks(day.Add(-off))
	for _, m := range resting {
		y.say("%s is off for %v", m.name, off)
		m.shutDown()
	}
	y.skipTo(day)
	for _, m := range resting {
		m.start()
		// The log also has a doubt that the peers have already ended.
		if !y.hasFaults() && strings.Contains(m.process.err.String(), "the clock is in doubt") {
			y.Errorf("%s doubts its clock after %v", m.name, off)
		}
	}
	y.checkClocks(resting...)
}

func (y *year) beginFault(m *yearMachine, f clockFault) {
	y.say("the clock of %s is wrong by %+d days (off for %v, long: %v); the person %s",
		m.name, f.wrongBy/aDay, f.off, f.long, f.answer)
	m.fault = &f
	m.clock.wrongBy.Store(int64(f.wrongBy))
	if f.off != 0 {
		m.start()
	}
	// Only a peer can expose a start within three weeks of the last run. A box may have put itself right already.
	looksRight := f.off != 0 && f.wrongBy > -f.off && f.wrongBy < clock.MaxDowntime-f.off
	if s := m.clockState(); s.Doubt == "" && !looksRight && !(m.kind == aBox && f.wrongBy == deadBattery) {
		y.Errorf("%s doesn't doubt its clock: %+v", m.name, s)
	}
	y.saveAround(m) // Programs don't wait for an answer.
	switch {
	case f.answer == answersRightly:
		m.answer(m.clock.right())
	case f.answer == answersWrongly && f.wrongBy == deadBattery:
		m.answer(m.clock.right().AddDate(0, -1, 0))
	case f.answer == answersWrongly:
		m.answer(m.clock.system())
	default:
		return
	}
	y.saveAround(m)
}

// saveAround saves a dated and numbered record at a machine, or at one of the province's offices.
func (y *year) saveAround(m *yearMachine) {
	if m == y.province {
		m = y.oneOfKind(aBox)
	}
	m.confirmSeries()
	register := oneOf(y.clockPlan, numberedRegisters())
	y.takeSteps(m, register, y.create(m, register))
}

// endFault puts a machine's system clock right, if it is wrong.
func (y *year) endFault(m *yearMachine) {
	if m.fault == nil {
		return
	}
	y.say("the clock of %s is put right", m.name)
	if m.fault.answer == answersLate || m.fault.answer == answersWrongly {
		m.answer(m.clock.right())
	}
	m.fault = nil
	m.clock.wrongBy.Store(0)
	y.answerIfNeeded(m)
}

// startFromOldState starts a machine that has lost what it knew of its last run, and may therefore ask. That includes
// a killed one, since the timer that stores the time doesn't fire during the weeks that the test skips.
func (y *year) startFromOldState(m *yearMachine) {
	m.start()
	if m.fault == nil {
		y.answerIfNeeded(m)
	}
}

// forgetFault notes a known limit. Only a machine itself knows which dates it gave under a wrong clock, so they
// can't be revised if it is rolled back or lost before that clock is put right.
func (m *yearMachine) forgetFault() {
	if m.fault != nil {
		for _, d := range m.fault.dates {
			d.forgotten = true
		}
	}
}

func (y *year) answerIfNeeded(m *yearMachine) {
	if s := m.clockState(); s.Doubt != "" || !m.isRight(s.NowMS) {
		y.say("%s is told the time; it had %v, and the doubt %q", m.name, time.UnixMilli(s.NowMS).In(vietnam), s.Doubt)
		m.answer(m.clock.right())
	}
}

func (y *year) hasFaults() bool {
	return slices.ContainsFunc(y.machines(), func(m *yearMachine) bool { return m.fault != nil })
}

// checkClocks wants no other machine to have moved a right clock, and no question unless a peer is wrong.
func (y *year) checkClocks(machines ...*yearMachine) {
	const byPeer = string(clock.DiffersFromPeer)
	for _, m := range machines {
		if m.fault != nil {
			continue
		}
		if s := m.clockState(); !m.isRight(s.NowMS) || !m.isRight(s.SystemMS) || s.Doubt != "" && s.Doubt != byPeer {
			y.Errorf("on %v, %s has a right clock, but says %+v", y.today, m.name, s)
		}
		// A peer's time that was on its way while the weeks were skipped counts until its next answer.
		eventually(y.T, "no question at "+m.name, func() error {
			if s := m.clockState(); s.Doubt == byPeer && !y.hasFaults() {
				return fmt.Errorf("it differs from %+v", s.Peer)
			}
			return nil
		})
	}
}

func (m *yearMachine) isRight(ms int64) bool {
	return time.UnixMilli(ms).Sub(m.clock.right()).Abs() < time.Minute
}

func (m *yearMachine) clockState() (s timekeeper.ClockState) {
	m.do("GET", "node/clock", nil, &s)
	return s
}

// now returns the node's time, which the page proposes for the dates in a form.
func (m *yearMachine) now() time.Time { return time.UnixMilli(m.clockState().NowMS).In(vietnam) }

func (m *yearMachine) answer(now time.Time) {
	m.do("POST", "node/clock", values{"time_ms": now.UnixMilli()}, nil)
}
