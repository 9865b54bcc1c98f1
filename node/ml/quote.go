package ml

import (
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node"
)

// This file explains a suggestion with phrases from what a person wrote.
//
// Vietnamese puts a space between syllables, and not only between words, so two neighbouring syllables are often pieces
// of two words: "đề nghị xã" holds "nghị xã". Callers therefore pass only phrases that their model's lexicon knows.

// Because quotes up to two of the phrases, which are in lower case and the strongest first. It skips a single syllable,
// which in Vietnamese is often half a word, and a phrase that punctuation divides in the text. If no phrase is left, the
// result is empty.
func Because(text string, phrases []string) node.Text {
	text = strings.ToLower(norm.NFC.String(text))
	whole := slices.DeleteFunc(slices.Clone(phrases), func(phrase string) bool {
		return !strings.Contains(phrase, " ") || !strings.Contains(text, phrase)
	})
	if len(whole) == 0 {
		return node.Text{}
	}
	quoted := "“" + whole[0] + "”"
	if i := slices.IndexFunc(whole, func(phrase string) bool { return !strings.Contains(whole[0], phrase) }); i >= 0 {
		quoted += ", “" + whole[i] + "”"
	}
	return node.Text{VI: "vì có " + quoted, EN: "because of " + quoted}
}
