package units

import (
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// dongAsUnit matches a label that gives đồng as its unit. The word is set off by punctuation, or follows words about
// money. That leaves out "hợp đồng", "đồng bào", and "trên 500.000 đồng".
var dongAsUnit = lazyregexp.New(`(?i)` +
	`(?:^|[(\[,;:/–—-]|tính|đơn vị|đvt|tiền|phí|giá|giá trị|thuế|lương|hưởng|trợ cấp|hỗ trợ|thu|nộp|nợ|vốn|vay|` +
	`chi|dư|thu nhập|phụ cấp|phạt|toán|ngân sách|quỹ|mức)\s*` +
	`(?:bằng |theo )?(?:(?:việt nam |vn )?đồng(?: việt nam)?|vn[dđ])\s*(?:$|[()\[\],;:./*]|(?:một|mỗi|trên) )`)

// dongInLabel matches the further units of a label: thousands or millions of đồng, and đồng per something. Imports have
// always stored these as đồng. They never multiplied billions, so a field labelled "tỷ đồng" goes on counting in those.
var dongInLabel = lazyregexp.New(`(?:(?:^|[(\[,;:/–—-]|\pL |năm \d{4} )\s*(?i:nghìn|ngàn|triệu|tr\.?)|` +
	`(?:[(\[:x]|, |tính)\s*1(?:[., ]?000)+) ?đồng\s*(?:$|[()\[\],;:./*]|(?:một|mỗi|trên) )|\pL đồng ?/`)

// notDong matches what dongInLabel must not take for a unit: compound words, amounts, and billions.
var notDong = lazyregexp.New(`(?i)(?:hợp|hội|cộng|cánh|nội|nhi|t[ỷỉ]|` +
	`(?:\b\d{1,3}|một|hai|ba|bốn|năm|sáu|bảy|tám|chín|mười|mươi|lăm|chục|trăm|nửa) ?(?:nghìn|ngàn|triệu)) đồng`)

// HoldsDong reports whether an integer field with this unit and label stores đồng. That says what stored numbers mean,
// so its answers must stay the same when headings come to be read better.
func HoldsDong(unit, label string) bool {
	if unit == "" {
		return dongAsUnit.MatchString(label) || dongInLabel.MatchString(notDong.ReplaceAllString(label, ""))
	}
	unit, _, _ = strings.Cut(unit, "/")
	return unit == "đ" || unit == "₫" || dongAsUnit.MatchString(unit)
}
