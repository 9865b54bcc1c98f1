package imports_test

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/unicode"

	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// listed is an import without a mapping, with its rows in the order of the file.
type listed struct {
	collection *schema.Collection
	rows       []imports.Row
	found      []string // "row kind"
}

func (l *listed) Upsert(_ context.Context, rows []imports.Row) ([]imports.Outcome, error) {
	l.rows = append(l.rows, rows...)
	return make([]imports.Outcome, len(rows)), nil
}

func list(t *testing.T, id, file string) *listed {
	t.Helper()
	job := jobFor(t, file, imports.Choices{})
	job.Collection = collection(t, id)
	l := &listed{collection: job.Collection}
	job.Found = func(e imports.RowError) error {
		if e.Row > 0 && e.Level != imports.Noted {
			l.found = append(l.found, fmt.Sprint(e.Row, " ", e.Kind))
		}
		return nil
	}
	if _, err := job.Run(t.Context(), l); err != nil {
		t.Fatal(err)
	}
	return l
}

// shown writes some fields of all rows, as "a|b; c|d", and then the warnings and faults.
func (l *listed) shown(fields string) string {
	var rows []string
	for _, row := range l.rows {
		var texts []string
		for name := range strings.FieldsSeq(fields) {
			value := row.Values[name]
			if f, _ := l.collection.Field(name); value != nil && f.Type == schema.Datetime {
				value = strings.TrimSuffix(time.UnixMilli(value.(int64)).In(vietnam).Format("2/1/2006 15:04"), " 00:00")
			}
			texts = append(texts, strings.TrimPrefix(fmt.Sprint(value), "<nil>"))
		}
		rows = append(rows, strings.Join(texts, "|"))
	}
	return strings.Join(slices.Concat(rows, l.found), "; ")
}

