package saving

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/corrections"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// checkStepDates refuses a day that an officer has typed for an ending step if it hasn't come, or if it puts the ending
// steps out of order. Today is always accepted, so that an earlier step's wrong date stops no work.
func (s Saver) checkStepDates(c *schema.Collection, before, written map[string]any) error {
	if s.Office.Relays {
		return nil
	}
	day := func(ms int64) string { return time.UnixMilli(ms).In(c.Zone()).Format(time.DateOnly) }
	today, dates, after := day(s.Office.Desk.Now().UnixMilli()), corrections.Dates(c), maps.Clone(before)
	maps.Copy(after, written)
	isOther := func(name string) bool { return !slices.Contains(dates, name) }
	for _, name := range dates {
		ms := c.Moment(name, written)
		if ms == nil || written[name] == before[name] || day(*ms) == today {
			continue
		}
		if day(*ms) > today {
			return wrongDate(name, afterToday)
		}
		for _, flag := range c.Flags(after) {
			if slices.Contains(flag.Fields, name) && !slices.ContainsFunc(flag.Fields, isOther) {
				return wrongDate(name, flag.Message)
			}
		}
	}
	return nil
}

var afterToday = node.Text{VI: "không được sau hôm nay", EN: "can't be after today"}

// checkHappened refuses a receipt or an ending that an officer dates after today. Lists would take it as done, while
// figures count it only when its day comes. She may keep such a date, or choose it in a conflict.
func (s Saver) checkHappened(ctx context.Context, c *schema.Collection, change engine.Change) error {
	if c.KPI == nil || s.Office.Relays || change.Anew {
		return nil
	}
	year, month, day := s.Office.Desk.Now().In(c.Zone()).Date()
	tomorrow := time.Date(year, month, day+1, 0, 0, 0, 0, c.Zone()).UnixMilli()
	for _, name := range append(corrections.Dates(c), c.KPI.Received, c.KPI.Resolved) {
		if ms := c.Moment(name, change.Values); ms == nil || *ms < tomorrow {
			continue
		}
		if change.Record == nil {
			return wrongDate(name, afterToday)
		}
		v, err := s.Office.Engine.Get(ctx, c.ID, *change.Record)
		if err != nil {
			return err
		}
		if value := change.Values[name]; value != v.Values[name] && !isConflicting(v.Cells[name], value) {
			return wrongDate(name, afterToday)
		}
	}
	return nil
}

func wrongDate(field string, why node.Text) error {
	return &node.Error{
		Code: node.Invalid, Fields: []node.FieldError{{Field: field, Message: why}},
		Message: node.Text{VI: "Chưa lưu được: hãy xem lại ngày đã ghi.", EN: "not saved: check the date"},
	}
}
