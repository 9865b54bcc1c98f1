// Package accents restores the accents of Vietnamese text that was typed without them. It also picks, among several
// decodings of an old file, the one that reads like Vietnamese.
//
// It adds accents only to words that have none, and lists the syllables that it is unsure of. Personal names that it
// recognises are left as typed, with spellings to choose from, because context can't distinguish Hùng from Hưng. The
// model is a mixture of Kneser-Ney syllable trigrams, built by package train.
package accents

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/models"
)

// Sections of the model file. Each source also has accents/SOURCE/words, /pairs, /rests and /triples.
const (
	HeadSection    = "accents/head"    // Head, as JSON
	HeldOutSection = "accents/heldout" // lines of SET and TEXT, with a tab between
)

// Head is the small part of the model, which is read into memory.
type Head struct {
	Words    []string
	Capitals []byte // how often each word has a capital inside a sentence, see Quantize
	Names    Names
}

// Model restores accents. It is safe for concurrent use.
type Model struct {
	head      Head
	spellings map[string][]int // the words that have these bare letters
	spoken    []float64        // how much likelier each word is in speech than in writing
	tries     [len(Sources)]trie
}

// Shipped returns the program's own model.
var Shipped = sync.OnceValues(func() (*Model, error) {
	all, err := models.Task("accents")
	if err != nil {
		return nil, err
	}
	return Open(all)
})

// Open loads the model from the sections that package train has built.
func Open(all models.Sections) (*Model, error) {
	m := &Model{spellings: map[string][]int{}}
	if err := json.Unmarshal([]byte(all[HeadSection]), &m.head); err != nil {
		return nil, fmt.Errorf("read the model of accents: %w", err)
	}
	for i, word := range m.head.Words {
		bare := Strip(word)
		m.spellings[bare] = append(m.spellings[bare], i)
	}
	for i, source := range Sources {
		var err error
		if m.tries[i], err = openTrie(all, source); err != nil {
			return nil, err
		}
	}
	for word := range m.head.Words {
		const noise = 2e-5 // there is too little speech to say much about rare words
		often := func(source int) float64 { return chanceOf[m.tries[source].words[word*wordRow]] + noise }
		m.spoken = append(m.spoken, math.Pow(often(Speech)/often(Wiki), 0.6))
	}
	return m, nil
}

// Restored is a text with accents.
type Restored struct {
	Text   string  `json:"text"`
	Doubts []Doubt `json:"doubts,omitempty"`
}

// Marked returns the text with each doubt in square brackets.
func (r Restored) Marked() string {
	var out strings.Builder
	letters, done := []rune(r.Text), 0
	for _, d := range r.Doubts {
		out.WriteString(string(letters[done:d.At]) + "[" + d.Word + "]")
		done = d.At + utf8.RuneCountInString(d.Word)
	}
	return out.String() + string(letters[done:])
}

// Doubt is a syllable whose accents are uncertain, and that a person should check.
type Doubt struct {
	At      int      `json:"at" doc:"Where it begins in the text, in Unicode code points."`
	Word    string   `json:"word" doc:"As it stands there."`
	Name    bool     `json:"name,omitempty" doc:"Part of a name, and left as it was typed."`
	Choices []string `json:"choices" nullable:"false" doc:"Its other spellings, the likeliest first."`
}

// sure is the probability below which a syllable is marked as a doubt.
const sure = 0.9

// Restore suggests the accents of a text. The score is the share of syllables expected to be right.
func (m *Model) Restore(text string) ml.Suggestion[Restored] { return m.restore(text, m.named) }

// AskName is Restore for a person's name: it leaves the text unchanged, and lists each syllable's possible spellings.
func (m *Model) AskName(text string) ml.Suggestion[Restored] {
	s := m.restore(text, func(sentence []Token, _ [][]reading) []bool { return slices.Repeat([]bool{true}, len(sentence)) })
	s.Score, s.Why = 0, node.Text{VI: "ô này là họ tên", EN: "this field holds a name"}
	return s
}

func (m *Model) restore(text string, names func([]Token, [][]reading) []bool) ml.Suggestion[Restored] {
	out := []rune(text) // accents change no letter's position
	var doubts []Doubt
	var bytes, runes int
	var guessed, wrong float64
	for sentence := range Sentences(text) {
		readings := m.read(sentence)
		named := names(sentence, readings)
		for i, t := range sentence {
			bytes, runes = t.At, runes+utf8.RuneCountInString(text[bytes:t.At])
			best := readings[i][0]
			if !t.bare() || best.word == Unknown {
				continue
			}
			word := t.Text
			if !named[i] {
				word = t.spelled(m.head.Words[best.word])
				guessed, wrong = guessed+1, wrong+1-best.chance
				copy(out[runes:], []rune(word))
			}
			if named[i] || best.chance < sure {
				doubts = append(doubts, Doubt{runes, word, named[i], m.choices(t, word, readings[i], named[i])})
			}
		}
	}
	return ml.Suggestion[Restored]{
		Value: Restored{string(out), slices.DeleteFunc(doubts, func(d Doubt) bool { return len(d.Choices) == 0 })},
		Score: ml.Round(1 - wrong/max(guessed, 1)),
		Why:   node.Text{VI: "theo các chữ đứng trước và sau", EN: "by the words before and after"},
	}
}

// read returns what each token may be, the likeliest first.
func (m *Model) read(sentence []Token) [][]reading {
	accented := 0
	for _, t := range sentence {
		if t.accented() {
			accented++
		}
	}
	all := make([][]reading, len(sentence))
	for i, t := range sentence {
		key := Key(t.Text)
		if !t.bare() || m.spellings[key] == nil {
			all[i] = m.asTyped(t)
			continue
		}
		for _, word := range m.spellings[key] {
			r := reading{word: word, fit: 1}
			if i > 0 && t.Title() {
				r.fit = chanceOf[m.head.Capitals[word]]
			}
			if 3*accented > len(sentence) && m.head.Words[word] != key {
				r.fit *= 1e-4 // someone who types accents mostly means a bare word as it stands
			}
			all[i] = append(all[i], r)
		}
	}
	if sentence[len(sentence)-1].bare() { // people leave out the last full stop
		all = append(all, m.asTyped(Token{Text: "."}))
	}
	m.weigh(all)
	return all[:len(sentence)]
}

func (m *Model) asTyped(t Token) []reading {
	key := Key(norm.NFC.String(t.Text))
	for _, word := range m.spellings[Strip(key)] {
		if m.head.Words[word] == key {
			return []reading{{word: word, fit: 1}}
		}
	}
	return []reading{{word: Unknown, fit: 1}}
}

// named reports for each token whether it is part of a name.
func (m *Model) named(sentence []Token, readings [][]reading) []bool {
	read, named := make([]string, len(sentence)), make([]bool, len(sentence))
	for i, t := range sentence {
		read[i] = m.head.Words[readings[i][0].word]
		if readings[i][0].word == Unknown {
			read[i] = Key(t.Text)
		}
	}
	for _, name := range m.head.Names.In(sentence, read) {
		for i := name.From; i < name.To; i++ {
			named[i] = true
		}
	}
	return named
}

// choices returns the spellings of a token other than the one that is shown.
func (m *Model) choices(t Token, shown string, readings []reading, name bool) (choices []string) {
	var words []string
	if name {
		words = slices.Clone(m.head.Names.Parts[strings.ToLower(t.Text)])
	}
	for _, r := range readings {
		words = append(words, m.head.Words[r.word])
	}
	for _, word := range words {
		if word = t.spelled(word); word != shown && !slices.Contains(choices, word) {
			choices = append(choices, word)
		}
	}
	return choices
}
