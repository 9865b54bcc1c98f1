package form

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports/stock"
)

func sampleForm(name string) []byte { return must(os.ReadFile("testdata/form-" + name + ".xlsx")) }

// asProposed returns a form as the communes read it if its sender has changed nothing.
func asProposed(content []byte) *Form {
	content = must(WithListRows(content))
	return must(ReadStored(content, must(Read(content, nil)).Proposed().Retyped(nil).Marks()))
}

func TestFormsSentAsProposedHaveTheRightTotals(t *testing.T) {
	const each = seeEachCommune
	for _, c := range []struct{ name, answers, want string }{
		{"people-times-allowance", "C4=10|D4=500000|E4=12 & C4=20|D4=500000|E4=12",
			"C4=30|D4=" + each + "|E4=" + each + "|F4=180000000;0;180000000"},
		{"averages-added", "D4=40;70;55 & D4=44;72;60", "D4=" + each + ";" + each + ";" + each},
		{"telephone-as-count", "B4=An|C4=0900000001|D4=000000000012 & B4=Ba|C4=0900000002",
			"C4=0900000001;0900000002;|D4=000000000012;;"},
		{"row-for-each-commune", "B4=Xã 1|C4=10|D4=20 & B4=Xã 2|C4=100|D4=200", "B6+1=Tổng cộng|C6+1=110|D6+1=220"},
		{"roman-row-has-no-cell", "C4=9;4;7 & C4=6;1;2", "C4=15;5;9"},
		{"from-the-centre", "C5=50|D5=40|E5=400|H5=10|J5=2 & C5=Đang thống kê|D5=30|E5=Chưa rõ|H5=12|J5=2",
			"C5=≥ 50|F5=140 (chưa đủ)|F8=140 (chưa đủ)|G5=≥ 6|H5=" + each + "|H8=|J5=" + each},
	} {
		t.Run(c.name, func(t *testing.T) {
			shows(t, total(asProposed(sampleForm(c.name)), strings.Split(c.answers, " & ")...), c.want)
		})
	}
}

func TestProposalsLeaveRealAmountsAlone(t *testing.T) {
	for sketch, want := range map[string]string{
		"!Việc|Số lượng\n|Dân|=B3+B4\n|Nam|\n|Nữ|\n|Thu nhập BQ|":      "B3=n;n;r",
		"!Lớp|Khá|Trung bình\n|Một||":                                  "B2=n|C2=n",
		"!Việc|Mức độ 3|Mức IV|Xếp loại trung bình\n|Một|||":           "B2=n|C2=n|D2=n",
		"!Việc|Mức 1 (đồng)|Mức vay|Nhiệt độ trung bình\n|Một|||":      "B2=r|C2=r|D2=r",
		"!Việc|ĐVT|Kỳ\n|Mức độ toàn trình|Hồ sơ|":                      "C2=n",
		"!Việc|ĐVT|Số\n|Có mức sống trung bình|Hộ|\n|Lúa|tấn/năm|":     "C2=n;n",
		"!Việc|Số lượng\n|Số hộ có mức sống trung bình|\n|Tuổi TB|":    "B2=n;r",
		"!Việc|ĐVT|Số\n|Số căn cước đã cấp|Thẻ|":                       "C2=n",
		"!Việc|Trợ cấp (đồng)|Người|Tiền\n|Tết|||=ROUND(B2*C2/1000,0)": "B2=r|C2=n",
		"!TT|Việc|Số\n|I|Trồng trọt|\n|1|Lúa|":                         "C3=n",
		"!TT|Tên xã|Trâu|Dê|Ghi chú":                                   "B2=t;t;t|C2=n;n;n|D2=n;n;n|E2=t;t;t",
	} {
		if got := kinds(asProposed(drawn(sketch))); got != want {
			t.Errorf("%q: got %s, want %s", sketch, got, want)
		}
	}
}

