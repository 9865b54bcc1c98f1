package stock

import (
	"fmt"
	"strings"
	"time"
)

// Periodic is a report that an office draws up for any period, without being asked for it.
type Periodic struct {
	Name     string // part of a report's id, so it never changes
	Register string // the collection without which an office doesn't have the report
	Title    string
	tables   func() string
}

// firstTableRow is the row in which a periodic report's first table begins.
const firstTableRow = 4

// FindPeriodic returns the periodic report with a name.
func FindPeriodic(name string) (Periodic, bool) {
	for _, p := range []Periodic{
		{"dossiers", "dossiers", "Tình hình, kết quả giải quyết thủ tục hành chính", dossierTables},
		{"petitions", "petitions", "Kết quả tiếp nhận, xử lý phản ánh, kiến nghị", petitionTable},
		{"certification", "copies", "Kết quả chứng thực", certificationTable},
	} {
		if p.Name == name {
			return p, true
		}
	}
	return Periodic{}, false
}

// Template returns the report's workbook for a period, given by its first and last day.
func (p Periodic) Template(from, to time.Time) ([]byte, error) {
	const day = "02/01/2006"
	return Bytes(fmt.Sprintf("UBND XÃ ……………\n%s\nTừ ngày %s đến ngày %s\n%s",
		strings.ToUpper(p.Title), from.Format(day), to.Format(day), p.tables()))
}

// dossierTables sketches the periodic report on dossiers. It has the 13 columns of form II.06a/VPCP/KSTT, as secondary
// sources give them. That form counts withdrawn and refused dossiers as resolved on time, so a second table tells them
// apart. The hidden last column points out a row that doesn't add up, such as one with a dossier that was closed on an
// unknown day.
func dossierTables() string {
	return table([]string{
		"TT|Lĩnh vực|Số hồ sơ tiếp nhận|<|<|<|Số hồ sơ đã giải quyết|<|<|<|Số hồ sơ đang giải quyết|<|<|~Kiểm tra",
		"^|^|Tổng số|Trong kỳ|<|Từ kỳ trước|Tổng số|Trước hạn|Đúng hạn (gồm cả trả lại, xin rút)|Quá hạn|" +
			"Tổng số|Trong hạn|Quá hạn|^",
		"^|^|^|Trực tuyến|Trực tiếp, bưu chính|^|^|^|^|^|^|^|^|^",
	}, []string{
		"Hộ tịch", "Chứng thực", "Đất đai", "Bảo trợ xã hội", "Người có công", "Hộ kinh doanh", "Quy hoạch, xây dựng",
		"Giáo dục", "Cư trú", "Lĩnh vực khác",
	}, "=SUM(D#:F#)|{0}|{0}|{0}|=SUM(H#:J#)|{0}|{0}|{0}|=SUM(L#:M#)|{0}|{0}|=C#-G#-K#") + `
TRONG SỐ HỒ SƠ ĐÃ GIẢI QUYẾT
!TT|Kết quả|Số hồ sơ
|1|Xin rút|{0}
|2|Từ chối, trả lại|{0}
|3|Dừng xử lý|{0}

Hồ sơ tiếp nhận trong kỳ chưa rõ kênh nộp:|<|{0}
` + signatures(13)
}

// petitionTable sketches the periodic report on petitions. Complaints about officers are counted under "other", because
// few may know of them. A rural topic shares the row under which a machine without that topic files its petitions, so
// that periods stay comparable. For farming, that is "other".
func petitionTable() string {
	return table([]string{
		"TT|Lĩnh vực|Tiếp nhận|<|<|Đã xử lý|<|<|<|<|Đang xử lý|<|<|~Kiểm tra",
		"^|^|Tổng số|Trong kỳ|Từ kỳ trước|Tổng số|Đúng hạn|Quá hạn|Chuyển nơi khác|Từ chối|Tổng số|Trong hạn|Quá hạn|^",
	}, []string{
		"Rác thải", "Đường giao thông", "Cấp, thoát nước; thủy lợi", "Điện", "Trật tự đường phố", "An ninh",
		"Xây dựng không phép; đất đai", "Ô nhiễm", "Y tế, trường học; chế độ, trợ cấp", "An toàn thực phẩm", "Khác",
	}, "=SUM(D#:E#)|{0}|{0}|=SUM(G#:J#)|{0}|{0}|{0}|{0}|=SUM(L#:M#)|{0}|{0}|=C#-F#-K#") + signatures(13)
}

func certificationTable() string {
	return `!TT|Loại việc|Số việc|Số bản sao|Phí đã thu (đồng)
|1|Chứng thực bản sao từ bản chính|{0}|{0}|{#,##0}
|2|Chứng thực chữ ký|{0}|x|{#,##0}
|3|Chứng thực giao dịch|{0}|x|{#,##0}
!|Tổng cộng|=SUM(C5:C7){#,##0}|=SUM(D5:D5){#,##0}|=SUM(E5:E7){#,##0}
` + signatures(5)
}

// table sketches a report's first table: its headings, a numbered row of the same cells for each name, and their sums.
func table(headings, names []string, cells string) string {
	var sketch strings.Builder
	for _, line := range headings {
		sketch.WriteString("!" + line + "\n")
	}
	for i, name := range names {
		fmt.Fprintf(&sketch, "|%d|%s|%s\n", i+1, name, cells)
	}
	first := firstTableRow + len(headings)
	sketch.WriteString("!|Tổng cộng")
	for i := range strings.Count(cells, "|") + 1 {
		fmt.Fprintf(&sketch, "|=SUM(%c%d:%[1]c%[3]d){#,##0}", 'C'+i, first, first+len(names)-1)
	}
	return sketch.String() + "\n"
}

// signatures sketches the two places to sign under a table with so many columns.
func signatures(columns int) string {
	left, right := strings.Repeat("|<", (columns-1)/2-1), strings.Repeat("|<", columns-(columns-1)/2-1)
	return "\nNgười lập biểu" + left + "|Thủ trưởng đơn vị" + right
}
