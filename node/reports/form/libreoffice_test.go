//go:build ondemand

package form

import (
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// recalculated returns a workbook as LibreOffice computes and saves it.
func recalculated(t *testing.T, content []byte) *excelize.File {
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
		(A#>0)+(B#>0) SUM(A#>0,1) COUNT(A#/B#) COUNTA(A#/B#) TRIM(A#) VALUE(A#) VLOOKUP(3,A#:B#,2) VLOOKUP(0,A#:B#,2,0)
		VLOOKUP("có",A#:B#,2,FALSE) VLOOKUP(12,A#:B#,2,0)&"x" VLOOKUP(B#,A#:B#,1,0) MATCH(B#,A#:B#,0) MATCH(1,A#:B#)
		INDEX(A#:B#,2) INDEX(A#:B#,1,A#) DATE(2026,A#,B#) DAY(A#*9000) MONTH(A#+46000) YEAR(A#)`)
	values := []any{nil, 0, 3, -2.5, 1.005, "Có", "x", "12"}
	var rows [][3]any
	for _, formula := range formulas {
		for i := range len(values) * len(values) {
			rows = append(rows, [3]any{values[i/len(values)], values[i%len(values)], formula})
		}
	}
	for some := range slices.Chunk(rows, MaxRows-1000) {
		compareWithLibreOffice(t, some)
	}
}

func compareWithLibreOffice(t *testing.T, rows [][3]any) {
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

func TestATotalShowsNoErrorValueInLibreOffice(t *testing.T) {
	rows := must(recalculated(t, must(totalWithShares().Bytes())).GetRows("Báo cáo"))
	if got := fmt.Sprint(rows); strings.Contains(got, "#") {
		t.Errorf("LibreOffice shows %s", got)
	}
}
