// Package postgres keeps a PostgreSQL-compatible database in sync with a node. The node produces pages of rows
// (rows.go), and a separate command writes them to the database (export.go). README.md is the manual.
//
// The tables and the export's position are always updated in the same transaction. After a crash at any moment, the
// export therefore resumes from the position that is stored in the database itself.
package postgres

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/views/changes"
)

// Order asks a node for a page.
type Order struct {
	Since    string `json:"since"`
	Wait     bool   `json:"wait"`     // until something has happened, or for a while
	Database string `json:"database"` // where it goes, for the log of administration
}

// Page is a page of changes, as rows.
type Page struct {
	Source   string  `json:"source"` // the office or the province
	Tables   []Table `json:"tables"`
	Anew     bool    `json:"anew"`
	Rows     []Row   `json:"rows"`
	Position string  `json:"position"`
	More     bool    `json:"more"`
}

// Table is that of a collection. Its first column is the id.
type Table struct {
	Name    string   `json:"name"`
	Columns []Column `json:"columns"`
}

// Column has a type of SQL.
type Column struct {
	Name string `json:"name"`
	Type string `json:"type"`
}

// Row has a value for each column, as PostgreSQL reads it, or only the id of a row that is gone.
type Row struct {
	Table  string    `json:"table"`
	Values []*string `json:"values"`
}

func (r Row) gone() bool { return len(r.Values) == 1 }

var sqlTypes = map[schema.Type]string{
	schema.Text: "text", schema.Multiline: "text", schema.Code: "text", schema.Date: "date", schema.Datetime: "timestamptz",
	schema.Bool: "boolean", schema.Integer: "bigint", schema.List: "text[]",
	schema.Decimal: "numeric", schema.Money: "bigint",
}

// Records are what pages are made of.
type Records struct {
	Source  string
	Pack    *schema.Pack
	Changes func(context.Context, changes.Query) (changes.Page, error)
	Stop    <-chan struct{} // ends all waiting
}

const (
	pageRows = 2000
	patience = time.Minute // of an order that waits; then the connection is tried
)

// Page answers an order, with the marked columns and no others.
func (r Records) Page(ctx context.Context, o Order) (Page, error) {
	out, q, marked := Page{Source: r.Source}, changes.Query{Since: o.Since, Limit: pageRows, Stop: r.Stop}, map[string][]schema.Column{}
	for _, c := range r.Pack.Collections {
		if len(c.Database) > 0 {
			marked[c.ID] = c.DatabaseColumns()
			q.Collections, out.Tables = append(q.Collections, c), append(out.Tables, tableOf(c.ID, marked[c.ID]))
		}
	}
	if len(marked) == 0 {
		return out, node.Errorf(node.Invalid, "Gói biểu mẫu của nút này không đánh dấu cột nào cho cơ sở dữ liệu (khóa database).", "this node's pack marks no column for a database (the key database)")
	}
	if o.Wait {
		q.Wait = patience
	}
	page, err := r.Changes(ctx, q)
	out.Anew, out.Position, out.More = page.Anew, page.Position, page.More
	for _, c := range page.Changes {
		out.Rows = append(out.Rows, rowOf(c, marked[c.Collection.ID]))
	}
	return out, err
}

func tableOf(name string, marked []schema.Column) Table {
	t := Table{name, []Column{{"id", "text"}, {"scope", "text"}}}
	for _, c := range marked {
		t.Columns = append(t.Columns, Column{c.Name, sqlTypes[c.Type]})
	}
	return t
}

func rowOf(c changes.Change, marked []schema.Column) Row {
	row := Row{c.Collection.ID, []*string{new(c.ID.String())}}
	if c.Values == nil {
		return row
	}
	row.Values = append(row.Values, new(string(c.Scope)))
	for _, column := range marked {
		row.Values = append(row.Values, literal(column.Type, column.Value(c.Values)))
	}
	return row
}

var inArray = strings.NewReplacer(`\`, `\\`, `"`, `\"`)

// literal is a value in PostgreSQL's text form. One that the database would refuse would hold
// up all others: a year that it doesn't have is NULL, and a character that it can't keep is U+FFFD.
func literal(t schema.Type, value any) *string {
	text := ""
	switch v := value.(type) {
	case nil:
		return nil
	case []string:
		for _, item := range v {
			text += `,"` + inArray.Replace(item) + `"`
		}
		text = "{" + strings.TrimPrefix(text, ",") + "}"
	case schema.Fixed:
		text = v.Plain()
	default:
		text = fmt.Sprint(v)
	}
	if ms, ok := value.(int64); ok && t == schema.Datetime {
		text = time.UnixMilli(ms).UTC().Format("2006-01-02T15:04:05.000Z")
	}
	if t == schema.Date || t == schema.Datetime {
		if day, err := time.Parse(time.DateOnly, text[:min(len(text), len(time.DateOnly))]); err != nil || day.Year() < 1 {
			return nil
		}
	}
	return new(strings.ReplaceAll(strings.ToValidUTF8(text, "\uFFFD"), "\x00", "\uFFFD"))
}
