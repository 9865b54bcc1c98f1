package reception

import (
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Ask is a request to compute the due date for a procedure.
type Ask struct {
	Procedure string
	Other     *int      // which of the procedure's other terms; nil: the usual one
	Received  time.Time // zero: now
	Elsewhere time.Time // when the competent office got it, if another office received it; otherwise zero
}

// Due is a dossier's computed deadline and its term, by the rules of the day of receipt.
type Due struct {
	deadline.Answer
	Term *deadline.Term // nil: the procedure leaves it open, and there is no date
}

// Due computes the due date for a procedure and a time of receipt.
func (d *Desk) Due(a Ask) (Due, error) {
	from := a.Received
	if from.IsZero() {
		from = d.Now()
	}
	p, err := d.procedure(a.Procedure, d.day(from.UnixMilli()))
	if err != nil {
		return Due{}, err
	}
	term, err := termOf(p, a.Other)
	if err != nil || term == nil {
		return Due{}, err
	}
	start := from
	if !a.Elsewhere.IsZero() {
		start = a.Elsewhere
	}
	calendar, err := d.CalendarSince(start.Year())
	if err != nil {
		return Due{}, err
	}
	var steps []deadline.Step
	if !a.Elsewhere.IsZero() {
		at := from.In(calendar.Zone).Format("15:04 02/01/2006")
		steps = append(steps, deadline.Step{At: from, Says: node.Textf(
			"Nộp ở nơi khác lúc %s: tính từ khi đến cơ quan giải quyết",
			"Handed in elsewhere at %s: counted from when it came to the competent office", at)})
	}
	answer, err := deadline.Compute(*term, start, calendar)
	answer.Steps = append(steps, answer.Steps...)
	return Due{answer, term}, err
}

// termOf returns a procedure's usual term, or the alternative that other selects.
func termOf(p *procedures.Procedure, other *int) (*deadline.Term, error) {
	if p == nil || p.Term == nil {
		return nil, nil
	}
	t := *p.Term
	if other != nil {
		if *other < 0 || *other >= len(t.If) {
			return nil, node.Errorf(node.Invalid, "Thủ tục này không có thời hạn khác thứ %d.", "the procedure has no other term of number %d", *other)
		}
		t.Amount, t.Unit = t.If[*other].Amount, t.If[*other].Unit
	}
	term, err := t.Due()
	return &term, err
}

// Values returns the field values that store a due date in a record, so that later rules don't change it.
func (d Due) Values(c *schema.Collection) map[string]any {
	if d.Term == nil || c.Clock == nil || c.KPI == nil {
		return nil
	}
	var steps []string
	for _, s := range d.Steps {
		steps = append(steps, s.Says.VI)
	}
	return map[string]any{c.KPI.Due: d.At.UnixMilli(), c.Clock.Term: d.Term.Text().VI, c.Clock.Steps: steps}
}
