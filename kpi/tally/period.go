package tally

import (
	"fmt"
	"strings"
	"time"
)

// Day is a day of the calendar, counted so that 0001-01-01 is day 1.
type Day int32

// Undated is before every day: a record without a date counts from then on.
const Undated Day = 0

const (
	dayMS       = 86_400_000
	unixDay     = 719_163   // 1970-01-01
	lastDay Day = 3_652_059 // 9999-12-31
)

// DayOf returns the day of t in t's own zone.
func DayOf(t time.Time) Day {
	year, month, day := t.Date()
	return Day(time.Date(year, month, day, 0, 0, 0, 0, time.UTC).Unix()/86_400 + unixDay)
}

// Start returns the day's first moment in a zone.
func (d Day) Start(zone *time.Location) time.Time {
	return time.Date(1, time.January, int(d), 0, 0, 0, 0, zone)
}

func (d Day) String() string { return d.Start(time.UTC).Format(time.DateOnly) }

func (d Day) plusMonths(n int) Day { return DayOf(d.Start(time.UTC).AddDate(0, n, 0)) }

// Range is the days from one to another, both included.
type Range struct{ From, To Day }

// Month returns the month that the day lies in.
func (d Day) Month() Range { return months(d-Day(d.Start(time.UTC).Day())+1, 1) }

func months(from Day, n int) Range { return Range{from, from.plusMonths(n) - 1} }

// ParseRange reads a day (2026-11-05), an ISO week (2026-W45), a month (2026-11), a quarter
// (2026-Q4), a half year (2026-H2), a year (2026), or two of them joined by "..".
func ParseRange(text string) (Range, error) {
	from, to, joined := strings.Cut(text, "..")
	if !joined {
		to = from
	}
	r := Range{period(from).From, period(to).To}
	if r.From <= Undated || r.To < r.From || r.To > lastDay {
		return Range{}, fmt.Errorf("%q is not a period; write 2026-11-05, 2026-W45, 2026-11, 2026-Q4, 2026-H2, 2026, or FIRST..LAST", text)
	}
	return r, nil
}

// period parses one day, ISO week, month, quarter, half year or year. It returns the zero Range if text is invalid.
func period(text string) Range {
	if t, err := time.Parse(time.DateOnly, text); err == nil {
		return Range{DayOf(t), DayOf(t)}
	}
	if t, err := time.Parse("2006-01", text); err == nil {
		return DayOf(t).Month()
	}
	year, part, divided := strings.Cut(text, "-")
	t, err := time.Parse("2006", year)
	if err != nil {
		return Range{}
	}
	first := DayOf(t)
	if !divided {
		return months(first, 12)
	}
	monday := first + 3 - (first+2)%7 // of the week with 4 January; day 1 was a Monday
	for n := range 53 {
		switch week := monday + Day(7*n); {
		case n < 2 && part == fmt.Sprint("H", n+1):
			return months(first.plusMonths(6*n), 6)
		case n < 4 && part == fmt.Sprint("Q", n+1):
			return months(first.plusMonths(3*n), 3)
		case week+3 < first.plusMonths(12) && part == fmt.Sprintf("W%02d", n+1):
			return Range{week, week + 6}
		}
	}
	return Range{}
}

func (r Range) String() string { return r.From.String() + ".." + r.To.String() }

// Days returns the length of the range.
func (r Range) Days() int { return int(r.To-r.From) + 1 }

// Shift returns the nth range of the same length after r, or before it for a negative n.
// Whole months stay whole months.
func (r Range) Shift(n int) Range {
	from, end := r.From.Start(time.UTC), (r.To + 1).Start(time.UTC)
	if from.Day() == 1 && end.Day() == 1 {
		length := 12*(end.Year()-from.Year()) + int(end.Month()-from.Month())
		return months(r.From.plusMonths(n*length), length)
	}
	return Range{r.From + Day(n*r.Days()), r.To + Day(n*r.Days())}
}
