package procedure

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/ml/tokenize"
)

// maxWords of a text are read. Nobody takes longer to say what they came for.
const maxWords = 120

// Word is one word of a text.
type Word = tokenize.Word

// Words returns the words of a text that the model reads.
func Words(text string) []Word { return tokenize.Split(text, maxWords) }

// Plain joins words without their accents.
func Plain(all []Word) string { return tokenize.Plain(all) }

// The kinds of feature. A feature's key begins with its kind.
const (
	KindWord     = "w" // a word without accents
	KindAccented = "a" // a word as typed, if it has accents
	KindPair     = "p" // two words in a row
	KindNotion   = "n"
	KindNotions  = "m" // two notions anywhere in the text
)

// Feature is an input of the classifier that was found in the words From..To-1 of a text.
type Feature struct {
	Key      string
	From, To int
}

// Notions lists what a phrase stands for. A single word is looked up as typed, since
// without accents it could be many; a longer phrase is looked up without them.
type Notions map[string][]string

// maxPhrase is the length of the longest phrase of Notions, in words.
const maxPhrase = 6

// Features returns the features of a text, each once, in the order of their keys.
func (n Notions) Features(words []Word) []Feature {
	notions := n.In(words)
	all := slices.Clone(notions)
	for i, a := range notions {
		for _, b := range notions[:i] {
			all = append(all, Feature{KindNotions + a.Key[1:] + " " + b.Key[1:], a.From, a.To})
		}
	}
	for i, w := range words {
		all = append(all, Feature{KindWord + w.Plain, i, i + 1})
		if w.Typed != w.Plain {
			all = append(all, Feature{KindAccented + w.Typed, i, i + 1})
		}
		if i > 0 {
			all = append(all, Feature{KindPair + Plain(words[i-1:i+1]), i - 1, i + 1})
		}
	}
	return distinct(all)
}

// In returns the notions that a text mentions.
func (n Notions) In(words []Word) []Feature { return distinct(n.mentions(words)) }

// phrases returns the stretches of a text that mention notions, in order. Those that overlap are joined.
func (n Notions) phrases(words []Word) (joined []Feature) {
	for _, f := range n.mentions(words) {
		if last := len(joined) - 1; last >= 0 && f.From < joined[last].To {
			joined[last].To = max(joined[last].To, f.To)
		} else {
			joined = append(joined, f)
		}
	}
	return joined
}

// mentions returns every mention of a notion, in the order of the text.
func (n Notions) mentions(words []Word) (found []Feature) {
	for from, w := range words {
		for to := min(from+maxPhrase, len(words)); to > from; to-- {
			phrase := w.Typed
			if to > from+1 {
				phrase = Plain(words[from:to])
			}
			for _, notion := range n[phrase] {
				found = append(found, Feature{KindNotion + notion, from, to})
			}
		}
	}
	return found
}

func distinct(all []Feature) []Feature {
	slices.SortStableFunc(all, func(a, b Feature) int { return strings.Compare(a.Key, b.Key) })
	return slices.CompactFunc(all, func(a, b Feature) bool { return a.Key == b.Key })
}
