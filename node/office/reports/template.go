package reports

import (
	"bytes"
	"context"

	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
)

// formsKept is how many parsed templates stay in memory: those of two reports, and of the periods before them.
const formsKept = 4

func (d *Desk) content(ctx context.Context, r *report) (content []byte, err error) {
	if r.isPeriodic() {
		return r.draw()
	}
	if r.template == stock.DisasterName {
		return stock.Disaster()
	}
	if r.isOwn() {
		content, err = ownFiles.Read(ctx, d.Engine, r.own().scope, r.template, form.MaxBytes+len(r.id))
		return bytes.TrimSuffix(content, []byte(r.id)), err
	}
	return forms.Read(ctx, d.Engine, r.own().scope, r.template, form.MaxBytes)
}

func (d *Desk) form(ctx context.Context, r *report) (*form.Form, error) {
	return cachedAmong(&d.kept, formsKept, "form", r.template+r.marks, func() (*form.Form, error) {
		content, err := d.content(ctx, r)
		if err != nil {
			return nil, err
		}
		marks, err := form.Decode(r.marks)
		if err != nil {
			return nil, err
		}
		return form.ReadStored(content, marks)
	})
}

// sent returns the cell values that were submitted in an answer.
func (d *Desk) sent(ctx context.Context, a answer) (form.Values, error) {
	v, err := d.Engine.Get(ctx, a.storedIn(), a.id)
	if err != nil {
		return nil, err
	}
	return form.Decode(joined(answers.Cells.Get(v.Values)))
}
