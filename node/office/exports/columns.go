package exports

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/registers/printed"
	"github.com/vungxa/vungxa/node/records/constraints/rowversion"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

var (
	byType = map[schema.Type]sheet.Column{
		schema.Text: {Width: 28}, schema.Code: {Width: 22}, schema.Multiline: {Width: 60}, schema.List: {Width: 60},
		schema.Integer: {Look: sheet.AsNumber, Width: 12}, schema.Date: {Look: sheet.AsDay, Width: 13}, schema.Datetime: {Look: sheet.AsMoment, Width: 18},
		schema.Decimal: {Look: sheet.AsFraction, Width: 14}, schema.Money: {Look: sheet.AsNumber, Width: 18},
	}
)

// columns returns the columns of the fields.
func (l List) columns(layout *printed.Layout, fields []*schema.Field) (columns []sheet.Column) {
	for _, f := range fields {
		column := byType[f.Type]
		column.Heading = l.heading(f)
		if l.isPrinted() {
			column.Width = l.printedWidth(f)
		}
		if layout.IsYear(f) {
			column.Look = sheet.AsDecimal
		}
		columns = append(columns, column)
	}
	return columns
}

// addedColumn is a column that follows those of the fields.
type addedColumn struct {
	sheet.Column
	cell func(record *engine.View) any
}

// addedColumns returns the columns that follow the fields. New ones come last, because programs read by position.
// A list without record numbers gets a column of record IDs, so that an import can find the records.
func (l List) addedColumns(layout *printed.Layout, fields []*schema.Field, n *Written) (added []addedColumn) {
	add := func(heading node.Text, width float64, cell func(*engine.View) any) *addedColumn {
		added = append(added, addedColumn{sheet.Column{Heading: l.say(heading), Width: width}, cell})
		return &added[len(added)-1]
	}
	id := func(record *engine.View) any { return record.ID.String() }
	numbered := slices.ContainsFunc(fields, func(f *schema.Field) bool {
		return f.Name == l.Collection.CodeField && f.Generated != "" && f.Sortable
	})
	if !numbered {
		add(node.Text{VI: imports.RecordColumn}, 36, id).Hidden = l.isPrinted()
	}
	if l.CommuneOf != nil {
		add(imports.CommuneColumn, 24, func(record *engine.View) any { return l.CommuneOf(record) })
	}
	if hamlet := l.hamletToday(); hamlet != nil {
		add(imports.HamletTodayColumn, 24, hamlet)
	}
	if layout.HasLinks() || layout.NeedsOrigin() {
		add(rowversion.Reference(layout.OriginHeading()), 36, func(v *engine.View) any { return layout.Origin(v) })
	}
	if layout.HasFees() && !l.isPrinted() { // A book has this in the fee's own column.
		heading := rowversion.Reference(node.Text{VI: "Thực thu (đồng)", EN: "Net paid (đồng)"})
		add(heading, 20, func(v *engine.View) any { return v.Paid.Total() }).Look = sheet.AsNumber
	}
	if l.Archived {
		heading := rowversion.Reference(node.Text{VI: "Dòng, thư mục tệp", EN: "Row, folder of files"})
		add(heading, 20, func(*engine.View) any { return int64(n.Rows + 2) }).Look = sheet.AsDecimal
	}
	if l.Archived && numbered {
		add(rowversion.Reference(node.Text{VI: "ID", EN: "ID"}), 36, id)
	}
	return append(added, l.derivedColumns(fields)...)
}

// mark builds a row's hidden cell, by which a later import can tell what was edited. record has the values that the row
// shows, so that a book's cell that differs from the stored value doesn't count as an edit.
func (l List) mark(record *engine.View, columns []*schema.Field, cells []any) (_ string, err error) {
	baseline := record.Values
	if l.Baseline != nil {
		if baseline, err = l.Baseline(record); err != nil {
			return "", err
		}
	}
	mark := rowversion.New(l.Collection, baseline)
	for i, f := range columns {
		label, _ := cells[i].(string)
		if code, isText := fields.Text(f.Name).Lookup(baseline); isText && code != record.Values[f.Name] {
			label = code // The cell has the label of another value.
		}
		mark.Add(f, baseline[f.Name], label)
	}
	return mark.Seal(record.ID, record.Origin, record.Version)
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
	for _, column := range l.Collection.PrintedColumns() {
		if column.Field == f.Name {
			return l.say(column.Label)
		}
	}
	return l.say(f.LabelWithUnit())
}

func (l List) say(t node.Text) string {
	if l.English {
		return cmp.Or(t.EN, t.VI)
	}
	return t.VI
}

func invalid(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }
