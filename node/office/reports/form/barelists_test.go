package form

import (
	"bytes"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/office/reports/stock"
)

func TestHeadingsWithoutRowsBecomeAList(t *testing.T) {
	const people = "!STT|Họ và tên|Số tiền\n"
	for _, c := range []struct{ name, sketch, want string }{
		{"nothing else", "DANH SÁCH\n" + people, "B3=t;t;t|C3=n;n;n"},
		{"no serial", "!Họ và tên|Thôn|Số tiền", "A2=t;t;t|B2=t;t;t|C2=n;n;n"},
		{"no borders", "DANH SÁCH\nSTT|Họ và tên|Số tiền", "B3=t;t;t|C3=n;n;n"},
		{"merged, with numbered columns", "!TT|Họ tên|Số khẩu|<\n!^|^|Nam|Nữ\n|A|B|1|2", "B4=t;t;t|C4=n;n;n|D4=n;n;n"},
		{"a wide heading", "!TT|Họ tên|<|Số tiền", "B2=t;t;t|D2=n;n;n"},
		{"signatures at once", people + "Người lập|Kế toán|Chủ tịch", "B2=t;t;t|C2=n;n;n"},
		{"a note after a gap", people + "\nGhi chú: nộp trước ngày 20", "B2=t;t;t|C2=n;n;n"},
		{"only a total", people + "|Tổng cộng|<|", "B2=t;t;t|C2=n;n;n"},
		{"two lists", people + "\n" + people, "B2=t;t;t|B7=t;t;t|C2=n;n;n|C7=n;n;n"},
		{"above another table", people + "\n!Việc|Số\n|Sinh|", "B2=t;t;t|B7=n|C2=n;n;n"},
	} {
		template := must(WithListRows(drawn(c.sketch)))
		f := must(Read(template, nil))
		if got := kinds(f); got != c.want || f.Tables[0].Shape != List {
			t.Errorf("%s: got %s, want a list with %s", c.name, got, c.want)
		}
		if !bytes.Equal(template, must(WithListRows(drawn(c.sketch)))) ||
			!bytes.Equal(template, must(WithListRows(template))) {
			t.Errorf("%s: repeating it gives another template", c.name)
		}
	}
}

func TestAListOfOnlyHeadingsGrowsAndComesBackFromExcel(t *testing.T) {
	for _, sketch := range []string{"!STT|Họ và tên|Số tiền\n|Tổng cộng|<|", "!STT|Họ và tên|Số tiền"} {
		f := must(Read(must(WithListRows(drawn(sketch))), nil))
		values := must(Decode("B2=An;Ba;Ca|B4+1=Da|C2=1;2;3|C4+1=4"))
		book := must(f.Fill("Xã Hai", day, values))
		if got := must(f.Take(must(book.Bytes()))).Encode(); got != values.Encode() {
			t.Errorf("got %s back", got)
		}
		if f.Tables[0].total > 0 {
			shows(t, book, "C5=10")
		}
	}
}

func TestHeadingsAwayFromTheFirstColumnsBecomeAList(t *testing.T) {
	moved := drawn("!Họ và tên|Thôn|Số tiền\n!^|^|^",
		func(f *excelize.File) { check(f.InsertCols(stock.Sheet, "A", 2)) })
	if got := kinds(must(Read(must(WithListRows(moved)), nil))); got != "C3=t;t;t|D3=t;t;t|E3=n;n;n" {
		t.Errorf("got %s", got)
	}
}

func TestTemplatesWithoutBareHeadingsStayAsTheyAre(t *testing.T) {
	const table = "!Việc|Số\n|Sinh|\n"
	for name, template := range map[string][]byte{
		"the disaster form":  must(stock.Disaster()),
		"a list with a row":  drawn("!STT|Họ và tên|Số tiền\n|||"),
		"ruled signatures":   drawn(table + "\n|Người lập biểu|Kế toán|Chủ tịch"),
		"ruled questions":    drawn("|Người báo cáo:|Điện thoại:|Ngày:\n\n" + table),
		"a total to fill in": drawn("!Nội dung|Số hộ|Số khẩu\n|Tổng số||"),
		"a legend":           drawn(table + "\n!TT|Việc|Số\n1|Sinh|"),
		"rows after a gap":   drawn("!TT|Việc|Số\n\n|1||\n|2||"),
	} {
		if !bytes.Equal(must(WithListRows(template)), template) {
			t.Errorf("%s was changed", name)
		}
	}
}