func TestMoneyIsNotComparedWithHouseholds(t *testing.T) {
	b := must(asProposed(sampleForm("from-the-centre")).Fill("", day, must(Decode("C5=50;5|D5=40;6|E5=4000000"))))
	if got := b.Findings(); len(got) != 1 || got[0].Cell() != "D6" {
		t.Errorf("got %v, want only the 6 of 5 households", got)
	}
}

func TestAFormulaIsAddedUpOrRecomputedOrExplained(t *testing.T) {
	for formula, want := range map[string]string{
		"B2*C2": "46", "B2*D2/1000": "0,22", "E2-B2": "92", `IF(B2>2,1,0)`: "1", `COUNTIF(F2:F2,"Có")`: "1",
		`IF(F2="Có",B2,0)`: "2", "SUMPRODUCT(B2:B2,D2:D2)": "220", "(B2>0)+(C2>0)": "4", "E2*2": "100 (in sẵn)",
		`IFERROR(ROUND(B2/C2*100,1),"")`: "72,7", "(C2-B2)/B2": "0,375", `IF(B2=2,"",B2*C2)`: "36",
		"B2/E2*100": "", "B2/E2{0%}": "", "D2*2": "", "B2/D2": "", "1/B2": "", "MAX(B2:C2)": "", "B2+B2/C2": "",
		`IF(B2>C2,"Đạt","Chưa")`: "", "B2>C2": "", "SQRT(B2)": "", "SUM(B:B)": "", "B2*C2/C2": "",
	} {
		f := must(Read(drawn("!Việc|Giáp|Ất|Đơn giá|Giao|Xong (có/không)|Kết quả\n|Lúa||||50||="+formula), nil))
		b := total(f, "B2=2|C2=5|D2=20|F2=Có", "B2=6|C2=6|D2=30|F2=Không")
		x := must(open(must(b.Bytes())))
		explained := len(b.WithoutTotal()) == 1 && must(x.GetCellFormula(stock.Sheet, "G2")) == "" &&
			len(must(x.GetRows("Không cộng"))) == 2
		if got := b.Text(Ref{Row: 2, Col: 7}); got != want || explained != (want == "") {
			t.Errorf("%s: got %q and the reasons %v, want %q", formula, got, b.WithoutTotal(), want)
		}
	}
}

func TestFormulasInTablesOfCommunes(t *testing.T) {
	const listed = "!Xã|Giao|Người|Tháng|Tiền|Đạt\n|Xã Một|4|||=C#*D#|=C#/B#{0%}\n|Xã Hai|5|||=C#*D#|=C#/B#{0%}"
	for _, c := range []struct{ name, sketch, answers, want string }{
		{"each has its row", listed, "C2=2|D2=3 & C3=4|D3=5", "E2=6;20|F2=50%25;80%25"},
		{"two fill in one row", listed, "C2=2|D2=3 & C2=4|D2=5", "E2=26|F2="},
		{"an added row of sums", "!Tên xã|Người|Tháng|Tiền|Tỷ lệ\n||||=B2*C2|=B2/C2\n\nCả thảy:|=SUM(D2:D2)|=B2",
			"B2=2|C2=3 & B2=4|C2=5", "D2+2=26|E2+2=0,75|B4=26|C4=6"},
		{"a typed total", "!Thôn|Người|Tháng|Tiền\n||||=B#*C#\n||||=B#*C#", "A2=Một;Tổng cộng|B2=2;2|C2=3;3", "D2=6"},
	} {
		t.Run(c.name, func(t *testing.T) {
			shows(t, total(must(Read(drawn(c.sketch), nil)), strings.Split(c.answers, " & ")...), c.want)
		})
	}
}

func TestATotalWithoutAnswersIsEmpty(t *testing.T) {
	f := asProposed(sampleForm("from-the-centre"))
	national := must(f.NationalTotal("", day, nil, nil))
	for _, b := range []*Book{total(f), national, must(f.FillSums("", day, f.Sums(nil)))} {
		shows(t, b, "C5=;;;|F5=;;;")
		x := must(open(must(b.Bytes())))
		if got := must(x.CalcCellValue(x.GetSheetName(0), "C8")); got != "" {
			t.Errorf("the workbook has %s", got)
		}
	}
}

