package lastseen

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

// habit reports whether something happens on a day. Day 0 is Monday, 7 September 2026.
type habit func(day int) bool

func always(int) bool       { return true }
func never(int) bool        { return false }
func workdays(day int) bool { return day%7 < 5 }
func fridays(day int) bool  { return day%7 == 4 }

// except returns the habit without the days from first to last.
func (h habit) except(first, last int) habit {
	return func(day int) bool { return h(day) && (day < first || day > last) }
}

func until(h habit, last int) habit { return h.except(last+1, 1000) }

func noonOf(day int) time.Time { return time.Date(2026, 9, 7+day, 12, 0, 0, 0, deadline.Vietnam) }

// story is an office with a main machine and a PC, as its province hears them.
type story struct {
	main, pc, line, holidays habit         // when each machine runs, and when something reaches the province
	mainAhead, pcAhead       time.Duration // their clocks
}

// play returns the first day on which the PC counts as unheard, or -1. The main machine passes on all of its own
// heartbeats and the PC's newest.
func (s story) play() int {
	c := calendar{deadline.Vietnam, map[string]bool{}}
	var heard [2]fleet.Machine
	var waiting [2][]fleet.Beat
	for day := range 200 {
		now := noonOf(day)
		c.daysOff[now.Format(time.DateOnly)] = !workdays(day) || s.holidays != nil && s.holidays(day)
		if s.main(day) {
			waiting[0] = append(waiting[0], fleet.Beat{AtMin: uint64(now.Add(s.mainAhead).Unix() / 60)})
		}
		if s.main(day) && s.pc(day) {
			waiting[1] = []fleet.Beat{{AtMin: uint64(now.Add(s.pcAhead).Unix() / 60)}}
		}
		office := []*Machine{{Main: true}, {Device: crdt.Device{1}, JoinedMS: noonOf(0).UnixMilli()}}
		for i, m := range office {
			if len(waiting[i]) > 0 && s.line(day) {
				heard[i], _ = heard[i].Take(&fleet.Run{From: heard[i].Last.Number + 1, Beats: waiting[i]}, now, false)
				heard[i].Touch(now)
				waiting[i] = nil
			}
			m.hear(engine.Device{}, heard[i], now)
		}
		if unheardSince(office[1], office, c) != 0 {
			return day
		}
	}
	return -1
}

func TestAMachineIsUnheardByItsOwnRhythm(t *testing.T) {
	const none, year = -1, 365 * 24 * time.Hour
	daily, weekly := habit(workdays), habit(fridays)
	tet := func(day int) bool { return day >= 33 && day <= 41 }
	for name, c := range map[string]struct {
		story
		want int
	}{
		"daily, with weekends":       {story{main: always, pc: daily, line: always}, none},
		"daily, two days off":        {story{main: always, pc: daily.except(29, 30), line: always}, none},
		"daily, last on a Monday":    {story{main: always, pc: until(daily, 28), line: always}, 32},
		"daily, last on a Thursday":  {story{main: always, pc: until(daily, 31), line: always}, 37},
		"never heard":                {story{main: daily, pc: never, line: always}, 9},
		"heard once":                 {story{main: daily, pc: until(daily, 0), line: always}, 9},
		"weekly":                     {story{main: always, pc: weekly, line: always}, none},
		"weekly, and then no more":   {story{main: always, pc: until(weekly, 32), line: always}, 46},
		"Tết":                        {story{main: always, pc: daily.except(33, 41), line: always, holidays: tet}, none},
		"weekly, over Tết":           {story{main: always, pc: weekly.except(33, 41), line: always, holidays: tet}, none},
		"closed without notice":      {story{main: daily.except(28, 41), pc: daily.except(28, 42), line: always}, none},
		"the whole office is silent": {story{main: always, pc: daily, line: until(always, 28)}, none},
		"a broken line that returns": {story{main: always, pc: daily, line: habit(always).except(28, 60)}, none},
		"by USB drive":               {story{main: daily, pc: daily, line: weekly}, none},
		"by USB drive, one is late":  {story{main: daily, pc: daily, line: weekly.except(30, 55)}, none},
		"by USB drive, and no more":  {story{main: daily, pc: until(daily, 32), line: weekly}, 46},
		"by USB drive, never heard":  {story{main: daily, pc: never, line: weekly}, 11},
		"a PC in 2009":               {story{main: always, pc: daily, line: always, pcAhead: -17 * year}, none},
		"a slow PC":                  {story{main: always, pc: daily, line: always, pcAhead: -year}, none},
		"a fast main machine":        {story{main: always, pc: daily, line: always, mainAhead: year}, none},
		"a fast PC that stops":       {story{main: always, pc: until(daily, 28), line: always, pcAhead: year}, 32},
		"a slow main machine":        {story{main: always, pc: until(daily, 28), line: always, mainAhead: -year}, 32},
	} {
		testkit.Equal(t, name, c.play(), c.want)
	}
}

func TestOneLongAbsenceIsNoHabit(t *testing.T) {
	var chances, heard []day
	for d := range day(60) {
		if chances = append(chances, d); d < 20 || d > 40 {
			heard = append(heard, d)
		}
	}
	testkit.Equal(t, "a daily PC after its repair", allowance(heard, chances), leastAllowed)
	testkit.Equal(t, "a monthly laptop", allowance([]day{0, 1, 21, 22}, chances), 19+week)
}

func TestDaysWorkedInExchangeCount(t *testing.T) {
	c := &deadline.Calendar{
		Zone: deadline.Vietnam, Days: map[string]bool{"2026-09-12": true, "2026-09-14": false},
		Proposed: func(day time.Time) bool { return day.Day() == 15 },
	}
	var worked []int
	for day := 4; day < 10; day++ {
		if IsWorkingDay(noonOf(day), DaysOff(c, noonOf(10))) {
			worked = append(worked, noonOf(day).Day())
		}
	}
	testkit.Equal(t, "the working days", worked, []int{11, 12, 16})
}
