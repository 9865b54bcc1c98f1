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
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/changes"
)

// Order is a request to a node for the next page of changes.
type Order struct {
	Since    string `json:"since"`    // the last page's Position; empty starts from the beginning
	Wait     bool   `json:"wait"`     // long poll: wait for a change or a timeout
	Database string `json:"database"` // the destination, for the audit log
	// Figures asks for a page of figures instead. Since is then the Position of the previous such page.
	Figures bool `json:"figures,omitempty"`
}

// Page is a page of changes, as rows.
type Page struct {
	Source   string  `json:"source"` // the office or the province
	Tables   []Table `json:"tables"`
	Anew     bool    `json:"anew"` // the rows start from the beginning, and replace all earlier ones
	Rows     []Row   `json:"rows"`
	Position string  `json:"position"` // the next Order's Since
	More     bool    `json:"more"`     // further changes are waiting
}

// Table describes the database table for a collection. Its first column is the ID.
type Table struct {
	Name    string   `json:"name"`
	Columns []Column `json:"columns"`
}

// Column is a table's column with its SQL type.
type Column struct {
	Name string `json:"name"`
	Type string `json:"type"`
}

// Row has a value for each column in PostgreSQL's text form, or only the ID if the row is deleted.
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

// Records produces pages of rows from a node's records.
type Records struct {
	Source  string
	Pack    *schema.Pack
	Changes func(context.Context, changes.Query) (changes.Page, error)
	Stop    <-chan struct{} // ends all waiting
	// Overview returns the figures of a province or of the centre. It is nil at an office.
	Overview func(context.Context) (*overview.Desk, error)
}

const (
	pageRows = 2000
	patience = time.Minute // the longest wait of a long poll; then the connection is tested
)

// Page returns the next page of changes, with only the columns that the pack marks for export.
func (r Records) Page(ctx context.Context, o Order) (Page, error) {
	if o.Figures && r.Overview != nil {
		return r.figuresPage(ctx, o.Since)
	}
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
	if r.Overview != nil {
		out.Tables = append(out.Tables, valuesTable, coverageTable, namesTable)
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

// literal returns a value in PostgreSQL's text form. A value that the database refused would block all others, so an
// unsupported year becomes NULL and an unsupported character U+FFFD.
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
