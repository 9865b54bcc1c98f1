package statute

import (
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// This file reads what a text says about its own end.

var (
	ownEnd = lazyregexp.New(`^(?:Trừ .*, )?(?:` + kinds + `) này (?:có hiệu lực[^;,]{0,90}? và )?` +
		`(?:(?:hết|chấm dứt) hiệu lực(?: thi hành)? (?:kể )?(từ|vào|sau)|` +
		`(?:có hiệu lực|được (?:áp dụng|thực hiện))[^;,]{0,90}? đến(?: hết)?) ` + dateForm)
	// anyOwnEnd also matches the ends for which no day is proposed, since the administrator may have typed one.
	anyOwnEnd = lazyregexp.New(`(?:^|[.,;] )(?:Các quy định (?:tại|của) )?(?:` + kinds + `) này ` +
		`(?:.*?(?:hết|chấm dứt) hiệu lực|.*?(?:hiệu lực|áp dụng|thực hiện).*? đến) .{0,30}?\d{4}`)
	// otherEnd matches, in any article, an end of the text or of a part of it, however the sentence begins.
	otherEnd = lazyregexp.New(`(?i)(?:(?:` + kinds + `) này|(?:Điều|Chương|Mục) [\dIVX]+[a-z]?) (?:sẽ |chỉ )?` +
		`(?:(?:hết|chấm dứt) hiệu lực|(?:có hiệu lực|(?:được )?(?:áp dụng|thực hiện))[^;,.]{0,90}? đến .{0,30}?\d{4})`)
	// sinceStart matches the text's first day as the start of another period, whose end isn't the text's.
	sinceStart = lazyregexp.New(`(?:ngày|khi) (?i:` + kinds + `) này có hiệu lực`)
	// goesOn matches a paragraph after the end that may let something outlast it.
	goesOn = lazyregexp.New(`^\(?(?i:(ngoại )?trừ|riêng) |kéo dài|tiếp tục|vẫn |(hiệu lực|áp dụng|thực hiện) (cho )?đến |` +
		`không áp dụng|(?i:khoản) \d+ Điều này`)
	// ownPartStays matches, in any article, a part of the text that outlasts the rest.
	ownPartStays = lazyregexp.New(`(?:` + kinds + `) này (?:được )?(?:tiếp tục|vẫn|kéo dài)`)
)

// readEnd notes the last day that a sentence gives to its own text.
func (r *relations) readEnd(sentence string) {
	m := ownEnd.FindStringSubmatch(sentence)
	if m == nil || dateOf(m[1:]).IsZero() || forSome.MatchString(m[0]) ||
		strings.HasPrefix(sentence[len(m[0]):], " đối với ") {
		return
	}
	day := dateOf(m[1:])
	if m[1] == "từ" || m[1] == "vào" {
		day = day.AddDate(0, 0, -1)
	}
	r.LastDay, r.LastDaySentence = day.Format(time.DateOnly), clip(r.sentence)
}

func mayEnd(line string) bool {
	return strings.Contains(line, " đến ") || strings.Contains(line, " hiệu lực")
}

// EndExceptions returns the paragraph by which a text may outlast its own last day, or "" if its end is plain. Any
// words after the day count as an exception, because a text that is wrongly hidden does more harm than a question.
func EndExceptions(parts []Article) string {
	for _, a := range parts {
		hasEnded := false
		for line := range strings.SplitSeq(a.Heading+"\n"+a.Text, "\n") {
			if !hasEnded && !strings.Contains(line, " này ") && !mayEnd(line) { // This spares most lines the patterns.
				continue
			}
			text, _ := withoutLabel(line)
			end := anyOwnEnd.FindStringIndex(text)
			if ownPartStays.MatchString(text) || hasEnded && goesOn.MatchString(text) ||
				end == nil && mayEnd(text) && otherEnd.MatchString(sinceStart.ReplaceAllString(text, "")) ||
				end != nil && (strings.Trim(text[end[1]:], "./; ") != "" || reservation.MatchString(text[:end[1]])) {
				return clip(line)
			}
			hasEnded = hasEnded || end != nil
		}
	}
	return ""
}