func TestListsInTheWaysThatOfficesWriteThem(t *testing.T) {
	const copies = "Người yêu cầu;Giấy tờ;Số bản;"
	for _, c := range []struct{ name, collection, file, fields, want string }{
		{"a neighbour shows the order of dates", "dossiers",
			"Mã;Ngày nhận;Ngày hẹn\nA;11/5/2026;11/16/2026\nB;11/6/2026;11/23/2026", "NgayTiepNhan",
			"5/11/2026; 6/11/2026"},
		{"the totals of a commune and of a month", "hamlets",
			"Tên thôn;Số hộ;Số khẩu\nToàn xã;30;90\nToàn Thắng;30;90\nCộng tháng 3;30;90", "Ten", "Toàn Thắng"},
		{"a paper where the person belongs", "signatures",
			"Người yêu cầu;Giấy tờ\nGiấy cam kết;Lò Văn Ba\nGiàng A Páo;Di chúc", "NguoiYeuCau",
			"Giấy cam kết; Giàng A Páo; 2 misplaced"},
		{"a group with a second name", "transactions",
			"Giao dịch;Bên bán (Bên A);;Bên mua (Bên B);\n;Họ tên;CCCD;Họ tên;CCCD\n" +
				"Bán nhà;An;001080000001;Ba;001080000002", "SoGiayToA SoGiayToB", "001080000001|001080000002"},
		{"vague headings over cells that fit", "documents",
			"Ngày đến;Ngày tháng;Trích yếu;Mức độ\n3/11/2026;30/10/26;A;Hoả tốc\n4/11/2026;2/11/26;B;Bình thường",
			"NgayDen NgayVanBan DoKhan", "3/11/2026|2026-10-30|Hỏa tốc; 4/11/2026|2026-11-02|Thường"},
		{"vague headings over cells that don't fit", "documents",
			"Ngày đến;Ngày tháng;Trích yếu;Mức độ\n3/11/2026;Thứ ba;A;Cấp 2", "NgayVanBan DoKhan", "|"},
		{"the year stands in the title", "documents",
			"SỔ VĂN BẢN ĐẾN NĂM 2025;\nNgày đến;Trích yếu\n03/11;A", "NgayDen", "3/11/2025; 3 title-year"},
		{"one date in a column that isn't imported", "dossiers",
			"Mã;Ngày nhận;In lúc\nA;11/5/2026;11/16/2026", "NgayTiepNhan", "5/11/2026; 2 month-first"},
		{"the heading states the order", "dossiers",
			"Mã;Ngày nhận (mm/dd/yyyy);Ngày hẹn\nA;11/5/2026;11/6/2026", "NgayTiepNhan NgayHenTra",
			"5/11/2026|6/11/2026"},
		{"a date and an hour in columns of their own", "dossiers",
			"Mã;Ngày nhận;;;Giờ hẹn;Ngày hẹn\n;Ngày;Tháng;Năm;;\nA;5;11;2026;9h30;9/11/2026", "NgayTiepNhan NgayHenTra",
			"5/11/2026|9/11/2026 09:30"},
		{"three rows of headings", "dossiers",
			"STT;Mã hồ sơ;Chủ hồ sơ;;;;Trả kết quả;\n;;Họ và tên;;Địa chỉ;;Ngày;Họ tên\n;;Họ đệm;Tên;Thôn;Xã;;\n" +
				"1;A;Lò Văn;Thử;Nà Một;Mẫu;9/11/2026;Vũ Thị Nhận", "ChuHoSo DiaChi NgayTra NgayTiepNhan",
			"Lò Văn Thử|Nà Một, Mẫu|9/11/2026|"},
		{"the given name first", "dossiers", "Mã;Tên;Họ;Tên đệm\nA;Thử;Lò;Văn", "ChuHoSo", "Lò Văn Thử"},
		{"a name's end without a heading", "dossiers", "Mã;Họ và tên;;SĐT\nA;Lò Văn;Thử;", "ChuHoSo", "Lò Văn Thử"},
		{"given names repeated for sorting", "dossiers", "Mã;Họ và tên;Tên\nA;Lò Văn Thử;Thử", "ChuHoSo", "Lò Văn Thử"},
		{"a unit in the heading", "copies",
			copies + "Lệ phí (1.000đ)\nA;Học bạ;02 bản;8\nB;Học bạ;1;2,5\nC;Học bạ;1;miễn",
			"SoBan Phi", "2|8000; 1|2500; 1|0"},
		{"a unit above the list", "copies", "ĐVT: nghìn đồng;;;\n" + copies + "Thành tiền\nA;Học bạ;2;8", "Phi",
			"8000"},
		{"a unit in brackets above the list", "copies",
			"(Đơn vị tính: 1.000đ);;;\n" + copies + "Thành tiền\nA;Học bạ;2;8", "Phi", "8000"},
		{"an office whose name sounds like a unit", "copies",
			"Đơn vị: UBND xã Triệu Phong;;;\nĐơn vị: Ngân Sơn;;;\nĐơn vị: xã Kim Ngân;;;\n" +
				copies + "Phí\nA;Học bạ;2;8000", "Phi", "8000"},
		{"men and women are not one number", "hamlets", "Thôn;Nhân khẩu;\n;Nam;Nữ\nNà Một;120;135", "SoKhau", ""},
		{"a year of birth under the person's sex", "dossiers", "Mã;Năm sinh;\n;Nam;Nữ\nA;1980;\nB;;1985", "NamSinh",
			"1980; 1985"},
		{"a sex without a heading doesn't end a name", "dossiers",
			"Mã;Họ và tên;;SĐT\nA;Lò Văn Thử;Nam;\nB;Lò Thị Mẫu;Nữ;", "ChuHoSo", "Lò Văn Thử; Lò Thị Mẫu"},
		{"a unit below the heading", "copies", copies + "Phí\n;;(bản);(nghìn đồng)\nA;Học bạ;2;8", "Phi", "8000"},
		{"a unit in the cell, or nowhere", "copies", copies + "Phí\nA;Học bạ;2;8k\nB;Học bạ;2;8", "Phi",
			"8000; 8; 3 small-amount"},
		{"ditto marks", "dossiers",
			"Mã;Địa chỉ;Ngày nhận\nA;nt;4/11/2026\nB;Xóm Một;5/11/2026\nC;-nt-;\"\"\"\"\nD;Như trên;//\nE;〃;",
			"DiaChi NgayTiepNhan", "Xóm Một|5/11/2026; Xóm Một|5/11/2026; Xóm Một|5/11/2026; Xóm Một|; " +
				"2 nothing-above; 6 blank-below"},
		{"values of a neighbouring column", "dossiers",
			"Mã;Họ tên;Địa chỉ;SĐT;Ghi chú\nA;Lê Thử;Xóm Ba;xã Mẫu;\nB;Xóm Ba;0900000101;không có;\nC;Lê Thử;;;Đã hủy",
			"MaHoSo", "A; B; C; 2 misplaced; 3 misplaced; 3 misplaced; 4 called-void"},
		{"letters that look alike", "dossiers", "Mã;Họ tên\nA;\u00d0inh Văn \u00d0ức", "ChuHoSo", "Đinh Văn Đức"},
		{"one number in several spellings", "documents",
			"Số đến;Ngày đến;Nội dung\n01;5/1/2026;a\n1;5/1/2026;a\nSố 1 / 2026;5/1/2026;a\nFeb-26;5/1/2026;b", "So",
			"01/2026; 2/2026; 5 became-date"},
		{"equal rows, whatever their serials", "copies",
			"STT;" + copies + "Phí\n1;A;Học bạ;2;8000\n2;A;Học bạ;2;8000\n2;A;Học bạ;2;8000", "Phi",
			"8000; 8000; 8000"},
		{"ticks", "letters", "Số;Nội dung đơn;Phân loại;;\n;;Khiếu nại;Tố cáo;Kiến nghị\n1;a;x;;\n2;b;;;X", "Loai",
			"complaint; request"},
		{"statuses under Kết quả", "tasks", "Công việc;Kết quả\na;Đã xong\nb;Chưa xong", "TrangThai", "done; doing"},
		{"an unknown status of an open list", "documents", "Số đến;Trích yếu;Tình trạng\n1;a;Treo", "TrangThai",
			"Treo; 2 unknown-word"},
		{"usual headings", "tasks",
			"TT;Tên nhiệm vụ;Đơn vị thực hiện;Họ tên CB phụ trách;Thời gian hoàn thành;Tiến độ\n1;a;b;c;9/11/2026;70%",
			"NoiDung BoPhan NguoiLam Han TrangThai", "a|b|c|9/11/2026|doing"},
		{"the decree's headings", "documents",
			"Ngày đến;Số đến;Tác giả;Số, ký hiệu văn bản;Ngày tháng văn bản;Tên loại và trích yếu nội dung văn bản\n" +
				"5/1/2026;3;Sở;7/UBND;2/1/2026;a", "So CoQuan SoVanBan NgayVanBan TrichYeu",
			"3/2026|Sở|7/UBND|2026-01-02|a"},
	} {
		if got := list(t, c.collection, c.file+"\n").shown(c.fields); got != c.want {
			t.Errorf("%s:\ngot  %s\nwant %s", c.name, got, c.want)
		}
	}
}

