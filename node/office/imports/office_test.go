package imports_test

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
)

var vietnam = time.FixedZone("", 7*3600)

// result is an import of dossiers without a mapping.
type result struct {
	*imports.Report
	*shelf
	found []string // "row column kind"
}

func jobFor(t *testing.T, file string, choices imports.Choices) imports.Job {
	t.Helper()
	return imports.Job{
		File: text(file), Collection: collection(t, "dossiers"), CodeLists: pack(t).CodeLists,
		Now: time.Date(2026, 12, 25, 9, 0, 0, 0, vietnam), Choices: choices,
	}
}

func take(t *testing.T, file string, choices imports.Choices) (r result) {
	t.Helper()
	job := jobFor(t, file, choices)
	job.Found = func(e imports.RowError) error {
		if e.Row > 0 && e.Level != imports.Flagged {
			r.found = append(r.found, fmt.Sprint(e.Row, " ", e.Column, " ", e.Kind))
		}
		return nil
	}
	r.shelf = newShelf(job.Collection)
	var err error
	if r.Report, err = job.Run(t.Context(), r.shelf); err != nil {
		t.Fatal(err)
	}
	return r
}

// shows is a stored value as text; empty if its row was left out.
func (r result) shows(key, field string) string {
	value := r.records[key][field]
	if ms, ok := value.(int64); ok && strings.HasPrefix(field, "Ngay") {
		return strings.TrimSuffix(time.UnixMilli(ms).In(vietnam).Format(sheet.DateLayout), " 00:00:00")
	}
	return strings.TrimPrefix(fmt.Sprint(value), "<nil>")
}

func TestAListIsReadHoweverItWasSaved(t *testing.T) {
	const head, first, second = "Mã hồ sơ,Họ và tên,Ngày tiếp nhận,Ghi chú\n", "A1,Tống Thị Thử,05/11/2026,\n", "A2,Vũ Hồ,06/11/2026,\n"
	const plain = head + first + second
	must := func(s string, err error) string { return string(encoded(t, s, err)) }
	wide := unicode.UTF16(unicode.BigEndian, unicode.UseBOM)
	const tcvn3 = "M· hå s¬,Hä vµ tªn,Ngµy tiÕp nhËn\nA1,Tèng ThÞ Thö,05/11/2026\nA2,Vò Hå,06/11/2026\n"
	const vni = "Maõ hoà sô,Hoï vaø teân,Ngaøy tieáp nhaän\nA1,Toáng Thò Thöû,05/11/2026\nA2,Vuõ Hoà,06/11/2026\n"
	for name, file := range map[string]string{
		"semicolons and CR":  strings.NewReplacer(",", ";", "\n", "\r").Replace(plain),
		"UTF-16, big-endian": must(wide.NewEncoder().String(strings.ReplaceAll(plain, ",", "\t"))),
		"Windows-1258":       must(charmap.Windows1258.NewEncoder().String(tonesBehind(plain))),
		"TCVN3":              must(charmap.Windows1252.NewEncoder().String(tcvn3)),
		"VNI":                must(charmap.Windows1252.NewEncoder().String(vni)),
		"fonts by cell":      head + "A1,Tèng ThÞ Thö,05/11/2026,\nA2,Vuõ Hoà,06/11/2026,\n",
		"a form": "UBND XÃ,,,\n\n" + head + "A,B,1,2\nI. Thôn Một,,,\n" + first + ",,,\n" + head + second +
			"Tổng cộng,2,,\n,,\"Bảo Lâm, ngày 7 tháng 11 năm 2026\",\nNgười lập biểu,,Chủ tịch,\nLê Văn Ký,,Lê Thị Duyệt",
		"two rows of headings": "MÃ  HỒ SƠ,\"Họ và\ntên\",Ngày,\n,,Tiếp nhận,Hẹn trả\n" + first + second,
		"a break in a cell":    head + first + "A2, \"Vũ\r\nHồ\",06/11/2026,nhà \"cũ\"\n",
		"units and dashes":     head + ",,ngày,-\n" + first + second + "…,…,,\nTỔNG CỘNG:,hai hồ sơ,,\n",
		"equal rows":           plain + first + "a2,Vũ Hồ,6/11/26,\n",
		"a split name":         "Mã,Họ đệm,Tên,Ngày\n=\"A1\",Tống Thị,Thử,05/11/2026\nA2,Vũ,Hồ,06/11/2026\n",
	} {
		t.Run(name, func(t *testing.T) {
			r := take(t, file, imports.Choices{})
			got := []string{r.shows("A1", "ChuHoSo"), r.shows("A2", "ChuHoSo"), r.shows("A1", "NgayTiepNhan")}
			if !slices.Equal(got, []string{"Tống Thị Thử", "Vũ Hồ", "2026-11-05"}) || r.Created != 2 || r.Rejected+r.Doubtful > 0 {
				t.Errorf("got %q in %d records; found %q", got, r.Created, r.found)
			}
		})
	}
}

