package listrows

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
)

func rowOf(number int, line string) sheet.Row {
	row := sheet.Row{Number: number}
	for text := range strings.SplitSeq(line, "|") {
		row.Cells = append(row.Cells, sheet.Cell{Text: text})
	}
	return row
}

func rowsOf(first int, lines string) (rows []sheet.Row) {
	for i, line := range strings.Split(lines, "\n") {
		if line != "" {
			rows = append(rows, rowOf(first+i, line))
		}
	}
	return rows
}

// classify returns a letter for each row's kind, and the warnings. A row of data is a point, or d if it has died, l if
// it has left, and u if that is unclear. The last line of top has the headings.
func classify(top, rows string) (kinds, warnings string) {
	var above []sheet.Row
	for i, line := range strings.Split(top, "\n") {
		above = append(above, rowOf(i+1, line))
	}
	n := len(above)
	h := Header{Number: n, Above: above[:n-1], Rows: above[n-1:], Headings: above[n-1].Filled()}
	h.Serial = slices.Index(h.Headings, "STT")
	h.FirstIsEnough = h.Serial < 0
	h.Sample = rowsOf(n+1, rows)
	c := New(h)
	for _, row := range c.ClassifyAll(h.Sample) {
		switch absence := row.Context.Absence(AnyCause); {
		case row.Kind != Data || absence.Causes == 0:
			kinds += string(".XSHCRTF"[row.Kind])
		case absence.Is(Died):
			kinds += "d"
		case absence.Is(Moved):
			kinds += "l"
		default:
			kinds += "u"
		}
	}
	for _, warning := range c.Summary().Warnings {
		warnings += warning.EN
	}
	return kinds, warnings
}

