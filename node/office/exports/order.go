package exports

import (
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Order is an export request as given on the command line.
type Order struct {
	Query      engine.Query // without filters; its sort field may be a label
	Where      []string     // FIELD=VALUE, FIELD>=VALUE, FIELD<=VALUE, or FIELD= for an empty one
	Columns    []string     // fields, or just "list" or "printed"
	Format     sheet.Format
	English    bool
	Restricted bool // secret records too
}

// List validates the request against the pack, and returns the list to export.
func (o Order) List(pack *schema.Pack, now time.Time) (List, error) {
	c, ok := pack.Collection(o.Query.Collection)
	if !ok {
		return List{}, node.Errorf(node.NotFound, "Không có sổ %q.", "there is no register %q", o.Query.Collection)
	}
	l := List{Pack: pack, Collection: c, Query: o.Query, Columns: o.fields(c), Format: o.Format, English: o.English, SkipSecret: !o.Restricted}
	l.Now, l.printed = now, strings.Join(o.Columns, ",") == "printed"
	if o.Query.SortField != "" {
		f, err := imports.Field(c, o.Query.SortField)
		if err != nil {
			return l, err
		}
		l.Query.SortField = f.Name
	}
	for _, text := range o.Where {
		filters, err := filtersOf(imports.Job{Collection: c, CodeLists: pack.CodeLists, Now: now.In(pack.Zone())}, text)
		if err != nil {
			return l, err
		}
		l.Query.Filters = append(l.Query.Filters, filters...)
	}
	l.Query = l.Query.WithPredecessors(pack)
	return l, nil
}

func (o Order) fields(c *schema.Collection) []string {
	switch strings.Join(o.Columns, ",") {
	case "list":
		return c.Columns
	case "printed":
		return fieldsOf(c.PrintedColumns())
	}
	return o.Columns
}

var condition = lazyregexp.New(`^(.+?)\s*([<>]?=)\s*(.*)$`)

// filtersOf reads a condition. A day without a time means all of that day.
func filtersOf(reader imports.Job, text string) ([]engine.Filter, error) {
	m := condition.FindStringSubmatch(text)
	if m == nil {
		return nil, invalid("điều kiện viết là TRƯỜNG=GIÁ_TRỊ, hoặc với >= hay <=", "a condition is FIELD=VALUE, or has >= or <=")
	}
	f, err := imports.Field(reader.Collection, m[1])
	if err != nil {
		return nil, err
	}
	if m[3] == "" {
		return []engine.Filter{{Field: f.Name, Op: engine.Missing}}, nil
	}
	value, err := reader.Value(f, m[3])
	from, to := engine.Filter{Field: f.Name, Op: engine.From, Value: value}, engine.Filter{Field: f.Name, Op: engine.To, Value: value}
	if ms, ok := value.(int64); ok && f.Type == schema.Datetime && !strings.Contains(m[3], ":") {
		to.Value = ms + (24 * time.Hour).Milliseconds() - 1
	}
	switch {
	case m[2] == ">=":
		return []engine.Filter{from}, err
	case m[2] == "<=":
		return []engine.Filter{to}, err
	case f.Type == schema.Datetime || !f.Filter:
		return []engine.Filter{from, to}, err
	}
	return []engine.Filter{{Field: f.Name, Op: engine.Equal, Value: value}}, err
}