func TestAValueIsReadRightOrPointedOut(t *testing.T) {
	const received = "NgayTiepNhan"
	for _, c := range []struct{ field, text, want, kind string }{
		{received, "5/11/2026", "2026-11-05", ""},
		{received, "05.11.26", "2026-11-05", ""},
		{received, "15-Feb-11", "2011-02-15", ""},
		{received, "Nov 5, 2026 2:30 PM", "2026-11-05 14:30:00", ""},
		{received, "2026-11-05 08:00:00.93", "2026-11-05 08:00:00.93", ""},
		{received, "2026-11-05T01:00:00Z", "2026-11-05 08:00:00", ""},
		{received, "2026-11-05T01:00:00-05:30", "2026-11-05 13:30:00", ""},
		{received, "8h30 ngày 5 tháng 11 năm 2026", "2026-11-05 08:30:00", ""},
		{received, "46331,5", "2026-11-05 12:00:00", ""},
		{received, "05/11/0026", "", "wrong-year"},
		{received, "05/11/2062", "", "wrong-year"},
		{received, "05/11/62", "1962-11-05", "odd-year"},
		{received, "31/02/2026", "", "no-such-day"},
		{received, "5/11/2026 hoặc 6/11/2026", "", "not-a-date"},
		{"NgayHenTra", "05/11/2062", "2062-11-05", "odd-year"},
		{"NgaySinh", "05/11/30", "1930-11-05", ""},
		{"NgaySinh", "010190", "", "not-a-date"},
		{"NgaySinh", "1990-11-04T17:00:00.000Z", "1990-11-05", ""},
		{"NgaySinh", "1985", "", "year-alone"},
		{"ChuHoSo", "Nguy?n V?n B?nh", "", "lost-letters"},
		{"ChuHoSo", "Nguyá»…n", "", "lost-letters"},
		{"DiaChi", "Thôn Nà L?", "", "lost-letters"},
		{"DiaChi", "#N/A", "", "failed-cell"},
		{"LyDo", "Bao giờ xong? Xem a.vn/?ma=1", "Bao giờ xong? Xem a.vn/?ma=1", ""},
		{"MaDoiTuong", "2,4099E+10", "", "exponent"},
		{"MaDoiTuong", "24099001234", "", "lost-zero"},
		{"MaDoiTuong", "1099001234", "1099001234", "maybe-lost-zero"},
		{"MaDoiTuong", "'024099001234", "024099001234", ""},
		{"SoDienThoai", "902222222", "902222222", "maybe-lost-zero"},
		{"MaTTHC", "1.00119", "1.00119", "odd-procedure"},
		{"MaTTHC", "１.００１１９３", "1.001193", ""},
		{"KenhThucHien", "TRỰC TUYẾN", "2", ""},
		{"Phi", "1.200.000 đ", "1200000", ""},
	} {
		r := take(t, fmt.Sprintf("Mã hồ sơ;%s\n\nA1;%s\n", c.field, c.text), imports.Choices{})
		if got, kind := r.shows("A1", c.field), strings.TrimPrefix(strings.Join(r.found, "; "), "3 "+c.field+" "); got != c.want || kind != c.kind {
			t.Errorf("%s %q: got %q and %q, want %q and %q", c.field, c.text, got, kind, c.want, c.kind)
		}
	}
}

func TestTheColumnDecidesOrAPersonIsAsked(t *testing.T) {
	for _, c := range []struct {
		others string
		answer imports.Order
		want   string
	}{
		{"A2,23/11/2026\n", "", "2026-11-05"},
		{"A2,11/23/2026\nA3,11/24/2026\n", "", "2026-05-11"},
		{"A2,11/23/2026\nA3,24/11/2026\n", "", ""},
		{"A2,11/23/2026\nA3,24/11/2026\n", imports.MonthFirst, "2026-05-11"},
	} {
		r := take(t, "Mã,Ngày\nA1,05/11/2026\n"+c.others, imports.Choices{Dates: c.answer})
		if got := r.shows("A1", "NgayTiepNhan"); got != c.want || slices.Contains(r.found, "2 Ngày either-way") != (c.want == "") {
			t.Errorf("beside %q: got %q and %q, want %q", c.others, got, r.found, c.want)
		}
	}
}

