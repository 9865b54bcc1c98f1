package filetext

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Phrase is what somebody searches for. As everywhere, accents and case don't count, and the last word may go on.
type Phrase struct {
	words []string // each after a space, and all but the last before one
	run   string
}

// NewPhrase returns the phrase of a search's text.
func NewPhrase(text string) Phrase {
	words := fold.Words(text)
	p := Phrase{run: " " + strings.Join(words, " ")}
	for i, word := range words {
		if i < len(words)-1 {
			word += " "
		}
		p.words = append(p.words, " "+word)
	}
	return p
}

// Len returns the number of its words.
func (p Phrase) Len() int { return len(p.words) }

// Verdict says how a record has a phrase.
type Verdict int

// The verdicts on a record that the index has found by the phrase's words.
const (
	Apart    Verdict = iota // its files have the words, but not side by side
	InFields                // its other fields have all the words, in any order
	InText                  // one of its files has the phrase
	Begun                   // one has it only with a longer last word
	Unknown                 // this machine lacks a text that may have it
)

// Judge returns the verdict on a record that the index has found. It needs the values of the searched fields and the
// list of read files, but not the files' words.
func (p Phrase) Judge(items Items, c *schema.Collection, id crdt.RecordID, values map[string]any) (Verdict, error) {
	missing := p.missingInFields(c, values)
	if len(missing) == 0 {
		return InFields, nil
	}
	texts, err := Of(items, c, id, values)
	switch {
	case err != nil:
		return Unknown, err
	case texts.has(p.run + " "):
		return InText, nil
	case !texts.covers(missing):
		return Unknown, nil
	case texts.has(p.run):
		return Begun, nil
	}
	return Apart, nil
}

// Of is like [Open], for the values of a record. It finds nothing in a collection whose files aren't read.
func Of(items Items, c *schema.Collection, id crdt.RecordID, values map[string]any) (Texts, error) {
	var files []string
	if _, read := Fields(c); read != nil {
		files, _ = values[read.Name].([]string)
	}
	return Open(items, id, files)
}

// missingInFields returns the words that a record has only from its files.
func (p Phrase) missingInFields(c *schema.Collection, values map[string]any) []string {
	own := map[string]any{}
	for _, f := range c.Fields {
		if f.Search && f.KeptBy != schema.KeeperReading {
			own[f.Name] = values[f.Name]
		}
	}
	tokens := " " + strings.Join(c.Tokens(own), " ") + " "
	return slices.DeleteFunc(slices.Clone(p.words), func(word string) bool { return strings.Contains(tokens, word) })
}
