package imports

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	wordsCollection = "import_words"
	maxWordRunes    = 100    // of a word that is remembered
	maxAsked        = 40     // unknown words of one column
	maxAskedRows    = 20_000 // in which a preview looks for them
)

// AnyField is the key in [Choices].Words that applies to every field whose code list has the meaning.
const AnyField = "*"

// Word is a user's translation of a word in an imported column into a value of the field's code list.
type Word struct {
	Collection string `json:"collection"`
	Field      string `json:"field"`
	Text       string `json:"text"`
	Meaning    string `json:"meaning"` // a label or code of the field's list; empty for no value
}

func (w Word) isAbout(other Word) bool {
	return w.Collection == other.Collection && w.Field == other.Field && strings.EqualFold(w.Text, other.Text)
}

// Memory stores an office's [Word] translations as settings records, so that they sync to all of its machines.
type Memory struct {
	Engine interface {
		EachRecord(collection string, f func(id crdt.RecordID, madeMS int64, values map[string]any) error) error
		Save(context.Context, engine.Save) ([]crdt.RecordID, error)
	}
	Pack *schema.Pack
}

// Words returns all words that are remembered.
func (m Memory) Words() ([]Word, error) {
	words, _, err := m.read()
	return words, err
}

func (m Memory) read() (words []Word, ids []crdt.RecordID, err error) {
	if _, ok := m.Pack.Collection(wordsCollection); !ok {
		return nil, nil, nil
	}
	err = m.Engine.EachRecord(wordsCollection, func(id crdt.RecordID, _ int64, values map[string]any) error {
		text := func(name string) string { return fields.Text(name).Get(values) }
		words, ids = append(words, Word{text("So"), text("Truong"), text("Chu"), text("Nghia")}), append(ids, id)
		return nil
	})
	return words, ids, err
}

// Remember stores words, replacing their earlier meanings.
func (m Memory) Remember(ctx context.Context, officer string, words []Word) error {
	if _, ok := m.Pack.Collection(wordsCollection); !ok || len(words) == 0 {
		return nil
	}
	known, ids, err := m.read()
	if err != nil {
		return err
	}
	var changes []engine.Change
	for _, w := range words {
		values := map[string]any{"So": w.Collection, "Truong": w.Field, "Chu": w.Text, "Nghia": nil}
		if w.Meaning != "" {
			values["Nghia"] = w.Meaning
		}
		if !slices.ContainsFunc(known, w.isAbout) {
			changes = append(changes, engine.Change{Collection: wordsCollection, Values: values})
		}
		for i, old := range known { // two machines may each have stored the word
			if w.isAbout(old) && w.Meaning != old.Meaning {
				changes = append(changes, engine.Change{Collection: wordsCollection, Record: &ids[i], Values: values})
			}
		}
	}
	for batch := range slices.Chunk(changes, crdt.MaxRecords) {
		save := engine.Save{Officer: officer, Class: crdt.ClassBulk, Changes: batch}
		if _, err := m.Engine.Save(ctx, save); err != nil {
			return err
		}
	}
	return nil
}

// asksAbout reports whether the user is asked to translate a field's unknown words: in a closed list or a deadline.
func (v *converter) asksAbout(f *schema.Field) bool {
	return f.Type == schema.Code && !v.takesAnyWord(f) || v.isDeadline(f)
}

// teach gives a cell reader the meanings that a user has chosen for its words, now or in an earlier import.
func (v *converter) teach(c *cell) {
	var said []Word
	add := func(text, meaning string) (Word, bool) {
		w := Word{v.Collection.ID, c.field.Name, clean(text), meaning}
		if slices.ContainsFunc(said, w.isAbout) {
			return w, false
		}
		code, listed := c.list.find(meaning)
		c.codes.add(text, code)
		if label := v.labelOf(c.field, code); listed && c.translate(label) == code {
			w.Meaning = label // an administrator reads this
		}
		said = append(said, w)
		return w, (listed || meaning == "") && w.Text != "" && utf8.RuneCountInString(w.Text) <= maxWordRunes
	}
	for _, field := range []string{c.field.Name, AnyField} {
		for _, text := range sortedKeys(v.Choices.Words[field]) {
			meaning := v.Choices.Words[field][text]
			if field == AnyField && !v.couldMean(c, meaning) || meaning == text {
				continue
			}
			if w, keep := add(text, meaning); keep {
				v.learned = append(v.learned, w)
			}
		}
	}
	for _, w := range v.Remembered {
		if w.Collection == v.Collection.ID && w.Field == c.field.Name && v.couldMean(c, w.Meaning) {
			add(w.Text, w.Meaning)
			c.remembered.add(w.Text, w.Meaning)
		}
	}
}

func (v *converter) couldMean(c *cell, meaning string) bool {
	_, listed := c.list.find(meaning)
	return listed || meaning == "" && v.asksAbout(c.field)
}

// checkWords refuses a meaning that no column's list has.
func (v *converter) checkWords() error {
	for _, meaning := range v.Choices.Words[AnyField] {
		if !slices.ContainsFunc(v.cells, func(c *cell) bool { return v.couldMean(c, meaning) }) {
			return refuse("không cột nào của tệp có giá trị %q; hãy viết đúng như trên trang",
				"no column of the file can have the value %q; write it as the page does", meaning)
		}
	}
	return nil
}

var errEnoughRows = errors.New("no more rows are wanted")

// findUnknownWords gives each proposal the words in its column that the program doesn't know by itself.
func (v *converter) findUnknownWords() error {
	asked := slices.DeleteFunc(slices.Clone(v.cells), func(c *cell) bool { return !v.asksAbout(c.field) })
	if len(asked) == 0 {
		return nil
	}
	_, err := v.each(context.Background(), func(row listrows.Row, _ string) error {
		if row.Number > maxAskedRows {
			return errEnoughRows
		}
		for _, c := range asked {
			from := v.gather(c, row.Row)
			if c.rewrite != nil {
				from.Text = c.rewrite(from.Text)
			}
			if !row.Kind.IsFrame() && v.isUnknown(c, from, row.Row) {
				v.proposed[c.from[0]].ask(c, clean(from.Text))
			}
		}
		return nil
	})
	if errors.Is(err, errEnoughRows) {
		return nil
	}
	return err
}

func (v *converter) isUnknown(c *cell, from sheet.Cell, row sheet.Row) bool {
	if from.Text == "" || from.Kind == sheet.Failed || from.Struck == sheet.WhollyStruck || v.isDitto(nil, from.Text) {
		return false
	}
	if c.dates != nil { // a date that is mistyped has to be corrected in the file
		if hasDigit(from.Text) {
			return false
		}
		_, why := v.deadline(c, from, row)
		return why == nil && strings.ContainsFunc(from.Text, unicode.IsLetter)
	}
	if _, listed := c.list.find(from.Text); listed {
		return false
	}
	_, usual := c.usualMeaning(cmp.Or(from.Shown, from.Text))
	return !usual
}

func (p *Proposal) ask(c *cell, word string) {
	same := func(other string) bool { return strings.EqualFold(other, word) }
	if slices.ContainsFunc(p.Unknown, same) || slices.ContainsFunc(p.Known, func(w Word) bool { return same(w.Text) }) {
		return
	}
	if meaning, known := c.remembered.find(word); known {
		code, _ := c.list.find(meaning)
		p.Known = appendUpTo(maxAsked, p.Known, Word{Field: c.field.Name, Text: word, Meaning: code})
	} else {
		p.Unknown = appendUpTo(maxAsked, p.Unknown, word)
	}
}
