package units

import (
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node/base/text/fold"
)

// things returns the names of what offices count one by one, with and without their accents.
var things = sync.OnceValue(func() map[string]bool {
	all := map[string]bool{}
	for name := range strings.SplitSeq("người,lượt,lượt người,hộ,khẩu,nhân khẩu,em,đối tượng,lao động,học sinh,"+
		"hội viên,hồ sơ,văn bản,đơn,bản,bộ,trang,tờ,vụ,vụ việc,việc,cuộc,lần,lớp,buổi,trường hợp,nhiệm vụ,thủ tục,"+
		"cái,chiếc,con,cây,nhà,căn,suất,liều,công trình,dự án,cơ sở", ",") {
		all[name], all[fold.Text(name)] = true, true
	}
	return all
})

// IsCount reports whether a text is the name of something that is counted one by one, such as "người".
func IsCount(text string) bool { return things()[strings.ToLower(strings.TrimSpace(text))] }

// IsMeasure reports whether a text is a unit that is no money and has fractions: "ha", "%", "nghìn con".
func IsMeasure(text string) bool {
	size, rest := cutMultiples(fold.Text(text))
	base := Parse(text).Base
	return rest == "%" || size > 1 && IsCount(rest) || base != "" && base != Dong && !IsCount(base)
}

// IsKnown reports whether a text is nothing but a unit, of whatever kind.
func IsKnown(text string) bool {
	return IsCount(text) || IsMeasure(text) || Parse(text).Base != "" ||
		slices.Contains([]string{"gio", "ngay", "thang", "diem"}, fold.Text(text))
}

// Counted returns what a heading says that it counts, whatever else it mentions: "hộ" for "Số hộ đã nộp". It returns ""
// for any other heading.
func Counted(heading string) string {
	rest, ok := strings.CutPrefix(strings.TrimPrefix(strings.ToLower(heading), "tổng "), "số ")
	words := strings.Fields(strings.TrimPrefix(rest, "lượng "))
	for n := min(2, len(words)); ok && n > 0; n-- {
		if name := strings.Join(words[:n], " "); IsCount(name) {
			return name
		}
	}
	return ""
}
