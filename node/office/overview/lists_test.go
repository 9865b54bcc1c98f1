package overview_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/testkit"
)

// lists notes that a commune's lists reach from some days ago until some days ago.
func (r *region) lists(commune, from, until int) {
	box := r.Node
	if len(r.contacts) > 1 {
		box = r.world.Box(codeOf(commune))
		defer r.world.Push(box, r.Node)
	}
	daysAgo := func(n int) int64 { return lateNovember.AddDate(0, 0, -n).UnixMilli() }
	source := portallists.System{ID: "a", Name: "Cổng", FromMS: daysAgo(from), UntilMS: daysAgo(until)}
	testkit.Check(r.t, portallists.SaveSystem(r.t.Context(), box, "Lan", source))
}

func TestAnOfficeComparesOnlyPeriodsThatItsListsCover(t *testing.T) {
	for name, c := range map[string]struct {
		from, until int
		compared    bool
		verdict     string
	}{
		"all of them":           {400, 1, true, "usual"},
		"from September on":     {100, 1, true, "short"},
		"a part of last month":  {35, 1, false, "short"},
		"a part of this period": {400, 15, false, "incomplete"},
	} {
		r := newRegion(t, 1, lateNovember)
		r.work(0, births, 40, 4, 5, 3, 4, 5, 4)
		r.lists(0, c.from, c.until)
		e := r.onTime(overview.Question{})
		if card := e.Card; card.Now.Value == nil || (card.Before.Value != nil) != c.compared ||
			(e.Change != nil) != c.compared || card.Usual.Verdict != c.verdict {
			t.Errorf("%s: before %+v, the change %+v, the verdict %q", name, card.Before, e.Change, card.Usual.Verdict)
		}
	}
}

func TestACommuneWhoseListsFallShortHasNoRankInWhatTheyFeed(t *testing.T) {
	r := newRegion(t, 5, lateNovember)
	for i := range 5 {
		r.work(i, births, 25, 2, 2)
	}
	r.lists(0, 400, 15)
	r.lists(1, 400, 1)
	desk := r.desk()
	ids := []string{"dossiers.on_time", "petitions.on_time"}
	for _, o := range testkit.Must(desk.Offices(t.Context(), desk.Clock.Today().Month(), ids)) {
		if (o.Standings[0].Apart == "incomplete") != (o.Code == codeOf(0)) || o.Standings[1].Apart == "incomplete" {
			t.Errorf("%s stands so: %+v", o.Code, o.Standings)
		}
	}
	if card := r.onTime(overview.Question{}).Card; card.Before.Value == nil || card.Usual.LeftOut != 1 {
		t.Errorf("the province has %+v before, and is judged so: %+v", card.Before, card.Usual)
	}
}
