package verify_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheIndexFollowsACorrectionThatArrivesBeforeWhatItReplaced(t *testing.T) {
	w := testkit.NewWorld(t)
	first, second, late := w.Laptop(testkit.Commune), w.Laptop(testkit.Commune), w.Box(testkit.Commune)
	id := first.Create("dossiers", map[string]any{
		"MaTTHC": "1.001193", "ChuHoSo": "Lan", "Phi": int64(5000), "NgayThuPhi": w.Now().UnixMilli(),
		"NguoiThuPhi": "Hoa",
	})
	correct := func(n *testkit.Node, fee int64) {
		w.Advance(time.Minute)
		n.Edit("dossiers", id, map[string]any{"Phi": fee, "LyDoDinhChinh": "miscounted"})
	}
	correct(first, 3000)
	w.Push(first, late)
	correct(first, 6000)
	w.Push(first, second)
	correct(first, 24000)
	correct(second, 12000)
	correct(second, 26000)
	for log, head := range testkit.Must(second.Heads(testkit.CommuneScope)) {
		if log.Device == second.ID {
			testkit.Check(t, late.Ingest(t.Context(), []*wire.Segment{testkit.Must(second.Segment(log, 0, head.Seq))}))
		}
	}
	w.Push(first, late)
	report := func(f engine.Finding) { t.Errorf("verify finds %s: %s", f.Kind, f.Place) }
	testkit.Check(t, late.Verify(t.Context(), report))
}
