package imports

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node/sheet"
)

// These patterns recognise rows that aren't data, such as totals and signatures. They match text with its accents,
// because Tống and Công are names.
var (
	totalLine = regexp.MustCompile(`(?i)^(?:(?:tổng|cộng|tong|(?:grand |sub)?totals?|sum)\s*(?:[:(\d]|$)|(?:tổng cộng|tổng số|tong cong|tong so)(?:[\s:]|$))`)
	partTotal = regexp.MustCompile(`(?i)^(?:toàn (?:xã|phường|đặc khu)$|` +
		`(?:tổng|cộng) (?:toàn|chung|trang|ngày|tuần|tháng|quý|năm)(?:[\s:]|$))`)
	signLine = regexp.MustCompile(`(?i)^(?:người lập|nơi nhận|ghi chú:|tm\.|kt\.|\(ký|danh sách (?:này|trên|gồm|có)|(?:phó )?chủ tịch$|[^,]{0,40}, ngày[\s\d.…]+tháng[\s\d.…]+năm[\s\d.…]*$)`)
	unit     = regexp.MustCompile(`(?i)^(?:\(.*\)|\[.*\]|(?:nghìn |ngàn |triệu |t[ỷỉ] |1[.,]?000 ?)?` +
		`(?:đồng|vn[dđ]|đ)|dd/mm/y+|mm/dd/y+|bản|trang|người|hộ|ngày|ha|k?m[23²³]?|kg|tấn|[-–%])$`)
	filler  = regexp.MustCompile(`^[-–—_.…=]+$`)
	section = regexp.MustCompile(`^[IVX]+\.?$`)
	amount  = regexp.MustCompile(`^(?:[-xX]|[=#].*|-?[\d.,]+[^/-]{0,12})$`)
)

// framing separates a list's data rows from totals, subheadings and signatures. It must be given all rows in order.
type framing struct {
	*table
	foot bool // a total or a signature has come, and no data since
}

func (f *framing) isFrame(row sheet.Row) bool {
	texts := row.Filled()
	few := len(texts) <= 3 && len(texts) < len(f.headings)
	switch first := clean(texts[0]); {
	case strings.EqualFold(strings.TrimRight(first, ": "), "tổng cộng"),
		totalLine.MatchString(first) && every(texts[1:], amount.MatchString), few && signLine.MatchString(first):
		f.foot = true
	case partTotal.MatchString(first) && len(texts) > 1 && every(texts[1:], amount.MatchString):
	case few && f.foot && !slices.ContainsFunc(texts, hasDigit):
	case few && section.MatchString(first), f.repeatsHeader(row), every(texts, filler.MatchString):
	case row.Number <= f.header.Number+2 && explainsColumns(texts):
	default:
		f.foot = false
		return false
	}
	return true
}

// repeatsHeader reports whether a row repeats the headings, as on a new printed page or in a two-row merged header.
func (t *table) repeatsHeader(row sheet.Row) bool {
	repeats := func(header sheet.Row) bool {
		same := 0
		for i, c := range row.Cells {
			if c.Text != "" && c.Text == header.At(i).Text {
				same++
			}
		}
		return same > 1 && 3*same >= len(row.Filled())
	}
	return repeats(t.header) || slices.ContainsFunc(t.headerRows, repeats)
}

// explainsColumns reports whether texts are the legend that forms have below their headings: A, B, 1, 2, or (đồng).
func explainsColumns(texts []string) bool {
	if every(texts, unit.MatchString) {
		return true
	}
	letter, number := 0, 1
	for _, text := range texts {
		switch strings.Trim(text, "()-") { // Excel reads (1) as -1
		case sheet.Letter(letter):
			letter++
		case strconv.Itoa(number):
			number++
		default:
			return false
		}
	}
	return len(texts) > 2
}

func hasDigit(s string) bool { return strings.ContainsFunc(s, unicode.IsDigit) }

func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

func every(texts []string, is func(string) bool) bool {
	return !slices.ContainsFunc(texts, func(s string) bool { return !is(s) })
}
