package reports

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
)

// undecidedIn returns how many of the records behind a draft's counted cells wait for a person's decision.
func (d *Desk) undecidedIn(ctx context.Context, w *filling) (int64, error) {
	if d.Undecided == nil || w.disaster { // Nothing may hold up a disaster report.
		return 0, nil
	}
	records, err := d.Undecided(ctx)
	if err != nil || len(records) == 0 {
		return 0, err
	}
	uncounted := map[crdt.RecordID]bool{}
	for _, ids := range records {
		for _, id := range ids {
			uncounted[id] = true
		}
	}
	all := len(uncounted)
	var figures []string
	for ref, found := range w.found {
		if cell := w.cells[ref]; cell == nil || cell.Origin != fromRegister {
			continue
		}
		if source := w.plan.Of(ref); source != nil && source.Figure != nil {
			figures = append(figures, source.Figure.ID)
		}
		for _, row := range rowsOf(found) {
			delete(uncounted, row.ID)
		}
	}
	if figures != nil {
		q, err := w.query()
		if err != nil {
			return 0, err
		}
		counted, err := d.Engine.Figures().Among(q, records, figures...)
		if err != nil {
			return 0, err
		}
		for _, id := range counted {
			delete(uncounted, id)
		}
	}
	return int64(all - len(uncounted)), nil
}
