package form

import (
	"bytes"
	"testing"

	"github.com/xuri/excelize/v2"
)

func TestATotalOfEmptyCellsIsEmpty(t *testing.T) {
	f := asProposed(drawn("!Việc|Số hộ|Số người\n|Một||\n|Hai||\n|Tổng cộng|=SUM(B2:B3)|=C2+C3"))
	filled := func(answers string) *Book { return must(f.Fill("Xã Mẫu", day, must(Decode(answers)))) }
	for name, c := range map[string]struct {
		book *Book
		want [3]string // B4, C2 and C4
	}{
		"an empty form":         {filled(""), [3]string{}},
		"an empty column":       {filled("B2=3"), [3]string{"3", "", ""}},
		"a typed 0":             {filled("B2=3|C3=0"), [3]string{"3", "", "0"}},
		"a province's total":    {total(f, "B2=3", "B3=1"), [3]string{"4", "", ""}},
		"a commune's 0 in that": {total(f, "B2=3", "C2=0"), [3]string{"3", "0", "0"}},
		"the centre's total":    {nationalTotalOf(f, "B2=3", "B3=1"), [3]string{"4", "", ""}},
	} {
		text := func(row, col int) string { return c.book.Text(Ref{Row: row, Col: col}) }
		if got := [3]string{text(4, 2), text(2, 3), text(4, 3)}; got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
		file := must(excelize.OpenReader(bytes.NewReader(must(c.book.Bytes()))))
		sheet := file.GetSheetName(0)
		format := must(file.GetStyle(must(file.GetCellStyle(sheet, "C4")))).CustomNumFmt
		hidesZero := format != nil && *format == `General;-General;""`
		if hidesZero != (c.want[2] == "") || must(file.GetCellFormula(sheet, "C4")) == "" {
			t.Errorf("%s: the workbook has lost its formula, or is wrong to hide a 0 (%v)", name, hidesZero)
		}
	}
}
