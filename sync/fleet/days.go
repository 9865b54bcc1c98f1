package fleet

import (
	"cmp"
	"slices"
)

// Day summarises a machine's heartbeats of one day.
type Day struct {
	Day     uint64 `json:"day"`      // since 1970, by UTC and the machine's clock
	AtMin   uint64 `json:"at_min"`   // of the day's last heartbeat
	Unsent  uint64 `json:"unsent"`   // the day's maximum
	FreeMiB uint64 `json:"free_mib"` // in the last heartbeat
}

const dayMin = 24 * 60

func withDay(days []Day, b Beat) []Day {
	at, found := slices.BinarySearchFunc(days, b.AtMin/dayMin, func(d Day, day uint64) int { return cmp.Compare(d.Day, day) })
	if !found {
		days = slices.Insert(days, at, Day{Day: b.AtMin / dayMin})
	}
	d := &days[at]
	d.Unsent = max(d.Unsent, b.Unsent)
	if b.AtMin >= d.AtMin {
		d.AtMin, d.FreeMiB = b.AtMin, b.FreeMiB
	}
	return days[max(0, len(days)-KeepDays):]
}

// UnsentOn returns a machine's unsent saves on a day, or on the latest earlier day that has a heartbeat.
func (m Machine) UnsentOn(day uint64) uint64 {
	at, found := slices.BinarySearchFunc(m.Days, day, func(d Day, day uint64) int { return cmp.Compare(d.Day, day) })
	switch {
	case found:
		return m.Days[at].Unsent
	case at == 0:
		return 0
	}
	return m.Days[at-1].Unsent
}

// DiskDays needs fillingDays of history, and forecasts at most fillingMost days.
const (
	fillingDays = 3
	fillingMost = 60
)

// DiskDays estimates in how many days the machine's disk will be full at its recent rate. ok is false if it isn't
// filling up soon, or too little is known.
func (m Machine) DiskDays() (days int, ok bool) {
	if len(m.Days) < 2 {
		return 0, false
	}
	last := m.Days[len(m.Days)-1]
	first := m.Days[max(0, len(m.Days)-14)]
	span := last.Day - first.Day
	if span < fillingDays || last.FreeMiB >= first.FreeMiB {
		return 0, false
	}
	left := last.FreeMiB * span / (first.FreeMiB - last.FreeMiB)
	return int(left), left <= fillingMost
}
