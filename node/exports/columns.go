package exports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/base/rowmark"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
)

var (
	answers = map[bool]node.Text{true: {VI: "Có", EN: "Yes"}, false: {VI: "Không", EN: "No"}}
	byType  = map[schema.Type]sheet.Column{
		schema.Text: {Width: 28}, schema.Code: {Width: 22}, schema.Multiline: {Width: 60}, schema.List: {Width: 60},
		schema.Integer: {Look: sheet.AsNumber, Width: 12}, schema.Date: {Look: sheet.AsDay, Width: 13}, schema.Datetime: {Look: sheet.AsMoment, Width: 18},
		schema.Decimal: {Look: sheet.AsFraction, Width: 14}, schema.Money: {Look: sheet.AsNumber, Width: 18},
	}
)

// columns returns the columns and their value getters. A list without record numbers gets a column of record IDs, so
// that an import can find the records.
func (l List) columns() (columns []sheet.Column, values []func(*engine.View) any, err error) {
	fields, err := l.fields()
	for _, f := range fields {
		column := byType[f.Type]
		column.Heading = l.heading(f)
		if l.isPrinted() {
			column.Width = l.printedWidth(f)
		}
		if slices.ContainsFunc(l.Collection.Fields, func(date *schema.Field) bool { return date.Year == f.Name }) {
			column.Look = sheet.AsDecimal // a year has no thousands separator
		}
		columns, values = append(columns, column), append(values, l.cellOf(f))
	}
	if !slices.ContainsFunc(fields, func(f *schema.Field) bool { return f.Name == l.Collection.CodeField && f.Generated != "" && f.Sortable }) {
		columns = append(columns, sheet.Column{Heading: imports.RecordColumn, Width: 36, Hidden: l.isPrinted()})
		values = append(values, func(record *engine.View) any { return record.ID.String() })
	}
	return columns, values, err
}

// marks returns a function that builds a row's hidden cell, by which a later import can tell what was edited.
func (l List) marks() (func(record *engine.View, cells []any) (string, error), error) {
	columns, err := l.fields()
	return func(record *engine.View, cells []any) (string, error) {
		baseline := record.Values
		if l.Baseline != nil {
			var err error
			if baseline, err = l.Baseline(record); err != nil {
				return "", err
			}
		}
		mark := rowmark.New(l.Collection, baseline)
		for i, f := range columns {
			label, _ := cells[i].(string)
			if code, isText := fields.Text(f.Name).Lookup(baseline); isText && code != record.Values[f.Name] {
				label = code // The cell has the label of another value.
			}
			mark.Add(f, baseline[f.Name], label)
		}
		return mark.Seal(record.ID, record.Origin, record.Version)
	}, err
}

func (l List) fields() (fields []*schema.Field, err error) {
	if len(l.Columns) == 0 {
		return imports.Fields(l.Collection), nil
	}
	for _, name := range l.Columns {
		f, err := imports.Field(l.Collection, name)
		if err != nil {
			return nil, err
		}
		if !slices.Contains(fields, f) {
			fields = append(fields, f)
		}
	}
	return fields, nil
}

// heading returns a field's column heading: that of the printed register, or else the field's label.
func (l List) heading(f *schema.Field) string {
	for _, printed := range l.Collection.PrintedColumns() {
		if printed.Field == f.Name {
			return l.say(printed.Label)
		}
	}
	return l.say(f.LabelWithUnit())
}

// labels returns a function that maps a code to its label, unless the label is ambiguous or has a field of its own.
func (l List) labels(f *schema.Field) func(code string) string {
	shown, uses := map[string]string{}, map[string]int{}
	hasOwn := slices.ContainsFunc(l.Collection.Fields, func(other *schema.Field) bool { return other.LabelOf == f.Name })
	if list := l.Pack.CodeLists[f.List]; list != nil && !hasOwn {
		for _, item := range list.Items {
			shown[item.Code] = l.say(item.Label)
			for word := range map[string]bool{item.Code: true, item.Label.VI: true, item.Label.EN: true} {
				uses[word]++
			}
		}
	}
	return func(code string) string {
		if label := shown[code]; label != "" && uses[label] == 1 {
			return label
		}
		return code
	}
}

func lines(items []string, label func(string) string) string {
	shown := make([]string, len(items))
	for i, item := range items {
		shown[i] = label(item)
	}
	return strings.Join(shown, "\n")
}

func (l List) say(t node.Text) string {
	if l.English {
		return cmp.Or(t.EN, t.VI)
	}
	return t.VI
}

func invalid(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }
