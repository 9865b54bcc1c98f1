package overview

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts/assignee"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Explanation breaks a figure's value down into the parts that it is computed from.
type Explanation struct {
	Frame
	Card       Card      `json:"card" doc:"The figure with its value, target and trend."`
	Note       node.Text `json:"note" doc:"What a reader should know about these figures."`
	Source     string    `json:"source" doc:"Of the set that it belongs to."`
	Confidence string    `json:"confidence" doc:"V: read in the primary text. S: from a secondary source. ?: looked for and not found."`
	Pack       uint32    `json:"pack" doc:"The version of the pack that defines it."`
	Parts      []Part    `json:"parts" nullable:"false" doc:"The figure itself, then all that it is made of."`
	Listed     Part      `json:"listed" doc:"The figure whose records are listed behind it."`
	Dimensions []string  `json:"dimensions" nullable:"false" doc:"Those that it can be split by."`
	Split      []Slice   `json:"split" nullable:"false" doc:"Its value for each value of the dimension that the parameter by names."`

	Change *Breakdown `json:"change,omitempty" doc:"Where its change arose. Absent if a period has no value, or the formula is no sum or ratio."`

	Procedures []string `json:"procedures,omitempty" doc:"Those of the sector, to which a directive can go."`
}

// Part is the explained figure, or one that it is computed from, with its value and its definition in the pack's File.
type Part struct {
	About
	Now        Amount   `json:"now" doc:"Its value in the period."`
	Direct     bool     `json:"direct" doc:"The explained figure's formula names it."`
	Counts     bool     `json:"counts" doc:"There are records behind it."`
	File       string   `json:"file" doc:"The file of the pack that defines it."`
	Definition []string `json:"definition" nullable:"false" doc:"Its definition, one clause a line."`
}

// Slice is a figure for one value of a dimension.
type Slice struct {
	Unit
	Now Amount `json:"now" doc:"Its value in the period."`
}

// Explain returns a figure with its parts, split by the query's dimension if it has one.
func (d *Desk) Explain(ctx context.Context, q figures.Query, id string) (e Explanation, err error) {
	cards, err := d.cards(ctx, q, id)
	if err != nil {
		return e, err
	}
	f, _ := d.Pack.Figure(id)
	e = Explanation{Card: cards[0], Note: f.Note, Pack: d.Pack.Version, Dimensions: Dimensions(f)}
	if e.Frame, err = d.frame(ctx, q, id); err != nil {
		return e, err
	}
	if hasSectors(f) {
		e.Dimensions = append(e.Dimensions, figures.BySector)
	}
	if d.Figures.Summed() {
		e.Dimensions = []string{}
	}
	for _, set := range d.Pack.FigureSets {
		if set.Source != "" && slices.Contains(set.All(), id) {
			e.Source, e.Confidence = set.Source, string(set.Confidence)
		}
	}
	made := f.Parts()
	parts, err := d.parts(ctx, q, f, append([]*schema.Figure{f.Listed, f}, made[:len(made)-1]...))
	if err != nil {
		return e, err
	}
	e.Listed, e.Parts = parts[0], parts[1:]
	if e.Change, err = d.locate(ctx, q, f); err != nil {
		return e, err
	}
	if q.By == figures.BySector && len(q.Keys) == 1 && !d.isServer() {
		if e.Procedures, err = d.proceduresIn(ctx, q, f, q.Keys[0]); err != nil {
			return e, err
		}
	}
	e.Split, err = d.Split(ctx, q, f)
	return e, err
}

func (d *Desk) parts(ctx context.Context, q figures.Query, of *schema.Figure, all []*schema.Figure) (parts []Part, err error) {
	var ids []string
	for _, f := range all {
		ids = append(ids, f.ID)
	}
	values, err := d.Values(ctx, q, q.Range, ids...)
	for i, v := range values {
		f := all[i]
		p := Part{About: AboutOf(f), Now: AmountOf(v), Direct: slices.Contains(of.Inputs, f), Counts: len(f.Counts()) > 0 && !d.Figures.Summed(), File: f.File}
		if f.Counted != nil {
			p.Definition = []string{"of: " + f.Counted.ID}
		}
		for _, clause := range f.Clauses() {
			p.Definition = append(p.Definition, clause[0]+": "+clause[1])
		}
		parts = append(parts, p)
	}
	return parts, err
}

// Split returns a figure for every value of the query's dimension, whatever its keys.
func (d *Desk) Split(ctx context.Context, q figures.Query, f *schema.Figure) ([]Slice, error) {
	split := []Slice{}
	if q.Keys = nil; q.By == "" {
		return split, nil
	}
	parts, err := d.Figures.Split(ctx, q, f.ID)
	for _, p := range parts {
		split = append(split, Slice{d.UnitOf(f, q.By, p.Key), AmountOf(p.Value)})
	}
	return split, err
}

// Dimensions returns the dimensions by which a figure can be split: those that any of its registers has.
func Dimensions(f *schema.Figure) []string {
	has := []string{}
	for i, name := range tally.Dimensions {
		if slices.ContainsFunc(f.Counts(), func(count *schema.Figure) bool { return count.Counted.Dimensions[i] != "" }) {
			has = append(has, name)
		}
	}
	return has
}

// UnitOf names a value of a dimension by the code lists of a figure's registers.
func (d *Desk) UnitOf(f *schema.Figure, by, key string) Unit {
	if key == "" && by == figures.BySector {
		return Unit{NoKey, node.Text{VI: "(việc khác)", EN: "(other work)"}}
	}
	if key == "" {
		return Unit{NoKey, node.Text{VI: "(chưa ghi)", EN: "(not given)"}}
	}
	if key == assignee.Leaders {
		return Unit{key, node.Text{VI: "Lãnh đạo (chờ ký duyệt)", EN: "Leaders (waiting for approval)"}}
	}
	for _, count := range f.Counts() {
		if field, ok := count.Counted.FieldFor(by); ok && field.List != "" {
			if item, ok := d.Pack.CodeLists[field.List].Item(key); ok {
				return Unit{key, item.Label}
			}
		}
	}
	return Unit{key, cmp.Or(d.procedureName(by, key), node.Text{VI: key, EN: key})}
}

// Mend returns the fields that an officer has to edit to correct a record that fails a rule.
func Mend(hit figures.Hit) (fields []string) {
	for _, name := range hit.In.Mend {
		if f, ok := hit.In.Counted.FieldFor(name); ok {
			fields = append(fields, f.Name)
			continue
		}
		if name != "flagged" { // Questions are answered on the record's own page.
			continue
		}
		for _, flag := range hit.Flags {
			for _, field := range flag.Fields {
				if !slices.Contains(fields, field) {
					fields = append(fields, field)
				}
			}
		}
	}
	return fields
}

// procedureName returns the name of a dossier's kind, or nothing, in which case its code is shown.
func (d *Desk) procedureName(by, code string) (name node.Text) {
	if by != "kind" {
		return name
	}
	if code == schema.UnlistedProcedure {
		return node.Text{VI: "(thủ tục ngoài danh mục)", EN: "(unlisted procedures)"}
	}
	if list, err := d.knownProcedures(); err == nil {
		if p, found, err := list.Get(code); found && err == nil {
			name.VI = cmp.Or(p.Short, p.Name)
			name.EN = list.English(name.VI)
			if len(d.Pack.Successors.Procedures.Chain(code)) > 1 { // Its predecessor's row has the same name.
				name = node.Text{VI: name.VI + " (" + code + ")", EN: name.EN + " (" + code + ")"}
			}
		}
	}
	return name
}
