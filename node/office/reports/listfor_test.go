package reports

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestListForShowsAReportAsItStandsForOneCommune(t *testing.T) {
	c := newCountry(t)
	p := c.join("04", "01279", "01290")
	type standing struct {
		sent, due bool
		missing   int
	}
	want := func(commune string, want ...standing) {
		t.Helper()
		var got []standing
		for _, r := range testkit.Must(p.Desk.ListFor(commune)) {
			got = append(got, standing{r.SentMS > 0, r.DueMS > 0, r.Missing})
		}
		if !slices.Equal(got, want) {
			t.Errorf("the reports of %s stand at %+v; want %+v", commune, got, want)
		}
	}
	want("01279", standing{due: true, missing: 1})
	p.answer(0, "C4=3")
	want("01279", standing{sent: true})
	want("01290", standing{due: true, missing: 1})
	want("01294")
	if all := testkit.Must(p.Desk.List()); all[0].Communes != 2 {
		t.Errorf("the whole list has %d communes afterwards; want 2", all[0].Communes)
	}
}

func TestTotalMarksOnlyTheCellsThatTakeAmounts(t *testing.T) {
	c := newCountry(t)
	p := c.join("04", "01279")
	p.answer(0, "C4=3")
	var got []string
	for _, row := range testkit.Must(p.Desk.Open(t.Context(), p.id, "", 0)).Blocks[1].Rows {
		for _, cell := range row.Cells {
			if cell.Amount {
				got = append(got, cell.Ref)
			}
		}
	}
	if want := []string{"C4", "D4", "C5", "D5"}; !slices.Equal(got, want) {
		t.Errorf("the amounts are in %v; want %v", got, want)
	}
}
