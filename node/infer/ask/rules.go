package ask

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/infer"
	"github.com/vungxa/vungxa/node/infer/words"
)

// ruleWords are the phrases of a question about what the law says, without their accents.
var ruleWords = []string{
	"thoi han", "thoi hieu", "quy dinh", "theo luat", "phap luat", "dieu kien", "tham quyen", "nghia vu", "muc phat",
	"bi phat", "xu phat", "co duoc", "duoc phep", "co quyen", "co can", "co phai", "bat buoc", "truong hop nao",
}

// AboutRule reports whether a question has the words of one about a rule, rather than about the office's work.
func AboutRule(text string) bool {
	plain := " " + words.Plain(words.Split(text, 2*maxWords)) + " "
	return slices.ContainsFunc(ruleWords, func(phrase string) bool { return strings.Contains(plain, " "+phrase+" ") })
}

// withoutGuessesAtRule leaves out the figures that fit only some words of a question about a rule. The time that
// dossiers have taken is no answer to the term that the law gives.
func withoutGuessesAtRule(text string, all []infer.Suggestion[Reading]) []infer.Suggestion[Reading] {
	if !AboutRule(text) {
		return all
	}
	return slices.DeleteFunc(all, func(s infer.Suggestion[Reading]) bool {
		return s.Value.Figure != "" && s.Value.Partial
	})
}
