package reception

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/text/spelling"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/procedure"
	"github.com/vungxa/vungxa/node/packs/procedures"
)

// Asked is a procedure that a search has found or guessed.
type Asked struct {
	procedures.Found
	Guess *ml.Suggestion[string] // nil if the words match its name or an everyday name

	// Unsure reports that it must not be preselected: it is a guess with a low score, the words are only scattered
	// over its name, or another procedure differs from it only in a legal condition.
	Unsure bool
}

const (
	maxGuesses = 3
	minBest    = 0.15 // below this score, the words are about something else
	minGuess   = 0.03

	minBesideRecords = procedure.Sure // words that find records are probably meant to
)

// Procedures searches the procedures by words, and guesses more from a citizen's own description.
func (d *Desk) Procedures(words string, limit int) ([]Asked, error) {
	list, own, err := d.inForce(d.day(d.Now().UnixMilli()))
	if err != nil {
		return nil, err
	}
	guessed, err := d.guess(words, list, own)
	var found, all []Asked
	for _, f := range list.Find(words, own, limit) {
		found = append(found, Asked{Found: f, Unsure: byAccident(words, f, guessed, list)})
	}
	order := slices.Concat(found, guessed)
	if len(found) > 0 && found[0].Unsure {
		order = slices.Concat(guessed, found)
	}
	for _, a := range withVariants(words, order, list, own) {
		if len(all) < limit && !slices.ContainsFunc(all, func(b Asked) bool { return a.Code == b.Code }) {
			all = append(all, a)
		}
	}
	return all, err
}

// Named returns the procedure that some words name, without guessing; "" if there is none.
// One syllable names none: too many have it.
func (d *Desk) Named(words string) (code, name string) {
	if len(strings.Fields(words)) < 2 {
		return "", ""
	}
	found, err := d.Procedures(words, 1)
	if err != nil || len(found) == 0 || found[0].Guess != nil || found[0].Unsure {
		return "", ""
	}
	list, _ := procedures.Known(d.Pack()) // Procedures has just read it
	f := found[0].Found
	action, _ := splitName(f.Name)
	names := append([]string{f.Name, action, f.Short}, list.Said(f.Code)...)
	if !slices.ContainsFunc(names, func(name string) bool { return isMostOf(words, name) }) {
		return "", ""
	}
	return f.Code, cmp.Or(f.Short, f.Name)
}

// isMostOf reports whether a text is more than half of a name, or its second half as in "(đăng ký) khai sinh".
func isMostOf(text, name string) bool {
	typed, whole := procedure.Words(text), procedure.Words(name)
	same := func(a, b procedure.Word) bool {
		return a.Plain == b.Plain && (foldedWords(a.Typed) != a.Plain || spelling.Fits([]string{a.Typed}, []string{b.Typed}))
	}
	for end := len(typed); end <= len(whole); end++ {
		enough := 2*len(typed) > len(whole) || 2*len(typed) == len(whole) && end == len(whole)
		if enough && slices.EqualFunc(typed, whole[end-len(typed):end], same) {
			return true
		}
	}
	return false
}

// byAccident reports whether a search found a procedure only by coincidence: the words are scattered over its name, and
// it is a rare procedure or not the one that the model is sure of.
func byAccident(words string, f procedures.Found, guessed []Asked, list *procedures.List) bool {
	said := list.Said(f.Code)
	doubted := said == nil || len(guessed) > 0 && guessed[0].Code != f.Code && guessed[0].Guess.Score >= minBesideRecords
	names := strings.Join(append([]string{f.Code, f.Name, f.Field, f.Short, list.English(f.Name)}, said...), " ")
	return doubted && !f.Own && !f.Province && f.Replaces == "" && !strings.Contains(foldedWords(names), foldedWords(words))
}

// guess returns the procedures that the model suggests for some words, except those that the office no longer receives.
func (d *Desk) guess(words string, list *procedures.List, own []procedures.Own) (guessed []Asked, err error) {
	if on, err := ml.Procedure.On(d.Engine); !on || err != nil {
		return nil, err
	}
	model, err := procedure.Shipped()
	if err != nil {
		return nil, err
	}
	best := model.Suggest(words, maxGuesses)
	for _, s := range best {
		if best[0].Score < minBest || s.Score < minGuess {
			break
		}
		s.Value = list.Current(s.Value) // The model knows the codes that ship.
		if f, offered := findByCode(list, own, s.Value); offered {
			guessed = append(guessed, Asked{Found: f, Guess: &s, Unsure: s.Score < procedure.Sure})
		}
	}
	return guessed, nil
}
