package overview

import (
	"cmp"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/office/dossiers/holidays"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// hasStock reports whether a figure counts what stands at the end of a period, such as overdue work.
func hasStock(f *schema.Figure) bool {
	return slices.ContainsFunc(f.Counts(), func(count *schema.Figure) bool { return count.Measure.Stock })
}

// staleUnits returns the communes whose data are too old to judge a stock. One that syncs on Fridays has no gap on
// Thursday, yet all that fell due in between looks overdue from here. The centre knows no commune's machines.
func (d *Desk) staleUnits(q figures.Query) map[string]bool {
	units := map[string]bool{}
	if d.Figures.Summed() {
		return units
	}
	since := previousWorkingDay(d.Pack, time.UnixMilli(d.Clock.AsOf(q.Range))).UnixMilli()
	for _, m := range d.machinesOf(q) {
		until := max(m.CompleteMS, orZero(m.HeardMS))
		if d.isServer() { // A USB drive that arrives today may be days old.
			until = cmp.Or(m.CompleteMS, until)
		}
		if !m.Connected && until < since {
			units[d.Pack.Successors.Communes.Successor(m.Commune)] = true
		}
	}
	return units
}

// previousWorkingDay returns the start of the last working day before the day of t, by the pack's calendar.
// It skips even a weekend that is worked in exchange, so that no weekend sets a commune apart.
func previousWorkingDay(p *schema.Pack, t time.Time) time.Time {
	calendar := deadline.Calendar{Days: map[string]bool{}, Years: map[int]bool{}, Proposed: holidays.Proposed(p)}
	for _, day := range p.Days {
		calendar.Days[day.Day], calendar.Years[holidays.YearOf(day.Day)] = day.Work, true
	}
	const longestBreak = 31 // days
	year, month, date := t.In(p.Zone()).Date()
	day := time.Date(year, month, date, 0, 0, 0, 0, p.Zone())
	for range longestBreak {
		day = day.AddDate(0, 0, -1)
		works, differs := calendar.Exception(day)
		if (works || !differs) && day.Weekday() != time.Saturday && day.Weekday() != time.Sunday {
			break
		}
	}
	return day
}
