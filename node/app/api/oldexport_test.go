package api

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/importsapi"
	"github.com/vungxa/vungxa/node/records/constraints/rowversion"
)

// Queries of an import.
const (
	byProgram = ""
	onPage    = "?cautious=true"
	anyway    = "?cautious=true&overwrite=true"
)

// oldExport is an office that has exported three dossiers and then gone on working: the first has been handed over
// and has a new telephone, the second has been deleted, and the third is as it was.
type oldExport struct {
	*tab
	t                        *testing.T
	handed, deleted, waiting entered
	xlsx, csv                string
}

func exportAndGoOn(t *testing.T, columns ...string) *oldExport {
	o := staffed(t)
	x := &oldExport{tab: o.signIn("chairman"), t: t}
	receive := func(name string, phone any) entered {
		o.pass(time.Minute + 1234*time.Millisecond)
		return x.put("dossiers", fieldValues{
			"MaTTHC": "1.001193", "ChuHoSo": name, "TrangThaiHoSo": "4", "SoDienThoai": phone, "NgayTiepNhan": o.Now(),
		})
	}
	x.handed, x.deleted, x.waiting = receive("Lê Một", nil), receive("Lê Hai", nil), receive("Lê Ba", "0912000773")
	byNumber := fieldValues{"sort": fieldValues{"field": "MaHoSo", "desc": false}}
	x.xlsx = x.exported("dossiers", "xlsx", byNumber, columns...)
	x.csv = x.exported("dossiers", "csv", byNumber, columns...)
	x.edit(x.handed, fieldValues{"SoDienThoai": "0912000771"}).is(200)
	version := func(e entered) fieldValues { return fieldValues{"version": x.fresh(e).Version} }
	handOver := version(x.handed)
	handOver["values"] = fieldValues{}
	x.ask("POST", x.handed.path()+"/moves/hand-over", handOver).is(200)
	x.ask("POST", x.deleted.path()+"/delete", version(x.deleted)).is(200)
	return x
}

// table is the workbook as a spreadsheet shows it, and so as it saves it in CSV. Row 0 has the headings.
type table [][]string

func (x *oldExport) open() table {
	f, err := excelize.OpenReader(strings.NewReader(x.xlsx))
	x.o.must(err)
	defer f.Close()
	rows, err := f.GetRows(f.GetSheetName(0))
	x.o.must(err)
	return rows
}

func (rows table) set(row int, heading, text string) table {
	rows[row][slices.Index(rows[0], heading)] = text
	return rows
}

func (rows table) without(heading string) table {
	column := slices.Index(rows[0], heading)
	for i := range rows {
		rows[i] = slices.Delete(rows[i], column, column+1)
	}
	return rows
}

func (rows table) saved() string {
	var b bytes.Buffer
	_ = csv.NewWriter(&b).WriteAll(rows) // a buffer does not fail
	return b.String()
}

// take imports a file, checks the counts, and returns the findings as "level kind row: given / stored".
func (x *oldExport) take(file, query, want string) (found []string) {
	x.t.Helper()
	var r importsapi.ImportReport
	x.ask("POST", "/api/v0/collections/dossiers/import"+query, strings.NewReader(file)).pieces(&r)
	for _, g := range r.Groups {
		for _, e := range g.First {
			line := fmt.Sprint(g.Level, " ", g.Kind, " ", e.Row)
			if e.Stored != nil {
				line += fmt.Sprintf(": %s / %s", e.Value.Text, *e.Stored)
			}
			found = append(found, line)
		}
	}
	got := fmt.Sprintf("%d new, %d changed, %d held, %d rejected", r.Created, r.Changed, r.Held, r.Rejected)
	if got != want {
		x.t.Errorf("got %s, want %s; found %q", got, want, found)
	}
	return found
}

func (x *oldExport) has(e entered, field string, want any) {
	x.t.Helper()
	if got := x.fresh(e).Values[field]; got != want {
		x.t.Errorf("%s is %v, want %v", field, got, want)
	}
}

func (x *oldExport) reports(found []string, want ...string) {
	x.t.Helper()
	for _, line := range want {
		if !slices.Contains(found, line) {
			x.t.Errorf("the report lacks %q: %q", line, found)
		}
	}
}

