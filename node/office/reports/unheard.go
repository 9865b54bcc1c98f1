package reports

import (
	"fmt"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// unheardIn returns the office's machines that may hold records which a draft's cells would count.
func (d *Desk) unheardIn(w *filling) ([]roster.Colleague, error) {
	isCounted := func(in *form.Input) bool { return w.plan.Of(in.Ref) != nil }
	// Nothing may hold up a disaster report.
	if d.Colleagues == nil || w.disaster || !slices.ContainsFunc(w.inputs, isCounted) {
		return nil, nil
	}
	lastDay, err := time.ParseInLocation(time.DateOnly, w.to, d.Pack().Zone())
	if err != nil {
		return nil, fmt.Errorf("read the end of the report's period: %w", err)
	}
	colleagues, err := d.Colleagues()
	return roster.Unheard(colleagues, lastDay.AddDate(0, 0, 1), d.Now()), err
}
