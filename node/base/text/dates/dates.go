// Package dates reads the dates that people type into lists and forms.
//
// [Parse] takes the usual ways of writing a day, such as 31/12/2026, 31-12-26 and 2026-12-31, with or without a time.
// It leaves the order of day and month and the century to a caller who sees the whole column. [Read] is for a lone
// date, whose day comes first.
package dates

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// Written is a date parsed from a cell, before its column resolves the order of day and month, and the century.
type Written struct {
	Day, Month, Year int
	Clock            time.Duration
	Zone             *time.Location // nil unless the text has an offset
	Swappable        bool           // day and month are numbers in the order of the text
	ShortYear        bool
}

var (
	clockTime = lazyregexp.New(`(?:^|[\st,])(\d{1,2})\s?(?::|h|giờ|g)\s?(\d{1,2})?(?::(\d\d)(?:[.,](\d{1,9}))?)?\s*(?:phút)?\s*(am|pm|sa|ch)?\s*(z|utc|[+-]\d\d(?::?\d\d)?$)?`)
	dateWords = []string{"ngày", "tháng", "thg", "năm"}
)

// Read returns a lone date's wall-clock time as if it were UTC. The day precedes the month. It refuses a short year
// and an offset, which need a context.
func Read(text string) (time.Time, bool) {
	w, ok := Parse(text)
	if t, exists := w.Wall(); ok && exists && !w.ShortYear && w.Zone == nil {
		return t, true
	}
	return time.Time{}, false
}

// Parse parses a text that is only a date, in any common format, with or without a time.
func Parse(text string) (w Written, ok bool) {
	if w, ok = readUsualDate(text); ok {
		return w, true
	}
	return readAnyDate(text)
}

// readUsualDate is a shortcut for 31/12/2026 and 31/12/2026 8:30, which fill most long files.
func readUsualDate(text string) (w Written, ok bool) {
	layout := "2/1/2006"
	if len(text) > len("31/12/2026") {
		layout = "2/1/2006 15:04"
	}
	t, err := time.Parse(layout, text)
	w = Of(t)
	w.Swappable = true
	return w, err == nil
}

func readAnyDate(text string) (w Written, ok bool) {
	text = strings.ToLower(norm.NFKC.String(text))
	if clock := clockTime.FindStringSubmatch(text); clock != nil {
		if !w.readClock(clock) {
			return w, false
		}
		text = strings.Replace(text, clock[0], " ", 1)
	}
	parts := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune("/.-–, \n", r) })
	numbers := slices.DeleteFunc(slices.Clone(parts), func(p string) bool { return slices.Contains(dateWords, p) })
	ok = len(numbers) == 3 && w.readDay(numbers[0], numbers[1], numbers[2])
	w.Swappable = w.Swappable && len(parts) == 3
	return w, ok
}

// Of returns the date and time of day that t has in its own zone.
func Of(t time.Time) Written {
	year, month, day := t.Date()
	midnight := time.Date(year, month, day, 0, 0, 0, 0, t.Location())
	return Written{Day: day, Month: int(month), Year: year, Clock: t.Sub(midnight)}
}

func (w *Written) readClock(m []string) bool {
	hour, minute, second, half := number(m[1]), number(m[2]), number(m[3]), m[5]
	if afternoon := half == "pm" || half == "ch"; half != "" && hour <= 12 && (hour == 12) != afternoon {
		hour = (hour + 12) % 24
	}
	w.Clock = time.Duration(((hour*60+minute)*60+second)*1000+number((m[4] + "000")[:3])) * time.Millisecond
	if offset := m[6]; offset != "" {
		hhmm := number((strings.Replace(offset, ":", "", 1) + "0000")[:5]) // 0 for Z and UTC
		w.Zone = time.FixedZone("", hhmm/100*3600+hhmm%100*60)
	}
	return hour < 24 && minute < 60 && second < 60
}

func (w *Written) readDay(day, month, year string) bool {
	switch {
	case MonthNamed(day) > 0:
		day, month = month, day
	case len(day) == 4:
		day, year = year, day
	default:
		w.Swappable = isDigits(month)
	}
	w.Day, w.Month = number(day), max(number(month), MonthNamed(month))
	w.Year, w.ShortYear = number(year), len(year) == 2
	return isDigits(day) && len(day) <= 2 && w.Month > 0 && isDigits(year) && (len(year) == 2 || len(year) == 4)
}

// MonthNamed returns the number of the month with an English name or Excel's Vietnamese one ("Thg2"), or else 0.
func MonthNamed(word string) int {
	if n, ok := strings.CutPrefix(word, "thg"); ok {
		return number(n)
	}
	for m := time.January; m <= time.December && len(word) >= 3; m++ {
		if strings.HasPrefix(strings.ToLower(m.String()), word) {
			return int(m)
		}
	}
	return 0
}

// Wall returns the wall-clock time as if it were UTC, and reports whether the date exists.
func (w Written) Wall() (time.Time, bool) {
	t := time.Date(w.Year, time.Month(w.Month), w.Day, 0, 0, 0, 0, time.UTC)
	return t.Add(w.Clock), t.Day() == w.Day && int(t.Month()) == w.Month
}

func number(digits string) int { n, _ := strconv.Atoi(digits); return n }

func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }
