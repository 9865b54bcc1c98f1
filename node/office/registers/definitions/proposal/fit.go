package proposal

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/records/schema"
)

// fit loosens a proposal until it refuses no row of its own list. It asks a real import, so no rule is written twice.
// A refusal that no field avoids, such as that of Excel's error values, leaves the field as it was.
//
// A field of numbers or days keeps its type while it takes most of its column. The trial then names the other rows.
func (cfg Config) fit(
	ctx context.Context, d definitions.Definition, list imports.Job, columns []column,
) (definitions.Definition, error) {
	for _, loosen := range []func(*definitions.Field){makeOptional, makeText, makeMultiline} {
		before, err := cfg.refusedRows(ctx, d, list)
		if err != nil || len(before) == 0 {
			return d, err
		}
		loosened := d
		loosened.Fields = slices.Clone(d.Fields)
		for i, f := range d.Fields {
			isSlip := isCounted(f) && i < len(columns) && 2*before[f.ID] < len(columns[i].filled())
			if before[f.ID] > 0 && !isSlip {
				loosen(&loosened.Fields[i])
			}
		}
		after, err := cfg.refusedRows(ctx, loosened, list)
		if err != nil {
			return d, err
		}
		for i, f := range d.Fields {
			if after != nil && after[f.ID] < before[f.ID] {
				d.Fields[i] = loosened.Fields[i]
			}
		}
	}
	return d, nil
}

// isCounted reports whether a field would be of no use to figures and filters as a text.
func isCounted(f definitions.Field) bool {
	return slices.Contains(
		[]definitions.Type{definitions.Integer, definitions.Decimal, definitions.Money, definitions.Date}, f.Type)
}

func makeOptional(f *definitions.Field) { f.Required = false }

func makeText(f *definitions.Field) {
	if f.Unit != "" && f.Unit != schema.UnitYear { // Only a number has one.
		f.Label = shorten(f.Label+" ("+f.Unit+")", definitions.MaxLabel)
	}
	f.Type, f.Unit, f.Choices = definitions.Text, "", nil
}

func makeMultiline(f *definitions.Field) { f.Type, f.Unit, f.Choices = definitions.Multiline, "", nil }

// refusedRows counts the rows that each field refuses, by its ID. It returns nil for a definition with mistakes, which
// the page shows at their fields.
func (cfg Config) refusedRows(ctx context.Context, d definitions.Definition, list imports.Job) (map[int]int, error) {
	d, _, pack, err := cfg.Check(d)
	if err != nil || pack == nil {
		return nil, err
	}
	trial, err := Try(ctx, d, pack, list)
	rows := map[int]int{}
	for _, refusal := range trial.Refusals {
		rows[refusal.Field] = refusal.Rows
	}
	return rows, err
}