func TestStatusesAndDeadlinesInWords(t *testing.T) {
	for word, want := range map[string]string{
		"Đã hoàn thành": "done", "HOÀN THÀNH (trễ hạn)": "done", "da xong roi": "done", "100%": "done",
		"Đang xử lí": "doing", "Chưa hoàn thành - quá hạn": "doing", "Chưa thực hiện": "new", "Tạm hoãn": "paused",
	} {
		if got := list(t, "tasks", "Nội dung;Tình trạng\na;"+word+"\n").shown("TrangThai"); got != want {
			t.Errorf("%s: got %s, want %s", word, got, want)
		}
	}
	const guess = "; 2 deadline-guess"
	for words, want := range map[string]string{
		"Trước ngày 20/11/2026": "20/11/2026", "Chậm nhất 17h ngày 20 tháng 11 năm 2026": "20/11/2026 17:00",
		"Quý IV/2026": "31/12/2026", "Trong quý 1 năm 2027": "31/3/2027", "Tháng 2/2028": "29/2/2028",
		"T12/2026": "31/12/2026", "12/2026": "31/12/2026", "Năm 2026": "31/12/2026",
		"6 tháng đầu năm 2027":   "30/6/2027",
		"Từ 5/11 đến 20/11/2026": "20/11/2026", "Quý I - Quý II/2027": "30/6/2027", "Thường xuyên": "",
		"Hằng tháng": "", "Quý II - 2027": "30/6/2027", "Tháng 3 – năm 2027": "31/3/2027", "2026 - 2027": "31/12/2027",
		"Trước cuối tháng 11/2026": "30/11/2026",
		"Trước 15/1":               "15/1/2027" + guess, "Trước tháng 12/2026": "30/11/2026" + guess,
		"Tháng 11":        "30/11/2026" + guess,
		"5 ngày làm việc": "9/11/2026" + guess, "Tháng 13/2026": "2 not-a-date", "Sau Tết": "2 not-a-date",
		"Trước 31/11/2026": "2 no-such-day",
	} {
		if got := list(t, "tasks", "Nội dung;Ngày giao;Thời hạn\na;02/11/2026;"+words+"\n").shown("Han"); got != want {
			t.Errorf("%s: got %s, want %s", words, got, want)
		}
	}
}

