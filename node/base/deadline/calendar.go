package deadline

import (
	"time"

	"github.com/vungxa/vungxa/node"
)

// Span is a period of the day in which an office is open.
type Span struct{ From, To Clock }

// Week is an office's weekly opening hours, from a day on.
type Week struct {
	Since string                  // "2026-12-23"; "" means always
	Open  map[time.Weekday][]Span // in order; none on a closed day
}

// hours returns a weekday's opening hours. A weekend day that is worked in exchange for another is a full day, even if
// Saturdays are half days: it has the hours of Monday, or of the week's first working day.
func (w Week) hours(day time.Weekday, exchanged bool) []Span {
	spans := w.Open[day]
	if exchanged && (day == time.Saturday || day == time.Sunday) {
		spans = nil
	}
	for n := 0; exchanged && len(spans) == 0 && n < 7; n++ {
		spans = w.Open[(time.Monday+time.Weekday(n))%7]
	}
	return spans
}

// Calendar holds an office's working hours and days off.
type Calendar struct {
	Zone  *time.Location
	Weeks []Week          // in the order of Since
	Days  map[string]bool // exceptions to the week, by day: true if worked, false if off
	Years map[int]bool    // whose days off are known
	// Proposed reports whether a day is expected to be off. It counts only outside Years and Days, and may be nil.
	Proposed func(day time.Time) bool
}

// Exception reports whether a day differs from its weekday, and whether it is then worked or off.
func (c *Calendar) Exception(t time.Time) (works, differs bool) {
	if works, listed := c.Days[day(t)]; listed {
		return works, true
	}
	return false, c.Proposed != nil && !c.Years[t.Year()] && c.Proposed(t)
}

// Vietnam is the country's one time zone; it has no summer time.
var Vietnam = time.FixedZone("+07:00", 7*60*60)

func day(t time.Time) string { return t.Format(time.DateOnly) }

func dayOf(t time.Time) time.Time {
	return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, t.Location())
}

func sameDay(a, b time.Time) bool { return day(a) == day(b) }

func clockOf(t time.Time) Clock { return Clock(t.Hour()*60 + t.Minute()) }

func (c *Calendar) at(t time.Time, clock Clock) time.Time {
	return time.Date(t.Year(), t.Month(), t.Day(), int(clock)/60, int(clock)%60, 0, 0, c.Zone)
}

// open returns a day's opening hours, or none if the office is closed.
func (c *Calendar) open(t time.Time) []Span {
	i := len(c.Weeks) - 1
	for i > 0 && c.Weeks[i].Since > day(t) {
		i--
	}
	works, said := c.Exception(t)
	if i < 0 || said && !works {
		return nil
	}
	return c.Weeks[i].hours(t.Weekday(), works)
}

// IsOpen reports whether the office opens on a day.
func (c *Calendar) IsOpen(day time.Time) bool { return len(c.open(day)) > 0 }

// Closing returns when the office closes on a day, or the last minute of a day off.
func (c *Calendar) Closing(day time.Time) time.Time {
	if spans := c.open(day); len(spans) > 0 {
		return c.at(day, spans[len(spans)-1].To)
	}
	return c.at(day, 24*60-1)
}

// next returns the first working day after t.
func (c *Calendar) next(t time.Time) (time.Time, error) {
	for d, n := dayOf(t), 0; n < maxDays; n++ {
		if d = d.AddDate(0, 0, 1); len(c.open(d)) > 0 {
			return d, nil
		}
	}
	return time.Time{}, neverOpen()
}

// known reports whether the days off of all years from a to b are known.
func (c *Calendar) known(a, b time.Time) bool {
	for year := a.Year(); year <= b.Year(); year++ {
		if !c.Years[year] {
			return false
		}
	}
	return true
}

func neverOpen() error {
	return node.Errorf(node.Invalid, "Giờ làm việc trong cài đặt không có ngày nào mở cửa.", "by the office hours in the settings the office never opens")
}
