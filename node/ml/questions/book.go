package questions

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/spelling"
	"github.com/vungxa/vungxa/node/ml/tokenize"
)

// wording is a phrase as the book spells it.
type wording struct {
	plain   string
	spelled []string
	accents string // of all its words
}

func wordingOf(text string) wording { return newWording(tokenize.Split(text, maxWords)) }

// newWording spells words as they were typed, but an abbreviation as it is written out, without accents.
func newWording(all []tokenize.Word) wording {
	out := wording{plain: tokenize.Plain(all)}
	for _, w := range all {
		if len(fold.Text(w.Typed)) != len(w.Plain) {
			w.Typed = w.Plain
		}
		out.spelled, out.accents = append(out.spelled, w.Typed), out.accents+spelling.Accents(w.Typed)+" "
	}
	return out
}

// entry is a phrase with its meanings. The first decides how the phrase is read.
type entry struct {
	wording
	meanings []meaning
	common   bool // it is in phrases.txt, and so the likeliest of the words with its letters
}

// book holds the known phrases that occur in one question, by their letters without accents.
type book struct {
	entries  map[string][]*entry
	question string // without accents
	accented bool   // the question was typed with accents, so a single word without any is meant as it stands
}

func (b book) needs(w wording) bool { return strings.Contains(b.question, w.plain) }

// entry returns the entry of a phrase, and adds it if it is new.
func (b book) entry(w wording) *entry {
	if i := slices.IndexFunc(b.entries[w.plain], func(e *entry) bool { return e.accents == w.accents }); i >= 0 {
		return b.entries[w.plain][i]
	}
	e := &entry{wording: w}
	b.entries[w.plain] = append(b.entries[w.plain], e)
	return e
}

func (e *entry) add(m meaning) {
	if !slices.Contains(e.meanings, m) {
		e.meanings = append(e.meanings, m)
	}
}

// longest returns the length and the meanings of the longest phrase with which some words begin.
func (b book) longest(all []tokenize.Word) (n int, meanings []meaning) {
	for n := min(maxPhrase, len(all)); n > 0; n-- {
		if meanings := b.lookUp(all[:n]); meanings != nil {
			return n, meanings
		}
	}
	return 0, nil
}

// lookUp returns the meanings of every phrase that some words may be, in the order in which the book got them.
func (b book) lookUp(all []tokenize.Word) (meanings []meaning) {
	var fitting []*entry
	for _, e := range b.entries[tokenize.Plain(all)] {
		typed := newWording(all)
		if b.accented && e.accents == typed.accents {
			return e.meanings
		}
		strict := b.accented && len(all) == 1 && typed.spelled[0] == all[0].Typed
		if !strict && spelling.Fits(typed.spelled, e.spelled) {
			fitting, meanings = append(fitting, e), append(meanings, e.meanings...)
		}
	}
	if len(all) > 1 || len(fitting) < 2 || fitting[0].common ||
		!slices.Contains([]string{"page", "topic", "state", "register", bySector}, meanings[0].list) {
		return meanings
	}
	// "Muon" is both "muộn" (late) and "muốn" (want). It neither decides the reading nor passes as a filler.
	meanings = slices.DeleteFunc(meanings, func(m meaning) bool { return m.list == "filler" })
	return slices.Insert(meanings, 0, meaning{list: "with"})
}

// hasAccents reports whether at least half of some words have accents, as in ordinary Vietnamese.
func hasAccents(all []tokenize.Word) bool {
	n := 0
	for _, w := range all {
		if spelling.Accents(w.Typed) != "" {
			n++
		}
	}
	return 2*n >= len(all)
}

// definition gives a phrase one meaning.
type definition struct {
	wording
	kind, value string
}

// readDefinitions reads lines like "kind value value: phrase|phrase".
func readDefinitions(file string) (all []definition) {
	for line := range strings.Lines(file) {
		head, phrases, found := strings.Cut(strings.TrimSpace(line), ": ")
		if !found || strings.HasPrefix(line, "#") {
			continue
		}
		kind, value, _ := strings.Cut(head, " ")
		values := strings.Fields(value)
		if kind == bySector {
			values = []string{value}
		}
		for text := range strings.SplitSeq(phrases, "|") {
			w := wordingOf(text)
			for _, value := range values {
				all = append(all, definition{w, kind, value})
			}
		}
	}
	return all
}
