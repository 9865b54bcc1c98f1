package schema

import (
	"fmt"
	"slices"
	"strings"
)

// Column is a column of a collection's table in an external SQL database: a field, or a derived value that figures use.
type Column struct {
	Name  string // in lower case, as SQL reads a name without quotes
	Type  Type
	Value func(values map[string]any) any // in the type's Go form; nil: missing
}

// figureColumns are the derived values that can be exported: their names in formulas, prefixed with _.
var figureColumns = map[string]Type{
	"_received": Datetime, "_resolved": Datetime, "_due": Datetime, "_first_due": Datetime, "_extended": Datetime,
	"_closed": Bool,
}

// DatabaseColumns returns the columns that the collection's Database key names for export to SQL.
func (c *Collection) DatabaseColumns() (columns []Column) {
	for _, name := range c.Database {
		if f, ok := c.Field(name); ok {
			columns = append(columns, Column{strings.ToLower(name), f.Type, func(values map[string]any) any { return values[name] }})
			continue
		}
		columns = append(columns, Column{name, figureColumns[name], func(values map[string]any) any { return c.figureValue(name, values) }})
	}
	return columns
}

func (c *Collection) figureValue(name string, values map[string]any) any {
	if name == "_closed" {
		return c.Closed(values)
	}
	received, resolved, ms := c.Fact(values)
	switch name {
	case "_received":
		ms = received
	case "_resolved":
		ms = resolved
	case "_first_due":
		ms = c.FirstDeadline(values)
	case "_extended":
		ms = c.ExtendedAt(values)
	}
	if ms == nil {
		return nil
	}
	return *ms
}

func (v *verifier) database(key string, c *Collection, fields map[string]*Field) {
	taken := []string{"id", "scope"}
	for i, name := range c.Database {
		at, column := fmt.Sprintf("%s[%d]", key, i), strings.ToLower(name)
		v.want(!slices.Contains(taken, column), at, "the table has a column %s already; leave this one out", column)
		taken = append(taken, column)
		if _, counted := figureColumns[name]; counted {
			v.want(c.KPI != nil, at, "%s follows from kpi, which the register lacks; leave it out", name)
			continue
		}
		v.named(fields, name, at)
		v.want(fields[name] == nil || fields[name].KeptBy == "", at, "the program keeps %s for itself; leave it out", name)
	}
}
