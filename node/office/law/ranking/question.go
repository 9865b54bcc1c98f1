package ranking

import (
	"slices"
	"strings"
	"sync"
)

// A longer question is cut, so that a byte can number its terms, and the words in them.
const mostWords, mostTerms = 80, 170

// term is a word, or a pair of adjacent words, that a question is searched for.
type term struct {
	first, second string // spellings; second is empty for a single word
	weight        float64
	weak          bool // it finds nothing by itself: it comes from a filler, or is one word of an implied phrase
}

// phrase is a filler, or an everyday phrase with the law's words for it.
type phrase struct {
	words, legal []string
	needsAccents bool
}

var phrases = sync.OnceValue(func() (all []phrase) {
	for _, list := range []string{fillers, accentedFillers, layWords} {
		for entry := range strings.SplitSeq(list, ",") {
			lay, legal, _ := strings.Cut(entry, ":")
			all = append(all, phrase{spellings(lay), spellings(legal), list == accentedFillers})
		}
	}
	return all
})

// termsOf returns what a question is searched for.
func termsOf(question string) (terms []term) {
	var typed []string
	var weights []float64
	previous := -1
	for w := range words(strings.ToUpper(question)) { // in capitals, so that "ubnd" is an abbreviation too
		if len(typed) == mostWords {
			break
		}
		typed, weights = append(typed, string(w.spelling)), append(weights, 1)
		if last := len(typed) - 1; w.start == previous {
			weights[last-1], weights[last] = impliedWeight, impliedWeight
		}
		previous = w.start
	}
	add := func(t term) {
		known := slices.ContainsFunc(terms, func(u term) bool { return u.first == t.first && u.second == t.second })
		if !known && len(terms) < mostTerms {
			terms = append(terms, t)
		}
	}
	filler, legal := readPhrases(typed)
	for i, w := range typed {
		if !filler[i] {
			add(term{first: w, weight: weights[i]})
		}
		if i > 0 && !(filler[i-1] && filler[i]) {
			add(term{typed[i-1], w, pairWeight * weights[i], filler[i-1] || filler[i]})
		}
	}
	for _, t := range legal {
		add(t)
	}
	return terms
}

// readPhrases returns which of a question's words are fillers, and the law's terms for its everyday phrases.
func readPhrases(typed []string) (filler []bool, legal []term) {
	filler = make([]bool, len(typed))
	accented := slices.ContainsFunc(typed, hasAccents)
	for i := range typed {
		filler[i] = filler[i] || i == len(typed)-1 && plain(typed[i]) == "khong"
		for _, p := range phrases() {
			here := typed[i:min(len(typed), i+len(p.words))]
			if !slices.Equal(here, p.words) && (accented || p.needsAccents || !slices.EqualFunc(here, p.words, fits)) {
				continue
			}
			for j := range here {
				filler[i+j] = filler[i+j] || p.legal == nil
			}
			for j, w := range p.legal {
				legal = append(legal, term{w, "", impliedWeight, filler[i] || len(p.legal) > 1})
				if j > 0 {
					legal = append(legal, term{p.legal[j-1], w, pairWeight * impliedWeight, filler[i]})
				}
			}
		}
	}
	return filler, legal
}

// matcher finds a question's terms among an index's numbered words. A single word has to fit in its accents, while a
// pair is clear enough without them. Terms and stems are numbered from 1, and 0 is none.
type matcher struct {
	terms  []term
	stems  map[string]uint8 // the words of the terms, without accents
	byWord []struct{ term, stem uint8 }
	pairs  [][256]uint8 // the term of two stems
}

func newMatcher(terms []term, vocabulary []entry) *matcher {
	m := &matcher{terms: terms, stems: map[string]uint8{}, pairs: make([][256]uint8, 1)}
	stem := func(spelling string) uint8 {
		if m.stems[plain(spelling)] == 0 {
			m.stems[plain(spelling)], m.pairs = uint8(len(m.pairs)), append(m.pairs, [256]uint8{})
		}
		return m.stems[plain(spelling)]
	}
	for i, t := range terms {
		if first := stem(t.first); t.second != "" {
			second := stem(t.second)
			m.pairs[first][second] = uint8(i + 1)
		}
	}
	m.byWord = make([]struct{ term, stem uint8 }, len(vocabulary))
	for id, e := range vocabulary {
		found := &m.byWord[id]
		if found.stem = m.stems[plain(e.spelling)]; found.stem == 0 {
			continue
		}
		for i, t := range terms {
			if t.second == "" && fits(t.first, e.spelling) && (found.term == 0 || t.first == e.spelling) {
				found.term = uint8(i + 1)
			}
		}
	}
	return m
}

// count sets counts to how often each term occurs among the words, up to 255, and returns it.
func (m *matcher) count(ids []uint16, counts []uint8) []uint8 {
	clear(counts)
	var previous uint8
	for _, id := range ids {
		w := m.byWord[id]
		if w.stem != 0 {
			if w.term != 0 && counts[w.term-1] < 255 {
				counts[w.term-1]++
			}
			if pair := m.pairs[previous][w.stem]; pair != 0 && counts[pair-1] < 255 {
				counts[pair-1]++
			}
		}
		previous = w.stem
	}
	return counts
}