func TestRowsAreToldApart(t *testing.T) {
	const people, tasks = "STT|Họ và tên|Xã|Số tiền", "STT|Nội dung|Người làm|Số buổi"
	const twoRows = "1|An|Cô Ba|5\n2|Bé|Cô Ba|6\n"
	for _, c := range []struct{ name, headings, rows, want string }{
		{"subtotals", people, "1|An|Cô Ba|1.500\n2|Bé|Cô Ba|2.500\n|Cộng xã Cô Ba|Cô Ba|4.000\n3|Ca|Sơn Lộ|700\n" +
			"|Sơn Lộ Total||700\n|Tổng cộng||4.700", "..T.TT"},
		{"subtotals in other words", people, twoRows + "|Xã Cô Ba (cộng)|Cô Ba|11\n" + twoRows +
			"|2 hộ|Cô Ba|11\n" + twoRows +
			"|Tổng|Xã Cô Ba|11\n" + twoRows + "|Cong xa Co Ba|Cô Ba|11\n" + twoRows + "|Cô Ba|Cô Ba|11\n" + twoRows +
			"|Toàn xã Cô Ba|Cô Ba|11\n" + twoRows + "|Cộng xã Cô Ba|Cô Ba|11|Đã soát\n" + twoRows + "||Cô Ba|11",
			strings.Repeat("..T", 8)},
		{"names like totals", people, twoRows + "3|Tổng công ty Điện|Cô Ba|12\n4|Tổng Văn Ba|Cô Ba|1", "...."},
		{"a numbered total", people, twoRows + "3|Cộng|Cô Ba|11", "..T"},
		{"births beside such names", "Họ và tên|Năm sinh", "An|1950\nTổng Minh Đức|1975", ".."},
		{"members named like totals", "STT|Họ và tên|Năm sinh", "1|An|1950\n|Cộng|1975\n|Tổng Minh Đức|1977", "..."},
		{"such a name without a serial", "Họ và tên|Chức vụ", "An|Văn thư\nTổng Minh Đức|Văn thư", ".."},
		{"a hamlet named like a total", "STT|Tên thôn|Số hộ", "1|Nà Ca|5\n2|Nà Pồng|6\n3|Tổng Cọt|12", "..."},
		{"a lettered section ends another", people, "A|Đã chết\n1|An|X|1\nB|Thường trú\n2|Bé|Y|1", "CdC."},
		{"hamlets below a bare heading", people,
			"|Thôn Hạ\n1|An|X|1\n|Đã chết\n|Thôn Hạ\n1|Bé|Y|1\n|Thôn Đông\n2|Ca|Z|1", "C.CCuCu"},
		{"a count between sections", people, "I|Thôn Hạ\n1|An|X|1\nSố người chuyển đi 2\nII|Thôn Đông\n1|Bé|Y|1",
			"C.CC."},
		{"numbers that begin again", people, "I|Thôn Hạ\n1|An|X|1\nB|Đã chết\nI|Thôn Hạ\n1|Bé|Y|1\nC|Tạm trú\n1|Ca|Z|1",
			"C.CCuC."},
		{"a section with nobody", people, "I|Đã chết\nII|Thôn Hạ\n1|An|X|1\nĐã chết: 0\n|Thôn Đông\n1|Bé|Y|1",
			"CC.CC."},
		{"a title and its period", people, "1|An|X|1\nNHÂN KHẨU ĐÃ CHẾT\nNăm 2026\n" + people + "\n1|Bé|Y|1", ".CRHu"},
		{"a unit beside the form's number", "ĐVT: nghìn đồng|Mẫu 01\n" + people, "1|An|X|1\nĐVT: nghìn đồng\n1|Bé|Y|1",
			".H."},
		{"the same unit again", "ĐVT: nghìn đồng\n" + people,
			"1|An|X|1\n|||ĐVT: 1.000 đồng\n" + people + " (nghìn đồng)\n1|Bé|Y|1", ".HH."},
		{"wide digits", people, "1|An|X|５\n2|Bé|Y|6\n|Tổng cộng||11", "..T"},
		{"serials in the last column", "Họ và tên|Xã|STT", "Đã chết||I\nAn|X|1", "Cd"},
		{"a legend with a formula", people, "A|1|2|3=1+2\n" + twoRows, "H.."},
		{"entries that begin like totals", tasks, "1|Họp|An|2\n2|Tổng vệ sinh|An|1\n3|Cộng đồng họp||4\n" +
			"4|Tổng kết năm|Bé|8", "...."},
		{"a place with its sum above its rows", people, "I|Xã Cô Ba|Cô Ba|11\n1|An|Cô Ba|5\n2|Bé|Cô Ba|6", "C.."},
		{"heads of households in Roman numerals", people, "I|Lò Văn An|Cô Ba|5\nII|Lò Văn Bé|Sơn Lộ|6", ".."},
		{"nested sections", people, "A|Đã chết\nI|Nhóm một\n1|An|X|1\nII|Nhóm hai\n2|Bé|Y|1\nB|Thôn Hạ\n3|Ca|Z|1",
			"CCdCdC."},
		{"a place ends a section", people, "|Đã chuyển đi\n1|An|X|1\n|Thôn Hạ\n2|Bé|Y|1", "ClC."},
		{"a section that may lie within another", people, "|Đã chết\n1|An|X|1\nII|Thôn Hạ\n2|Bé|Y|1", "CdCu"},
		{"a section with its count", people, "Đã chết: 1 người\n1|An|X|1\nThôn Hạ: 1 hộ\n2|Bé|Y|1", "CdR."},
		{"a section after a total", people, "1|An|X|1\n|Cộng||1\nII. Đề nghị cắt vì đã chết\n2|Bé|Y|1", ".TRu"},
		{"a decrease", people, "I|Tăng\n1|An|X|1\nII|Giảm\n2|Bé|Y|1", "C.Cu"},
		{"a group with its sums", people, "A|NGƯỜI CAO TUỔI|2|11\n1|An|X|5\n2|Bé|Y|6", "C.."},
		{"a title", "DANH SÁCH NGƯỜI CHẾT\n" + people, "1|An|X|1", "d"},
		{"a second list", "DANH SÁCH NGƯỜI CHẾT\n" + people, "1|An|X|1\n|Tổng cộng||1\nDANH SÁCH THƯỜNG " +
			"TRÚ\n" + people +
			"\n1|Bé|Y|1", "dTRH."},
		{"a section above the headings", "I. Đã chết\n" + people, "1|An|X|1\nII. Thường trú\n2|Bé|Y|1", "dR."},
		{"figures above the headings", "Đã chết: 3|Chuyển đi: 2 người\n" + people, "1|An|X|1", "."},
		{"a colour's legend", "Đã chết\n" + people, "1|An|X|1", "u"},
		{"four signatures", people + "|Ký", "1|An|X|1\nNgười lập|Kế toán|Thủ quỹ|Chủ tịch\nVi A|Vi B|Vi C|Vi D", ".FF"},
		{"one signature", people, "1|An|X|1\n\n|TRƯỞNG THÔN\n|Vi Văn Ký\n|ĐT 0912000000", ".FFF"},
		{"an amount in words", people, "1|An|X|1\n|Số tiền bằng chữ: Một đồng", ".F"},
		{"a page's totals", people, "1|An|Z|1\n|Cộng chuyển trang||1\n" + people + "\n1|2|3|4\n|Mang sang||1\n2|Bé|Y|2",
			".THHT."},
		{"the headings spelled otherwise", people, "1|An|X|1\nTT|Họ tên|Xã|Số tiền (đồng)\n2|Bé|Y|1", ".H."},
		{"values that equal their headings", "STT|Họ và tên|Chủ hộ|Hộ nghèo", "1|An||\n2|Bé|Chủ hộ|Hộ nghèo", ".."},
		{"a head with a Roman numeral", "STT|Họ và tên|Năm sinh|Ghi chú", "I|Lò Văn An|1950\n1|Bé|1980", ".."},
		{"a count that agrees", people, "1|An|X|1\n2|Bé|Y|1\nDanh sách này có 02 người", "..F"},
	} {
		asks := ""
		uncounted := map[string]string{"a section after a total": "5", "a second list": "7", "a page's totals": "7"}
		if row := uncounted[c.name]; row != "" {
			asks = "row " + row + " is taken, but no total of the file counts it, " +
				"so the register will add up to another sum"
		}
		if got, warnings := classify(c.headings, c.rows); got != c.want || warnings != asks {
			t.Errorf("%s: got %s, want %s; %s", c.name, got, c.want, warnings)
		}
	}
}

