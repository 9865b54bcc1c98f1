package exports

import (
	"cmp"
	"io"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/registers/printed"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// printedWidths are narrower than a list's, so that a register fits a page in letters that can be read.
var printedWidths = map[schema.Type]float64{
	schema.Text: 20, schema.Code: 16, schema.Multiline: 36, schema.List: 28, schema.Bool: 9, schema.Integer: 11,
	schema.Date: 13, schema.Datetime: 18,
}

func (l List) printedWidth(f *schema.Field) float64 {
	if f.Generated == schema.GeneratedYearly {
		return 13
	}
	return cmp.Or(printedWidths[f.Type], 16)
}

// isPrinted reports whether the list is a workbook of the collection's printed register, by name or by its columns.
func (l List) isPrinted() bool {
	c := l.Collection
	return l.Format == sheet.XLSX && c.Printed != nil &&
		(l.printed || slices.Equal(l.Columns, fieldsOf(c.PaperColumns())))
}

func fieldsOf(columns []schema.PrintedColumn) (names []string) {
	for _, column := range columns {
		if column.Field != "" {
			names = append(names, column.Field)
		}
	}
	return names
}

func (l List) newWriter(w io.Writer, columns []sheet.Column) (sheet.Writer, error) {
	name := l.say(l.Collection.Label)
	if !l.isPrinted() {
		return sheet.NewWriter(w, l.Format, name, columns)
	}
	head := sheet.Letterhead{Office: l.Office, Title: l.say(l.Collection.Printed.Title)}
	short, err := l.shortSources()
	if err != nil {
		return nil, err
	}
	for _, source := range short { // A row below the entries would be imported as one.
		head.Office += " · " + l.say(source.Says)
	}
	return sheet.NewRegisterWriter(w, name, head, columns)
}

// shortSources returns the portal's sources whose lists miss a part of the days that the list asks for.
func (l List) shortSources() ([]portallists.ShortSource, error) {
	if l.Sources == nil || l.Collection.Book == nil {
		return nil, nil
	}
	day := func(at time.Time) string { return at.In(l.Pack.Zone()).Format(time.DateOnly) }
	days := map[engine.Op]string{engine.To: day(l.Now)}
	for _, filter := range l.Query.Filters {
		if ms, ok := filter.Value.(int64); ok && filter.Field == l.Collection.Book.Date {
			days[filter.Op] = day(time.UnixMilli(ms))
		}
	}
	reach, err := portallists.ReadReach(l.Sources, l.Pack, l.Now)
	return reach.Of(nil, l.Collection).Short(days[engine.From], days[engine.To]), err
}

// layout returns the rules for the cells of these fields. A book's cell begins with a second field as it does on paper,
// unless that field has a column too.
func (l List) layout(fields []*schema.Field) *printed.Layout {
	layout := &printed.Layout{
		Pack: l.Pack, Register: l.Collection, English: l.English, Restricted: !l.SkipSecret, Importable: true,
	}
	for _, f := range fields {
		column := schema.PrintedColumn{Field: f.Name}
		for _, onPaper := range l.Collection.PaperColumns() {
			if onPaper.Field == f.Name && !slices.Contains(l.Columns, onPaper.After) {
				column.After = onPaper.After
			}
		}
		layout.Columns = append(layout.Columns, column)
	}
	return layout
}
