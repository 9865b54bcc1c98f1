package sheet

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

var biff = testbook.Record

// described returns a line for each row of a file, with all that is known about its cells.
func described(content []byte) (string, error) {
	book, err := Open(Bytes(content), Hint{})
	if err != nil {
		return "", err
	}
	defer book.Close()
	var lines []string
	for _, s := range book.Sheets {
		for row, err := range s.Rows() {
			if err != nil {
				return "", err
			}
			var cells []string
			for _, c := range row.Cells {
				cells = append(cells, describeCell(c))
			}
			lines = append(lines, fmt.Sprintf("%s %d%s: %s", s.Name, row.Number, when(row.Hidden, " hidden"),
				strings.Join(cells, "|")))
		}
	}
	return strings.Join(lines, "\n"), nil
}

func describeCell(c Cell) string {
	return when(c.Formula, "=") + c.Text + []string{"", " number", " date", " failed"}[c.Kind] +
		[]string{"", " partly struck", " struck"}[c.Struck] + when(c.Tinted, " tinted") + when(c.Repeated, " repeated") +
		when(c.Across > 0, fmt.Sprint(" +", c.Across)) + when(c.Shown != "", " as "+c.Shown)
}

func when(is bool, text string) string {
	if is {
		return text
	}
	return ""
}

// LibreOffice saved this made-up list. Its second sheet is hidden.
func TestAnXLSFileIsReadWithItsFormatting(t *testing.T) {
	content, err := os.ReadFile("testdata/list.xls")
	if err != nil {
		t.Fatal(err)
	}
	want := `Thôn Hạ 1: DANH SÁCH +3
Thôn Hạ 2: Lò Văn Thử|1948-03-02 00:00:00 date|001048000001 number|Thôn Hạ
Thôn Hạ 3: Tống Thị Thử|2026-12-01 00:00:00 date as 12/2026|30 number as 30 nghìn|Thôn Hạ repeated
Thôn Hạ 4 hidden: Vũ Hồ|-1.25 number|0.5 number as 50%
Thôn Hạ 5: =60 number|=Lò Văn Thử!|=#DIV/0! failed
Thôn Hạ 6: Hủy struck|Cũ Mới partly struck|Đỏ tinted|Xám tinted
Thôn Hạ 8: ` + strings.Repeat("abc đường ", 2000) + "hết"
	if got, err := described(content); got != want {
		t.Errorf("got %.900s, %v", got, err)
	}
}

func formulaAt(column int, result ...any) []byte {
	return biff(recordFormula, slices.Concat([]any{0, column, 0}, result, []any{[8]byte{}})...)
}

func TestXLSRecordsThatOtherProgramsWrite(t *testing.T) {
	font := func(name string) []byte { return biff(recordFont, [14]byte{}, byte(len(name)), name) }
	for name, c := range map[string]struct {
		file testbook.Old
		want string
	}{
		"rows out of order": {testbook.Old{Sheet: slices.Concat(
			biff(recordNumber, 1, 0, 0, 2.5), biff(recordLabel, 0, 1, 0, 1, "\x00b"), biff(recordBoolErr, 1, 1, 0, 1),
		)}, "A 1: |b\nA 2: 2.5 number|true"},
		"short numbers": {testbook.Old{
			Sheet: biff(recordMulRK, 0, 0, 0, int32(-7<<2|2), 0, int32(1234<<2|3), 0, uint32(0x3ff80000), 2),
		}, "A 1: -7 number|12.34 number|1.5 number"},
		"days from 1904": {testbook.Old{
			Globals: slices.Concat(biff(recordDate1904, 1), biff(recordXF, 0, 14, [16]byte{})),
			Sheet:   biff(recordNumber, 0, 0, 0, 1.0),
		}, "A 1: 1904-01-02 00:00:00 date"},
		"a text that changes its width where it is continued, and a count that is too low": {testbook.Old{
			Globals: slices.Concat(biff(recordSST, uint32(2), uint32(1), 3, "\x00Th"),
				biff(recordContinue, "\x01", testbook.Wide("ử"), 1, "\x04", uint32(2), "b??")),
			Sheet: slices.Concat(biff(recordLabelSST, 0, 0, 0, uint32(0)), biff(recordLabelSST, 0, 1, 0, uint32(1))),
		}, "A 1: Thử|b"},
		"results of formulas": {testbook.Old{Sheet: slices.Concat(
			formulaAt(0, 0, 0, 0, 0xffff), biff(recordShrFmla, 0), biff(recordString, 1, "\x00a"),
			formulaAt(1, 3, 0, 0, 0xffff), formulaAt(2, 1, 0, 0, 0xffff), formulaAt(3, 0, 0, 0, 0xffff),
		)}, "A 1: =a||=false|==… failed"},
		"the values of a chart": {testbook.Old{Sheet: slices.Concat(
			biff(recordNumber, 0, 0, 0, 1.0), biff(recordBOF, excel97, 32), biff(recordNumber, 0, 0, 0, 9.0),
			biff(recordEOF), biff(recordNumber, 0, 1, 0, 2.0),
		)}, "A 1: 1 number|2 number"},
		"Excel 95 in Windows-1258, with an old font": {testbook.Old{
			Excel95: true,
			Globals: slices.Concat(biff(recordCodePage, 1258), font("Arial"), font(".VnTime"),
				biff(recordFormat, 164, "\x03d/m"), biff(recordXF, 0, 164, [12]byte{}), biff(recordXF, 1, 0, [12]byte{})),
			Sheet: slices.Concat(biff(recordLabel, 0, 0, 0, 3, "S\xf5n"), biff(recordRichString, 0, 1, 1, 3, "Th\xde\x00"),
				biff(recordNumber, 0, 2, 0, 46331.0)),
		}, "A 1: Sơn|Thị|2026-11-05 00:00:00 date"},
	} {
		if got, err := described(c.file.Bytes()); got != c.want {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
}

func TestOldFilesThatCannotBeReadAreRefusedWithTheReason(t *testing.T) {
	whole := testbook.Old{Sheet: biff(recordNumber, 0, 0, 0, 1.0)}.Bytes()
	for name, c := range map[string]struct {
		content []byte
		says    string
	}{
		"an encrypted .xls":  {testbook.Old{Globals: biff(recordFilePass, 1)}.Bytes(), "has a password"},
		"an encrypted .xlsx": {testbook.Compound("EncryptedPackage", nil), "has a password"},
		"a Word file":        {testbook.Compound("WordDocument", nil), "Word Document (*.docx)"},
		"a presentation":     {testbook.Compound("Pictures", nil), "isn't a workbook"},
		"Excel 4":            {biff(0x0409, 0, 16, 0), "too old"},
		"another code page":  {testbook.Old{Excel95: true, Globals: biff(recordCodePage, 932)}.Bytes(), "too old"},
		"a file cut off":     {whole[:len(whole)-100], "cut off"},
		"a sheet cut off":    {testbook.Old{Sheet: biff(recordBOF, excel97, 32)}.Bytes(), "cut off"},
		"a cell cut off":     {testbook.Old{Sheet: biff(recordLabel, 0, 0, 0, 9, "\x00a")}.Bytes(), "cut off"},
		"a missing text":     {testbook.Old{Sheet: biff(recordLabelSST, 0, 0, 0, uint32(7))}.Bytes(), "damaged"},
	} {
		_, err := described(c.content)
		if node.CodeOf(err) != node.Invalid || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: got %v, want a refusal that says %q", name, err, c.says)
		}
	}
}
