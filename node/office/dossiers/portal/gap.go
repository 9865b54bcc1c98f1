package portal

import (
	"cmp"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Days are the first and the last of some days, written as 2026-12-31.
type Days struct{ From, Until string }

// statedBeginning finds, in folded text, the day on which a list says that it begins.
var statedBeginning = lazyregexp.New(`\btu\b[^0-9]{0,12}(\d\d?)[/.-](\d\d?)[/.-](\d{4})`)

// findGap finds the days between the system's reach and the list's beginning. A list that doesn't state its beginning
// has no rows for days off either, so those alone make no gap.
func (p *Plan) findGap(own []imports.Row) error {
	if p.System.Until == "" || p.Exported <= p.System.Until || p.by.NoReceipts {
		return nil
	}
	s, _ := p.system(p.System.ID)
	beginMS, isStated := p.beginning(own)
	first, end := p.list.at(s.UntilMS).AddDate(0, 0, 1), p.list.day(beginMS)
	calendar, err := p.by.Desk.Calendar()
	if err != nil {
		return err
	}
	for day := first; day.Format(time.DateOnly) < end; day = day.AddDate(0, 0, 1) {
		if isStated || calendar.Works(day, 24*time.Hour) {
			p.Gap = Days{first.Format(time.DateOnly), p.list.at(beginMS).AddDate(0, 0, -1).Format(time.DateOnly)}
			break
		}
	}
	return nil
}

// beginning returns the first day that the list's title states, or else its first receipt.
func (p *Plan) beginning(own []imports.Row) (ms int64, isStated bool) {
	if m := statedBeginning.FindStringSubmatch(fold.Text(p.Preview.Title)); m != nil {
		day, err := time.ParseInLocation("2/1/2006", strings.Join(m[1:], "/"), p.by.Desk.Pack().Zone())
		if err == nil && day.UnixMilli() <= p.exportedMS {
			return day.UnixMilli(), true
		}
	}
	for _, row := range own {
		ms = earliest(ms, cmp.Or(fields.Number(p.list.c.KPI.Received).Get(row.Values), p.list.dayInCode(row.Key)))
	}
	return min(ms, p.exportedMS), false
}
