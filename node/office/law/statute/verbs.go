package statute

import (
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// This file rewrites the rarer ways to state an effect into the usual ones, which are all that relations.go reads.
// A suspension or an extension ends nothing, so it counts as an amendment.

const (
	endingVerbs    = `h(?:ủy|uỷ) bỏ|chấm dứt hiệu lực`
	suspendingVerb = `(?:tạm )?ng[ưừ]ng hiệu lực`
	termWords      = `(?: thời (?:gian|hạn))?(?: có)?(?: hiệu lực| áp dụng| thực hiện| thi hành)`
)

var (
	// activeVerb matches only before a text or a part of one, since licences are cancelled and terms extended too.
	activeVerb = lazyregexp.New(`^(?:(?:` + kinds + `) này (?:.{0,160}?(?:và|,|;) )?|(?:Kể từ|Từ) .{0,80}?, |` +
		`Nay |Cho phép )?(?i:(` + endingVerbs + `)|` + suspendingVerb + `|kéo dài` + termWords + `)` +
		`(?: hiệu lực| thi hành| pháp luật| toàn bộ| của| đối với| (?:kể từ|từ|đến|đến hết) ` + dateForm + `)* ` +
		`((?:(?:` + kinds + `) |` + portionWords + `|(?:một|các|những) |quy định ).*)`)
	passiveVerb = lazyregexp.New(`^(?:Thời (?:gian|hạn) (?:\pL+ ){2}(?:của )?)?(.*?) (?:bị |được )?` +
		`(?:(` + endingVerbs + `)|` + suspendingVerb + `|kéo dài(?:` + termWords + `| đến))(.*)`)

	listOnOneLine = lazyregexp.New(`^([^:]* (?:sau|gồm)[^:]*:) (.+)`)
	itemLabel     = lazyregexp.New(`(^|; )(?:(?:\pL|\d+)\)|[-–+]) `)
)

// withUsualVerb returns a sentence with the verb of a repeal or an amendment, if it has another that means one.
func withUsualVerb(sentence string) string {
	if m := activeVerb.FindStringSubmatch(sentence); m != nil {
		if m[1] != "" {
			return "Bãi bỏ " + m[5]
		}
		return "Sửa đổi " + m[5]
	}
	m := passiveVerb.FindStringSubmatch(sentence)
	switch {
	case m == nil || amends.MatchString(sentence) || repeals.MatchString(sentence) || expires.MatchString(sentence) ||
		notEnding.MatchString(m[1]):
		return sentence
	case m[2] != "":
		return m[1] + " hết hiệu lực" + m[3]
	case strings.HasSuffix(sentence, ":"):
		return m[1] + " hết hiệu lực một phần:"
	}
	return m[1] + " hết hiệu lực một phần"
}

// cutList divides a sentence into the lead-in of a list of texts, and that list. Other sentences have no list.
func cutList(sentence string) (lead, list string) {
	m := listOnOneLine.FindStringSubmatch(sentence)
	if m == nil || anyNumber.MatchString(m[1]) || !anyNumber.MatchString(m[2]) || strings.HasSuffix(m[1], " như sau:") {
		return sentence, ""
	}
	return m[1], itemLabel.ReplaceAllString(m[2], "$1")
}
