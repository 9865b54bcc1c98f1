package redating

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
)

// slack is how far the page's reading of the node's clock may be from the save that it goes into.
const slack = 2 * time.Minute

func isNear(aMS, bMS int64) bool { return max(aMS-bMS, bMS-aMS) <= slack.Milliseconds() }

// date is one time that a clock gave a record: a field's, or a step's.
type date struct {
	pending
	field      *schema.Field // nil for a step
	step       steps.Step
	originalMS int64
	officer    string // who saved it
}

func (d date) recordedMS() int64 { return d.originalMS + d.appliedMS }
func (d date) proposedMS() int64 { return d.originalMS + d.shiftMS }

func (d date) label(c *schema.Collection) node.Text {
	switch {
	case d.field != nil:
		return d.field.Label
	case d.step.Back && !d.step.Settles:
		return node.Textf("Thu hồi bước “%s”", "Take back “%s”", undo.Label(c, d.step))
	}
	return node.Textf("Bước “%s”", "Step “%s”", undo.Label(c, d.step))
}

// takesNow reports whether the program may fill a field from the clock.
func takesNow(c *schema.Collection, f *schema.Field) bool {
	return f.Type == schema.Datetime && !c.IsDeadline(f.Name) || c.Numbering != nil && f.Name == c.Numbering.Date
}

// valueAt returns a time as a field stores it.
func valueAt(c *schema.Collection, f *schema.Field, ms int64) any {
	if f.Type == schema.Date {
		return time.UnixMilli(ms).In(c.Zone()).Format(time.DateOnly)
	}
	return ms
}

// datesOf returns the dates that the clock gave in some saves of a record, and that nobody has changed since.
func (s *Service) datesOf(ctx context.Context, c *schema.Collection, v *engine.View, saves []pending) ([]date, error) {
	written := map[crdt.Pos]engine.Saved{}
	for cursor, more := "", true; more; more = cursor != "" {
		history, err := s.cfg.Unfiltered.History(ctx, c.ID, v.ID, cursor, engine.MaxPage)
		if err != nil {
			return nil, err
		}
		for _, saved := range history.Saves {
			written[saved.At] = saved
		}
		cursor = history.Next
	}
	var all []date
	for _, p := range saves {
		for _, w := range written[p.at].Wrote {
			d, ok := fieldDate(c, v, p, w)
			if ok && !slices.ContainsFunc(all, func(other date) bool { return other.field == d.field }) {
				d.officer = written[p.at].Officer
				all = append(all, d)
			}
		}
		if step, ok := undo.OfSave(c, written[p.at]); ok && p.gave(step.AtMS) {
			if current, ok := undo.Current(c, v, step); ok && current.AtMS == step.AtMS+p.appliedMS {
				all = append(all, date{pending: p, step: current, originalMS: step.AtMS, officer: written[p.at].Officer})
			}
		}
	}
	return all, nil
}

// gave reports whether a time is the save's own. A stamp may be a little ahead of the clock.
func (sv save) gave(ms int64) bool {
	return ms >= sv.atMS-(crdt.MaxAhead+slack).Milliseconds() && ms <= sv.atMS+slack.Milliseconds()
}

func fieldDate(c *schema.Collection, v *engine.View, p pending, w engine.Wrote) (date, bool) {
	f, ok := c.Field(w.Field)
	if !ok || !takesNow(c, f) {
		return date{}, false
	}
	d := date{pending: p, field: f, originalMS: p.atMS}
	if ms, ok := w.Value.(int64); ok && p.gave(ms) {
		d.originalMS = ms
	}
	stands := func(s engine.Sibling) bool {
		return (s.Shown || v.Cells[f.Name].Conflict) && s.Value == valueAt(c, f, d.recordedMS())
	}
	return d, w.Value == valueAt(c, f, d.originalMS) && slices.ContainsFunc(v.Cells[f.Name].Siblings, stands)
}

// changes returns the values that move a row's dates to extraMS after the proposed ones, and its deadline with them.
func (s *Service) changes(r row, extraMS int64) (map[string]any, error) {
	values, times := map[string]any{}, map[steps.Step]int64{}
	for _, d := range r.dates {
		if ms := d.proposedMS() + extraMS; d.field != nil {
			values[d.field.Name] = valueAt(r.c, d.field, ms)
		} else if ms != d.step.AtMS {
			times[d.step] = ms
		}
	}
	if err := undo.Redate(r.c, r.view, values, times); err != nil {
		return nil, err
	}
	return values, s.moveDeadline(r.c, r.view.Values, values)
}
