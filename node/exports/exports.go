// Package exports writes a list of records as a workbook or as CSV, in a form that package imports reads back
// unchanged. Records are fetched one page at a time and never accumulate in memory. A workbook has a hidden column of
// marks (package rowmark), from which an import can tell which cells were edited.
package exports

import (
	"context"
	"io"
	"time"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/internal/base/rowmark"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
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
	Office     string // its name, for the letterhead of a printed register
	// CommuneOf names a record's commune, for a province's list. Nil leaves that column out. It follows the other
	// columns, so that programs which read them by position keep working.
	CommuneOf func(*engine.View) string
	// Baseline returns the values with which an import compares a record's row, to find the cells that it should apply.
	// If it is nil, those are the record's own values, so only what someone changes in the spreadsheet is applied.
	Baseline func(*engine.View) (map[string]any, error)

	printed bool // the printed register was asked for by name
}

// Written counts the records of a finished export.
type Written struct {
	Rows    int `json:"rows"`
	Damaged int `json:"damaged"`          // left out because they can't be read
	Secret  int `json:"secret,omitempty"` // left out because they are restricted, and weren't asked for
}

// Write exports the whole list to w, and calls progress after each page.
func (l List) Write(ctx context.Context, from Records, w io.Writer, progress func(done, total int) error) (n Written, err error) {
	columns, values, err := l.columns()
	if err != nil {
		return n, err
	}
	fields := len(values)
	if l.CommuneOf != nil {
		columns = append(columns, sheet.Column{Heading: l.say(imports.CommuneColumn), Width: 24})
		values = append(values, func(record *engine.View) any { return l.CommuneOf(record) })
	}
	if hamlet := l.hamletToday(); hamlet != nil {
		columns = append(columns, sheet.Column{Heading: l.say(imports.HamletTodayColumn), Width: 24})
		values = append(values, hamlet)
	}
	var marks func(*engine.View, []any) (string, error)
	if l.Format == sheet.XLSX {
		if marks, err = l.marks(); err != nil {
			return n, err
		}
		columns = append(columns, sheet.Column{Heading: rowmark.Heading, Width: 32, Hidden: true})
	}
	out, err := l.newWriter(w, columns)
	if err != nil {
		return n, err
	}
	row := make([]any, len(columns))
	err = l.eachPage(ctx, from, func(page engine.Page) (err error) {
		for _, record := range page.Items {
			if record.Damaged {
				n.Damaged++
				continue
			}
			if l.SkipSecret && l.Collection.IsSecret(record.Values) {
				n.Secret++
				continue
			}
			for i, value := range values {
				row[i] = value(record)
			}
			if marks != nil {
				if row[len(values)], err = marks(record, row[:fields]); err != nil {
					return err
				}
			}
			if err := out.Write(row...); err != nil {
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

func (l List) eachPage(ctx context.Context, from Records, f func(engine.Page) error) error {
	q := l.Query
	q.Collection, q.Cursor, q.Limit = l.Collection.ID, "", engine.MaxPage
	for ctx.Err() == nil {
		page, err := from.Search(ctx, q)
		if err != nil {
			return err
		}
		if page.Total > sheet.MaxRows {
			return invalid("danh sách có hơn %d dòng; hãy lọc bớt, ví dụ theo năm", "the list has more than %d rows; narrow it, for example to a year", sheet.MaxRows)
		}
		if err := f(page); err != nil || page.Next == "" {
			return err
		}
		q.Cursor = page.Next
	}
	return ctx.Err()
}

// cellOf returns a function that converts a record's value of f to a spreadsheet value.
func (l List) cellOf(f *schema.Field) func(*engine.View) any {
	label, zone := l.labels(f), l.Pack.Zone()
	return func(record *engine.View) any {
		switch v := record.Values[f.Name].(type) {
		case bool:
			return l.say(answers[v])
		case []string:
			return lines(v, label)
		case schema.Fixed:
			return v.Float()
		case int64:
			if f.Type == schema.Datetime {
				return time.UnixMilli(v).In(zone)
			}
			return v
		case string:
			if f.Type != schema.Date {
				return label(v)
			}
			if day, err := time.Parse(time.DateOnly, v); err == nil {
				return day
			}
			return v
		}
		return nil
	}
}
