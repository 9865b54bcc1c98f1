package figures_test

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestFewRecordsAreReadForARareFigureAndNoneIsMissed(t *testing.T) {
	w, box := newBox(t)
	other, province := w.Box("00002"), w.Province("00001", "00002")
	day := func(n int) int64 { return w.Now().AddDate(0, 0, n).UnixMilli() }
	var changes []engine.Change
	for i := range 300 {
		values := map[string]any{"NgayTiepNhan": day(-20), "NgayKetThucXuLy": day(-15), "TrangThaiHoSo": "9"}
		values["MaTTHC"], values["ChuHoSo"] = "1.001193", "Lê Thử"
		switch i % 50 {
		case 0:
			values["TrangThaiHoSo"] = "7"
		case 1:
			values["NgayKetThucXuLy"], values["TrangThaiHoSo"] = nil, "4"
		case 2:
			values["NgayKetThucXuLy"] = day(-2)
		case 3:
			values["SoDienThoai"] = "12"
		case 4:
			values["SoDienThoai"], values["NgayTiepNhan"] = "12", nil
		}
		changes = append(changes, engine.Change{Collection: "dossiers", Values: values})
	}
	for some := range slices.Chunk(changes, 30) {
		testkit.Must(box.Save(t.Context(), engine.Save{Officer: "lan", Class: crdt.ClassRecords, Changes: some}))
	}
	other.Write(changes[5])
	w.Push(box, province)
	w.Push(other, province)

	today := tally.DayOf(w.Now())
	for _, c := range []struct {
		figure string
		query  figures.Query
		want   int
	}{
		{"dossiers.open", figures.Query{Range: november}, 6},
		{"dossiers.open", figures.Query{Range: tally.Range{From: november.From, To: today - 3}}, 12},
		{"dossiers.withdrawn", figures.Query{Range: november}, 6},
		{"dossiers.bad_phone", figures.Query{Range: november}, 12},
		{"dossiers.received", figures.Query{Range: november, Scopes: []string{"c/00002"}}, 1},
	} {
		rows, reads := 0, province.Figures().CountReads()
		testkit.Check(t, province.Figures().Rows(t.Context(), c.query, c.figure, func(*views.Record) bool {
			rows++
			return true
		}))
		if rows != c.want || *reads > 100 {
			t.Errorf("%s in %v: %d rows from %d records; want %d from at most 100",
				c.figure, c.query, rows, *reads, c.want)
		}
	}
}
