package form_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

func undividedIn(count int64, cells ...string) form.Undivided {
	records := form.Undivided{Count: count}
	for _, cell := range cells {
		records.Cells = append(records.Cells, testkit.Must(form.ParseRef(cell)))
	}
	return records
}

func TestUndividedRecordsCountOnceInEachFormulaThatHasAllTheirCells(t *testing.T) {
	for formula, want := range map[string]string{
		"SUM(B2:C2)": "13", "B2+C2+D2": "119", "E2+D2": "119", "E2": "13", "B2+D2": "7", "20-B2-C2": "7",
		"20-E2": "7", "B2/E2*13": "1 (chưa đủ)", `IF(B2>C2,"SAI","ĐÚNG")`: "ĐÚNG",
	} {
		sketch := "!Lĩnh vực|Một|Hai|Ba|Cộng|Kết quả\n|Hộ tịch||||=B2+C2|=" + formula + "\n|Đất đai||||x|x"
		f := testkit.Must(form.Read(testkit.Must(stock.Bytes(sketch)), nil))
		book := testkit.Must(f.Fill("", time.Time{}, testkit.Must(form.Decode("B2=1|C2=2|D2=6"))))
		book.AddUndivided([]form.Undivided{undividedIn(10, "B2", "C2"), undividedIn(100, "B2", "C2", "D2")})
		if got := book.Text(testkit.Must(form.ParseRef("F2"))); got != want {
			t.Errorf("%s: got %q, want %q", formula, got, want)
		}
	}
}

func TestUndividedRecordsFollowTheirCommunesRowIntoATotal(t *testing.T) {
	sketch := "!Đơn vị|Trực tuyến|Trực tiếp|Tổng\n|Xã ……|||=B2+C2"
	f := testkit.Must(form.Read(testkit.Must(stock.Bytes(sketch)), nil))
	var parts []form.Part
	for count, name := range []string{"Xã Một", "Xã Hai"} {
		parts = append(parts, form.Part{
			Commune: name, Values: testkit.Must(form.Decode("B2=1|C2=2")),
			Undivided: []form.Undivided{undividedIn(10*int64(count), "B2", "C2")},
		})
	}
	book := testkit.Must(f.Total(time.Time{}, parts, nil))
	for cell, want := range map[string]string{"D2": "3", "D2+1": "13", "D2+2": "16"} {
		if got := book.Text(testkit.Must(form.ParseRef(cell))); got != want {
			t.Errorf("%s: got %q, want %q", cell, got, want)
		}
	}
}

func TestAFilledReportServesAsATemplateWithoutItsUndividedRecords(t *testing.T) {
	sketch := "!Lĩnh vực|Một|Hai|Cộng|Còn lại|Thêm\n|Hộ tịch|||=B2+C2|=90-B2-C2|=B2+C2+5\n|Đất đai|||x|x|x"
	f, values := testkit.Must(form.Read(testkit.Must(stock.Bytes(sketch)), nil)), testkit.Must(form.Decode("B2=1|C2=2"))
	for _, inexact := range []bool{false, true} {
		filled, records := testkit.Must(f.Fill("", time.Time{}, values)), undividedIn(30, "B2", "C2")
		records.Inexact = inexact
		filled.AddUndivided([]form.Undivided{records})
		next := testkit.Must(testkit.Must(form.Read(testkit.Must(filled.Bytes()), nil)).Fill("", time.Time{}, values))
		file := testkit.Must(excelize.OpenReader(bytes.NewReader(testkit.Must(next.Bytes()))))
		for cell, want := range map[string]string{"D2": "3", "E2": "87", "F2": "8"} {
			if got := next.Text(testkit.Must(form.ParseRef(cell))); got != want {
				t.Errorf("%s: got %q, want %q", cell, got, want)
			}
			style := testkit.Must(file.GetStyle(testkit.Must(file.GetCellStyle(stock.Sheet, cell))))
			if format := style.CustomNumFmt; format != nil && strings.Contains(*format, "chưa") {
				t.Errorf("%s keeps the format %s", cell, *format)
			}
		}
	}
}
