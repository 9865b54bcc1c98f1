package imports

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/sheet"
)

// written is a date parsed from a cell, before its column resolves the order of day and month, and the century.
type written struct {
	day, month, year int
	clock            time.Duration
	zone             *time.Location // nil unless the text has an offset
	swappable        bool           // day and month are numbers in the order of the text
	shortYear        bool
}

var (
	clockTime = lazyregexp.New(`(?:^|[\st,])(\d{1,2})\s?(?::|h|giờ|g)\s?(\d{1,2})?(?::(\d\d)(?:[.,](\d{1,9}))?)?\s*(?:phút)?\s*(am|pm|sa|ch)?\s*(z|utc|[+-]\d\d(?::?\d\d)?$)?`)
	dateWords = []string{"ngày", "tháng", "thg", "năm"}
)

// readDate parses a text that is only a date, in any common format, with or without a time.
func readDate(text string) (w written, ok bool) {
	if w, ok = readUsualDate(text); ok {
		return w, true
	}
	return readAnyDate(text)
}

// readUsualDate is a shortcut for 31/12/2026 and 31/12/2026 8:30, which fill most long files.
func readUsualDate(text string) (w written, ok bool) {
	layout := "2/1/2006"
	if len(text) > len("31/12/2026") {
		layout = "2/1/2006 15:04"
	}
	t, err := time.Parse(layout, text)
	w = writtenAs(t)
	w.swappable = true
	return w, err == nil
}

func readAnyDate(text string) (w written, ok bool) {
	if days, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64); err == nil {
		const from, to = 3654, 73051 // 1910 and 2100, as a workbook counts
		if t, err := time.Parse("20060102", text); err == nil {
			return writtenAs(t), true
		}
		return writtenAs(sheet.FromSerial(days)), days >= from && days < to && text[0] != '0' // 041126 is a typed date, not a count of days
	}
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
	w.swappable = w.swappable && len(parts) == 3
	return w, ok
}

func writtenAs(t time.Time) written {
	year, month, day := t.Date()
	midnight := time.Date(year, month, day, 0, 0, 0, 0, t.Location())
	return written{day: day, month: int(month), year: year, clock: t.Sub(midnight)}
}

func (w *written) readClock(m []string) bool {
	hour, minute, second, half := number(m[1]), number(m[2]), number(m[3]), m[5]
	if afternoon := half == "pm" || half == "ch"; half != "" && hour <= 12 && (hour == 12) != afternoon {
		hour = (hour + 12) % 24
	}
	w.clock = time.Duration(((hour*60+minute)*60+second)*1000+number((m[4] + "000")[:3])) * time.Millisecond
	if offset := m[6]; offset != "" {
		hhmm := number((strings.Replace(offset, ":", "", 1) + "0000")[:5]) // 0 for Z and UTC
		w.zone = time.FixedZone("", hhmm/100*3600+hhmm%100*60)
	}
	return hour < 24 && minute < 60 && second < 60
}

func (w *written) readDay(day, month, year string) bool {
	switch {
	case monthNamed(day) > 0:
		day, month = month, day
	case len(day) == 4:
		day, year = year, day
	default:
		w.swappable = isDigits(month)
	}
	w.day, w.month, w.year, w.shortYear = number(day), max(number(month), monthNamed(month)), number(year), len(year) == 2
	return isDigits(day) && len(day) <= 2 && w.month > 0 && isDigits(year) && (len(year) == 2 || len(year) == 4)
}

// monthNamed returns the number of the month with an English name or Excel's Vietnamese one ("Thg2"), or else 0.
func monthNamed(word string) int {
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

// wall returns the wall-clock time as if it were UTC, and reports whether the date exists.
func (w written) wall() (time.Time, bool) {
	t := time.Date(w.year, time.Month(w.month), w.day, 0, 0, 0, 0, time.UTC)
	return t.Add(w.clock), t.Day() == w.day && int(t.Month()) == w.month
}

func number(digits string) int { n, _ := strconv.Atoi(digits); return n }
