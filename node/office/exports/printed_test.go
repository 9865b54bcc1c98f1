package exports_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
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
