package search_test

import (
	"fmt"
	"runtime"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestEveryRecordOfALargeSaveIsFound(t *testing.T) {
	n := testkit.NewWorld(t).Box("00001")
	name := func(i int) string { return fmt.Sprint("Lò ", 1000+i) }
	save := engine.Save{Officer: "hoa", Class: crdt.ClassBulk}
	for i := range crdt.MaxRecords {
		values := map[string]any{"HoTen": name(i)}
		save.Changes = append(save.Changes, engine.Change{Collection: "residents", Values: values})
	}
	testkit.Must(n.Save(t.Context(), save))
	for i := range crdt.MaxRecords {
		expectFound(t, n, engine.Query{Collection: "residents", Text: name(i)}, "HoTen", name(i))
	}
}

// The slowest saves are those that meet a garbage collection, so what a save allocates decides their number.
func TestASaveAllocatesLittle(t *testing.T) {
	const saves, maxKiB = 50, 270 // It takes 170, and more with the race detector.
	n := testkit.NewWorld(t).Box("00001")
	save := func() {
		n.Create("dossiers", map[string]any{"MaTTHC": "2.000815", "ChuHoSo": "Nông Văn Mẫu", "TrangThaiHoSo": "2"})
	}
	save()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for range saves {
		save()
	}
	runtime.ReadMemStats(&after)
	if each := (after.TotalAlloc - before.TotalAlloc) / saves >> 10; each > maxKiB {
		t.Errorf("a save allocates %d KiB; want at most %d", each, maxKiB)
	}
}
