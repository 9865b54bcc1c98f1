package questions

import (
	"slices"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/tokenize"
)

// These read a question without its accents. A citizen who asks whether she may do something needs a procedure.
var (
	aboutRule = lazyregexp.New(` (thoi han|thoi hieu|quy dinh|theo luat|tham quyen|muc phat|bi phat|bat buoc|` +
		`truong hop nao|dieu kien (gi|nao)|bao lau|may ngay) `)
	whetherAllowed = lazyregexp.New(` (co (duoc|quyen|can|phai)|duoc phep) .* khong `)
	aboutOneself   = lazyregexp.New(` (toi|minh) `)
)

// AboutRule reports whether a question has the words of one about a rule, rather than about the office's work.
func AboutRule(text string) bool {
	plain := " " + tokenize.Plain(tokenize.Split(text, 2*maxWords)) + " "
	return aboutRule.MatchString(plain) || whetherAllowed.MatchString(plain) && !aboutOneself.MatchString(plain)
}

// withoutGuessesAtRule leaves out the figures that fit only some words of a question about a rule. The time that
// dossiers have taken is no answer to the term that the law gives.
func withoutGuessesAtRule(text string, all []ml.Suggestion[Reading]) []ml.Suggestion[Reading] {
	if !AboutRule(text) {
		return all
	}
	return slices.DeleteFunc(all, func(s ml.Suggestion[Reading]) bool {
		return s.Value.Figure != "" && s.Value.Partial
	})
}
