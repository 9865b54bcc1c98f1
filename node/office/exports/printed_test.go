package exports_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAPrintedRegisterHasItsTitleAndBordersAndCanBeImported(t *testing.T) {
	box, pack := newBox(t), testkit.Pack(t)
	box.Create("documents", map[string]any{"TrichYeu": strings.Repeat("Về trực tết. ", 5) + "Hết"})
	order := exports.Order{Query: engine.Query{Collection: "documents"}, Columns: []string{"printed"},
		Format: sheet.XLSX}
	list := testkit.Must(order.List(pack, testkit.Start))
	list.Office = "ỦY BAN NHÂN DÂN XÃ MẪU"
	var file bytes.Buffer
	testkit.Must(list.Write(t.Context(), box, &file, func(int, int) error { return nil }))

	book := testkit.Must(excelize.OpenReader(bytes.NewReader(file.Bytes())))
	name := book.GetSheetName(0)
	rows := testkit.Must(book.GetRows(name))
	testkit.Equal(t, "the top", []string{rows[0][0], rows[1][0], rows[3][0]},
		[]string{list.Office, "BẢNG THEO DÕI VĂN BẢN ĐẾN", "Ngày đến"})
	for _, cell := range []string{"A4", "G5", "K5"} { // a heading, a text and an empty cell
		style := testkit.Must(book.GetStyle(testkit.Must(book.GetCellStyle(name, cell))))
		testkit.Equal(t, cell+" is ruled and wrapped", len(style.Border) == 4 && style.Alignment.WrapText, true)
	}
	testkit.Equal(t, "the row has room for its lines", testkit.Must(book.GetRowHeight(name, 5)) >= 48, true)

	job := imports.Job{File: sheet.Bytes(file.Bytes()), Collection: list.Collection, CodeLists: pack.CodeLists,
		Now: testkit.Start.In(pack.Zone())}
	report := testkit.Must(job.Run(t.Context(), imports.EngineSink{Engine: box, Officer: "lan",
		Collection: "documents"}))
	testkit.Equal(t, "rows, and unchanged ones", []int{report.Rows, report.Unchanged}, "[1 1]")
}

func TestAPrintedRegisterSaysThatTheListsMissSomeOfItsDays(t *testing.T) {
	box, now := newBox(t), testkit.Start
	began := now.AddDate(0, -2, 0)
	source := portallists.System{ID: "a", Name: "Cổng", FromMS: began.UnixMilli(), UntilMS: now.UnixMilli()}
	testkit.Check(t, portallists.SaveSystem(t.Context(), box, "Lan", source))
	for months, want := range map[int]bool{-1: true, 1: false} {
		order := exports.Order{
			Query: engine.Query{Collection: "dossiers"}, Columns: []string{"printed"}, Format: sheet.XLSX,
			Where: []string{"NgayTiepNhan>=" + began.AddDate(0, months, 0).Format("02/01/2006")},
		}
		list := testkit.Must(order.List(testkit.Pack(t), now))
		list.Sources = box
		var file bytes.Buffer
		testkit.Must(list.Write(t.Context(), box, &file, func(int, int) error { return nil }))
		book := testkit.Must(excelize.OpenReader(&file))
		if top := testkit.Must(book.GetCellValue(book.GetSheetName(0), "A1")); strings.Contains(top, "Cổng") != want {
			t.Errorf("from %d months after the lists begin, the top says %q", months, top)
		}
	}
}
