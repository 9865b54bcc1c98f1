package petition

import (
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/ml/accents"
	"github.com/vungxa/vungxa/node/ml/tokenize"
)

const (
	maxWords  = 300 // of a petition are read
	maxPhrase = 5   // words in the longest phrase of a Lexicon
)

// The kinds of feature. A feature's key begins with its kind.
const (
	KindWord   = "w"
	KindPair   = "p"
	KindNotion = "n" // a group of phrases, such as roads/damage
	KindFamily = "f" // what stands before a notion's slash
	KindFirst  = "o" // the topic that the text mentions first
)

// Lexicon lists the notions that a phrase stands for, by its Spelling.
type Lexicon map[string][]string

// Spelling is a phrase with the accents that it was typed with: "nước đá" isn't "nước đã".
func Spelling(phrase []tokenize.Word) string {
	parts := make([]string, len(phrase))
	for i, w := range phrase {
		parts[i] = w.Plain
		if w.Typed != w.Plain && accents.Strip(w.Typed) == w.Plain {
			parts[i] = accents.Key(w.Typed)
		}
	}
	return strings.Join(parts, " ")
}

// Feature is an input of the classifier that was found in a text, such as a word or a notion.
type Feature struct {
	Key   string
	Count float64 // 1, or more if different phrases stand for it
	Typed string  // the words where it was first seen
}

// Features returns the features of a text in the order of their keys.
func (l Lexicon) Features(text string) []Feature {
	all, found := tokenize.Split(text, maxWords), map[string]Feature{}
	note := func(key string, of []tokenize.Word) {
		if _, has := found[key]; !has {
			found[key] = Feature{key, 1, tokenize.Typed(of)}
		}
	}
	for i, w := range all {
		note(KindWord+w.Plain, all[i:i+1])
		if i > 0 {
			note(KindPair+tokenize.Plain(all[i-1:i+1]), all[i-1:i+1])
		}
	}
	opened, mentions, seen := false, map[string]float64{}, map[string]bool{}
	spelled := strings.Fields(Spelling(all))
	for from := 0; from < len(all); {
		phrase, n := l.longest(spelled[from:])
		for _, notion := range l[phrase] {
			family, _, _ := strings.Cut(notion, "/")
			note(KindNotion+notion, all[from:from+n])
			note(KindFamily+family, all[from:from+n])
			if !seen[phrase] {
				mentions[KindFamily+family]++
			}
			if !opened && slices.Contains(Topics, family) {
				opened = true
				note(KindFirst+family, all[from:from+n])
			}
		}
		seen[phrase] = true
		from += n
	}
	for key, n := range mentions {
		found[key] = Feature{key, math.Sqrt(n), found[key].Typed}
	}
	return slices.SortedFunc(maps.Values(found), func(a, b Feature) int { return strings.Compare(a.Key, b.Key) })
}

// longest returns the longest phrase with which some words begin, so that "đèn đường" isn't
// also about a road. Without one, it returns the first word.
func (l Lexicon) longest(all []string) (phrase string, n int) {
	for n := min(maxPhrase, len(all)); n > 1; n-- {
		if phrase := strings.Join(all[:n], " "); l[phrase] != nil {
			return phrase, n
		}
	}
	return all[0], 1
}
