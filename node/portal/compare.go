package portal

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/schema"
)

// wordsCollection stores the office's translations of the portal's status texts into its own statuses.
const wordsCollection = "portal_words"

// Compare reads a list that the official system exported, and compares it with the office's dossiers. If the file can't
// be read, the error says why.
func Compare(ctx context.Context, d *reception.Desk, content []byte) (*Comparison, error) {
	p, err := read(ctx, d, content)
	if err != nil {
		return nil, err
	}
	waiting, err := d.Work(ctx, reception.Officer{}, reception.OfficialFigure, engine.MaxCounted)
	if err != nil {
		return nil, err
	}
	open, err := p.matchCodes(ctx)
	if err != nil {
		return nil, err
	}
	mine := slices.DeleteFunc(waiting.Items, func(v *engine.View) bool { return v.Collection != p.c.ID || v.Damaged })
	for _, row := range p.propose(open, mine) {
		p.out.Missing = append(p.out.Missing, p.missing(row))
	}
	return p.out, nil
}

// read records a status text from the list, and returns the status that it maps to.
func (o *Comparison) read(text string, known map[string]string) string {
	if text == "" {
		return ""
	}
	i := slices.IndexFunc(o.Words, func(w Word) bool { return schema.Fold(w.Text) == schema.Fold(text) })
	if i < 0 {
		i, o.Words = len(o.Words), append(o.Words, Word{Text: text, Status: known[schema.Fold(text)]})
	}
	o.Words[i].Rows++
	return o.Words[i].Status
}

// statusWords returns the known status texts with their statuses. The office's own override the pack's.
func statusWords(d *reception.Desk, c *schema.Collection) (map[string]string, error) {
	words := map[string]string{}
	if f, ok := c.Field(c.StatusField); ok {
		for _, item := range d.Pack().CodeLists[f.List].Items {
			words[schema.Fold(item.Label.VI)] = item.Code
		}
	}
	add := func(values map[string]any) {
		words[schema.Fold(fields.Text("Chu").Get(values))] = fields.Text("TrangThai").Get(values)
	}
	if own, ok := d.Pack().Collection(wordsCollection); ok {
		for _, row := range own.Defaults {
			add(row)
		}
	}
	return words, d.Engine.EachRecord(wordsCollection, func(_ crdt.RecordID, _ int64, values map[string]any) error {
		add(values)
		return nil
	})
}

// comparing holds the state while Compare matches the portal's list against the office's dossiers.
type comparing struct {
	desk *reception.Desk
	c    *schema.Collection
	out  *Comparison

	rows   []imports.Row
	units  map[int]string // each row's receiving unit, by its number
	report *imports.Report
}

// matchCodes compares each row with the dossiers that have its code, and returns the rows that have none.
func (p *comparing) matchCodes(ctx context.Context) (open []imports.Row, _ error) {
	for _, row := range p.rows {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		found, err := p.desk.WithCode(ctx, p.c, row.Key)
		if err != nil {
			return nil, err
		}
		if len(found) == 0 {
			open = append(open, row)
		}
		for _, v := range found {
			p.add(row, v, ByCode, "", nil)
		}
	}
	return open, nil
}

func (p *comparing) missing(row imports.Row) Missing {
	return Missing{row.Number, row.Key, fields.Text(p.c.Person.Name).Get(row.Values), p.asked(row.Values)}
}

// add adds a matched row and dossier to the result, unless they agree. first is listed before their other differences.
func (p *comparing) add(row imports.Row, v *engine.View, by By, doubt Doubt, first []Change) {
	changes := append(first, p.differences(row.Values, v.Values)...)
	changes = slices.DeleteFunc(changes, func(c Change) bool { return slices.Contains(v.Erased, c.Field) })
	if len(changes) == 0 {
		p.out.Same++
		return
	}
	var safe []string
	for i := range changes {
		if changes[i].Take {
			safe = append(safe, changes[i].Field)
		}
		changes[i].Take = changes[i].Take && doubt == ""
	}
	p.out.Lines = append(p.out.Lines, Line{row.Number, row.Key, by, doubt, v, changes, safe})
}
