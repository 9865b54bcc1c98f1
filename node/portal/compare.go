package portal

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
)

// wordsCollection stores the office's translations of the portal's status texts into its own statuses.
const wordsCollection = "portal_words"

// statusColumn is the column with the status texts in the portal's list, as list.yaml calls it.
const statusColumn = "Trạng thái"

// maxCells bounds a list, all of which is held in memory. It is a busy commune's year: 20,000 rows of 20 columns.
const maxCells = 400_000

// Compare reads a list that the official system exported, and compares it with the office's dossiers. If the file can't
// be read, the error says why.
func Compare(ctx context.Context, d *reception.Desk, content []byte) (*Comparison, error) {
	m, err := imports.ReadMapping("list.yaml", listMapping)
	if err != nil {
		return nil, err
	}
	c, ok := d.Pack().Collection(m.Collection)
	if !ok {
		return nil, node.Errorf(node.NotFound, "Mẫu của văn phòng không có hồ sơ.", "the office's pack has no dossiers")
	}
	known, err := statusWords(d, c)
	if err != nil {
		return nil, err
	}
	out := &Comparison{}
	job := imports.Job{File: sheet.Bytes(content), Collection: c, Now: d.Now(), Mapping: m, Sparse: true, Rewrite: map[string]func(string) string{
		statusColumn:  func(text string) string { return out.read(text, known) },
		m.Key.From[0]: func(text string) string { return cmp.Or(schema.TypedOfficialCode(text), text) },
	}}
	job.MaxCells = maxCells
	rows := &reader{}
	report, err := job.Run(ctx, rows)
	if err != nil {
		return nil, err
	}
	out.Rows, out.Faults = report.Rows, report.Faults
	return out, (&comparing{d, c, out}).all(ctx, rows.rows)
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

// reader is a sink that keeps the rows and writes nothing.
type reader struct{ rows []imports.Row }

func (r *reader) Upsert(_ context.Context, rows []imports.Row) ([]imports.Outcome, error) {
	r.rows = append(r.rows, rows...)
	out := make([]imports.Outcome, len(rows))
	for i := range out {
		out[i].State = imports.Unchanged
	}
	return out, nil
}

// comparing holds the state while Compare matches the portal's list against the office's dossiers.
type comparing struct {
	desk *reception.Desk
	c    *schema.Collection
	out  *Comparison
}

func (p *comparing) all(ctx context.Context, rows []imports.Row) error {
	waiting, err := p.desk.Work(ctx, reception.Officer{}, reception.OfficialFigure, engine.MaxCounted)
	if err != nil {
		return err
	}
	mine := slices.DeleteFunc(waiting.Items, func(v *engine.View) bool { return v.Collection != p.c.ID || v.Damaged })
	var open []imports.Row // rows whose code nobody has
	for _, row := range rows {
		if err := ctx.Err(); err != nil {
			return err
		}
		found, err := p.desk.WithCode(ctx, p.c, row.Key)
		if err != nil {
			return err
		}
		if len(found) == 0 {
			open = append(open, row)
		}
		for _, v := range found {
			p.add(row, v, ByCode, "", nil)
		}
	}
	p.propose(open, mine)
	return nil
}

// add adds a matched row and dossier to the result, unless they agree. first is listed before their other differences.
func (p *comparing) add(row imports.Row, v *engine.View, by By, doubt Doubt, first []Change) {
	changes := append(first, p.differences(row.Values, v.Values)...)
	if len(changes) == 0 {
		p.out.Same++
		return
	}
	for i := range changes {
		changes[i].Take = changes[i].Take && doubt == ""
	}
	p.out.Lines = append(p.out.Lines, Line{row.Number, row.Key, by, doubt, v, changes})
}
