package stock_test

import (
	"bytes"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestDrawMergesCellsFillsInTheRowOfAFormulaAndKeepsNumbers(t *testing.T) {
	file := testkit.Must(stock.Draw("TIÊU ĐỀ\n!Cây|Diện tích|<\n!^|Xuân|Mùa\n|Lúa|12|=B#*2{0.0}"))
	var merged []string
	for _, cells := range testkit.Must(file.GetMergeCells(stock.Sheet)) {
		merged = append(merged, cells.GetStartAxis()+":"+cells.GetEndAxis())
	}
	testkit.Equal(t, "merged", slices.Sorted(slices.Values(merged)), "[A1:C1 A2:A3 B2:C2]")
	testkit.Equal(t, "the formula", testkit.Must(file.GetCellFormula(stock.Sheet, "C4")), "B4*2")
	testkit.Equal(t, "its formatted value", testkit.Must(file.CalcCellValue(stock.Sheet, "C4")), "24.0")
}

// A report's ID is a digest of its template, so another file would make another report.
func TestASketchAlwaysGivesTheSameFile(t *testing.T) {
	testkit.Equal(t, "equal", bytes.Equal(testkit.Must(stock.Monthly(2026, 12)),
		testkit.Must(stock.Monthly(2026, 12))), true)
}

func TestTheMonthlyReportRunsFromThe15thToThe14thAcrossTheNewYear(t *testing.T) {
	f := testkit.Must(form.Read(testkit.Must(stock.Monthly(2027, time.January)), nil))
	testkit.Equal(t, "the period", f.From+".."+f.To, "2026-12-15..2027-01-14")
	testkit.Equal(t, "its formulas can be computed", f.Computable, true)
}

// Stored answers name the cells by address, so a change here needs a new DisasterName.
func TestTheDisasterFormKeepsItsCellsAndAddsUpEachSection(t *testing.T) {
	file := testkit.Must(excelize.OpenReader(bytes.NewReader(testkit.Must(stock.Disaster()))))
	for cell, want := range map[string]string{
		"B8": "Người chết", "B11": "Hộ bị ảnh hưởng", "B19": "Nhà ngập", "B32": "Công trình cấp nước",
		"A33": "Tổng cộng",
	} {
		testkit.Equal(t, cell, testkit.Must(file.GetCellValue(stock.Sheet, cell)), want)
	}
	for row := 15; row <= 32; row++ {
		if cell := fmt.Sprint("E", row); testkit.Must(file.GetCellFormula(stock.Sheet, cell)) == "" {
			testkit.Check(t, file.SetCellValue(stock.Sheet, cell, 1))
		}
	}
	testkit.Equal(t, "the total of 16 rows", testkit.Must(file.CalcCellValue(stock.Sheet, "E33")), "16.0")
}
