package schedule

import (
	"fmt"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/dates"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

// span is a part of a day. Without a known hour, until is 0, and from only gives the item its place in the day.
type span struct{ from, until time.Duration }

// earliest is the first hour that is taken as it is written. "2h" is more likely the afternoon's.
const earliest = 5 * time.Hour

var (
	rangeSign = lazyregexp.New(`(?i)\s*(?:[-–—~]|đến|tới)\s*`)

	partsOfDay = map[string]int{"ca ngay": 0, "sang": 0, "trua": 11, "chieu": 12, "toi": 18} // their first hours
)

// readHour reads a meeting's hour, which is free text, and returns it as a schedule shows it.
func readHour(typed string) (span, string) {
	first, second := typed, ""
	if sign := rangeSign.FindStringIndex(typed); sign != nil {
		first, second = typed[:sign[0]], typed[sign[1]:]
	}
	from, ok := dates.ReadClock(first)
	until, hasEnd := dates.ReadClock(second)
	if ok && hasEnd && from < earliest && from+12*time.Hour < until { // "2h - 4h chiều"
		from += 12 * time.Hour
	}
	if ok && hasEnd && until < from { // "2h chiều - 4h"
		until += 12 * time.Hour
	}
	switch {
	case !ok || from < earliest:
		return span{from: placeInDay(typed)}, typed
	case hasEnd && from < until && until < 24*time.Hour:
		return span{from, until}, showClock(from) + "–" + showClock(until)
	case second != "":
		return span{from, from + time.Minute}, typed
	}
	return span{from, from + time.Minute}, showClock(from)
}

// placeInDay puts an item without an hour first in its part of the day, or else last.
func placeInDay(typed string) time.Duration {
	if hours, ok := partsOfDay[strings.TrimPrefix(fold.Text(typed), "buoi ")]; ok {
		return time.Duration(hours) * time.Hour
	}
	return 24 * time.Hour
}

func showClock(d time.Duration) string {
	return fmt.Sprintf("%d:%02d", d/time.Hour, d%time.Hour/time.Minute)
}
