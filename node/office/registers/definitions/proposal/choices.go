package proposal

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/crdt/normal"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
)

// choice is one value of a column, with all the ways in which the list writes it.
type choice struct {
	spellings []string // the best first
	rows      int
}

func (c choice) label() string { return sentenceCase(c.spellings[0]) }

// scale orders the usual grades, folded. Other choices keep the order in which the list first has them.
var scale = []string{
	"rat cao", "cao", "rat tot", "tot", "kha", "rat nang", "nang", "trung binh", "vua", "nhe", "thap", "yeu", "kem",
	"rat thap",
}

// choicesIn folds the spellings of a column's values. Capitals, spacing and punctuation never matter. A text without
// accents, or an abbreviation, joins the one value that it can stand for. Different accents are different words.
func choicesIn(cells []sheet.Cell) []choice {
	var choices []choice
	places, uses := map[string]int{}, map[string]int{}
	for _, cell := range cells {
		text := strings.Join(strings.Fields(cmp.Or(cell.Shown, cell.Text)), " ")
		key := normal.Text(strings.Join(strings.FieldsFunc(strings.ToLower(text), isPunctuation), " "))
		at, known := places[key]
		if !known {
			at, places[key], choices = len(choices), len(choices), append(choices, choice{})
		}
		if uses[text]++; uses[text] == 1 {
			choices[at].spellings = append(choices[at].spellings, text)
		}
		choices[at].rows++
	}
	if len(choices) > 4*maxChoices {
		return choices
	}
	for _, c := range choices {
		slices.SortStableFunc(c.spellings, func(a, b string) int { return cmp.Or(shouts(a)-shouts(b), uses[b]-uses[a]) })
	}
	// "TB" has only one meaning once "T.bình" has joined "Trung bình", so abbreviations take two rounds.
	choices = absorb(absorb(absorb(choices, lacksAccentsOf), abbreviates), abbreviates)
	grade := func(c choice) int { return slices.Index(scale, names.Folded(c.label())) }
	if !slices.ContainsFunc(choices, func(c choice) bool { return grade(c) < 0 }) {
		slices.SortStableFunc(choices, func(a, b choice) int { return grade(a) - grade(b) })
	}
	return choices
}

// isPunctuation keeps the signs that change a meaning, as in "< 5" and "A+".
func isPunctuation(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(".,;:_!", r) }

func shouts(text string) int {
	if text == strings.ToUpper(text) {
		return 1
	}
	return 0
}

// absorb adds each choice to the other one that it stands for, if there is only one.
func absorb(choices []choice, standsFor func(short, full string) bool) []choice {
	for i := len(choices) - 1; i >= 0; i-- {
		var into []*choice
		for j := range choices {
			if j != i && standsFor(choices[i].spellings[0], choices[j].spellings[0]) {
				into = append(into, &choices[j])
			}
		}
		if len(into) == 1 {
			into[0].spellings = append(into[0].spellings, choices[i].spellings...)
			into[0].rows += choices[i].rows
			choices = slices.Delete(choices, i, i+1)
		}
	}
	return choices
}

// lacksAccentsOf reports whether a text is another one with the accents of some words left out.
func lacksAccentsOf(bare, full string) bool {
	words := func(text string) []string { return strings.FieldsFunc(strings.ToLower(text), isPunctuation) }
	return slices.EqualFunc(words(bare), words(full), func(a, b string) bool { return a == b || a == fold.Text(b) })
}

// abbreviates reports whether a text is another's initials, as in "TB", or has some of its words cut, as in "T.bình".
func abbreviates(short, full string) bool {
	parts, words := fold.Words(short), fold.Words(full)
	if len(words) < 2 || strings.ContainsFunc(short+full, unicode.IsDigit) {
		return false
	}
	if len(parts) == 1 && short == strings.ToUpper(short) || len(parts) == 1 && !strings.ContainsAny(parts[0], "aeiouy") {
		parts = strings.Split(parts[0], "")
	} else if !strings.Contains(short, ".") {
		return false
	}
	isStart := func(part, word string) bool { return strings.HasPrefix(word, part) }
	return slices.EqualFunc(parts, words, isStart) && !slices.Equal(parts, words)
}
