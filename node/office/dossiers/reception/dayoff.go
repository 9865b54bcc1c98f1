package reception

import (
	"context"
	"fmt"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Redated is a record whose due date moves because of a day off: it was due on that day, or its term includes it.
type Redated struct {
	View     *engine.View
	Was, Due int64
	Values   map[string]any // the values that move its date, with the reason
}

// DayOff returns the open records whose due date the office's own day off moves, the earliest due first. A date that
// was extended, typed or computed after a wait doesn't follow from the term, so it stays unless it is that very day. So
// does a date before the end that the term has under the national days off alone.
func (d *Desk) DayOff(ctx context.Context, off map[string]any) (all []Redated, err error) {
	calendar, err := d.Calendar()
	if err != nil {
		return nil, err
	}
	day, err := time.ParseInLocation(time.DateOnly, fields.Text("Ngay").Get(off), calendar.Zone)
	if works := fields.Flag("LamViec").Get(off); works || err != nil {
		return nil, nil // no date moves, or the record is incomplete
	}
	usual := d.withoutOwnDaysOff(calendar)
	for _, c := range d.Pack().Collections {
		if c.Clock == nil || c.KPI == nil {
			continue
		}
		q := engine.Query{
			Collection: c.ID, Open: true, SortField: c.KPI.Due, Limit: engine.MaxPage,
			Filters: []engine.Filter{{Field: c.KPI.Due, Op: engine.From, Value: day.UnixMilli()}},
		}
		for more := true; more; more = q.Cursor != "" {
			page, err := d.Engine.Search(ctx, q)
			if err != nil {
				return nil, err
			}
			for _, v := range page.Items {
				until, err := redate(c, v.Values, day, calendar, usual)
				if err != nil {
					return nil, err
				}
				if was := c.Moment(c.KPI.Due, v.Values); was != nil && until > *was && !v.Damaged {
					all = append(all, Redated{v, *was, until, d.redated(c, v.Values, off, until)})
				}
			}
			q.Cursor = page.Next
		}
	}
	return all, nil
}

// withoutOwnDaysOff returns the calendar as it would be if the office had set no days off.
func (d *Desk) withoutOwnDaysOff(c *deadline.Calendar) *deadline.Calendar {
	usual := nationalCalendar(d.Pack())
	usual.Weeks = c.Weeks
	for day, works := range c.Days {
		if works {
			usual.Days[day] = true
		}
	}
	return usual
}

// redate returns a record's due time under calendar, which has the new day off, or 0 if it is unchanged. usual is the
// calendar without the office's own days off.
func redate(
	c *schema.Collection, values map[string]any, off time.Time, calendar, usual *deadline.Calendar,
) (int64, error) {
	ms, dated := fields.Number(c.KPI.Due).Lookup(values)
	if !dated || c.Closed(values) {
		return 0, nil
	}
	if term, ok := deadline.ParseTerm(fields.Text(c.Clock.Term).Get(values)); ok && term.Unit == deadline.ClockHours {
		return 0, nil // It runs through days off.
	}
	dayOf := func(t time.Time) string { return t.In(calendar.Zone).Format(time.DateOnly) }
	was := time.UnixMilli(ms)
	first, err := byTerm(c, values, off, usual)
	if err != nil {
		return 0, err
	}
	next, err := byTerm(c, values, off, calendar)
	works, differs := usual.Exception(off)
	counted := differs && !works // A confirmed day that was proposed before moves no term.
	if err != nil || !counted && dayOf(next) > dayOf(was) && dayOf(first) <= dayOf(was) {
		return next.UnixMilli(), err
	}
	if dayOf(was) != dayOf(off) {
		return 0, nil
	}
	answer, err := deadline.Compute(deadline.Term{Unit: deadline.SameDay}, off, calendar) // the next day on which the office works
	return answer.At.UnixMilli(), err
}

// byTerm returns a record's due time by its stored term, if the day off lies within it. It returns zero if the date
// doesn't follow from the term.
func byTerm(
	c *schema.Collection, values map[string]any, off time.Time, calendar *deadline.Calendar,
) (time.Time, error) {
	values = facts.LastRound(c, values)
	term, ok := deadline.ParseTerm(fields.Text(c.Clock.Term).Get(values))
	from, known := fields.Number(c.KPI.Received).Lookup(values)
	if at, elsewhere := fields.Number(c.Clock.Elsewhere).Lookup(values); elsewhere {
		from = at
	}
	if !ok || !known || values[c.Clock.First] != nil || values[c.KPI.Waits] != nil || !time.UnixMilli(from).Before(off) {
		return time.Time{}, nil
	}
	answer, err := deadline.Compute(term, time.UnixMilli(from), calendar)
	return answer.At, err
}

func (d *Desk) redated(c *schema.Collection, before, off map[string]any, until int64) map[string]any {
	was := *c.Moment(c.KPI.Due, before) // which DayOff has read
	out := map[string]any{c.KPI.Due: until}
	day, _ := time.Parse(time.DateOnly, fields.Text("Ngay").Get(off)) // which DayOff has read
	d.explain(c, before, out, fmt.Sprintf("Cơ quan nghỉ %s (%s): trước %s, thay cho %s", day.Format("02/01/2006"),
		fields.Text("Ten").Get(off), d.moment(until), d.moment(was)))
	return out
}
