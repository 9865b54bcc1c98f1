package portal

import (
	"cmp"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Days are the first and the last of some days, written as 2026-12-31.
type Days struct{ From, Until string }

// statedBeginning finds, in folded text, the day on which a list says that it begins.
var statedBeginning = lazyregexp.New(`\btu\b` + statedDay)

// findGap finds the days between the system's reach and the list's beginning, and whether the list moves the reach's
// own beginning. A list that doesn't state its beginning has no rows for days off either, so those alone make no gap.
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
	if p.System.Until != "" && p.System.Until < dayBefore(covered) && !p.by.NoReceipts {
		p.Gap = Days{p.list.at(s.UntilMS).AddDate(0, 0, 1).Format(time.DateOnly), dayBefore(begin)}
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

// beginning returns the first day that the list's title states, or else its first receipt.
func (p *Plan) beginning(own []imports.Row) (_ time.Time, isStated bool) {
	ms := p.stated(statedBeginning)
	if 0 < ms && ms <= p.exportedMS {
		return p.list.at(ms), true
	}
	ms = p.exportedMS
	for _, row := range own {
		ms = earliest(ms, cmp.Or(fields.Number(p.list.c.KPI.Received).Get(row.Values), p.list.dayInCode(row.Key)))
	}
	return p.list.at(ms), false
}
