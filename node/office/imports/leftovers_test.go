package imports_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

// listedRows returns the numbers of the rows that each kind of import takes from a file, which must be the same.
func listedRows(t *testing.T, file string) string {
	t.Helper()
	var numbers []int
	_, err := imports.ReadSheets(text(file), nil, func(l *imports.SheetList) error {
		return l.Each(t.Context(), func(row sheet.Row, _ imports.RowKind) error {
			numbers = append(numbers, row.Number)
			return nil
		})
	})
	testkit.Check(t, err)
	proposed, err := imports.Job{File: text(file)}.ReadList(t.Context(), 1000)
	if err != nil || proposed.Rows != len(numbers) || proposed.Skipped > 0 {
		t.Errorf("a proposed register has %+v, %v; a household list has the rows %v", proposed, err, numbers)
	}
	if register := take(t, file, imports.Choices{}); register.Rows != len(numbers) {
		t.Errorf("a register gets %d rows; a household list has the rows %v", register.Rows, numbers)
	}
	return fmt.Sprint(numbers)
}

func TestRowsWithOnlyASerialOrADraggedFormulaAreEmpty(t *testing.T) {
	const head = "STT|Họ và tên|Địa chỉ|Tuổi|Kết quả\n"
	const two = head + "1|Lò Văn Thử|Thôn Thượng|=78|=Đủ\n2|Lường Thị Mẫu|Thôn Hạ|=40|=Thiếu\n"
	for name, c := range map[string]struct{ rows, want string }{
		"serials":                      {two + "3\n4.", "[2 3]"},
		"errors":                       {two + "|||=#N/A\n4|||=#VALUE!|=#DIV/0!", "[2 3]"},
		"computed serials and numbers": {two + "=3|||=126\n=4|||=126", "[2 3]"},
		"the same verdict":             {two + "3|||=126|=Đủ\n4|||=126|=Đủ", "[2 3]"},
		"results that weren't saved":   {two + "|||=|=", "[2 3]"},
		"a gap within the list":        {two + "3|||=126\n4|Lò Văn Ví", "[2 3 5]"},
		"a typed number is data":       {two + "3|||45", "[2 3 4]"},
		"a fetched name is data":       {two + "3|=Lò Văn Ví||=126", "[2 3 4]"},
		"a counter by another name":    {"Số|Họ và tên|Địa chỉ\n1|An|Thôn Hạ\n2|Ba|Thôn Hạ\n3||=0\n4", "[2 3]"},
		"a list of fetched values": {
			head + "=1|=An|=Thôn Hạ|=7\n=2|=An|=Thôn Hạ|=9\n=3|=Ba|=Thôn Hạ|=9\n=4|=0|=0|=126\n=5|=0|=0|=126", "[2 3 4]"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := listedRows(t, string(testbook.OfRows(c.rows))); got != c.want {
				t.Errorf("got the rows %s, want %s", got, c.want)
			}
		})
	}
}

func TestResultsOfDraggedFormulasAreEmptyInCSV(t *testing.T) {
	if got := listedRows(t, "STT,Họ và tên,Tuổi,Mã xã\n1,Lò Văn Thử,78,1318\n2,,0,#N/A\n3.0,,,\n"); got != "[2]" {
		t.Errorf("got the rows %s", got)
	}
}

func TestFormulasDraggedBelowALongListAreEmpty(t *testing.T) {
	rows := slices.Concat([]string{"Họ và tên|Tuổi|Kết quả"},
		slices.Repeat([]string{"Lò Văn Thử|=40|=Thiếu"}, 200), slices.Repeat([]string{"|=126|=Đủ"}, 5))
	if got := listedRows(t, string(testbook.OfRows(strings.Join(rows, "\n")))); !strings.HasSuffix(got, " 201]") {
		t.Errorf("got the rows %s", got)
	}
}
