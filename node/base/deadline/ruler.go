package deadline

import "time"

// Ruler measures time in working minutes since the first of its days.
type Ruler struct {
	first time.Time
	days  []ruledDay
}

type ruledDay struct {
	before int // working minutes
	open   []Span
}

// Ruler returns a ruler for the days from one moment to another.
func (c *Calendar) Ruler(from, to time.Time) Ruler {
	r, minutes := Ruler{first: dayOf(from.In(c.Zone))}, 0
	for day := r.first; !day.After(to); day = day.AddDate(0, 0, 1) {
		spans := c.open(day)
		r.days = append(r.days, ruledDay{minutes, spans})
		for _, s := range spans {
			minutes += int(s.To - s.From)
		}
	}
	return r
}

// At returns the working minutes up to a moment; false if it lies outside the ruler's days.
func (r Ruler) At(t time.Time) (minutes int, ok bool) {
	i := int(t.Sub(r.first) / (24 * time.Hour))
	if t.Before(r.first) || i >= len(r.days) {
		return 0, false
	}
	clock, minutes := clockOf(t.In(r.first.Location())), r.days[i].before
	for _, s := range r.days[i].open {
		minutes += max(0, int(min(s.To, clock)-s.From))
	}
	return minutes, true
}
