package exports_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

const plotsPack = `
collections:
  - id: plots
    label: {vi: Thửa, en: Plots}
    title: Ten
    columns: [Ten]
    sort: {field: Ngay}
    kpi: {received: Ngay}
    fields:
      - {id: 1, name: Ten, label: {vi: Tên, en: Name}, type: text}
      - {id: 2, name: Ngay, label: {vi: Ngày, en: Day}, type: date, sortable: true}
      - {id: 3, name: DienTich, label: {vi: Diện tích, en: Area}, type: decimal, unit: ha, filter: true, sortable: true}
      - {id: 4, name: HoTro, label: {vi: Hỗ trợ, en: Aid}, type: money}
    sections: [{label: {vi: Thửa, en: Plot}, fields: [Ten, Ngay, DienTich, HoTro]}]
figures:
  - {id: area, of: [plots], label: {vi: diện tích, en: area}, sum: DienTich}
  - {id: aid, of: [plots], label: {vi: hỗ trợ, en: aid}, sum: HoTro}
`

func TestDecimalsAndMoneyStayExactFromImportToFiguresAndExport(t *testing.T) {
	t.Parallel()
	world := testkit.NewWorld(t)
	world.Pack = testkit.Must(packs.Commune(fstest.MapFS{"plots.yaml": {Data: []byte(plotsPack)}}))
	plots, _ := world.Pack.Collection("plots")
	load := func(box *testkit.Node, content []byte) *imports.Report {
		path := filepath.Join(t.TempDir(), "list")
		testkit.Check(t, os.WriteFile(path, content, 0o600))
		job := imports.Job{File: imports.File(path), Collection: plots, Now: testkit.Start}
		return testkit.Must(job.Run(t.Context(), imports.EngineSink{Engine: box, Collection: "plots"}))
	}
	sums := func(box *testkit.Node) []float64 {
		q := figures.Query{Range: tally.DayOf(testkit.Start).Month()}
		values := testkit.Must(box.Figures().Values(t.Context(), q, "plots.area", "plots.aid"))
		return []float64{values[0].N, values[1].N}
	}
	box := world.Box("00001")
	report := load(box, []byte("Tên;Diện tích (ha);Hỗ trợ (triệu đồng)\n"+
		"a;0,1;1,5\nb;0.2 ha;2\nc;10,125;0,07\nambiguous;1.500;1\n"))
	testkit.Equal(t, "rows taken", report.Created, 3)
	testkit.Equal(t, "the sums", sums(box), []float64{10.425, 3570000})
	area, _ := world.Pack.Figure("plots.area")
	testkit.Equal(t, "the figure's unit", area.Unit, "decimal")

	page := testkit.Must(box.Search(t.Context(), engine.Query{Collection: "plots", SortField: "DienTich", Limit: 9,
		Filters: []engine.Filter{{Field: "DienTich", Op: engine.From, Value: schema.Fixed(1500)}}}))
	testkit.Equal(t, "from 0,15 on", []any{page.Total, page.Items[0].Values["Ten"]}, "[2 b]")

	for _, format := range []sheet.Format{sheet.CSV, sheet.XLSX} {
		order := exports.Order{Query: engine.Query{Collection: "plots"}, Format: format}
		var file bytes.Buffer
		list := testkit.Must(order.List(world.Pack, testkit.Start))
		testkit.Must(list.Write(t.Context(), box, &file, func(int, int) error { return nil }))
		testkit.Equal(t, string(format)+" rows that come back unchanged", load(box, file.Bytes()).Unchanged, 3)
	}
}
