package overview_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/registers/dedupe"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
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
		twice := &dedupe.Service{
			Env:        part.Env{Unfiltered: n.Engine, Pack: func() *schema.Pack { return pack }},
			CountsOnly: n != a,
		}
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

func TestLetterCountsAsOpenWhileItsEndIsDisputed(t *testing.T) {
	resolve := map[string]any{"TrangThai": "resolved", "NgayXong": testkit.Start.UnixMilli()}
	reset := map[string]any{"TrangThai": "new"} // No move leads there, so it can't come before the other.
	for _, edits := range [][2]map[string]any{{resolve, reset}, {reset, resolve}} {
		w := testkit.NewWorld(t)
		a, b, province := w.Box("03646"), w.Laptop("03646"), w.Province("03646")
		expect := func(resolved, open float64) {
			t.Helper()
			w.Sync(a, b)
			w.Sync(a, province)
			for _, n := range []*testkit.Node{a, b, province} {
				n.Figures().Wait()
				desk := testkit.Must(overview.Open(n, testkit.Pack(t), nil))
				q := testkit.Must(desk.Query(overview.Question{}))
				for id, want := range map[string]float64{"letters.resolved": resolved, "letters.open": open} {
					testkit.Equal(t, id, *testkit.Must(desk.Explain(t.Context(), q, id)).Card.Now.Value, want)
				}
			}
		}
		letter := a.Create("letters", map[string]any{
			"Loai": "request", "NoiDung": "Xin sửa cầu", "TrangThai": "assigned", "NgayNhan": w.Now().UnixMilli(),
		})
		w.Sync(a, b)
		a.Edit("letters", letter, edits[0])
		w.Advance(time.Minute)
		b.Edit("letters", letter, edits[1])
		expect(0, 1)
		a.Edit("letters", letter, map[string]any{"TrangThai": "resolved"})
		expect(1, 0)
	}
}