const nothingDone = "0 new, 0 changed, 0 held, 0 rejected"

func TestUntouchedExportChangesNothing(t *testing.T) {
	x := exportAndGoOn(t)
	before := x.o.allValues("dossiers")
	sorted, cleared := x.open(), x.open()
	slices.Reverse(sorted[1:])
	clear(cleared[3][:len(cleared[3])-1])
	for name, file := range map[string]string{
		"as it is":            x.xlsx,
		"saved as CSV":        x.open().saved(),
		"sorted":              sorted.saved(),
		"a row cleared":       cleared.saved(),
		"a leading zero lost": x.open().set(3, "Số điện thoại", "912000773").saved(),
		"the heading lost":    x.open().set(0, rowversion.Heading, "").saved(),
		"the numbers deleted": x.open().without("Mã hồ sơ").saved(),
	} {
		for _, query := range []string{byProgram, onPage, anyway} {
			x.reports(x.take(file, query, nothingDone), "noted stays-deleted 3")
		}
		if after := x.o.allValues("dossiers"); after != before {
			t.Fatalf("%s: the records have changed:\n%s\n%s", name, before, after)
		}
	}
}

func TestOnlyCellsChangedInTheSpreadsheetAreApplied(t *testing.T) {
	x := exportAndGoOn(t)
	file := x.open().set(1, "Địa chỉ", "Thôn Một").set(3, "Số điện thoại", "").saved()
	x.take(file, onPage, "0 new, 2 changed, 0 held, 0 rejected")
	x.has(x.handed, "DiaChi", "Thôn Một")
	x.has(x.handed, "TrangThaiHoSo", "10")
	x.has(x.handed, "SoDienThoai", "0912000771")
	x.has(x.waiting, "SoDienThoai", nil)

	x.edit(x.fresh(x.waiting), fieldValues{"SoDienThoai": "0912000773"}).is(200) // she takes the edit back
	x.take(file, byProgram, nothingDone)
	x.has(x.waiting, "SoDienThoai", "0912000773")
}

func TestCellChangedOnBothSidesHoldsItsRowBack(t *testing.T) {
	x := exportAndGoOn(t)
	file := x.open().set(1, "Số điện thoại", "0999999999").set(1, "Địa chỉ", "Thôn Một").saved()
	for _, query := range []string{byProgram, onPage} {
		found := x.take(file, query, "0 new, 0 changed, 1 held, 0 rejected")
		x.reports(found, "held both-changed 2: 0999999999 / 0912000771")
		x.has(x.handed, "DiaChi", nil)
	}
	x.take(file, anyway, "0 new, 1 changed, 0 held, 0 rejected")
	x.has(x.handed, "SoDienThoai", "0999999999")
	x.has(x.handed, "TrangThaiHoSo", "10")
	editsDeleted := x.open().set(2, "Địa chỉ", "Thôn Hai").saved()
	x.take(editsDeleted, anyway, "0 new, 0 changed, 0 held, 1 rejected")
}

func TestCopiedAndAddedRowsBecomeNewRecords(t *testing.T) {
	x := exportAndGoOn(t)
	rows := x.open()
	rows = append(rows, slices.Clone(rows[3]), slices.Clone(rows[3]), slices.Clone(rows[3]))
	rows.set(4, "Mã hồ sơ", "SAO-1").set(4, "Chủ hồ sơ", "Lê Bốn")
	rows.set(5, "Mã hồ sơ", "").set(5, "Chủ hồ sơ", "Lê Năm")
	rows.set(6, "Mã hồ sơ", "MOI-1").set(6, rowversion.Heading, "")
	x.take(rows.saved(), onPage, "3 new, 0 changed, 0 held, 0 rejected")
	x.take(rows.saved(), onPage, nothingDone)
	x.has(x.waiting, "ChuHoSo", "Lê Ba")
}

func TestRowsSortedWithoutTheirMarksAreHeldBack(t *testing.T) {
	x := exportAndGoOn(t)
	rows := x.open()
	last := len(rows[0]) - 1
	rows[1][last], rows[2][last] = rows[2][last], rows[1][last]
	found := x.take(rows.saved(), byProgram, "0 new, 0 changed, 2 held, 0 rejected")
	x.reports(found, "held wrong-mark 2: Đang xử lý / Đã trả kết quả", "held revives 3")
}

