package exports_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/exports"
	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
	"github.com/vungxa/vungxa/node/sheet"
)

func TestAPrintedRegisterHasItsTitleAndBordersAndCanBeImported(t *testing.T) {
	box, pack := newBox(t), enginetest.Pack(t)
	box.Create("documents", map[string]any{"TrichYeu": strings.Repeat("Về trực tết. ", 5) + "Hết"})
	order := exports.Order{Query: engine.Query{Collection: "documents"}, Columns: []string{"printed"},
		Format: sheet.XLSX}
	list := enginetest.Must(order.List(pack, enginetest.Start))
	list.Office = "ỦY BAN NHÂN DÂN XÃ MẪU"
	var file bytes.Buffer
	enginetest.Must(list.Write(t.Context(), box, &file, func(int, int) error { return nil }))

	book := enginetest.Must(excelize.OpenReader(bytes.NewReader(file.Bytes())))
	name := book.GetSheetName(0)
	rows := enginetest.Must(book.GetRows(name))
	enginetest.Equal(t, "the top", []string{rows[0][0], rows[1][0], rows[3][0]},
		[]string{list.Office, "SỔ ĐĂNG KÝ VĂN BẢN ĐẾN", "Ngày đến"})
	for _, cell := range []string{"A4", "G5", "K5"} { // a heading, a text and an empty cell
		style := enginetest.Must(book.GetStyle(enginetest.Must(book.GetCellStyle(name, cell))))
		enginetest.Equal(t, cell+" is ruled and wrapped", len(style.Border) == 4 && style.Alignment.WrapText, true)
	}
	enginetest.Equal(t, "the row has room for its lines", enginetest.Must(book.GetRowHeight(name, 5)) >= 48, true)

	job := imports.Job{File: sheet.Bytes(file.Bytes()), Collection: list.Collection, CodeLists: pack.CodeLists,
		Now: enginetest.Start.In(pack.Zone())}
	report := enginetest.Must(job.Run(t.Context(), imports.EngineSink{Engine: box, Officer: "lan",
		Collection: "documents"}))
	enginetest.Equal(t, "rows, and unchanged ones", []int{report.Rows, report.Unchanged}, "[1 1]")
}
