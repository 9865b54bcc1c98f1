package directives_test

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestProvincesDirectiveNeedsNoFigure(t *testing.T) {
	w := testkit.NewWorld(t)
	province, office := w.Province(threeCommunes...), w.Box("00001")
	draft := draftFor(threeCommunes)
	draft.Aims = nil
	testkit.Must(bookAt(t, province, "Lan").Preview(t.Context(), draft))
	id := testkit.Must(bookAt(t, province, "Lan").Issue(t.Context(), draft))
	w.Sync(province, office)
	if d := testkit.Must(officeBook(t, office).Get(t.Context(), id)); d.Text != draft.Text || len(d.Effects) != 0 {
		t.Errorf("the office has %q with %d effects", d.Text, len(d.Effects))
	}
	// Release 1.2.0 requires this field, and reads it as a list.
	if aims := office.All(directives.OfProvince)[0].Values["MucTieu"]; aims != "[]" {
		t.Errorf("the aims are stored as %q", aims)
	}
}

func TestDirectiveWithoutAFigureFindsAndNamesItsUnits(t *testing.T) {
	w := testkit.NewWorld(t)
	office := w.Box("00001")
	office.Create("tasks", map[string]any{"NoiDung": "Rà soát", "Thon": "Nà Lạn", "NgayGiao": w.Now().UnixMilli()})
	office.Figures().Wait()
	draft := draftFor([]string{"Nà Lạn"})
	draft.By, draft.Aims = "hamlet", nil
	book := officeBook(t, office)
	offered := testkit.Must(book.Preview(t.Context(), draft)).Units
	named := testkit.Must(book.Get(t.Context(), testkit.Must(book.Issue(t.Context(), draft)))).Units
	for name, units := range map[string][]overview.Unit{"offered": offered, "named": named} {
		if !slices.ContainsFunc(units, func(unit overview.Unit) bool { return unit.Label.VI == "Nà Lạn" }) {
			t.Errorf("the %s units are %v", name, units)
		}
	}
}
