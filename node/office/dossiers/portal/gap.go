package portal

import (
	"cmp"
	"slices"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Days are the first and the last of some days, written as 2026-12-31.
type Days struct{ From, Until string }

// statedBeginning finds, in folded text, the day on which a list says that it begins.
var statedBeginning = lazyregexp.New(`\btu\b` + statedDay)

// findGap finds the days after the system's reach that the list skips, and whether the list moves the reach's own
// beginning. A list that doesn't state its beginning has no rows for days off either, so those alone make no gap.
func (p *Plan) findGap(own []imports.Row) error {
	calendar, err := p.by.Desk.Calendar()
	if err != nil {
		return err
	}
	begin, isStated := p.beginning(own)
	afterWork := func(day time.Time) time.Time { // It goes back over the days off before a day.
		for limit := day.AddDate(0, -1, 0); day.After(limit) && !calendar.IsOpen(day.AddDate(0, 0, -1)); {
			day = day.AddDate(0, 0, -1)
		}
		return day
	}
	covered := begin
	if !isStated {
		covered = afterWork(begin)
	}
	dayBefore := func(t time.Time) string { return t.AddDate(0, 0, -1).Format(time.DateOnly) }
	s, _ := p.system(p.System.ID)
	next := p.list.at(s.UntilMS).AddDate(0, 0, 1).Format(time.DateOnly)
	if p.System.Until != "" && p.System.Until < dayBefore(covered) && !p.by.NoReceipts {
		p.Gap = Days{next, dayBefore(begin)}
	}
	isReached := func(day string) bool { return s.UntilMS > 0 && p.list.day(s.FromMS) <= day && day < next }
	for _, run := range p.emptyRuns(own, begin, calendar.IsOpen, isReached) {
		if from := run.from.Format(time.DateOnly); s.UntilMS == 0 || from < next {
			covered = afterWork(run.end)
		} else if !p.by.NoReceipts {
			p.Gap = Days{cmp.Or(p.Gap.From, from), dayBefore(run.end)}
		}
	}
	switch {
	case s.FromMS == 0 && s.UntilMS > 0: // Release 1.3.0 noted no beginning, so the dossiers tell it.
		p.fromMS = covered.UnixMilli()
		for _, d := range p.held.coded {
			if ms := p.list.dayInCode(d.code); ms > 0 && ms < p.fromMS {
				p.fromMS = afterWork(p.list.at(ms)).UnixMilli()
			}
		}
	case s.FromMS == 0,
		covered.UnixMilli() < s.FromMS && dayBefore(afterWork(p.list.at(s.FromMS))) <= p.list.day(p.exportedMS):
		p.fromMS = covered.UnixMilli()
	}
	return nil
}

// emptyRun is some days that have no receipt, and that no earlier list has reached.
type emptyRun struct {
	from, end time.Time // end is the day after them
	workDays  int
}

// emptyRuns returns the runs that are too long for chance: at the list's own rate, they would have had ten receipts.
// No day counts for more than that, so a rush makes no quiet week suspect. Days before the list's beginning don't
// count, though it may have an open dossier from then.
func (p *Plan) emptyRuns(
	own []imports.Row, begin time.Time, isOpen func(time.Time) bool, isReached func(day string) bool,
) (runs []emptyRun) {
	const many = 10
	receipts, firstMS := map[string]int{}, p.exportedMS
	for _, row := range own {
		ms := p.receivedMS(row)
		receipts[p.list.day(ms)], firstMS = receipts[p.list.day(ms)]+1, earliest(firstMS, ms)
	}
	run := emptyRun{from: p.list.at(max(firstMS, begin.UnixMilli()))}
	total, workDays, last := 0, 0, p.list.day(p.exportedMS)
	for day := run.from; day.Format(time.DateOnly) <= last; day = day.AddDate(0, 0, 1) {
		n := receipts[day.Format(time.DateOnly)]
		if isOpen(day) {
			workDays++
		}
		if n > 0 || isReached(day.Format(time.DateOnly)) {
			run.end, total = day, total+min(n, many)
			runs, run = append(runs, run), emptyRun{from: day.AddDate(0, 0, 1)}
		} else if isOpen(day) {
			run.workDays++
		}
	}
	return slices.DeleteFunc(runs, func(r emptyRun) bool { return r.workDays == 0 || r.workDays*total < many*workDays })
}

func (p *Plan) receivedMS(row imports.Row) int64 {
	return cmp.Or(fields.Number(p.list.c.KPI.Received).Get(row.Values), p.list.dayInCode(row.Key))
}

// beginning returns the first day that the list's title states, or else its first receipt.
func (p *Plan) beginning(own []imports.Row) (_ time.Time, isStated bool) {
	ms := p.stated(statedBeginning)
	if 0 < ms && ms <= p.exportedMS {
		return p.list.at(ms), true
	}
	ms = p.exportedMS
	for _, row := range own {
		ms = earliest(ms, p.receivedMS(row))
	}
	return p.list.at(ms), false
}