func TestTotalsMayCountOrAverageButNotDiffer(t *testing.T) {
	const headings, rows = "STT|Họ và tên|Năm sinh|Tỷ lệ|Số tiền", "1|An|1950|10|1.500.000 đ\n2|Bé|1960|20,5|500000\n"
	for total, want := range map[string]string{
		"|Tổng cộng|2|15,25|2.000.000": "",
		"|Tổng cộng|||2,500,000": "row 4 gives the total of column Số tiền as 2,500,000, " +
			"but the rows that are taken add up to 2,000,000",
	} {
		if _, got := classify(headings, rows+total); got != want {
			t.Errorf("%s: got %q", total, got)
		}
	}
}

func TestWhatMayMatterIsWarnedOf(t *testing.T) {
	const people = "STT|Họ và tên|Xã|Số tiền"
	for _, c := range []struct{ top, rows, kinds, warning string }{
		{people, "Ông An đã chết năm 2020\n1|Bé|X|1", "R.", "the note in row 2 mentions a death"},
		{people, "1|Bé|X|1\nGhi chú: bà Bé đã chuyển đi", ".F", "the note in row 3 mentions a death"},
		{people, "1|An|X|1\nDanh sách này có 3 người", ".F", "row 3 gives the count as 3, but 1 rows"},
		{people, "1|An|X|1\nTổng cộng: 3 đối tượng", ".T", "row 3 gives the count as 3"},
		{people, "I|Thôn Hạ||12\n1|An|X|5\n2|Bé|Y|6\nII|Thôn Đông||7\n3|Ca|Z|7", "C..C.",
			"row 2 gives the total of column Số tiền as 12, but the rows that are taken add up to 11"},
		{people, "1|An|X|1\nSTT|Họ và tên|Số tiền|Xã\n1|Bé|2|Y\n" + people + "\n2|Ca|Z|3", ".HSH.",
			"row 3 begins a table with other columns"},
		{"STT|Họ và tên|Nam|Nữ", "1|An|1950\n2|Bé||1960\n3|Ca||1970\n|Cộng|1|4", "...T",
			"row 5 gives the total of column Nữ as 4, but the rows that are taken add up to 2"},
		{people, "1|An|X|1\n" + people + " (triệu đồng)\n1|Bé|Y|1", ".HS", "row 3 begins a table with other"},
		{"ĐVT: nghìn đồng\n" + people, "1|An|X|1\nĐVT: đồng\n1|Bé|Y|1", ".HS", "row 4 begins a table with other"},
		{people, "1|An|X|1\n|Người lập\nPHỤ LỤC: NGƯỜI ĐÃ CHẾT\n" + people + "\n1|Bé|Y|1", ".FFHu",
			"the note in row 4"},
		{"1|An|X|1\n" + people, "1|Bé|Y|1", ".", "row 1 isn't read, because it is above the headings"},
	} {
		if kinds, warnings := classify(c.top, c.rows); kinds != c.kinds || !strings.HasPrefix(warnings, c.warning) {
			t.Errorf("%q: got %s, want %s; %s", c.rows, kinds, c.kinds, warnings)
		}
	}
}

func TestAHeadingStatesAnAbsenceOrOnlyMentionsOne(t *testing.T) {
	for want, texts := range map[Absence]string{
		{Causes: Died, IsPlain: true}: "Đã chết|DANH SÁCH NHÂN KHẨU ĐÃ CHẾT|Người cao tuổi từ trần năm " +
			"2026|Giảm do chết|da mat|DaChet|DSChet|Chết2025",
		{Causes: Moved, IsPlain: true}:        "Chuyển đi|Hộ chuyển đi nơi khác|Đã xóa khẩu|Xóa ĐKTT",
		{Causes: Stopped, IsPlain: true}:      "DS cắt hưởng tháng 11",
		{Causes: Retired, IsPlain: true}:      "Cán bộ đã nghỉ hưu",
		{Causes: Void, IsPlain: true}:         "Đã hủy",
		{Causes: Died | Moved, IsPlain: true}: "Danh sách người chết, chuyển đi",
		{Causes: Died}:                        "Khai tử|Mất|Người chết chưa xóa tên|Hỗ trợ mai táng phí|Đã chết?",
		{Causes: Stopped}:                     "Tạm dừng|Đề nghị thôi hưởng",
		{Causes: AnyCause &^ Void}:            "Giảm|Báo giảm tháng 11|Biến động giảm",
		{}: "Thường trú|Thân nhân người đã chết|Danh sách (không gồm người đã chết)|Trợ cấp hưu trí xã hội|Huy|" +
			"Chuyển đến|Thôn Mắt|Danh sách thu hồi đất|Trợ cấp tuất từ trần|Hộ giảm nghèo|Thôn Cát|Trợ cấp mất sức",
	} {
		for text := range strings.SplitSeq(texts, "|") {
			if got := AbsenceIn(text); got.Causes != want.Causes || got.IsPlain != want.IsPlain {
				t.Errorf("%s: got %+v, want %+v", text, got, want)
			}
		}
	}
}

func TestANoteMentionsAMoveOnlyOfItsOwnPerson(t *testing.T) {
	for want, texts := range map[bool]string{
		true: "Đã chuyển khẩu|da chuyen di|Chuyển vào Đắk Lắk|Đi lấy chồng|Không có mặt tại địa phương|Xóa thường " +
			"trú|" +
			"Hộ nghèo; đã chuyển đến xã Sơn Lộ",
		false: "Vợ đã chuyển đi|Mới chuyển đến|Chuyển khoản|Chuyển sang hộ cận nghèo|Chuyển sang hưởng hưu trí|" +
			"Tạm vắng|" +
			"Đi làm ăn xa|Mới chuyển về|Con đi lấy chồng xa",
	} {
		for text := range strings.SplitSeq(texts, "|") {
			if got := Mentioned(text)&Moved != 0; got != want {
				t.Errorf("%s: got %v", text, got)
			}
		}
	}
}

func TestHalvesBeginAlike(t *testing.T) {
	for headings, want := range map[string]int{
		"STT|Họ và tên|Chức vụ|STT|Họ và tên|Chức vụ":               4,
		"STT|Họ và tên|Chức vụ||TT|Họ tên|Chức danh|Ghi chú":        5,
		"STT|Họ và tên|Chức vụ|Họ và tên|Chức vụ":                   3,
		"STT|Họ tên|STT|Họ tên":                                     3,
		"Thôn Hạ/STT|Thôn Hạ/Họ tên|Nà Ca/STT|Nà Ca/Họ tên":         3,
		"Chủ hộ/STT|Chủ hộ/Họ tên|Thành viên/STT|Thành viên/Họ tên": -1,
		"Vợ/Họ tên|Vợ/Năm sinh|Chồng/Họ tên|Chồng/Năm sinh":         -1,
		"STT|Họ tên|Họ tên|Ngày sinh|Thôn":                          -1,
		"Thôn|Số hộ|Tỷ lệ|Số hộ|Tỷ lệ":                              -1,
	} {
		var paths [][]string
		for column := range strings.SplitSeq(headings, "|") {
			paths = append(paths, strings.FieldsFunc(column, func(r rune) bool { return r == '/' }))
		}
		if got := RightHalf(paths); got != want {
			t.Errorf("%s: got %d", headings, got)
		}
	}
}

func TestASummaryNamesTheFirstRowsAndCountsTheRest(t *testing.T) {
	rows := rowNumbers{[]int{70, 72, 73}, 3}
	for n := range 59 {
		rows.add(n + 1)
	}
	if got := fmt.Sprint(rows); got != "1–57, 70, 72, 73, … (+2)" {
		t.Errorf("got %s", got)
	}
}
