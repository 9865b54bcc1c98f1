package reports_test

import "testing"

func TestDifferingCellsAreAFindingUntilTheReportIsSentAgain(t *testing.T) {
	w := newStorm(t)
	atA, atB := w.a.Findings(w.a.node.Engine), w.b.Findings(w.b.node.Engine)
	asksAfter := func(steps string, want int) {
		w.play(steps)
		w.same("at A after "+steps, len(must(atA(t.Context()))), want)
		w.same("at B after "+steps, len(must(atB(t.Context()))), want)
	}
	asksAfter("a D8=1, b D9=2, meet", 0)
	asksAfter("a D15=10, b D15=12, meet", 1)

	// The inbox finds the report by the title of the finding's record.
	record := must(atA(t.Context()))[0].Records[0]
	c, _ := w.a.Pack().Collection(record.Collection)
	w.same("the title", must(w.a.Engine.Get(t.Context(), c.ID, record.ID)).Values[c.TitleField], w.id)

	asksAfter("a D15=10, b D15=11, meet", 1)
	asksAfter("b, meet", 0)
}
