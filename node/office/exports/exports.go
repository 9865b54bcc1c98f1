// Package exports writes a list of records as a workbook or as CSV, in a form that package imports reads back
// unchanged. Package printed makes the rows and cells, one page at a time. A workbook has a hidden column of
// marks (package rowversion), from which an import can tell which cells were edited.
package exports

import (
	"context"
	"io"
	"time"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/registers/printed"
	"github.com/vungxa/vungxa/node/records/constraints/rowversion"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Records runs queries, returning only what the requesting user may see.
type Records interface {
	Search(context.Context, engine.Query) (engine.Page, error)
}

// List describes a list of records to export: its filter, order, columns and file format.
type List struct {
	Pack       *schema.Pack
	Collection *schema.Collection
	Query      engine.Query
	Columns    []string // fields; none means all
	Format     sheet.Format
	English    bool
	SkipSecret bool
	Now        time.Time // by which deadlines are described; the zero time leaves that column out
	Office     string    // its name, for the letterhead of a printed register
	// CommuneOf names a record's commune, for a province's list. Nil leaves that column out. It follows the other
	// columns, so that programs which read them by position keep working.
	CommuneOf func(*engine.View) string
	// Baseline returns the values with which an import compares a record's row, to find the cells that it should apply.
	// If it is nil, those are the record's own values, so only what someone changes in the spreadsheet is applied.
	Baseline func(*engine.View) (map[string]any, error)
	// Readable has all that the user may read, even if the list's own source leaves out restricted records. Links and
	// a book's rows come from it. If it is nil, they come from that source.
	Readable Records
	// Roll has the derived values of households and residents. Without it, their columns are left out.
	Roll *households.Roll
	// Sources has how far an office's lists from the portal reach, which a printed register says. It may be nil.
	Sources fields.Records
	// Archived adds each record's ID and first row number, by which links and files find it in a sorted sheet.
	Archived bool

	printed bool // the printed register was asked for by name
}

// Written counts the records of a finished export.
type Written struct {
	Rows    int `json:"rows"`
	Damaged int `json:"damaged"`          // left out because they can't be read
	Secret  int `json:"secret,omitempty"` // left out, or masked in a book, because they are restricted
}

// Write exports the whole list to w, and calls progress after each page.
func (l List) Write(ctx context.Context, from Records, w io.Writer, progress func(done, total int) error) (n Written, err error) {
	fields, err := l.fields()
	if err != nil {
		return n, err
	}
	layout, isBook := l.layout(fields), l.isPrinted()
	columns, added := l.columns(layout, fields), l.addedColumns(layout, fields, &n)
	for _, column := range added {
		columns = append(columns, column.Column)
	}
	if l.Format == sheet.XLSX {
		columns = append(columns, sheet.Column{Heading: rowversion.Heading, Width: 32, Hidden: true})
	}
	out, err := l.newWriter(w, columns)
	if err != nil {
		return n, err
	}
	eachPage, readable := printed.EachPage, from
	if l.Readable != nil {
		readable = l.Readable
	}
	if isBook {
		eachPage, from = layout.EachPage, readable
	}
	l.Query.Collection = l.Collection.ID
	err = eachPage(ctx, from, l.Query, sheet.MaxRows, func(page engine.Page) error {
		if err := layout.ReadLinks(ctx, readable, page.Items); err != nil {
			return err
		}
		for _, record := range page.Items {
			if record.Damaged {
				n.Damaged++
				continue
			}
			if l.SkipSecret && l.Collection.IsSecret(record.Values) {
				if n.Secret++; !isBook {
					continue
				}
			}
			if isBook {
				shown := *record
				shown.Values = layout.Values(record)
				record = &shown
			}
			if err := l.writeRow(out, layout, record, fields, added); err != nil {
				return err
			}
			n.Rows++
		}
		return progress(n.Rows, page.Total)
	})
	if err != nil {
		return n, err
	}
	return n, out.Close()
}

func (l List) writeRow(
	out sheet.Writer, layout *printed.Layout, record *engine.View, fields []*schema.Field, added []addedColumn,
) error {
	row := make([]any, 0, len(fields)+len(added)+1)
	for _, f := range fields {
		row = append(row, layout.Cell(f, record.Values[f.Name]))
	}
	for _, column := range added {
		row = append(row, column.cell(record))
	}
	if l.Format == sheet.XLSX {
		mark, err := l.mark(record, fields, row)
		if err != nil {
			return err
		}
		row = append(row, mark)
	}
	return out.Write(row...)
}
