package form

import (
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/office/reports/stock"
)

func typesOf(f *Form) string {
	v := Values{}
	for _, in := range f.Inputs(nil) {
		v[in.Ref] = string(in.Type)
	}
	return v.Encode()
}

func validated(cells, kind, operator, first, second string) func(*excelize.File) {
	return func(x *excelize.File) {
		rule := &excelize.DataValidation{Sqref: cells, Type: kind, Operator: operator, Formula1: first,
			Formula2: second}
		check(x.AddDataValidation(stock.Sheet, rule))
	}
}

func namedList(x *excelize.File) {
	must(x.NewSheet("Danh mục"))
	check(x.SetSheetCol("Danh mục", "A1", &[]string{"Đạt", "Chưa đạt"}))
	check(x.SetDefinedName(&excelize.DefinedName{Name: "KetQua", RefersTo: "'Danh mục'!$A$1:$A$2"}))
}

func TestTypesAreProposed(t *testing.T) {
	for _, c := range []struct {
		name    string
		content []byte
		want    string
	}{
		{"by validation", drawn("!Việc|Số liệu\n|Điện|\n|Đường|\n|Trường|\n|Trạm|\n|Chợ|", namedList,
			validated("B2", "list", "", "KetQua", ""), validated("B3", "list", "", `"Tốt,Khá,Kém"`, ""),
			validated("B4", "decimal", "greaterThan", "0", ""), validated("B5", "date", "greaterThan", "1", "")),
			"B2=yesno;choice;amount;moment;count"},
		{"by heading", drawn("!Việc|Đã họp (có/không)|Kinh phí|Hiện trạng|Xong (đánh dấu x)\n|Điện||||"),
			"B2=yesno|C2=amount|D2=text|E2=yesno"},
		{"by the row's words", drawn("!Việc|Trả lời\n|Xã có chợ không?|\n|Họ tên người phụ trách|\n|Tỷ lệ hộ có điện|"),
			"B2=yesno;text;rate"},
		{"letters written by their numbers", drawn("!Việc|Số liệu\n|Điện|",
			validated("B2", "list", "", `"C&#243;,Kh&#xF4;ng"`, "")), "B2=yesno"},
		{"remarks on a question", drawn("!Việc|Trả lời|Ghi chú\n|Có chợ không?||\n|Đã họp (có/không)||"),
			"B2=yesno;yesno|C2=text;text"},
		{"digits that aren't added", drawn("!Việc|Số liệu\n|Điện thoại liên hệ|\n|Năm đạt chuẩn|\n|Số hợp đồng|"),
			"B2=text;text;count"},
		{"counts behind a rate", drawn("!Việc|Đạt|Đã xem|Kết quả\n|Tỷ lệ ao sạch|||=B#/C#"), "B2=count|C2=count"},
		{"counts beside a rate", drawn("!Việc|Số hộ đạt|Tổng số hộ|Tỷ lệ\n|Tỷ lệ hộ có điện|||"),
			"B2=count|C2=count|D2=rate"},
		{"rates against a plan", drawn("!Việc|Kế hoạch|Làm được|So sánh\n|Tỷ lệ ao sạch|||=C#/B#"), "B2=rate|C2=rate"},
	} {
		if got := typesOf(must(Read(c.content, nil))); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestTheClerksTypesTravelAsMarks(t *testing.T) {
	content := drawn("!Việc|Năm ngoái|Số|Tiền|Ghi chú\n|Lúa|5|||\n|Ngô|7|||")
	f := must(Read(content, nil)).Retyped(map[string]Type{
		"row:A2": TypeYesNo, "row:A3": TypeCount, "column:D2": NoInput, "cell:B3": TypeAmount,
	})
	const want = "B3=amount|C2=yesno;count|E2=text;text"
	if got, again := typesOf(f), typesOf(must(Read(content, f.Marks()))); got != want || again != want {
		t.Errorf("got %s, and from the marks %s", got, again)
	}
}

func TestTotalsFollowTheTypes(t *testing.T) {
	for _, c := range []struct {
		name          string
		content       []byte
		answers, want string
	}{
		{"counts in a row called a rate", drawn("!Việc|Đạt|Đã xem|Kết quả\n|Tỷ lệ ao sạch|||=B#/C#"),
			"B2=3|C2=4 & B2=3|C2=4", "B2=6|C2=8|D2=0,75"},
		{"yes, no and choices", drawn("!Việc|Số liệu\n|Điện|\n|Đường|", namedList,
			validated("B2", "list", "", "KetQua", ""), validated("B3", "list", "", `"Tốt,Khá"`, "")),
			"B2=Đạt;Khá & B2=Chưa đạt;Tốt & B2=đạt;Khá", "B2=Đạt: 2/3;Tốt: 1%3B Khá: 2"},
		{"only words", drawn("!Việc|Kết quả\n|Điện|\n|Cộng|=SUM(B2:B2)"), "B2=Đang làm & B2=Đã xong",
			"B2=Xã 1: Đang làm\nXã 2: Đã xong;chưa có số"},
		{"the province's words", drawn("!Việc|Giao|Làm\n|Lúa||\n|Ngô||\n|Sắn|20 ha trở lên|\n|Cộng|=SUM(B2:B4)|x"),
			"B2=1|B4=20 ha trở lên & B4=20 ha trở lên", "B4=20 ha trở lên;1"},
		{"yes and no by hamlet", drawn("!Thôn|Có loa (có/không)\n||\n||"), "A2=Một;Hai|B2=Có;Không", "B2=Có: 1/2"},
		{"yes and no by commune", drawn("!Đơn vị|Có loa (có/không)|Số loa\n|UBND xã ......||"), "B2=Có & B2=Không",
			"B2+2=Có: 1/2"},
		{"a list that ends in dots", drawn("!TT|Công trình|<|Số tiền\n|1||<|\n|…||<|<"),
			"B2=Cầu;Kè|D2=1;2 & B2=Đập;Ao|D2=3;4", "A3=2|D3=2|B3+2=Xã 2: Ao|D3+1=3;4"},
	} {
		t.Run(c.name, func(t *testing.T) {
			shows(t, total(must(Read(c.content, nil)), strings.Split(c.answers, " & ")...), c.want)
		})
	}
}

func TestAListThatEndsInDotsComesBackFromExcel(t *testing.T) {
	f := must(Read(drawn("!TT|Công trình|<|Số tiền\n|1||<|\n|…||<|<"), nil))
	v := must(Decode("B2=Cầu;Kè|B3+1=Ao|D2=1;2|D3+1=3"))
	if got := must(f.Take(must(must(f.Fill("Xã Thử", day, v)).Bytes()))); got.Encode() != v.Encode() {
		t.Errorf("came back as %s", got.Encode())
	}
}

func TestTheProvincesWordsAreNoFaultAndNoAnswer(t *testing.T) {
	const sketch = "!Việc|ĐVT|Giao|Làm\n|Lúa|ha||\n|Ngô|ha||\n|Cây sống|%|85% trở lên|"
	f := must(Read(drawn(sketch), nil))
	if _, fault := f.Inputs(nil)[4].Clean("85% trở lên"); fault != nil {
		t.Error(fault.EN)
	}
	next := must(Read(drawn(strings.Replace(sketch, "85", "90", 1)), nil))
	if got := next.Carry(must(f.Fill("", day, must(Decode("C4=85%25 trở lên|D4=88")))), nil).Encode(); got != "D4=88" {
		t.Errorf("the next period begins with %s", got)
	}
}

func TestAYesOrNoIsTyped(t *testing.T) {
	in := must(Read(drawn("!Việc|Đã họp (có/không)\n|Điện|"), nil)).Inputs(nil)[0]
	for typed, want := range map[string]string{"co": "Có <nil>", "x": "Có <nil>", "KHÔNG": "Không <nil>",
		"": " <nil>"} {
		if got, fault := in.Clean(typed); fmt.Sprint(got, " ", fault) != want {
			t.Errorf("%q became %q, %v", typed, got, fault)
		}
	}
	if _, fault := in.Clean("12"); fault == nil {
		t.Error("a number passes for a yes or no")
	}
}

func TestFindingsAndDoubts(t *testing.T) {
	for _, c := range []struct {
		name         string
		content      []byte
		values, want string
	}{
		{"a row that is a part", drawn("!TT|Việc|ĐVT|Số\n|1|Hộ|hộ|\n||Trong đó: nghèo|hộ|\n||Số khẩu|người|"),
			"D2=5;6;20", "[D3] []"},
		{"a column that is a part", drawn("!Việc|Số hộ|Trong đó|<\n!^|^|Nghèo|Khá\n|Lúa|||"), "B3=5|C3=2|D3=6",
			"[D3] []"},
		{"a total under the same heading", drawn("!Việc|Hộ|<\n!^|Tổng số|Nghèo\n|Lúa||\n|Ngô||"), "B3=5;5|C3=5;6",
			"[C4] []"},
		{"a share", drawn("!Việc|Đạt|Đã xem|Tỷ lệ\n|Ao|||=B#/C#"), "B2=5|C2=4", "[B2] []"},
		{"more than planned", drawn("!Việc|Làm|Kế hoạch|Tỷ lệ\n|Ao|||=B#/C#"), "B2=5|C2=4", "[] []"},
		{"the columns' numbers", drawn("!Việc|Cả|Nam|Nữ\n|A|1=2+3|2|3\n|Sinh|||\n|Tử|||"), "B3=5;5|C3=2;2|D3=3;2",
			"[B4] []"},
		{"a validation", drawn("!Việc|Điểm\n|Ao|\n|Hồ|", validated("B2:B3", "whole", "between", "0", "10")), "B2=10;11",
			"[B3] []"},
		{"a count below zero", drawn("!Loại|Số con\n|Trâu|\n|Bò|"), "B2=-3;0", "[B2] []"},
		{"a change below zero", drawn("!Loại|Số con tăng, giảm\n|Trâu|"), "B2=-3", "[] []"},
		{"limits below zero", drawn("!Việc|Điểm\n|Ao|", validated("B2:B2", "whole", "between", "-5", "5")),
			"B2=-3", "[] []"},
		{"a check under the table", drawn("!Việc|Số\n|Thu|\n|Chi|\n\nĐối chiếu:|=IF(B2=B3,\"Khớp\",\"Không khớp\")"),
			"B2=5;4", "[] [Đối chiếu: Không khớp]"},
		{"a part beside a column of units", drawn("!Việc|Đơn vị|Số liệu\n|Đã nhận|Hồ sơ|\n|- Qua mạng|Hồ sơ|"),
			"C2=8;20", "[C3] []"},
	} {
		b, cells := must(must(Read(c.content, nil)).Fill("", day, must(Decode(c.values)))), []Ref{}
		for _, found := range b.Findings() {
			cells = append(cells, found.Ref)
		}
		if got := fmt.Sprint(cells, b.Doubts()); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestTypedTotalIsComparedWithItsRows(t *testing.T) {
	const cattle = "!STT|Loại|Số con chết|Thiệt hại (triệu đồng)\n|1|Trâu||\n|2|Bò||\n|3|Dê||\n||Tổng cộng||"
	says := func(b *Book) (all []string) {
		for _, found := range b.Findings() {
			all = append(all, found.Cell()+": "+found.Says.EN)
		}
		return all
	}
	const typed = "C2=3;2;4;7|D2=1500;2,5"
	for _, c := range []struct{ name, sketch, values, want string }{
		{"wrong and empty", cattle, typed, "[C5: the total is 7, but the rows above add up to 9 " +
			"D5: the total is empty, and the rows above add up to 1502,5]"},
		{"right, and not begun", cattle, "C2=3;2;4;9", "[]"},
		{"a row isn't known yet", cattle, "C2=3;Đang thống kê;4;9", "[]"},
		{"a part of a row", "!TT|Loại|Số\n|1|Trâu|\n||Trong đó: nghé|\n|2|Bò|\n||Cộng|", "C2=5;2;1;6", "[]"},
		{"several units", "!Loại|ĐVT|Số\n|Trâu|con|\n|Cỏ|ha|\n|Cộng||", "C2=5;2", "[]"},
		{"rates", "!Loại|Tỷ lệ\n|Trâu|\n|Bò|\n|Cộng|", "B2=50;70;60", "[]"},
		{"subtotals", "!Loại|Số\n|Trâu|\n|Cộng|\n|Gà|\n|Tổng cộng|", "B2=5;5;1;6", "[]"},
	} {
		b := must(must(Read(drawn(c.sketch), nil)).Fill("", day, must(Decode(c.values))))
		if got := fmt.Sprint(says(b)); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
	if got := says(total(must(Read(drawn(cattle), nil)), typed)); len(got) != 2 {
		t.Errorf("the province is shown %q, want both totals", got)
	}
}

func TestPrintedTargetsInAHalfFilledColumnAreNotAsked(t *testing.T) {
	const plan = "!Cây|Kế hoạch|Gieo\n|Lúa|120|\n|Ngô|80|\n|Sắn||\n|Chè||"
	for _, c := range []struct {
		name, sketch string
		chosen       map[string]Type
		asked        bool
	}{
		{"targets", plan, nil, false},
		{"the clerk asks for the column", plan, map[string]Type{"column:B2": TypeAmount}, true},
		{"the clerk asks for the cell", plan, map[string]Type{"cell:B2": TypeAmount}, true},
		{"one example", strings.Replace(plan, "80", "", 1), nil, true},
		{"another heading", strings.Replace(plan, "Kế hoạch", "Đã cấy", 1), nil, true},
	} {
		template := drawn(c.sketch)
		atCommune := must(Read(template, must(Read(template, nil)).Retyped(c.chosen).Marks()))
		asked := map[string]bool{}
		for _, in := range atCommune.Inputs(nil) {
			asked[in.Cell()] = true
		}
		if asked["B2"] != c.asked || !asked["B4"] || !asked["C2"] {
			t.Errorf("%s: the commune is asked for %v", c.name, asked)
		}
	}
}
