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
	return allRecalculated(t, [][]byte{content})[0]
}

func allRecalculated(t *testing.T, contents [][]byte) (files []*excelize.File) {
	dir := t.TempDir()
	var names []string
	for i, content := range contents {
		names = append(names, fmt.Sprint(i, ".xlsx"))
		check(os.WriteFile(filepath.Join(dir, names[i]), content, 0o600))
	}
	soffice := exec.CommandContext(t.Context(), "soffice", "-env:UserInstallation=file://"+dir, "--headless",
		"--convert-to", "xlsx", "--outdir", "out")
	soffice.Dir, soffice.Args = dir, append(soffice.Args, names...)
	must(soffice.Output())
	for _, name := range names {
		files = append(files, must(open(must(os.ReadFile(filepath.Join(dir, "out", name))))))
	}
	return files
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

// The truth is what LibreOffice computes in each commune's workbook. It also computes the workbook of our total.
func TestGeneratedTotalsAgreeWithLibreOffice(t *testing.T) {
	var forms []*generated
	var contents [][]byte
	for seed := range uint64(40) {
		g := generate(1000 + seed)
		for _, p := range g.parts {
			contents = append(contents, withoutResults(must(g.Fill(p.Commune, day, p.Values))))
		}
		forms, contents = append(forms, g), append(contents, withoutResults(must(g.Total(day, g.parts, nil))))
	}
	files := allRecalculated(t, contents)
	for seed, g := range forms {
		own := files[:len(g.parts)+1]
		files = files[len(own):]
		t.Run(fmt.Sprint("seed ", 1000+seed), func(t *testing.T) {
			number := func(file int, cell string) float64 {
				return must(strconv.ParseFloat(must(own[file].GetCellValue("Báo cáo", cell)), 64))
			}
			for commune, rows := range g.truth {
				for i, row := range rows {
					for _, col := range addedColumns {
						row[col] = number(commune, address(4+i, col))
					}
				}
			}
			g.compare(t, g.parts, true)
			total := must(g.Total(day, g.parts, nil))
			for r, want := range g.want(slices.Repeat([]int{1}, len(g.parts))...) {
				if _, cell := total.place(r); !near(number(len(g.parts), cell), want) {
					t.Errorf("the workbook has %v in %s, want %v\n%s", number(len(g.parts), cell), cell, want, g.sketch)
				}
			}
		})
	}
}

// withoutResults returns a book's file without our results, which LibreOffice might trust instead of computing its own.
func withoutResults(b *Book) []byte {
	for r := range b.shown {
		if b.formulas[r] != "" || b.links[r] != "" {
			b.set(r, nil)
		}
	}
	return must(b.Bytes())
}