func formattedWorkbook(t *testing.T) []byte {
	t.Helper()
	const s = "Sheet1"
	f := excelize.NewFile()
	styled := func(from, to string, style excelize.Style) error {
		id, err := f.NewStyle(&style)
		return errors.Join(err, f.SetCellStyle(s, from, to, id))
	}
	errs := []error{f.SetSheetRow(s, "A1", &[]any{"Mã", "Họ và tên", nil, "Lệ phí", "Ngày hẹn"})}
	for i, code := range []string{"A", "B", "C", "D", "E", "F"} {
		errs = append(errs, f.SetSheetRow(s, fmt.Sprint("A", i+2), &[]any{code, "Lò Văn", "Thử " + code}))
	}
	var file bytes.Buffer
	if err := errors.Join(append(errs,
		f.MergeCell(s, "B1", "C1"), f.SetCellValue(s, "D2", 30000), f.MergeCell(s, "D2", "D3"),
		styled("A4", "C4", excelize.Style{Font: &excelize.Font{Strike: true}}),
		styled("A5", "C5", excelize.Style{Font: &excelize.Font{Color: "FF0000"}}),
		f.SetCellValue(s, "D6", 20), styled("D6", "D6", excelize.Style{CustomNumFmt: new(`0".000"`)}),
		f.SetCellValue(s, "E6", 46357), styled("E6", "E6", excelize.Style{NumFmt: 17}),
		f.SetCellRichText(s, "C7", []excelize.RichTextRun{{Text: "Cũ", Font: &excelize.Font{Strike: true}},
			{Text: " Mới"}}),
		f.Write(&file))...); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

const formattedFields, formattedRows = "ChuHoSo Phi NgayHenTra",
	"Lò Văn Thử A|30000|; Lò Văn Thử B||; Lò Văn Thử D||; " +
		"Lò Văn Thử E|20000|31/12/2026; Lò Văn Cũ Mới||; 3 merged-amount; 4 struck-row; 5 tinted-row; 7 struck-cell"

func TestFormattingIsUsedOrNamed(t *testing.T) {
	if got := list(t, "dossiers", string(formattedWorkbook(t))).shown(formattedFields); got != formattedRows {
		t.Errorf("got  %s\nwant %s", got, formattedRows)
	}
}

func TestASecondNumberUnderAMergedHeadingIsNamed(t *testing.T) {
	const file = `<table><tr><td>Thôn<td colspan="2">Nhân khẩu<tr><td>Nà Một<td>120<td>135</table>`
	if got := list(t, "hamlets", "<html>"+file+"</html>").shown("SoKhau"); got != "120; 2 stray-cell" {
		t.Errorf("got %s", got)
	}
}

func TestAWorkbookOpensWhereverItsPartsLie(t *testing.T) {
	usual := formattedWorkbook(t)
	parts, err := zip.NewReader(bytes.NewReader(usual), int64(len(usual)))
	testkit.Check(t, err)
	var moved bytes.Buffer
	out := zip.NewWriter(&moved)
	names := strings.NewReplacer("xl/workbook.xml", "data/main.xml", "xl/_rels/workbook.xml", "data/_rels/main.xml",
		"xl/worksheets/sheet1", "trang 1", "worksheets/sheet1", "../trang%201", "xl/", "data/", "UTF-8", "UTF-16")
	for _, part := range parts.File {
		content, err := fs.ReadFile(parts, part.Name)
		testkit.Check(t, err)
		wide, err := unicode.UTF16(unicode.LittleEndian,
			unicode.UseBOM).NewEncoder().String(names.Replace(string(content)))
		w, also := out.Create(names.Replace(part.Name))
		if _, last := io.WriteString(w, wide); errors.Join(err, also, last) != nil {
			t.Fatal(err, also, last)
		}
	}
	testkit.Check(t, out.Close())
	if got := list(t, "dossiers", moved.String()).shown(formattedFields); got != formattedRows {
		t.Errorf("got %s", got)
	}
}

func TestAMappingStatesAYearOfTwoDigits(t *testing.T) {
	for format, written := range map[string]string{"dd/MM/yy": "05/11/30", "ddMMyy": "051130", "yy-MM-dd": "30-11-05"} {
		m := mapping(t, "collection: dossiers\ntime_zone: UTC\npartial: true\nkey: {from: no}\n"+
			"columns:\n  NgaySinh: {from: born, format: "+format+"}\n")
		sink := newShelf(collection(t, "dossiers"))
		_, err := runFile(t.Context(), text("no,born\nA,"+written+"\n"), m, sink.c, sink)
		if got := sink.records["A"]["NgaySinh"]; err != nil || got != "1930-11-05" {
			t.Errorf("%s: got %v, %v", format, got, err)
		}
	}
}

func TestANumberIsMisplacedInATitleUnlessThatIsAnIdentifier(t *testing.T) {
	for title, want := range map[string]string{"MaHo": "[]", "GhiChu": "[misplaced]"} {
		register := *collection(t, "households")
		register.TitleField = title
		field, _ := register.Field(title)
		label := field.Label.VI
		job := jobFor(t, "Chủ hộ;"+label+"\nLò Văn Thử;8012345671\nLò Thị Mẫu;0012345673\n", imports.Choices{})
		job.Collection = &register
		var kinds []string
		job.Found = func(e imports.RowError) error {
			if e.Row > 0 && e.Level == imports.Doubtful {
				kinds = append(kinds, e.Kind)
			}
			return nil
		}
		testkit.Must(job.Run(t.Context(), &listed{collection: &register}))
		testkit.Equal(t, label, kinds, want)
	}
}