// Wherever a file is cut, its last row is either right or pointed out.
func TestACutFileIsNeverTakenSilently(t *testing.T) {
	const head, last = "Mã,Họ tên,Ngày\nA1,Lê Thử,04/11/2026\n", "A2,\"Vũ Hồ\",05/11/2026"
	for n := 1; n < len(last); n++ {
		job := jobFor(t, head+last[:n], imports.Choices{})
		report, err := job.Run(t.Context(), newShelf(job.Collection))
		if err != nil && !strings.Contains(err.Error(), "cut off") || err == nil && (!report.Unended || report.Rejected != 1 && last[n-1] != ',') {
			t.Errorf("%q: %+v, %v", last[:n], report, err)
		}
	}
}

func TestWhatOnlyAWorkbookKnows(t *testing.T) {
	const s = "Sheet1"
	f := excelize.NewFile()
	styled := func(cell string, style excelize.Style) error {
		id, err := f.NewStyle(&style)
		return errors.Join(err, f.SetCellStyle(s, cell, cell, id))
	}
	var file bytes.Buffer
	if err := errors.Join(
		f.SetWorkbookProps(&excelize.WorkbookPropsOptions{Date1904: new(true)}),
		f.SetSheetRow(s, "A1", &[]any{"Mã", "Họ tên", "CCCD", "Địa chỉ", "Ngày"}),
		f.SetSheetRow(s, "A2", &[]any{"A1", "Vò Tó", 24099001234, "Thôn Một", 46331 - 1462}),
		f.SetSheetRow(s, "A3", &[]any{"A2", "Vò Tó"}),
		f.SetSheetRow(s, "A4", &[]any{"A3", "Lê Thử", 24099001234}),
		styled("B2", excelize.Style{Font: &excelize.Font{Family: ".VnTime"}}), styled("C2", excelize.Style{CustomNumFmt: new("000000000000")}),
		styled("E2", excelize.Style{NumFmt: 14}), f.MergeCell(s, "D2", "D3"), f.SetRowVisible(s, 3, false), f.SetCellFormula(s, "E4", "TODAY()"), f.Write(&file),
	); err != nil {
		t.Fatal(err)
	}
	r := take(t, file.String(), imports.Choices{})
	got := append(r.found, r.shows("A1", "ChuHoSo"), r.shows("A2", "ChuHoSo"), r.shows("A1", "MaDoiTuong"), r.shows("A2", "DiaChi"), r.shows("A1", "NgayTiepNhan"))
	want := []string{"2 Họ tên old-font", "3 Ngày blank-below", "3  hidden-row", "4 CCCD lost-zero",
		"4 Ngày failed-cell", "Vũ Tú", "Vò Tó", "024099001234", "Thôn Một", "2026-11-05"}
	if !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func TestColumnsAreProposedByContentAndCanBeChosen(t *testing.T) {
	const file = "1,Nguyễn Văn Thử,024099001234,0902222222,Đang xử lý,tại quầy\n"
	choices := imports.Choices{
		Columns: map[string]string{"F": "Kênh thực hiện"}, Values: map[string]string{"MaTTHC": "đăng ký khai sinh"},
		Words: map[string]map[string]string{"KenhThucHien": {"Tại quầy": "1"}},
	}
	r := take(t, file, choices)
	const want = "map[ChuHoSo:Nguyễn Văn Thử KenhThucHien:1 MaDoiTuong:024099001234 MaTTHC:1.001193 SoDienThoai:0902222222 TrangThaiHoSo:4]"
	if got := fmt.Sprint(r.records); !strings.Contains(got, want) {
		t.Errorf("got %s; found %q", got, r.found)
	}
}

func TestTheReportNamesEveryKindAndIsWholeAsAFile(t *testing.T) {
	job := jobFor(t, "Mã,Họ tên,Ngày\n"+strings.Repeat("A1,Nguy?n,\n", 150)+"A2,Lê Thử,31/02/2026\n", imports.Choices{})
	var whole, printed strings.Builder
	file, err := imports.NewReportFile(&whole, sheet.CSV, true)
	testkit.Check(t, err)
	job.Found = file.Add
	report, err := job.Run(t.Context(), newShelf(job.Collection))
	if err != nil || errors.Join(file.Close(), report.Print(&printed, true)) != nil {
		t.Fatal(err)
	}
	if got := printed.String(); !strings.Contains(got, "140 more of this kind") || !strings.Contains(got, "row 152, column Ngày") || strings.Count(whole.String(), "Could not be read") != 151 {
		t.Errorf("printed:\n%s\nand a file of %d lines", got, strings.Count(whole.String(), "\n"))
	}
}

func TestAMappingSavedByNotepad(t *testing.T) {
	report, _, err := run(t, "\ufeff"+strings.ReplaceAll(smallMapping, "\n", "\r\n"), header+"1,a,,5/11/2026,y\n")
	if err != nil || report.Created != 1 {
		t.Errorf("%+v, %v", report, err)
	}
}
