package figures_test

import (
	"testing"

	"github.com/vungxa/vungxa/kpi"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAMonthIsUnknownBeforeTheFirstRecordAndZeroIfItIsQuiet(t *testing.T) {
	w, box := newBox(t)
	receive(box, "waste", w.Now().AddDate(0, -2, 0))
	figure := testkit.Must(box.Figures().Find("dossiers.received"))
	for month, want := range map[string]formula.Value{"2026-08": {}, "2026-10": formula.Exactly(0)} {
		q := figures.Query{Range: testkit.Must(tally.ParseRange(month))}
		testkit.Equal(t, month+" as a figure", value(t, box, q, figure.ID), want)
		totals := testkit.Must(box.Figures().Totals(t.Context(), q, []*schema.Figure{figure}))
		testkit.Equal(t, month+" from totals", figures.FromTotals(figure, []map[string]int64{totals}), want)
		_, known := testkit.Must(box.KPIs(testkit.Must(kpi.ParseMonth(month)))).Sets[0].Figures.Get(kpi.Received)
		testkit.Equal(t, month+" in the monthly figures", known, want.State == formula.Known)
	}
	for period, want := range map[string]string{"2026": "2026-09-23", "2026-09-22": "2026-09-23", "2026-09": ""} {
		q := figures.Query{Range: testkit.Must(tally.ParseRange(period))}
		testkit.Equal(t, "the records' beginning for "+period, testkit.Must(box.Figures().RecordsBegin(q)), want)
	}
}
