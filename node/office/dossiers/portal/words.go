package portal

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// wordsCollection has the statuses that an administrator has explained for the portal alone.
const wordsCollection = "portal_words"

type storedWord struct {
	id   crdt.RecordID
	text string
}

// wordStore reads through the desk and saves through the store, which is nil in a mere comparison.
type wordStore struct {
	reception.Engine
	store Store
}

func (s wordStore) Save(ctx context.Context, save engine.Save) ([]crdt.RecordID, error) {
	return s.store.Save(ctx, save)
}

func (im Importer) memory() imports.Memory {
	return imports.Memory{Engine: wordStore{im.Desk.Engine, im.Store}, Pack: im.Desk.Pack()}
}

// recallWords gives the reader the words of all imports, preceded by those of wordsCollection.
func (p *comparing) recallWords() (err error) {
	if p.job.Remembered, err = (Importer{Desk: p.desk}).memory().Words(); err != nil {
		return err
	}
	return p.desk.Engine.EachRecord(wordsCollection, func(id crdt.RecordID, _ int64, values map[string]any) error {
		w := imports.Word{
			Collection: p.c.ID, Field: p.c.StatusField,
			Text: fields.Text("Chu").Get(values), Meaning: fields.Text("TrangThai").Get(values),
		}
		p.stored, p.job.Remembered = append(p.stored, storedWord{id, w.Text}), slices.Insert(p.job.Remembered, 0, w)
		return nil
	})
}

// asStored spells a status as wordsCollection does, where it may have been typed without accents.
func (p *comparing) asStored(text string) string {
	for _, w := range slices.Backward(p.stored) {
		if fold.Text(w.text) == fold.Text(text) {
			return w.text
		}
	}
	return text
}

// rememberWords keeps her answers about statuses, and corrects the words of wordsCollection that they overrule.
func (p *Plan) rememberWords(ctx context.Context) error {
	for _, w := range p.list.stored {
		i := slices.IndexFunc(p.Words, func(read Word) bool { return p.list.asStored(read.Text) == w.text })
		if i < 0 || p.Words[i].Status == "" || p.by.Choices.Words[p.list.c.StatusField][w.text] == "" {
			continue
		}
		save := engine.Save{Officer: p.by.Officer, Class: crdt.ClassRecords, Changes: []engine.Change{
			{Collection: wordsCollection, Record: &w.id, Values: map[string]any{"TrangThai": p.Words[i].Status}},
		}}
		if _, err := p.by.Store.Save(ctx, save); err != nil {
			return err
		}
	}
	return p.by.memory().Remember(ctx, p.by.Officer, p.list.report.Learned)
}

// rememberNames keeps her answers about procedures and officers.
func (p *Plan) rememberNames(ctx context.Context) error {
	var words []imports.Word
	for _, w := range append(p.answeredNames(), p.answeredOfficers()...) {
		isSame := func(o imports.Word) bool { return o.Field == w.Field && strings.EqualFold(o.Text, w.Text) }
		if !slices.ContainsFunc(words, isSame) {
			words = append(words, w)
		}
	}
	return p.by.memory().Remember(ctx, p.by.Officer, words)
}

// lacksStatus reports whether a row has a word for its status that nobody has explained.
func (p *comparing) lacksStatus(row imports.Row) bool {
	return p.words[row.Number] != "" && row.Values[p.c.StatusField] == nil
}

// wasMisread reports whether a dossier has the status that its row's word meant until the officer changed her answer.
func (p *Plan) wasMisread(line Line) bool {
	status, word := p.list.c.StatusField, fold.Text(p.list.words[line.Row])
	i := columnOf(p.Preview.Columns, status)
	return i >= 0 && slices.ContainsFunc(p.Preview.Columns[i].Known, func(w imports.Word) bool {
		return fold.Text(w.Text) == word && w.Meaning == line.Record.Values[status]
	})
}