func TestAnIncompleteShareIsMarkedInTheWorkbook(t *testing.T) {
	x := must(open(must(total(asProposed(sampleForm("from-the-centre")), "C5=50|D5=40", "C5=Chưa rõ|D5=30").Bytes())))
	style := must(x.GetStyle(must(x.GetCellStyle(x.GetSheetName(0), "F5"))))
	if style.CustomNumFmt == nil || !strings.HasPrefix(*style.CustomNumFmt, `General" (chưa đủ)";`) {
		t.Errorf("the share has the style %+v", style)
	}
}

func TestTelephonesKeepTheirZerosInExcel(t *testing.T) {
	f := asProposed(sampleForm("telephone-as-count"))
	x := must(open(must(must(f.Fill("", day, must(Decode("C4=0900000001")))).Bytes())))
	sheet := x.GetSheetName(0)
	style := must(x.GetStyle(must(x.GetCellStyle(sheet, "C5"))))
	if builtinFormats[style.NumFmt] != "@" {
		t.Errorf("an empty cell for a telephone has the format %d", style.NumFmt)
	}
	check(x.SetCellValue(sheet, "C5", 900000002))
	padded := must(x.NewStyle(&excelize.Style{Border: style.Border, CustomNumFmt: new("0000000000")}))
	check(x.SetCellStyle(sheet, "C5", "C5", padded))
	if got := must(f.Take(must(x.WriteToBuffer()).Bytes())).Encode(); got != "C4=0900000001;0900000002" {
		t.Errorf("got %s back", got)
	}
}

func TestATelephoneUnderAnUnknownHeadingKeepsItsZeroAndIsNotAdded(t *testing.T) {
	f := asProposed(drawn("!TT|Họ và tên|Số liên lạc\n|1||"))
	typed, fault := f.Inputs(nil)[1].Clean("0900000001")
	if fault != nil {
		t.Fatal(fault.EN)
	}
	shows(t, total(f, "B2=An|C2="+typed, "B2=Ba|C2="+typed), "C2=0900000001|C2+1=0900000001;chưa có số")
}

func TestAWorkbookForAnotherPeriodOrUnitIsQuestioned(t *testing.T) {
	const sketch = "THU CHI ĐỢT 2\nTháng ....\nĐơn vị tính: triệu đồng\n!Việc|ĐVT|Số\n|Đất|ha|"
	f := must(Read(drawn(sketch), nil))
	for _, c := range []struct {
		old, new   string
		questioned bool
	}{
		{"ha|", "Ha|5", false}, {"....", "12/2026", false}, {"Đơn vị tính: triệu", "ĐVT: Triệu", false},
		{"....", "11/2026", true}, {"ĐỢT 2", "ĐỢT 1", true}, {"triệu ", "", true}, {"ha|", "sào|5", true},
	} {
		err := f.Mismatch(drawn(strings.Replace(sketch, c.old, c.new, 1)), "2026-12-01", "2026-12-31", false)
		if (err != nil) != c.questioned || err != nil && node.CodeOf(err) != node.Conflict {
			t.Errorf("%q for %q: %v", c.new, c.old, err)
		}
	}
	inDong := f.Mismatch(drawn(strings.Replace(sketch, "triệu ", "", 1)), "2026-12-01", "2026-12-31", true)
	if !strings.Contains(fmt.Sprint(inDong), "triệu") {
		t.Errorf("an undated copy of a recurring form in another unit: %v", inDong)
	}
	f = asProposed(sampleForm("last-months-file"))
	err := f.Mismatch(sampleForm("last-months-file-filled"), f.From, f.To, false)
	if !strings.Contains(fmt.Sprint(err), "30/11") {
		t.Errorf("November's workbook: %v", err)
	}
}
