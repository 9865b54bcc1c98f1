package filetext

import (
	"iter"
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
)

// token is a folded word, with the place of the text between spaces that it is part of.
type token struct {
	word       string
	start, end int
}

// tokens returns a text's words with their numbers.
func tokens(text string) iter.Seq2[int, token] {
	return func(yield func(int, token) bool) {
		count, end := 0, 0
		for field := range strings.FieldsSeq(text) {
			start := len(text) - len(strings.TrimLeftFunc(text[end:], unicode.IsSpace))
			end = start + len(field)
			for _, word := range fold.Words(field) {
				if !yield(count, token{word, start, end}) {
					return
				}
				count++
			}
		}
	}
}

// span is a run of a text's words, by the numbers of the first and the last.
type span struct{ first, last int }

// spanOf returns the span of the words that begin in words[from:to].
func spanOf(words string, from, to int) span {
	first := strings.Count(words[:from], " ") - 1
	return span{first, first + strings.Count(words[from:to], " ")}
}

// place returns where a span stands in its text, and false if it doesn't.
func (s span) place(text string) (start, end int, found bool) {
	for i, t := range tokens(text) {
		if i == s.first {
			start = t.start
		}
		if i == s.last {
			return start, t.end, true
		}
	}
	return 0, 0, false
}

// text returns the i-th text as it was read. A damaged one is empty.
func (t Texts) text(i int) (string, error) {
	text, err := t.items(kindText, t.names[i])
	if node.CodeOf(err) == node.Damaged {
		return "", nil
	}
	return string(text), err
}

// Passage is a place in a text, with the words around it.
type Passage struct{ Before, Match, After string }

// wordsAround is how many words a passage has on each side.
const wordsAround = 10

// Passage returns the first place that has a phrase. One that ends with the phrase's last word comes before any that
// only begins with it. Its Match is empty if there is none.
func (t Texts) Passage(p Phrase) (Passage, error) {
	for _, run := range []string{p.run + " ", p.run} {
		for i, words := range t.words {
			at := strings.Index(words, run)
			if at < 0 || p.Len() == 0 {
				continue
			}
			text, err := t.text(i)
			if start, end, found := spanOf(words, at+1, at+len(p.run)).place(text); found {
				return passageOf(text, start, end), nil
			} else if err != nil {
				return Passage{}, err
			}
		}
	}
	return Passage{}, nil
}

func passageOf(text string, start, end int) Passage {
	const enough = 100 * wordsAround // bytes
	around := func(s string) []string { return strings.Fields(strings.ToValidUTF8(s, "")) }
	before, after := around(text[max(0, start-enough):start]), around(text[end:min(len(text), end+enough)])
	if len(before) > wordsAround {
		before = append([]string{"…"}, before[len(before)-wordsAround:]...)
	}
	if len(after) > wordsAround {
		after = append(after[:wordsAround], "…")
	}
	return Passage{strings.Join(before, " "), strings.Join(around(text[start:end]), " "), strings.Join(after, " ")}
}

// maxLines is how many places of one file Lines gives.
const maxLines = 20

// Lines returns the lines that have a name or a number as whole words, however the text divides it or breaks it.
func (t Texts) Lines(wanted string) (lines []string, err error) {
	for i, words := range t.words {
		spans := spansOf(words, wanted)
		if len(spans) == 0 {
			continue
		}
		text, err := t.text(i)
		if err != nil {
			return nil, err
		}
		for _, s := range spans {
			line := wanted // The text is damaged.
			if start, end, found := s.place(text); found {
				rest, _, _ := strings.Cut(text[end:], "\n")
				lineStart := strings.LastIndexByte(text[:start], '\n') + 1
				line = strings.Join(strings.Fields(text[lineStart:end+len(rest)]), " ")
			}
			if !slices.Contains(lines, line) {
				lines = append(lines, line)
			}
		}
	}
	return lines, nil
}

// spansOf returns the first runs of words that spell a name or a number.
func spansOf(words, wanted string) (spans []span) {
	letters := strings.Join(fold.Words(wanted), "")
	for from := 1; letters != "" && from < len(words) && len(spans) < maxLines; {
		to, matched := from, 0
		for ; to < len(words) && matched < len(letters) && (words[to] == ' ' || words[to] == letters[matched]); to++ {
			if words[to] != ' ' {
				matched++
			}
		}
		if matched == len(letters) && words[to] == ' ' && names.Same(words[from:to], wanted) {
			spans = append(spans, spanOf(words, from, to))
		}
		from += strings.IndexByte(words[from:], ' ') + 1
	}
	return spans
}

// MayLack reports whether a name or a number may stand in what this machine lacks of the files, given the words that
// the record has from them.
func (t Texts) MayLack(wanted, synced string) bool {
	var words []string
	for _, word := range fold.Words(wanted) {
		if words = append(words, " "+word+" "); !strings.Contains(" "+synced+" ", " "+word+" ") {
			return false
		}
	}
	return len(words) > 0 && !t.covers(words)
}
