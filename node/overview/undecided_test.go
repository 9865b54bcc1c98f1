package overview_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/feature/findings"
	"github.com/vungxa/vungxa/node/internal/office/twins"
	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/overview"
	"github.com/vungxa/vungxa/node/schema"
)

func TestFiguresSayHowManyOfTheirRecordsAreUndecided(t *testing.T) {
	w, pack := testkit.NewWorld(t), testkit.Pack(t)
	a, b, province := w.Box("03646"), w.Laptop("03646"), w.Province("03646")
	dossier := map[string]any{"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "NgayTiepNhan": w.Now().UnixMilli()}
	a.Create("dossiers", dossier)
	edited := a.Create("dossiers", dossier)
	w.Sync(a, b)
	dossier["MaDoiTuong"] = "004190000001"
	for name, n := range map[string]*testkit.Node{"Một": a, "Hai": b} {
		n.Edit("dossiers", edited, map[string]any{"ChuHoSo": name})
		n.Create("dossiers", dossier)
	}
	w.Sync(a, b)
	w.Sync(a, province)
	for _, n := range []*testkit.Node{a, province} {
		n.Figures().Wait()
		desk := testkit.Must(overview.Open(n, pack, nil))
		twice := &twins.Service{Engine: n.Engine, Pack: func() *schema.Pack { return pack }, CountsOnly: n != a}
		desk.Undecided = findings.Undecided(n.Engine, pack, twice.Part().Findings)
		undecided := func(figure, period string) int {
			q := testkit.Must(desk.Query(overview.Question{Period: period}))
			return testkit.Must(desk.Explain(t.Context(), q, figure)).Reach.Undecided
		}
		testkit.Equal(t, "a conflict and two copies", undecided("dossiers.received", ""), 3)
		testkit.Equal(t, "another period", undecided("dossiers.received", "2020-01"), 0)
		testkit.Equal(t, "another register", undecided("petitions.received", ""), 0)
	}
}
