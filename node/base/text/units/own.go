package units

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// Percent is the unit of a share.
const Percent = "%"

var (
	// percentage matches a class, a rate or a basis that a heading only mentions: "trên 70%", "Phụ cấp theo % lương".
	// Any other sign is the column's unit.
	percentage = lazyregexp.New(`(?i)\b(?:\d{1,3}|theo) ?%`)
	perCent    = lazyregexp.New(`(?i)\bph[ầa]n tr[ăa]m\b`)
	shareName  = lazyregexp.New(`(?i)^t[ỷỉyi] (?:l[ệe]|tr[ọo]ng)(?:$|\PL)`)
)

// withPercentSign writes "phần trăm" as a sign, so that it isn't taken for hundreds.
func withPercentSign(text string) string { return perCent.ReplaceAllString(text, Percent) }

// Own returns the name of a column's own unit, unless that is money: "%" for "% thực hiện", "hộ" for "Số hộ". It takes
// the place of a unit that stands over several columns, or over the table. The headings go from the top down. The
// result is "" if they state none, or only the top one of several does.
func Own(headings ...string) string {
	var parts []string
	for _, heading := range headings { // One cell may hold two levels: "Kinh phí (triệu đồng) - % thực hiện".
		parts = append(parts, strings.SplitAfter(norm.NFC.String(heading), ") ")...)
	}
	isLowest := true
	for i, part := range slices.Backward(parts) {
		switch part = strings.Trim(part, " -–:/"); {
		case In(part).Base == Dong || Money(part) > 1:
			return ""
		case strings.Contains(percentage.ReplaceAllString(withPercentSign(part), ""), Percent):
			return Percent
		case !strings.ContainsFunc(part, unicode.IsLetter): // such as a column's number
			continue
		case i == 0 && !isLowest:
			return ""
		}
		for _, m := range slices.Backward(stated.FindAllStringSubmatch("x "+part, -1)) { // The part may be a bare "ha".
			// What follows a comma may be no unit at all: "Giống cây, con".
			if name := strings.ToLower(strings.TrimSpace(m[1] + m[4])); IsCount(name) || IsMeasure(name) {
				return name
			}
		}
		if shareName.MatchString(part) {
			return Percent
		}
		// "Số con" under "nghìn con" is in thousands.
		if name := Counted(part); isLowest && name != "" && name != In(strings.Join(headings, ", ")).Base {
			return name
		}
		isLowest = false
	}
	return ""
}
