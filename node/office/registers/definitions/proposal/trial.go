package proposal

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Trial is what an office would get by importing the list.
type Trial struct {
	Rows     int                    `json:"rows" doc:"Those that are taken, and counted."`
	Refusals jsontype.List[Refusal] `json:"refusals"`
	Counts   jsontype.List[Result]  `json:"counts"`

	Layout *listrows.FileLayout `json:"layout,omitempty" doc:"Present if the request has sheets, even none."`
}

// Refusal is the rows that are left out because of one column. It has the reason for the first of them.
type Refusal struct {
	Field  int       `json:"field,omitempty" doc:"The id of the field; absent if it is about whole rows."`
	Rows   int       `json:"rows"`
	First  int       `json:"first" doc:"The first row's number in the file."`
	Reason node.Text `json:"reason"`
	Named  []int     `json:"named,omitempty" nullable:"false" doc:"The numbers of the first 50 rows."`
}

const maxNamed = 50

// Result is a count's value on the list.
type Result struct {
	Count int                  `json:"count"`
	Value *float64             `json:"value" doc:"null for a share of nothing."`
	Parts jsontype.List[Slice] `json:"parts" doc:"For each value of the field that it is split by."`
}

// Slice is a count for one value of a field.
type Slice struct {
	Label string   `json:"label"`
	Value *float64 `json:"value"`
}

// records are the values of each row that was taken.
type records = []map[string]any

// memory is an import's sink that keeps the rows.
type memory struct{ rows records }

func (m *memory) Upsert(_ context.Context, rows []imports.Row) ([]imports.Outcome, error) {
	for _, row := range rows {
		values := map[string]any{}
		maps.Copy(values, row.Defaults)
		for name, value := range row.Values {
			if value != nil {
				values[name] = value
			}
		}
		m.rows = append(m.rows, values)
	}
	return make([]imports.Outcome, len(rows)), nil
}

// Try imports a list into a completed definition, whose register the pack has.
func Try(ctx context.Context, d definitions.Definition, pack *schema.Pack, list imports.Job) (Trial, error) {
	list.Collection, _ = pack.Collection(d.ID)
	list.CodeLists, list.Now, list.MaxCells = pack.CodeLists, list.Now.In(pack.Zone()), 2*maxRows*definitions.MaxFields
	preview, err := list.Look()
	if err != nil {
		return Trial{}, err
	}
	var trial Trial
	list.Found = func(e imports.RowError) error {
		if e.Level == imports.LeftOut {
			trial.refuse(fieldOf(d, preview, e.Column), e)
		}
		return nil
	}
	var taken memory
	report, err := list.Run(ctx, &taken)
	if err != nil {
		return Trial{}, err
	}
	trial.Rows, trial.Layout = len(taken.rows), report.Layout
	for _, count := range d.Counts {
		trial.Counts = append(trial.Counts, resultOf(pack, d, count, taken.rows, list.Now))
	}
	return trial, nil
}

// fieldOf returns the ID of the field that a finding names by its columns or its label, or 0.
func fieldOf(d definitions.Definition, preview *imports.Preview, named string) int {
	for _, f := range d.Fields {
		fills := func(c imports.Proposal) bool {
			return c.Field == f.Name &&
				(strings.HasPrefix(named+"+", c.Heading+"+") || named == c.Heading+" ("+c.Letter+")")
		}
		if f.Label == named || slices.ContainsFunc(preview.Columns, fills) {
			return f.ID
		}
	}
	return 0
}

func (t *Trial) refuse(field int, e imports.RowError) {
	if i := slices.IndexFunc(t.Refusals, func(r Refusal) bool { return r.Field == field }); i >= 0 {
		if t.Refusals[i].Rows++; t.Refusals[i].Rows <= maxNamed {
			t.Refusals[i].Named = append(t.Refusals[i].Named, e.Row)
		}
		return
	}
	t.Refusals = append(t.Refusals, Refusal{Field: field, Rows: 1, First: e.Row, Reason: e.Reason, Named: []int{e.Row}})
}

func resultOf(pack *schema.Pack, d definitions.Definition, c definitions.Count, rows records, now time.Time) Result {
	result, clock := Result{Count: c.ID}, tally.Clock{NowMS: now.UnixMilli(), OffsetMinutes: pack.OffsetMinutes}
	valueOf := func(f *schema.Figure) *float64 {
		if v := compute(f, rows, clock); v.State == formula.Known {
			return &v.N
		}
		return nil
	}
	id := d.ID + "." + d.FigureID(c)
	for _, set := range pack.FigureSets {
		for _, shown := range set.All() {
			if f, _ := pack.Figure(shown); shown == id {
				result.Value = valueOf(f)
			} else if strings.HasPrefix(shown, id+"_") {
				result.Parts = append(result.Parts, Slice{strings.TrimPrefix(f.Name.VI, c.Label+": "), valueOf(f)})
			}
		}
	}
	return result
}

// compute works a figure out as the overview would, if the rows were today's records.
func compute(f *schema.Figure, rows records, clock tally.Clock) formula.Value {
	if f.Counted == nil {
		var inputs []formula.Value
		for _, input := range f.Inputs {
			inputs = append(inputs, compute(input, rows, clock))
		}
		return f.Formula(inputs)
	}
	var sum int64
	for _, values := range rows {
		sum += f.Measure.Amount(f.Counted.Row("", schema.Standing{Values: values}), clock.Today().Month(), clock)
	}
	return formula.Exactly(f.Measure.Number(sum))
}
