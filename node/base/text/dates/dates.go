// Package dates reads the dates that people type into lists and forms.
//
// [Parse] takes the usual ways of writing a day, such as 31/12/2026, 31-12-26 and 2026-12-31, with or without a time.
// It leaves the order of day and month and the century to a caller who sees the whole column. [Read] is for a lone
// date, whose day comes first.
//
// Words that can't change the day are read with it: a weekday, a part of the day, and any word that leads to the time,
// as in "Thứ Hai, 16/11/2026 lúc 15:30". Other words might, such as "trước" or "âm lịch", so such a text is no date.
package dates

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

// Written is a date parsed from a cell, before its column resolves the order of day and month, and the century.
type Written struct {
	Day, Month, Year int
	Clock            time.Duration
	Zone             *time.Location // nil unless the text has an offset
	Swappable        bool           // day and month are numbers in the order of the text
	ShortYear        bool

	weekday int // from 1 for Sunday, as Vietnamese counts; 0 unless the text names one
}

// These match folded text.
var (
	clockTime = lazyregexp.New(`(?:[a-z]+:? |^|[ t,(-])(\d{1,2}) ?(?::|h|gio|g) ?(\d{1,2})?` +
		`(?::(\d\d)(?:[.,](\d{1,9}))?)? ?(?:phut|ph?\b|['’′]|h\b)? ?(am|pm|sa|ch)? ?` +
		`(z|[+-]\d\d(?::?\d\d)?$|\(?(?:utc|gmt)(?: ?[+-]\d\d?(?::?\d\d)?)?)?`)
	partOfDay = lazyregexp.New(`\b(?:buoi )?(sang|trua|chieu|toi|dem|ch|pm)\b`)
	// wholeHour finds an hour that a date follows, whose first number would otherwise pass for the minutes.
	wholeHour = lazyregexp.New(`(\d ?(?:h|gio|g)) (\d+(?:[/.-]\w+[/.-]| thang))`)
	// dayOfWeek has a group for each day, from Sunday on.
	dayOfWeek = lazyregexp.New(`\b(?:(chu nhat|cn|sun(?:day)?)|(thu (?:hai|2)|t2|mon(?:day)?)|` +
		`(thu (?:ba|3)|t3|tue(?:sday)?)|(thu (?:tu|4)|t4|wed(?:nesday)?)|(thu (?:nam|5)|t5|thursday|thu,)|` +
		`(thu (?:sau|6)|t6|fri(?:day)?)|(thu (?:bay|7)|t7|sat(?:urday)?))(?:$|[ ,:)-])`)
	dateWords = []string{"ngay", "thang", "thg", "nam", "vao"}
)

// bareClock matches "8" and "8.30", which are a time only where no date can be meant.
var bareClock = lazyregexp.New(`^\s*(\d{1,2})(?:[.,](\d\d))?(\s+[^\sgh:\d]\S*)?\s*$`)

// Read returns a lone date's wall-clock time as if it were UTC. The day precedes the month. It refuses a short year
// and an offset, which need a context.
func Read(text string) (time.Time, bool) {
	w, ok := Parse(text)
	if t, exists := w.Wall(); ok && exists && !w.ShortYear && w.Zone == nil && w.FitsWeekday() {
		return t, true
	}
	return time.Time{}, false
}

// Parse parses a text that is only a date, in any common format, with or without a time.
func Parse(text string) (Written, bool) { return ParseUnder("", text) }

