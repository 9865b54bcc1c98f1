package form

import (
	"archive/zip"
	"bytes"
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports/stock"
)

func must[T any](v T, err error) T {
	check(err)
	return v
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

var day = time.Date(2026, 12, 15, 9, 0, 0, 0, time.UTC)

func drawn(sketch string, changes ...func(*excelize.File)) []byte {
	file := must(stock.Draw(sketch))
	for _, change := range changes {
		change(file)
	}
	return must(file.WriteToBuffer()).Bytes()
}

func kinds(f *Form) string {
	v := Values{}
	for _, in := range f.InputsOf("Xã Hai", nil) {
		v[in.Ref] = string(in.Kind[:1])
	}
	return v.Encode()
}

func TestWhichCellsAreAsked(t *testing.T) {
	for _, c := range []struct{ name, sketch, marks, want string }{
		{"merged headings, numbered columns, a sum", "!TT|Việc|Số|<|Ghi chú\n!^|^|Nam|Nữ|^\n|A|B|1|2|3\n|1|Sinh|||\n|2|Tử||x|\n|Cộng|<|=C4+C5||", "", "C4=n;n|D4=n|E4=t;t"},
		{"groups; a last row without a unit", "!TT|Việc|ĐVT|Số\n|I|Nhà||\n|1|Sập|cái|Không\n|2|Khác||\n|Ước tính|<|<|=D3+D4", "", "D3=n;n"},
		{"old figures and a share", "!Cây|Năm ngoái|Năm nay|Tỷ lệ\n|Lúa|120||\n|Ngô|80|0|", "", "C2=n;n|D2=r;r"},
		{"last month's report", "!Cây|Gieo|Gặt|Mất\n|Lúa|120|90|0\n|Ngô|80|0|0", "", "B2=n;n|C2=n;n|D2=n;n"},
		{"zeros beside a plan", "!Cây|Kế hoạch|Gieo\n|Lúa|120|0\n|Ngô|0|0", "", "C2=n;n"},
		{"all communes listed", "!Đơn vị|Số hộ\n|Xã Một|\n|Xã Hai|", "", "B3=n"},
		{"a list", "!TT|Họ và tên|Năm sinh|Số tiền|Ngày\n|1||||{dd/mm/yyyy}", "", "B2=t|C2=t|D2=n|E2=m"},
		{"a list with an example", "!TT|Họ và tên|Số tiền\n|1|Ví dụ|500\n|2||\n|3||", "", "B2=t;t;t|C2=n;n;n"},
		{"no borders", "TT|Việc|Số\n1|Sinh|\n2|Tử|", "", "C2=n;n"},
		{"questions", "Số thôn / số thôn bị ngập:||\n!Việc|Số|Tiền\n|Sinh||x\nKhó khăn: ......\nNơi nhận:||", "", "A4=t|B1=n|B3=n|C1=n"},
		{"corrections", "!Cây|Kế hoạch|Làm|Còn\n|Lúa|120||=B2-C2", "B2=number|C2=fixed|D2=text|Z99=text", "B2=n"},
	} {
		if got := kinds(must(Read(drawn(c.sketch), must(Decode(c.marks))))); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

// Stored answers refer to these cells.
func TestTheDisasterFormStays(t *testing.T) {
	numbers, _, _ := strings.Cut(kinds(must(Read(must(stock.Disaster()), nil))), "|F")
	if want := "C4=t;m|C34=t|D8=n;n;n;n;n;n|D15=n;n;n;n;n|D21=n;n;n;n;n|D27=n;n;n;n;n;n|E15=n;n;n;n;n|E21=n;n;n;n;n|E27=n;n;n;n;n;n"; numbers != want {
		t.Errorf("got %s", numbers)
	}
}

func shows(t *testing.T, b *Book, cells string) {
	t.Helper()
	for r, want := range must(Decode(cells)) {
		if got := b.Text(r); got != want {
			t.Errorf("%s: got %q, want %q", r, got, want)
		}
	}
}

func TestOldFontsShadingSharedFormulasAndHiddenChecks(t *testing.T) {
	f := must(Read(drawn("X·: ........\n!Việc|Nhận|Xong|Khác|Kiểm tra\n|Sinh||||\n|Tử||||", func(x *excelize.File) {
		check(x.SetCellStyle(stock.Sheet, "A1", "A1", must(x.NewStyle(&excelize.Style{Font: &excelize.Font{Family: ".VnTime"}}))))
		check(x.SetCellStyle(stock.Sheet, "D3", "D4", must(x.NewStyle(&excelize.Style{Fill: excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{"D9D9D9"}}}))))
		check(x.SetCellFormula(stock.Sheet, "E3", "B3-C3", excelize.FormulaOpts{Type: new(excelize.STCellFormulaTypeShared), Ref: new("E3:E4")}))
		check(x.SetColVisible(stock.Sheet, "E", false))
	}), nil))
	b := must(f.Fill("Phường Thử", day, must(Decode("B3=5;7|C3=5;6"))))
	shows(t, b, "A1=Phường Thử")
	font := must(b.file.GetStyle(must(b.file.GetCellStyle(stock.Sheet, "A1")))).Font.Family
	if got := fmt.Sprint(kinds(f), b.Doubts(), font); got != "B3=n;n|C3=n;n[Tử lệch 1]Times New Roman" {
		t.Error(got)
	}
}

const byHamlet = `!TT|Thôn|Hộ đầu năm|Thoát|Hộ cuối năm|Tỷ lệ
|1||||=C#-D#|=D#/C#{0%}
|2||||=C#-D#|=D#/C#{0%}
!Tổng cộng|<|=SUM(C2:C3)|=D2+D3|=SUM(E2:E3)|=D#/C#{0%}
Số cán bộ:||`

func total(f *Form, answers ...string) *Book {
	var parts []Part
	for i, a := range answers {
		parts = append(parts, Part{Commune: fmt.Sprint("Xã ", i+1), At: day, Values: must(Decode(a))})
	}
	return must(f.Total(day, parts, []string{"Xã Vắng"}))
}

func TestTotals(t *testing.T) {
	for _, c := range []struct{ name, sketch, answers, want string }{
		{"cell by cell", "UBND XÃ ......\n!Việc|Số|Tỷ lệ|Ghi chú\n|Lúa|{#,##0.0}||\n|Ngô|||\n|Cộng|=SUM(B3:B4)||", "B3=1000,5;Đang thống kê|C3=50 & B3=Dân tự mua;3|C3=70|D3=mưa",
			"A1=TOÀN TỈNH (2/3 XÃ, PHƯỜNG)|B3=1.000,5;≥ 3;≥ 1003,5|C3=xem từng xã|D3=Xã 2: mưa"},
		{"an estimate in words", "!Việc|Số\n|Lúa|", "B2=3 & B2=khoảng 20", "B2=≥ 3"},
		{"hamlets become communes", byHamlet, "B2=A;B|C2=10;20|C3+1=20|D2=5|B5=2 & C2=10|D2=10|B5=3 & C2=40|D2=5", "B1=Xã, phường;Xã 1|C2=50|A3+1=3|E3+1=35|D4=≥ 20|E4=80 (chưa đủ)|F4=≥ 20%25|B5=5"},
		{"a row for each commune", "!Đơn vị|Nhận|Xong|Còn\n|UBND xã ......|||=B2-C2", "B2=5|C2=1 & B2=7", "A2=Xã 1|A2+1=Xã 2;Tổng cộng|B2+2=12|D2+2=11"},
		{"lists are joined", "!TT|Công trình|Số tiền\n|1||\n|Tổng cộng|<|", "B2=Cầu|B2+1=Kè|C2=5|C2+1=6 & B2=Đập|C2=7", "B2+1=Xã 1: Kè;Xã 2: Đập|C3=18"},
		{"a formula that isn't computed here", "!Việc|Số|Vạch\n|Lúa||=REPT(\"x\",B2)", "B2=3 & B2=4", "B2=7|C2="},
		{"a circle of formulas ends", "!Việc|Số|A|B\n|Lúa||=D2|=C2", "B2=3", "B2=3"},
	} {
		t.Run(c.name, func(t *testing.T) {
			shows(t, total(must(Read(drawn(c.sketch), nil)), strings.Split(c.answers, " & ")...), c.want)
		})
	}
}

func TestTheTotalAddsItselfUpAndKeepsItsLooks(t *testing.T) {
	template := must(stock.Monthly(2026, 12))
	x, before := must(open(must(total(must(Read(template, nil)), "D6=5|D14==1+1", "D6=7").Bytes()))), must(open(template))
	if got, kind := must(x.GetCellValue(stock.Sheet, "C12")), must(x.GetCellType(stock.Sheet, "C12")); got != "12" || kind != excelize.CellTypeUnset {
		t.Errorf("a preview shows %q, of type %d", got, kind)
	}
	check(x.SetCellValue("Từng xã", "E3", 100)) // the missing commune has telephoned
	if got := must(x.CalcCellValue(stock.Sheet, "C12")); got != "112" {
		t.Errorf("the total became %s", got)
	}
	if must(x.GetCellValue("Từng xã", "C40")) != "=1+1" || must(x.GetCellFormula("Từng xã", "C40")) != "" {
		t.Error("a commune's text didn't stay text")
	}
	for _, cell := range []string{"A2", "C4", "D6", "C12"} {
		if must(x.GetCellStyle(stock.Sheet, cell)) != must(before.GetCellStyle(stock.Sheet, cell)) {
			t.Errorf("%s has another style", cell)
		}
	}
}

func TestAGrownListComesBackFromExcelAndOpensNextYear(t *testing.T) {
	printArea := func(x *excelize.File) {
		check(x.SetDefinedName(&excelize.DefinedName{Name: "_xlnm.Print_Area", RefersTo: "'Báo cáo'!$A1:$F5", Scope: stock.Sheet}))
	}
	f, v := must(Read(drawn(byHamlet, printArea), nil)), must(Decode("B2=Một;Hai|B3+1=Ba|C2=10;20|C3+1=30|D3+1=4|B5=2"))
	b := must(f.Fill("Xã Thử", day, v))
	if got := must(f.Take(must(b.Bytes()))); got.Encode() != v.Encode() {
		t.Errorf("came back as %s", got.Encode())
	}
	if got := b.file.GetDefinedName()[0].RefersTo; got != "'Báo cáo'!$A1:$F6" {
		t.Errorf("prints %s", got)
	}
	if got := f.Carry(b, must(Decode("B2=Ba;Mới"))).Encode(); got != "B5=2|C2=26|D2=4" {
		t.Errorf("next year begins with %s", got)
	}
	if _, err := f.Take(drawn(strings.Replace(byHamlet, "Thoát", "Tái nghèo", 1))); err == nil || !strings.Contains(err.Error(), "D1") {
		t.Errorf("another form: %v", err)
	}
}

func TestWhatIsTyped(t *testing.T) {
	const refused = "!"
	for typed, want := range map[string]string{"1.234,5": "1234,5", "12 ": "12", "0.125": "0,125", "1.5": "1,5", "-": "0", "Không": "0", "Dân tự mua": "Dân tự mua", "12 con": refused, "1,2,3": refused, "1e9": refused, "20,000": refused} {
		if got, fault := (&Input{Kind: Number}).Clean(typed); (fault != nil) != (want == refused) || fault == nil && got != want {
			t.Errorf("%q became %q, %v", typed, got, fault)
		}
	}
}

func TestPeriods(t *testing.T) {
	for text, want := range map[string]string{"Từ 7/12 đến 13/12/2026": "07/12 13/12", "Quý III/2026": "01/07 30/09", "tháng 2 năm 2026": "01/02 28/02", "6 tháng đầu năm 2026": "01/01 30/06"} {
		if from, to := period(Plain(text)); from.Format("02/01 ")+to.Format("02/01") != want {
			t.Errorf("%s: %v to %v", text, from, to)
		}
	}
}

// The check must come before the library parses the workbook, which would take gigabytes.
func TestCellsThatStateNoPlaceAreCounted(t *testing.T) {
	for _, row := range []string{"<row/>", "<row>" + strings.Repeat("<x:c/>", 20) + "</row>", "<c><v>1</v></c>"} {
		var content bytes.Buffer
		z := zip.NewWriter(&content)
		must(fmt.Fprint(must(z.Create("sheet.xml")), "<sheetData>", strings.Repeat(row, 90_000), "</sheetData>"))
		check(z.Close())
		if _, err := forUpload.readParts(content.Bytes()); node.CodeOf(err) != node.TooLarge {
			t.Errorf("90,000 times %s: %v", row, err)
		}
	}
}

func TestFilesThatAreRefused(t *testing.T) {
	for name, c := range map[string]struct {
		content []byte
		want    node.Code
	}{
		"old Excel":  {[]byte("\xd0\xcf\x11\xe0"), node.Invalid},
		"cut off":    {drawn(byHamlet)[:3000], node.Invalid},
		"many bytes": {bytes.Repeat([]byte{1}, MaxBytes+1), node.TooLarge},
		"a far cell": {drawn(byHamlet, func(x *excelize.File) { check(x.SetCellValue(stock.Sheet, "ZZ900", 1)) }), node.TooLarge},
	} {
		if _, err := Read(c.content, nil); node.CodeOf(err) != c.want {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func FuzzDecode(f *testing.F) {
	f.Add("E15=3;a%3Bb%7C%25|1D24+2=x;y")
	f.Add("A9999=;1")
	f.Fuzz(func(t *testing.T, s string) {
		v, err := Decode(s)
		maps.DeleteFunc(v, func(_ Ref, value string) bool { return value == "" })
		if err == nil && !maps.Equal(v, must(Decode(v.Encode()))) {
			t.Errorf("%q changes when it is written again", s)
		}
	})
}

func BenchmarkTotalOf168Communes(b *testing.B) {
	f, v := must(Read(must(stock.Disaster()), nil)), Values{}
	for _, in := range f.Inputs(nil) {
		v[in.Ref] = "12"
	}
	for b.Loop() {
		must(total(f, strings.Fields(strings.Repeat(v.Encode()+" ", 168))...).Bytes())
	}
}
