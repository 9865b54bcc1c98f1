package lastseen

import (
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
)

// The rule counts a machine's silence in chances: working days on which the machine through which it is heard ran. So
// weekends and holidays don't count, and nor does a closed office or a broken line. An office that is silent as a whole
// gives its PCs no chances. One that sends a USB drive on Fridays gives five at once, with the PCs' heartbeats.
//
// A machine may miss twice as many chances as it usually does, which lets a weekly laptop skip a holiday.
const (
	leastAllowed = 2  // chances that even a daily PC may miss
	week         = 5  // chances that a new machine may miss, and the most that any may miss beyond its habit
	learningDays = 14 // for which a machine is new
	enoughGaps   = 10 // from so many gaps on, the longest is taken for an exception
)

// unheardSince returns since when a machine has been unheard for too long, in Unix milliseconds, or 0 if it isn't.
func unheardSince(m *Machine, office []*Machine, c calendar) int64 {
	last := c.dayOf(time.UnixMilli(max(m.LastMS, m.JoinedMS)))
	witnesses := witnessesOf(m, office)
	if !slices.ContainsFunc(witnesses, func(w *Machine) bool { return c.dayOf(time.UnixMilli(w.LastMS)) > last+1 }) {
		return 0 // This spares nearly all machines the work below.
	}
	chances := c.chances(witnesses)
	first, _ := slices.BinarySearch(chances, last+1)
	if tooMany := first + allowance(c.contactDays(m), chances); tooMany < len(chances) {
		return c.start(chances[tooMany] + 1).UnixMilli()
	}
	return 0
}

// witnessesOf returns the machines through which one is heard: the main machine, or without that all the others.
func witnessesOf(m *Machine, office []*Machine) []*Machine {
	others := slices.DeleteFunc(slices.Clone(office), func(other *Machine) bool { return other == m })
	if slices.ContainsFunc(others, func(other *Machine) bool { return other.Main }) {
		return slices.DeleteFunc(others, func(other *Machine) bool { return !other.Main })
	}
	return others
}

// allowance returns how many chances in a row a machine may miss, given the days on which it was heard.
func allowance(heard, chances []day) int {
	var gaps []int
	for i := 1; i < len(heard); i++ {
		from, _ := slices.BinarySearch(chances, heard[i-1]+1)
		to, _ := slices.BinarySearch(chances, heard[i])
		gaps = append(gaps, to-from)
	}
	if len(gaps) == 0 {
		return week
	}
	slices.Sort(gaps)
	usual := gaps[len(gaps)-1]
	if len(gaps) >= enoughGaps {
		usual = gaps[len(gaps)-2]
	}
	allowed := max(leastAllowed, usual+min(usual, week))
	if heard[len(heard)-1]-heard[0] < learningDays {
		return max(allowed, week)
	}
	return allowed
}

// day is a date in the offices' zone, in days since 1970.
type day int64

const daySeconds = 24 * 60 * 60

type calendar struct {
	zone    *time.Location
	daysOff map[string]bool
}

func (c calendar) dayOf(t time.Time) day {
	_, offset := t.In(c.zone).Zone()
	return day((t.Unix() + int64(offset)) / daySeconds)
}

func (c calendar) start(d day) time.Time { return time.Date(1970, 1, 1+int(d), 0, 0, 0, 0, c.zone) }

// contactDays returns the days on which something came from a machine, in order. They are by this machine's clock.
func (c calendar) contactDays(m *Machine) (days []day) {
	m.heard.Touched.Each(func(hour time.Time) { days = append(days, c.dayOf(hour)) })
	return slices.Compact(days)
}

// chances returns the working days on which a witness ran, in order. The day of its last contact isn't over, as far as
// is known here. That bound also keeps a witness's fast clock from adding days.
func (c calendar) chances(witnesses []*Machine) []day {
	found := map[day]bool{}
	for _, w := range witnesses {
		days, last := c.contactDays(w), c.dayOf(time.UnixMilli(w.LastMS))
		for _, ran := range w.heard.Days {
			days = append(days, c.dayOf(time.Unix(int64(ran.AtMin)*60, 0)))
		}
		for _, d := range days {
			if d < last && IsWorkingDay(c.start(d), c.daysOff) {
				found[d] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(found))
}

// IsWorkingDay reports whether a day is worked: Monday to Friday, unless the result of [DaysOff] says otherwise.
func IsWorkingDay(t time.Time, daysOff map[string]bool) bool {
	if off, listed := daysOff[t.Format(time.DateOnly)]; listed {
		return !off
	}
	return t.Weekday() != time.Saturday && t.Weekday() != time.Sunday
}

// DaysOff returns the days that differ from their weekday, as "2026-09-02": true if they are off, and false if they are
// worked in exchange. For the past year, it includes days off that are only proposed.
func DaysOff(c *deadline.Calendar, now time.Time) map[string]bool {
	daysOff := map[string]bool{}
	for day, works := range c.Days {
		daysOff[day] = !works
	}
	for ago, today := 0, now.In(c.Zone); ago <= 366; ago++ {
		day := today.AddDate(0, 0, -ago)
		if works, differs := c.Exception(day); differs {
			daysOff[day.Format(time.DateOnly)] = !works
		}
	}
	return daysOff
}