// ParseUnder is [Parse] for a cell that may repeat words of its column's heading, as in "Nhận ngày 16/11/2026".
func ParseUnder(heading, text string) (w Written, ok bool) {
	if w, ok = readUsualDate(text); ok {
		return w, true
	}
	return readAnyDate(heading, text)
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

func readAnyDate(heading, text string) (w Written, ok bool) {
	// Once it is folded, "tới" (until) would pass for "tối" (evening).
	if !strings.ContainsFunc(text, unicode.IsDigit) || strings.Contains(strings.ToLower(text), "tới") {
		return w, false
	}
	text = fold.Text(text)
	cut := func(pattern *lazyregexp.Regexp) (groups []string) {
		if m := pattern.FindStringSubmatch(text); m != nil {
			text, groups = strings.Join(strings.Fields(strings.Replace(text, m[0], " ", 1)), " "), m[1:]
		}
		return groups
	}
	var part string
	if strings.ContainsFunc(text, unicode.IsLetter) {
		if days := cut(dayOfWeek); days != nil {
			w.weekday = 1 + slices.IndexFunc(days, func(day string) bool { return day != "" })
		}
		part = strings.Join(cut(partOfDay), "")
		text = wholeHour.ReplaceAllString(text, "$1, $2")
	}
	if clock := cut(clockTime); clock != nil && !w.readClock(clock, part) {
		return w, false
	}
	parts := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune("/.-–—,;:() ", r) })
	numbers := slices.DeleteFunc(slices.Clone(parts), func(p string) bool {
		return !isDigits(p) && (slices.Contains(dateWords, p) || slices.Contains(fold.Words(heading), p))
	})
	ok = len(numbers) == 3 && w.readDay(numbers[0], numbers[1], numbers[2])
	w.Swappable = w.Swappable && !slices.Contains(parts, "thang") && !slices.Contains(parts, "thg")
	return w, ok
}

// Of returns the date and time of day that t has in its own zone.
func Of(t time.Time) Written {
	year, month, day := t.Date()
	midnight := time.Date(year, month, day, 0, 0, 0, 0, t.Location())
	return Written{Day: day, Month: int(month), Year: year, Clock: t.Sub(midnight)}
}

// ReadClock returns the time of day in a text that has nothing else, such as "8 giờ 30", "14:00" or "2h chiều".
func ReadClock(text string) (time.Duration, bool) {
	if m := bareClock.FindStringSubmatch(text); m != nil {
		text = m[1] + ":" + cmp.Or(m[2], "00") + m[3]
	}
	w, ok := readAnyDate("", text+", 1/1/2000")
	isBound := slices.ContainsFunc(fold.Words(text), func(word string) bool { return word == "truoc" || word == "sau" })
	return w.Clock, ok && !isBound && w.Zone == nil && w.weekday == 0 && strings.ContainsFunc(text, unicode.IsDigit)
}

// readClock reads the groups of clockTime, at a part of the day that may be empty.
func (w *Written) readClock(m []string, part string) bool {
	hour, minute, second, half := number(m[0]), number(m[1]), number(m[2]), m[4]
	switch {
	case (part == "dem" || part == "toi") && hour == 12: // This midnight may begin the day or end it.
		return false
	case part == "trua" && hour > 3, part == "dem" && hour < 6:
	case part == "sang":
		half = "am"
	case part != "":
		half = "pm"
	}
	if afternoon := half == "pm" || half == "ch"; half != "" && hour <= 12 && (hour == 12) != afternoon {
		hour = (hour + 12) % 24
	}
	w.Clock = time.Duration(((hour*60+minute)*60+second)*1000+number((m[3] + "000")[:3])) * time.Millisecond
	if m[5] != "" {
		hhmm := number(strings.Replace(strings.TrimLeft(m[5], "(zutcgm "), ":", "", 1)) // 0 for Z and UTC
		if -100 < hhmm && hhmm < 100 && !strings.Contains(m[5], ":") {
			hhmm *= 100
		}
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

// Swapped returns the date with its day and month exchanged.
func (w Written) Swapped() Written {
	w.Day, w.Month = w.Month, w.Day
	return w
}

// FitsWeekday reports whether the date falls on the weekday that its text names, if that names one.
func (w Written) FitsWeekday() bool {
	t, _ := w.Wall() // A short year counts as one of this century, since the calendar repeats every 400 years.
	return w.weekday == 0 || w.weekday == 1+int(t.Weekday())
}

func number(digits string) int { n, _ := strconv.Atoi(digits); return n }

func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }
