package listrows

import (
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/sheet"
)

// classify returns a letter for each row's kind, or for a row of data its absence, and the warnings about totals.
func classify(headings, rows string) (kinds, warnings string) {
	c := New(Header{Number: 1, Headings: strings.Split(headings, "|")})
	if !strings.HasPrefix(headings, "STT") {
		c.Serial, c.FirstIsEnough = -1, true
	}
	for i, line := range strings.Split(rows, "\n") {
		row := sheet.Row{Number: i + 2}
		for text := range strings.SplitSeq(line, "|") {
			row.Cells = append(row.Cells, sheet.Cell{Text: text})
		}
		classified := c.Classify(row)
		if absence, _ := classified.Absence(); classified.Kind == Data {
			kinds += string(".dlvu"[absence])
		} else {
			kinds += string(".XSHCRTF"[classified.Kind])
		}
	}
	for _, warning := range c.Summary().Warnings {
		warnings += warning.EN
	}
	return kinds, warnings
}

func TestRowsAreToldApart(t *testing.T) {
	const people, tasks = "STT|Họ và tên|Xã|Số tiền", "STT|Nội dung|Người làm|Số buổi"
	for _, c := range []struct{ name, headings, rows, want string }{
		{"subtotals", people, "1|An|Cô Ba|1.500\n2|Bé|Cô Ba|2.500\n|Cộng xã Cô Ba|Cô Ba|4.000\n3|Ca|Sơn Lộ|700\n" +
			"|Sơn Lộ Total||700\n|Tổng cộng||4.700", "..T.TT"},
		{"a subtotal with a serial", people, "1|An|Cô Ba|5\n2|Bé|Cô Ba|6\n3|Cộng Cô Ba||11", "..T"},
		{"entries that begin like totals", tasks, "1|Họp|An|2\n2|Tổng vệ sinh|An|1\n3|Cộng đồng họp||4\n" +
			"4|Tổng kết năm|Bé|7", "...."},
		{"an entry whose number is a sum", "Họ và tên|Số tiền", "An|1\nAn|2\nAn|3", "..."},
		{"a place with its sum above its rows", people, "I|Xã Cô Ba|Cô Ba|11\n1|An|Cô Ba|5\n2|Bé|Cô Ba|6", "C.."},
		{"heads of households in Roman numerals", people, "I|Lò Văn An|Cô Ba|5\nII|Lò Văn Bé|Sơn Lộ|6", ".."},
		{"nested sections", people, "A|Đã chết\nI|Nhóm một\n1|An|X|1\nII|Nhóm hai\n2|Bé|Y|1\nB|Thôn Hạ\n3|Ca|Z|1", "CCdCdC."},
		{"a place ends a section", people, "|Đã chuyển đi\n1|An|X|1\n|Thôn Hạ\n2|Bé|Y|1", "ClC."},
		{"a remark about one person", people, "Ông An đã chết năm 2020\n1|Bé|X|1", "R."},
	} {
		if got, warnings := classify(c.headings, c.rows); got != c.want || warnings != "" {
			t.Errorf("%s: got %s, want %s; %s", c.name, got, c.want, warnings)
		}
	}
}

func TestTotalsMayCountOrAverageButNotDiffer(t *testing.T) {
	const headings, rows = "STT|Họ và tên|Năm sinh|Tỷ lệ|Số tiền", "1|An|1950|10|1.500.000 đ\n2|Bé|1960|20,5|500000\n"
	for total, want := range map[string]string{
		"|Tổng cộng|2|15,25|2.000.000": "",
		"|Tổng cộng|||2,500,000": "row 4 gives the total of column Số tiền as 2,500,000, " +
			"but the rows of data add up to 2,000,000",
	} {
		if _, got := classify(headings, rows+total); got != want {
			t.Errorf("%s: got %q", total, got)
		}
	}
}

func TestOnlyAHeadingAboutTheRowsThemselvesTellsOfAnAbsence(t *testing.T) {
	for want, texts := range map[Absence]string{
		Died:    "Đã chết|DANH SÁCH NHÂN KHẨU ĐÃ CHẾT|Người cao tuổi từ trần năm 2026|Giảm do chết|da mat",
		Left:    "Chuyển đi|DS cắt hưởng tháng 11|Cán bộ đã nghỉ hưu|Hộ chuyển đi nơi khác",
		Void:    "Đã hủy",
		Unclear: "Danh sách người chết, chuyển đi",
		Present: "Thường trú|Thân nhân người đã chết|Danh sách (không gồm người đã chết)|Trợ cấp hưu trí xã hội|" +
			"Nghỉ mất sức|Huy|Chuyển đến|Thôn Mắt|Sổ khai tử|Đăng ký khai tử|Danh sách thu hồi đất",
	} {
		for text := range strings.SplitSeq(texts, "|") {
			if got := AbsenceIn(text); got != want {
				t.Errorf("%s: got %d, want %d", text, got, want)
			}
		}
	}
}

func TestHalvesRepeatEveryHeading(t *testing.T) {
	for headings, want := range map[string]bool{
		"a b a b": true, "a b c a b c a b c": true, "a b a": false, "x a b a b": false, "a a a a": false,
	} {
		if got := HasHalves(strings.Fields(headings)); got != want {
			t.Errorf("%s: got %v", headings, got)
		}
	}
}

func TestASummaryNamesTheFirstRowsAndCountsTheRest(t *testing.T) {
	var rows rowNumbers
	for n := range 32 {
		rows.add(n + 1)
	}
	if got := fmt.Sprint(rows); !strings.HasSuffix(got, "29, 30, … (+2)") {
		t.Errorf("got %s", got)
	}
}
