// Package holidays proposes the days off of a year that nobody has announced yet.
//
// The law fixes the holidays, and the government announces each year on which days they are taken. A pack lists the
// announced days of some years, and has the law's holidays as rules. For any other year this package applies those
// rules, with the Vietnamese lunar calendar. Due dates count with the proposal, and are provisional until the province
// confirms that year.
package holidays

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// YearOf returns the year of a day such as "2028-01-26", or 0 if the text is none.
func YearOf(day string) int {
	year, _, _ := strings.Cut(day, "-")
	n, _ := strconv.Atoi(year)
	return n
}

// Announced reports whether a pack lists the days of a year.
func Announced(pack *schema.Pack, year int) bool {
	return slices.ContainsFunc(pack.Days, func(d schema.Day) bool { return YearOf(d.Day) == year })
}

// Propose returns the days off that follow from a pack's holidays in a year, in order.
func Propose(pack *schema.Pack, year int) (proposed []schema.Day) {
	off := map[string]schema.Day{}
	add := func(day time.Time, h schema.Holiday, label node.Text) {
		text := day.Format(time.DateOnly)
		off[text] = schema.Day{Day: text, Label: label, Source: h.Source, Confidence: "?"}
	}
	var holidays []schema.Holiday
	for _, h := range pack.Holidays {
		if year >= h.Since && (h.Until == 0 || year <= h.Until) {
			holidays = append(holidays, h)
			for _, day := range daysOf(h, year, pack.Zone()) {
				add(day, h, h.Label)
			}
		}
	}
	// Days in lieu come second, so that they skip the other holidays.
	for _, h := range holidays {
		for _, day := range daysOf(h, year, pack.Zone()) {
			if !h.InLieu || !isWeekend(day) {
				continue
			}
			for isWeekend(day) || off[day.Format(time.DateOnly)].Day != "" {
				day = day.AddDate(0, 0, 1)
			}
			add(day, h, node.Text{VI: "Nghỉ bù: " + h.Label.VI, EN: "Day off in lieu: " + h.Label.EN})
		}
	}
	for _, day := range slices.Sorted(maps.Keys(off)) {
		proposed = append(proposed, off[day])
	}
	return proposed
}

func daysOf(h schema.Holiday, year int, zone *time.Location) (days []time.Time) {
	day := time.Date(year, time.Month(h.Month), h.Day, 0, 0, 0, 0, zone)
	if h.Lunar {
		day = lunarDate(year, h.Month, h.Day, zone)
	}
	before, after := h.Before, h.After
	if h.Adjacent {
		// After a Monday or a Thursday, the next day makes the longer weekend.
		if day.Weekday() == time.Monday || day.Weekday() == time.Thursday {
			after++
		} else {
			before++
		}
	}
	for n := -before; n <= after; n++ {
		days = append(days, day.AddDate(0, 0, n))
	}
	return days
}

func isWeekend(day time.Time) bool {
	return day.Weekday() == time.Saturday || day.Weekday() == time.Sunday
}

// Proposed returns a function that reports whether a day is proposed as a day off. It works out each year once, and is
// safe for concurrent use.
func Proposed(pack *schema.Pack) func(day time.Time) bool {
	var years sync.Map
	return func(day time.Time) bool {
		days, ok := years.Load(day.Year())
		if !ok {
			days, _ = years.LoadOrStore(day.Year(), Propose(pack, day.Year()))
		}
		text := day.Format(time.DateOnly)
		return slices.ContainsFunc(days.([]schema.Day), func(d schema.Day) bool { return d.Day == text })
	}
}
