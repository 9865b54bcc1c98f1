package form

import (
	"strconv"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// computed returns a workbook with a pair of values in columns A and B of each row and a formula in C, in which # is
// the row, and what this package makes of each formula.
func computed(rows [][3]any) (content []byte, results []any) {
	x := excelize.NewFile()
	for i, row := range rows {
		check(x.SetSheetRow("Sheet1", address(i+1, 1), &[]any{row[0], row[1], nil, "end"}))
		check(x.SetCellFormula("Sheet1", address(i+1, 3), strings.ReplaceAll(row[2].(string), "#", strconv.Itoa(i+1))))
	}
	content = must(x.WriteToBuffer()).Bytes()
	sheets, _, err := forUpload.readSheets(content)
	check(err)
	f := &Form{content: content, sheets: sheets}
	c := newCalculator(must(f.newBook(nil)))
	for i := range rows {
		results = append(results, c.valueAt(Ref{Row: i + 1, Col: 3}))
	}
	return content, results
}

func TestFormulasAreComputedOrLeftToTheSpreadsheet(t *testing.T) {
	cases := []struct {
		a, b    any
		formula string
		want    any
	}{
		{30, 40, `IF(N(B#)=0,"",A#/B#)`, 0.75},
		{30, nil, `IF(N(B#)=0,"",A#/B#)`, ""},
		{nil, nil, `IF(A#=0,"-",1)&IF(B#="","-",1)`, "--"},
		{1, 0, `A#/B#`, errorValue},
		{1, "Không", `IFERROR(A#+B#,"?")`, "?"},
		{1, "Không", `SUM(A#:B#)+COUNTA(A#:B#)*10+COUNTIF(A#:B#,"không")*100`, 121.0},
		{1.005, nil, `ROUND(A#,2)`, 1.01},
		{0.1, 0.2, `A#+B#-0.3=0`, true},
		{2, nil, `-A#^2+50%`, 4.5},
		{1, "12 con", `IFERROR(A#+B#,0)`, uncertain},
		{1.5, nil, `A#&" ha"`, uncertain},
		{"Lúa", 2, `VLOOKUP("lúa",A#:B#,2,0)*3`, 6.0},
		{1, 5, `INDEX(A#:B#,MATCH(7,A#:B#))`, 5.0},
		{5, 1, `MATCH(7,A#:B#)`, uncertain},
		{1, 2, `VLOOKUP(3,A#:B#,2,FALSE)`, errorValue},
		{"12", " a  b ", `VALUE(A#)+1&TRIM(B#)`, "13a b"},
		{2026, 13, `DAY(DATE(A#,B#,0))&"/"&YEAR(DATE(A#,B#,1))`, "31/2027"},
		{1, 2, `TEXT(A#,"0.0")`, uncertain},
		{1, 2, `SUM(A1:ZZ1048576)`, uncertain},
		{1, 2, `SUM(A:A)`, uncertain},
		{1, 2, `C#+1`, uncertain},
		{1, 2, `SUM(A#,`, uncertain},
	}
	var rows [][3]any
	for _, c := range cases {
		rows = append(rows, [3]any{c.a, c.b, c.formula})
	}
	_, results := computed(rows)
	for i, c := range cases {
		if results[i] != c.want {
			t.Errorf("%s of %v and %v: got %#v, want %#v", c.formula, c.a, c.b, results[i], c.want)
		}
	}
}

const withShares = `!Việc|Đạt|Cả thảy|Tỷ lệ|Gấp đôi|Chênh|Tỷ lệ giao
|Lúa|||=B#/C#|=D#*2|=G#-1|
|Ngô|||=B#/C#|=B#+C#|=LEN(B#/0)|
|Cộng|=B2+B3|=SUM(C2:C3)|=SUM(D2:D3)|x|x|x`

func totalWithShares() *Book {
	return total(must(Read(drawn(withShares), nil)), "B3=Dân tự lo|C3=4|G2=50", "B3=Dân tự lo|C3=4|G2=70")
}

func TestATotalHoldsNoErrorValue(t *testing.T) {
	b := totalWithShares()
	shows(t, b, "B4=0|D3=0;0|E3=8")
	x := must(open(must(b.Bytes())))
	for cell, want := range map[string]string{
		"D2": `IFERROR(B2/C2,"")`, "E2": `IFERROR(D2*2,"")`, "F2": "", "F3": "",
		"E3": "N(B3)+C3", "D4": "SUM(D2:D3)",
	} {
		if got := must(x.GetCellFormula("Báo cáo", cell)); got != want {
			t.Errorf("%s: got %s, want %s", cell, got, want)
		}
	}
	if got := b.WithoutTotal(); len(got) != 2 || got[0].Says != whyOfUnadded || got[1].Says != whyOpaque {
		t.Errorf("the reasons why F2 and F3 have no total are %v", got)
	}
}

func TestWordsCountAsZeroOnlyWhereAFormulaNeedsANumber(t *testing.T) {
	f := must(Read(drawn(withShares), nil))
	b, worded := must(f.newBook(nil)), map[Ref]bool{{Row: 2, Col: 2}: true}
	for formula, want := range map[string]string{
		`IF(B2=0,"",C2/B2)`:         `IF(N(B2)=0,"",C2/N(B2))`,
		`IF(ISNUMBER(B2),C2/B2,"")`: `IF(ISNUMBER(B2),C2/N(B2),"")`,
		`IF(B2="Không",0,B2+C2)`:    `IF(B2="Không",0,N(B2)+C2)`,
		`ISERROR(B2+1)`:             `ISERROR(N(B2)+1)`,
		`B2&" - "&C2`:               `B2&" - "&C2`,
		`COUNTA(C2,B2)`:             `COUNTA(C2,B2)`,
	} {
		if got := b.countWordsAsZero(formula, 0, worded); got != want {
			t.Errorf("%s: got %s, want %s", formula, got, want)
		}
	}
}

func TestADeepChainOfFormulasIsLeftToTheSpreadsheet(t *testing.T) {
	var rows [][3]any
	for row := 1; row <= 25; row++ {
		rows = append(rows, [3]any{1, 2, strings.Repeat("-", 1000) + address(row+1, 3)})
	}
	_, results := computed(rows)
	if first, last := results[0], results[len(results)-1]; first != uncertain || last != 0.0 {
		t.Errorf("the chain's first formula gives %v, and its last %v", first, last)
	}
}

func TestATemplateWithMegabytesOfFormulasIsRefused(t *testing.T) {
	x := excelize.NewFile()
	shared := excelize.FormulaOpts{Type: new(excelize.STCellFormulaTypeShared), Ref: new("A1:A600")}
	check(x.SetCellFormula("Sheet1", "A1", `"`+strings.Repeat("a", 8000)+`"`, shared))
	check(x.SetCellValue("Sheet1", "B600", "end"))
	_, err := Read(must(x.WriteToBuffer()).Bytes(), nil)
	if err == nil || err.Error() != forUpload.check(formulaQuota, maxFormulaBytes+1).Error() {
		t.Errorf("got %v", err)
	}
}
