package imports_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/listcases"
)

// importCopies imports a file as the page does, and returns the rows that are stored and the sum of their fees.
func importCopies(t *testing.T, file []byte, chosen ...listrows.SheetChoice) ([]int, int64, *listrows.FileLayout) {
	t.Helper()
	return runCopies(t, jobFor(t, string(file), imports.Choices{
		Sheets: append(listrows.Choices{}, chosen...), Values: map[string]string{"Giấy tờ": "Học bạ", "SoBan": "1"},
	}))
}

func runCopies(t *testing.T, job imports.Job) ([]int, int64, *listrows.FileLayout) {
	t.Helper()
	job.Collection = collection(t, "copies")
	sink := &listed{collection: job.Collection}
	report := testkit.Must(job.Run(t.Context(), sink))
	rows, fees := []int{}, int64(0)
	for _, row := range sink.rows {
		fee, _ := row.Values[job.Collection.Copies.Fee].(int64)
		rows, fees = append(rows, row.Number), fees+fee
	}
	return rows, fees, report.Layout
}

func TestTotalsAreComparedWithWhatIsStored(t *testing.T) {
	const header, first = "STT|Người yêu cầu|Ngày chứng thực|Lệ phí (nghìn đồng)", "1|Lò Thị An|15/12/2026|20"
	for second, want := range map[string]string{
		"2|Lò Văn Bé|15/12/2026|30":  "[]",
		"2|Lò Văn Bé|15/12/2026|30k": "[]",
		"2|Lò Văn Bé|31/02/2026|30":  "as 50, but the rows that are taken add up to 20",
		"~2|Lò Văn Bé|15/12/2026|30": "as 50, but the rows that are taken add up to 20",
	} {
		_, _, layout := importCopies(t, listcases.Workbook(t, header, first, second, "|Tổng cộng||50"))
		if got := fmt.Sprint(layout.Questions); !strings.Contains(got, want) {
			t.Errorf("%s: got %s", second, got)
		}
	}
}

func TestSheChoosesTheSheetAndHeadingsFarDown(t *testing.T) {
	const header = "STT|Người yêu cầu|Lệ phí"
	file := listcases.Workbook(t, slices.Concat([]string{header, "1|Lò Thị An|2000", "#Hai"},
		slices.Repeat([]string{"Lời dẫn"}, 200), []string{header, "1|Lò Văn Bé|3000", "#Ẩn", header})...)
	rows, fees, layout := importCopies(t, file, listrows.SheetChoice{Name: "Hai", Take: new(true), Header: 201})
	testkit.Equal(t, "what is stored", fmt.Sprint(rows, fees), "[202] 3000")
	var sheets []any
	for _, s := range layout.Sheets {
		sheets = append(sheets, s.Name, s.LeftOut == nil)
	}
	testkit.Equal(t, "the sheets", sheets, "[Sheet1 false Hai true Ẩn false]")
}
