package bench

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// BenchmarkSharedRecords measures the processor time of a save, and of a first sync, where every dossier has been
// written by two machines. Only such records are examined for disputes.
func BenchmarkSharedRecords(b *testing.B) {
	const dossiers = 2000
	var saving, syncing int64
	for b.Loop() {
		world := testkit.NewWorld(b)
		box, laptop, newcomer := world.Box("01290"), world.Laptop("01290"), world.Laptop("01290")
		for i := range dossiers {
			received := dossier(i, world.Now())
			received.Changes[0].Values["GiaoCho"] = "son"
			testkit.Must(box.Save(b.Context(), received))
		}
		world.Sync(box, laptop)
		all, finished := laptop.All("dossiers"), world.Now().UnixMilli()
		began := processorTime(b)
		for _, record := range all {
			laptop.Edit("dossiers", record.ID, map[string]any{"TrangThaiHoSo": "9", "NgayKetThucXuLy": finished})
		}
		saved := processorTime(b)
		world.Sync(laptop, newcomer)
		saving, syncing = saving+saved-began, syncing+processorTime(b)-saved
	}
	b.ReportMetric(float64(saving)/1e3/float64(b.N*dossiers), "µs/save")
	b.ReportMetric(float64(syncing)/1e3/float64(b.N*dossiers), "µs/synced-dossier")
}
