package imports_test

import (
	"archive/zip"
	"bytes"
	"context"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit"
)

const exportMapping = `collection: dossiers
time_zone: Asia/Ho_Chi_Minh
key: {from: Mã hồ sơ}
partial: true
names:
  Mã hồ sơ: [Số hồ sơ]
  Chủ hồ sơ: [Người nộp]
columns:
  ChuHoSo: {from: Chủ hồ sơ}
  NgayTiepNhan: {from: Ngày tiếp nhận, format: yyyy-MM-dd HH:mm}
`

// export is a list as a system exports it: titles, a number for each row, a total.
var export = [][]any{
	{"UBND XÃ BẢO LÂM"}, {"DANH SÁCH HỒ SƠ"}, {},
	{"STT", "SỐ HỒ SƠ", "Ngày tiếp  nhận", "Người nộp", "Ghi chú"},
	{1, "H01.23-261223-0001", "23/12/2026 08:40:15", "Nguyễn Thị Thử", ""},
	{2, "H01.23-261223-0002", "24-12-2026", "Đặng Văn Ước", "a;b"},
	{"Tổng số: 2"},
}

func joined(comma string) string {
	var b strings.Builder
	for _, row := range export {
		for i, cell := range row {
			if i > 0 {
				b.WriteString(comma)
			}
			text := toText(cell)
			if strings.Contains(text, comma) {
				text = `"` + text + `"`
			}
			b.WriteString(text)
		}
		b.WriteString("\r\n")
	}
	return b.String()
}

func toText(cell any) string {
	if n, ok := cell.(int); ok {
		return string(rune('0' + n))
	}
	return cell.(string)
}

func asWorkbook(t *testing.T) []byte {
	t.Helper()
	f := excelize.NewFile()
	if _, err := f.NewSheet("Danh sách"); err != nil { // the first one stays empty
		t.Fatal(err)
	}
	for i, row := range export {
		testkit.Check(t, f.SetSheetRow("Danh sách", "A"+string(rune('1'+i)), &row))
	}
	if err := f.SetCellValue("Danh sách", "C6", 46380); err != nil { // 24 December 2026, as a workbook counts
		t.Fatal(err)
	}
	var b bytes.Buffer
	testkit.Check(t, f.Write(&b))
	return b.Bytes()
}

// tonesBehind writes a letter's tone behind it, as Windows did.
func tonesBehind(s string) string {
	var out strings.Builder
	for _, r := range norm.NFC.String(s) {
		marks := string(r)
		for _, tone := range []string{"\u0300", "\u0301", "\u0303", "\u0309", "\u0323"} {
			if apart := norm.NFD.String(marks); strings.Contains(apart, tone) {
				marks = norm.NFC.String(strings.Replace(apart, tone, "", 1)) + tone
				break
			}
		}
		out.WriteString(marks)
	}
	return out.String()
}

func encoded(t *testing.T, s string, err error) []byte {
	t.Helper()
	testkit.Check(t, err)
	return []byte(s)
}

// A list is read however people saved it.
func TestListsAsPeopleSaveThem(t *testing.T) {
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(joined("\t"))
	utf16 := encoded(t, wide, err)
	old, err := charmap.Windows1258.NewEncoder().String(tonesBehind(joined(";")))
	var page strings.Builder
	page.WriteString("<html><table>")
	for _, row := range export {
		page.WriteString("<tr>")
		for _, cell := range row {
			page.WriteString("<td>" + toText(cell) + "</td>")
		}
		page.WriteString("</tr>")
	}
	for how, content := range map[string][]byte{
		"a workbook": asWorkbook(t), "CSV": []byte(joined(",")), "CSV with its mark": []byte("\ufeff" + joined(";")), "Unicode text": utf16,
		"old Windows": encoded(t, old, err), "a page called .xls": []byte(page.String()),
	} {
		m := mapping(t, exportMapping)
		c := collection(t, "dossiers")
		sink := newShelf(c)
		report, err := runFile(context.Background(), text(string(content)), m, c, sink)
		if err != nil || report.Rows != 2 || report.Rejected != 0 {
			t.Errorf("%s: %+v, %v", how, report, err)
			continue
		}
		first, second := sink.records["H01.23-261223-0001"], sink.records["H01.23-261223-0002"]
		if first["ChuHoSo"] != "Nguyễn Thị Thử" || second["ChuHoSo"] != "Đặng Văn Ước" || first["NgayTiepNhan"] != int64(1797990015000) || second["NgayTiepNhan"] != int64(1798045200000) {
			t.Errorf("%s: got %v and %v", how, first, second)
		}
	}
}

func TestWhatIsNoList(t *testing.T) {
	var huge bytes.Buffer
	z := zip.NewWriter(&huge)
	if _, err := z.CreateRaw(&zip.FileHeader{Name: "xl/worksheets/sheet1.xml", UncompressedSize64: 1 << 40}); err != nil {
		t.Fatal(err)
	}
	testkit.Check(t, z.Close())
	for content, why := range map[string]string{
		huge.String(): "quá lớn",
		"":            "trống", "%PDF-1.7": "PDF", "\xd0\xcf\x11\xe0": "hỏng", "PK\x03\x04 and no more": "hỏng", "a,b\n1,2\n": "Mã hồ sơ", "\x00\x01\x02": "không phải danh sách",
	} {
		if _, err := planFile(t.Context(), text(content), mapping(t, exportMapping), collection(t, "dossiers")); err == nil || !strings.Contains(node.Reason(err).VI, why) {
			t.Errorf("%q: %v; want %s", content, err, why)
		}
	}
}
