package postgres

import (
	"testing"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAFiguresRowSaysWhetherTheListsMissAPartOfItsMonth(t *testing.T) {
	box, now := testkit.NewWorld(t).Box("00001"), testkit.Start
	began := now.AddDate(0, -2, 0)
	source := portallists.System{ID: "a", Name: "Cổng", FromMS: began.UnixMilli(), UntilMS: now.UnixMilli()}
	testkit.Check(t, portallists.SaveSystem(t.Context(), box, "Lan", source))
	box.Figures().Wait()
	desk := testkit.Must(overview.Open(box, testkit.Pack(t), nil))
	got := map[string]string{}
	for _, row := range testkit.Must(valueRows(t.Context(), desk, unit{code: "1"})) {
		got[*row.Values[0]] = *row.Values[len(valuesTable.Columns)-1]
	}
	month := func(n int) string { return "1 " + tally.DayOf(now).Month().Shift(n).From.String() }
	for id, want := range map[string]string{
		month(-1) + " dossiers.received": "false", month(-3) + " dossiers.received": "true",
		month(-3) + " petitions.on_time": "false",
	} {
		if got[id] != want {
			t.Errorf("%s: got %q, want %q", id, got[id], want)
		}
	}
}