func TestColumnAddedToAnExportFillsButDoesNotOverwriteNewerWork(t *testing.T) {
	x := exportAndGoOn(t, "MaHoSo", "ChuHoSo")
	rows := x.open()
	for i, text := range []string{"Số điện thoại", "0999999991", "", "0999999993"} {
		rows[i] = append(rows[i], text)
	}
	x.take(rows.saved(), onPage, "0 new, 1 changed, 1 held, 0 rejected")
	x.has(x.handed, "SoDienThoai", "0912000771")
	x.has(x.waiting, "SoDienThoai", "0999999993")
}

func TestRowsWithoutMarksAreHeldOnThePageAndNamedElsewhere(t *testing.T) {
	for name, file := range map[string]func(*oldExport) string{
		"exported as CSV":       func(x *oldExport) string { return x.csv },
		"hidden column deleted": func(x *oldExport) string { return x.open().without(rowversion.Heading).saved() },
	} {
		t.Run(name, func(t *testing.T) {
			x := exportAndGoOn(t, "MaHoSo", "MaTTHC", "ChuHoSo", "SoDienThoai", "TrangThaiHoSo")
			risks := func(level string) []string {
				return []string{
					level + " erases 2:  / 0912000771", level + " status-back 2: Đang xử lý / Đã trả kết quả",
					level + " revives 3",
				}
			}
			x.reports(x.take(file(x), onPage, "0 new, 0 changed, 2 held, 0 rejected"), risks("held")...)
			x.has(x.handed, "TrangThaiHoSo", "10")
			x.reports(x.take(file(x), byProgram, "1 new, 1 changed, 0 held, 0 rejected"), risks("doubtful")...)
			x.has(x.handed, "TrangThaiHoSo", "4")
		})
	}
}

func TestExportOfRecordsThatHaveNotArrivedIsHeldOnThePage(t *testing.T) {
	x := exportAndGoOn(t)
	x.tab = staffed(t).signIn("chairman")
	x.reports(x.take(x.xlsx, onPage, "0 new, 0 changed, 3 held, 0 rejected"), "held not-here 2")
	x.take(x.xlsx, anyway, "3 new, 0 changed, 0 held, 0 rejected")
}

func TestMarksAreHiddenAndProposedForNoField(t *testing.T) {
	x := exportAndGoOn(t, "ChuHoSo")
	f, err := excelize.OpenReader(strings.NewReader(x.xlsx))
	x.o.must(err)
	defer f.Close()
	visible, err := f.GetColVisible(f.GetSheetName(0), "D")
	want := []string{"Chủ hồ sơ", imports.RecordColumn, "Để tra cứu: Về ai", rowversion.Heading}
	if got := x.open()[0]; visible || err != nil || !slices.Equal(got, want) {
		t.Errorf("headings %q, the last visible: %v, %v", got, visible, err)
	}
	var preview importsapi.ImportPreview
	x.ask("POST", "/api/v0/collections/dossiers/import/look", strings.NewReader(x.xlsx)).is(200).read(&preview)
	if len(preview.Columns) != 1 {
		t.Errorf("the officer is shown %+v", preview.Columns)
	}
	x.take(x.open().set(1, "Chủ hồ sơ", "Lê Sửa").saved(), onPage, "0 new, 1 changed, 0 held, 0 rejected")
	x.has(x.handed, "ChuHoSo", "Lê Sửa")
}

func TestHeldRowShowsNoValueOfASecretRecord(t *testing.T) {
	o := staffed(t)
	secret := o.signIn("chairman").put("tasks", fieldValues{"NoiDung": "kín", "HanChe": true, "NguoiLam": "deputy"})
	file := fmt.Sprintf("Số,NguoiLam\n%s,\n", secret.Values["So"])
	var r importsapi.ImportReport
	answer := o.signIn("worker").ask("POST", "/api/v0/collections/tasks/import"+onPage, strings.NewReader(file))
	if answer.pieces(&r); r.Rejected != 1 || r.Held != 0 || bytes.Contains(answer.raw, []byte("deputy")) {
		t.Errorf("got %+v", r)
	}
}
