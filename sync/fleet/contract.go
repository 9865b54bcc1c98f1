package fleet

import (
	"slices"
	"time"
)

// Contract says when an office is expected to connect, and how long it may be silent.
type Contract struct {
	// Days is a bit set of the weekdays on which it is expected, with Monday lowest; 0 means no fixed days.
	Days uint8 `json:"days"`
	// From and To are the hours of these days within which it is expected.
	From int `json:"from"`
	To   int `json:"to"`
	// SilentHours is how long it may be silent before somebody should ask.
	SilentHours int `json:"silent_hours"`
}

// Usual is the contract for an office without a history: it is expected during working hours on working days.
var Usual = Contract{Days: 0b0011111, From: 7, To: 17, SilentHours: 72}

// Good reports whether a contract's values are valid.
func (c Contract) Good() bool {
	return c.Days < 1<<7 && c.From >= 0 && c.From < c.To && c.To <= 24 && c.SilentHours >= 1 && c.SilentHours <= keepHours
}

func (c Contract) on(t time.Time) bool {
	return c.Days>>((int(t.Weekday())+6)%7)&1 == 1
}

// Parameters with which Propose derives an office's connection schedule. It needs two weeks of history, and uses up to
// ten. A weekday is expected if the office connected on it in ofTen out of ten weeks. What happens only once in twenty
// times is ignored.
const (
	proposeDays  = 14
	proposeWeeks = 10 * 7
	ofTen        = 6
	ofHundred    = 95
	morning      = 7 // o'clock
)

// Propose derives a contract from the hours in which an office connected, in the time zone of now. on is the hours in
// which the province's server ran; no contact is expected in the others. It returns false if too little is known. Only
// the weeks up to the last contact count, so a silence never changes the contract that it is judged by.
func Propose(touched, on Hours, now time.Time) (Contract, bool) {
	end, ok := touched.last(hourOf(now))
	if !ok {
		return Contract{}, false
	}
	_, offset := now.Zone()
	var first [7][]int // by weekday, the hour of each day's first contact
	gaps := make([]int, 0, proposeWeeks*24)
	var begun, before, day int64
	for hour := max(touched.First, end-proposeWeeks*24); hour <= end; hour++ {
		if !touched.has(hour) {
			continue
		}
		if begun == 0 {
			begun = hour
		} else {
			gaps = append(gaps, hoursOn(on, before, hour))
		}
		if local := hour + int64(offset/3600); local/24 != day {
			day = local / 24
			weekday := (day + 3) % 7 // 1970 began on a Thursday
			first[weekday] = append(first[weekday], int(local%24))
		}
		before = hour
	}
	if end-begun <= (proposeDays-1)*24 {
		return Contract{}, false
	}
	c := Contract{From: 0, To: 24}
	var hours []int
	weeks := int((end - begun + weekHours/2) / weekHours)
	for n, came := range first {
		if len(came)*10 >= weeks*ofTen {
			c.Days |= 1 << n
			hours = append(hours, came...)
		}
	}
	if c.Days != 0 {
		slices.Sort(hours)
		c.From = hours[len(hours)/20]
		c.To = min(24, hours[(len(hours)-1)*ofHundred/100]+1)
		if c.To <= morning { // it is always connected, or connects at night, when nobody would follow up
			c.From, c.To = morning, morning+2
		}
	}
	slices.Sort(gaps)
	longest := gaps[(len(gaps)-1)*ofHundred/100]
	if c.Days != 0 { // nights and weekends are too rare among the gaps to reach the percentile
		longest = max(longest, c.longestPause())
	}
	c.SilentHours = min(keepHours, max(24, longest+longest/4))
	return c, true
}

// hoursOn counts the hours in (after, until] in which the province's server ran. Unknown hours count as running.
func hoursOn(on Hours, after, until int64) (n int) {
	if len(on.Bits) == 0 {
		return int(until - after)
	}
	for hour := after + 1; hour <= until; hour++ {
		if hour < on.First || on.has(hour) {
			n++
		}
	}
	return n
}

// longestPause returns the longest silence, in hours, of an office that connects on all its days.
func (c Contract) longestPause() (longest int) {
	last := -1
	for n := range 14 {
		if c.Days>>(n%7)&1 == 0 {
			continue
		}
		if last >= 0 {
			longest = max(longest, (n-last)*24+c.To-c.From)
		}
		last = n
	}
	return longest
}

func dateOf(t time.Time) time.Time {
	return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, t.Location())
}

// Next returns the hours in which the office is expected on its first contract day after last. ok is false if the
// contract has no fixed days.
func (c Contract) Next(last time.Time) (from, to time.Time, ok bool) {
	for n := 1; n <= 7; n++ {
		day := dateOf(last).AddDate(0, 0, n)
		if c.on(day) {
			at := func(hour int) time.Time {
				return time.Date(day.Year(), day.Month(), day.Day(), hour, 0, 0, 0, day.Location())
			}
			return at(c.From), at(c.To), true
		}
	}
	return from, to, false
}
