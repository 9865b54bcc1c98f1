package receptionapi

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// DaysOffPart asks about open dossiers that are promised for a day which the office or its province has declared off.
func DaysOffPart(env part.Env) part.Part {
	desk := &reception.Desk{Engine: env.Unfiltered, Pack: env.Pack, Now: env.Now}
	days := &closedDays{engine: env.Unfiltered, desk: desk}
	return part.Part{Name: "days-off", Findings: []findings.Rule{days.findings}}
}

type closedDays struct {
	engine *engine.Engine
	desk   *reception.Desk

	mu    sync.Mutex // guards found
	found memo.Cache[uint64, []findings.Finding]
}

func (d *closedDays) findings(ctx context.Context) ([]findings.Finding, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	revision := memo.Revision(d.engine, "office_days", "office_hours", rules.Collection)
	var registers []*schema.Collection
	for _, c := range d.desk.Pack().Collections {
		if c.Clock != nil && c.KPI != nil {
			registers, revision = append(registers, c), revision+d.engine.Revision(c.ID)
		}
	}
	if registers == nil {
		return nil, nil
	}
	return d.found.Get(revision, func() (all []findings.Finding, err error) {
		year, err := d.firstDueYear(ctx, registers)
		if err != nil {
			return nil, err
		}
		settings, err := rules.DaysSince(d.engine, d.desk.Pack(), year)
		seen := map[string]bool{}
		for _, setting := range slices.Backward(settings) { // Only the last setting for a day applies.
			day := fields.Text("Ngay").Get(setting.Values)
			if seen[day] {
				continue
			}
			seen[day] = true
			for _, c := range registers {
				found, err := d.promisedFor(ctx, c, day, setting.Values)
				if err != nil {
					return nil, err
				}
				all = append(all, found...)
			}
		}
		return all, err
	})
}

// firstDueYear returns a year before which no open record is due.
func (d *closedDays) firstDueYear(ctx context.Context, registers []*schema.Collection) (int, error) {
	first := d.desk.Now().UnixMilli()
	for _, c := range registers {
		page, err := d.engine.Search(ctx, engine.Query{Collection: c.ID, Open: true, SortField: c.KPI.Due, Limit: 1})
		if err != nil {
			return 0, err
		}
		for _, v := range page.Items {
			if v.Damaged {
				return 0, nil
			}
			first = min(first, *cmp.Or(c.Moment(c.KPI.Due, v.Values), &first))
		}
	}
	return time.UnixMilli(first).In(d.desk.Pack().Zone()).Year(), nil
}

// promisedFor asks about a register's records that are due on a day, if its setting moves them.
func (d *closedDays) promisedFor(
	ctx context.Context, c *schema.Collection, day string, setting map[string]any,
) (all []findings.Finding, err error) {
	begins, err := time.ParseInLocation(time.DateOnly, day, c.Zone())
	if err != nil {
		return nil, nil // A setting without a day closes none.
	}
	lastMS := begins.AddDate(0, 0, 1).UnixMilli() - 1
	page, err := d.engine.Search(ctx, engine.Query{
		Collection: c.ID, Open: true, SortField: c.KPI.Due, Limit: 1, Filters: []engine.Filter{
			{Field: c.KPI.Due, Op: engine.From, Value: begins.UnixMilli()},
			{Field: c.KPI.Due, Op: engine.To, Value: lastMS},
		},
	})
	if err != nil || len(page.Items) == 0 { // This spares most days the reading of all later dossiers.
		return nil, err
	}
	moved, err := d.desk.DayOff(ctx, setting)
	for _, r := range moved {
		v := r.View
		if v.Collection != c.ID || r.Was > lastMS || c.Awaits(v.Values) || slices.Contains(v.Conflicts, c.KPI.Due) {
			continue
		}
		all = append(all, findings.Finding{
			Kind: "day_off", Records: []findings.Record{{Collection: c.ID, ID: v.ID}},
			Question: node.Textf(
				"Hồ sơ này hẹn trả ngày %s, nhưng hôm đó cơ quan nghỉ. Hãy dời ngày hẹn và báo cho người dân.",
				"This is promised for %s, but the office is closed on that day. Move the date, and tell the citizen.",
				begins.Format("02/01/2006")),
			Choices: []findings.Choice{{
				ID: "move",
				Text: node.Textf("Dời ngày hẹn sang %s", "Move it to %s",
					time.UnixMilli(r.Due).In(c.Zone()).Format("15:04 02/01/2006")),
				Apply: func(ctx context.Context, caller route.Caller) error { return moveDueDate(ctx, d.desk, caller, r) },
			}},
		})
	}
	return all, err
}
