package form

import (
	"flag"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

var libreOffice = flag.Bool("libreoffice", false, "compare formulas and totals with what soffice computes")

// computed returns a workbook with a pair of values in columns A and B of each row and a formula in C, in which # is
// the row, and what this package makes of each formula.
func computed(rows [][3]any) (content []byte, results []any) {
	x := excelize.NewFile()
	for i, row := range rows {
		check(x.SetSheetRow("Sheet1", address(i+1, 1), &[]any{row[0], row[1], nil, "end"}))
		check(x.SetCellFormula("Sheet1", address(i+1, 3), strings.ReplaceAll(row[2].(string), "#", strconv.Itoa(i+1))))
	}
	content = must(x.WriteToBuffer()).Bytes()
	f := &Form{content: content, sheets: must(readSheets(content))}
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
		{1, 2, `VLOOKUP(A#,A#:B#,2)`, uncertain},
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

// recalculated returns a workbook as LibreOffice computes and saves it.
func recalculated(t *testing.T, content []byte) *excelize.File {
	if !*libreOffice {
		t.Skip("it takes LibreOffice and the flag -libreoffice")
	}
	dir := t.TempDir()
	check(os.WriteFile(filepath.Join(dir, "in.xlsx"), content, 0o600))
	soffice := exec.CommandContext(t.Context(), "soffice", "-env:UserInstallation=file://"+dir, "--headless",
		"--convert-to", "xlsx", "--outdir", "out", "in.xlsx")
	soffice.Dir = dir
	must(soffice.Output())
	return must(open(must(os.ReadFile(filepath.Join(dir, "out", "in.xlsx")))))
}

func TestEveryComputedFormulaAgreesWithLibreOffice(t *testing.T) {
	formulas := strings.Fields(`
		A# A#+B# A#-B# A#*B# A#/B# A#^B# -A#^2 A#% A#&B# A#=B# A#<>B# A#<B# A#>=B# A#="" A#=0 A#="có" SUM(A#:B#)
		SUM(A#,B#,1) SUBTOTAL(9,A#:B#) COUNT(A#:B#) COUNTA(A#:B#) COUNTBLANK(A#:B#) AVERAGE(A#:B#) MIN(A#:B#)
		MAX(A#,B#) AND(A#,B#) OR(A#:B#) NOT(A#) AND(A#>0,B#>0) N(A#) ABS(A#) INT(A#) ROUND(A#,2) ROUND(A#/B#,-1)
		ROUNDUP(A#*B#,1) ROUNDDOWN(A#,0) ROUND(A#/B#*100,1) IF(A#,1,2) IF(A#>B#,A#) IF(B#=0,"",A#/B#)
		IF(A#>0,B#,B#)&"x" IF(B#=0,"",A#)+1 IFERROR(A#/B#,"-") IFERROR(A#,"-") ISERROR(A#/B#) ISNUMBER(A#)
		ISNUMBER(A#=B#) ISBLANK(A#) UPPER(A#) COUNTIF(A#:B#,"Có") COUNTIF(A#:B#,">0") COUNTIF(A#:B#,"<>0")
		COUNTIF(A#:B#,"<>") COUNTIF(A#:B#,"<>Có") COUNTIF(A#:B#,0) COUNTIF(A#:A#,B#) COUNTIFS(A#:A#,">=1",B#:B#,"x")
		SUMIF(A#:B#,"<3") SUMIF(A#:A#,"x",B#:B#) SUMIFS(B#:B#,A#:A#,"Có") SUMPRODUCT(A#:A#,B#:B#) ROW()-ROW(A1)
		(A#>0)+(B#>0) SUM(A#>0,1) COUNT(A#/B#) COUNTA(A#/B#)`)
	values := []any{nil, 0, 3, -2.5, 1.005, "Có", "x", "12"}
	var rows [][3]any
	for _, formula := range formulas {
		for i := range len(values) * len(values) {
			rows = append(rows, [3]any{values[i/len(values)], values[i%len(values)], formula})
		}
	}
	content, results := computed(rows)
	x, left := recalculated(t, content), 0
	for i, result := range results {
		want := must(x.GetCellValue("Sheet1", address(i+1, 3)))
		same := fmt.Sprint(result) == want
		switch n, _ := strconv.ParseFloat(want, 64); result.(type) {
		case float64, bool:
			same = want != "" && want[0] != '#' && math.Abs(numberOf(result).(float64)-n) <= 1e-12*math.Abs(n)
		case failure:
			if same = result == uncertain || strings.HasPrefix(want, "#"); result == uncertain {
				left++
			}
		}
		if !same {
			t.Errorf("%#v: got %#v, LibreOffice has %q", rows[i], result, want)
		}
	}
	t.Logf("%d formulas, of which %d were left to the spreadsheet", len(rows), left)
}

const withShares = `!Việc|Đạt|Cả thảy|Tỷ lệ|Gấp đôi|Chênh|Tỷ lệ giao
|Lúa|||=B#/C#|=D#*2|=G#-1|
|Ngô|||=B#/C#|=B#+C#|=LEN(B#/0)|
|Cộng|=B2+B3|=SUM(C2:C3)|=SUM(D2:D3)|x|x|x`

func TestATotalHoldsNoErrorValue(t *testing.T) {
	b := total(must(Read(drawn(withShares), nil)), "B3=Dân tự lo|C3=4|G2=50", "C3=4|G2=70")
	shows(t, b, "B4=0|D3=0;0|E3=8")
	x := must(open(must(b.Bytes())))
	for cell, want := range map[string]string{
		"D2": `IFERROR(B2/C2,"")`, "E2": `IFERROR(D2*2,"")`, "F2": `IFERROR(G2-1,"")`, "F3": `IFERROR(LEN(N(B3)/0),"")`,
		"E3": "N(B3)+C3", "D4": "SUM(D2:D3)",
	} {
		if got := must(x.GetCellFormula("Báo cáo", cell)); got != want {
			t.Errorf("%s: got %s, want %s", cell, got, want)
		}
	}
	if b.Computed() {
		t.Error("nothing says that F3 is left to the spreadsheet")
	}
	if *libreOffice {
		if got := fmt.Sprint(must(recalculated(t, must(b.Bytes())).GetRows("Báo cáo"))); strings.Contains(got, "#") {
			t.Errorf("LibreOffice shows %s", got)
		}
	}
}
