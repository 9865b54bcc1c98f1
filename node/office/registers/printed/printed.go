// Package printed makes a register's rows and cells for the screen, for paper and for workbooks.
//
// A [Layout] works in two steps. [Layout.Values] applies a book's rules to a record: what is hidden, joined or paid.
// [Layout.Cell] then turns one value into a cell. An export of plain data takes only the second step.
package printed

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/rowversion"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Layout lays out the records of one register. It serves one request, and isn't safe for concurrent use.
type Layout struct {
	Pack     *schema.Pack
	Register *schema.Collection
	Columns  []schema.PrintedColumn
	English  bool
	// Restricted shows the content of restricted records, for an officer who has asked for it.
	Restricted bool
	// Importable makes cells that an import can read back.
	Importable bool
	// FromMS and ToMS are the first and the last moment of a book that covers a period, and otherwise 0.
	FromMS, ToMS int64

	labels map[*schema.Field]map[string]string
	linked map[link]*engine.View
}

var (
	withdrawn = node.Text{VI: " (đã thu hồi)", EN: " (withdrawn)"}
	reopened  = node.Text{VI: " (mở lại ngày %s)", EN: " (reopened on %s)"}
	erased    = node.Text{VI: "(đã xóa dữ liệu)", EN: "(erased)"}
	damaged   = node.Text{VI: "(không đọc được)", EN: "(unreadable)"}
)

// Say returns a text in the layout's language.
func (l *Layout) Say(t node.Text) string {
	if l.English {
		return cmp.Or(t.EN, t.VI)
	}
	return t.VI
}

// Headings returns the headings of the columns.
func (l *Layout) Headings() (all []string) {
	for _, column := range l.Columns {
		if f, ok := l.Register.Field(column.Field); ok {
			column.Label = cmp.Or(column.Label, f.LabelWithUnit())
		}
		all = append(all, l.Say(column.Label))
	}
	return all
}

func (l *Layout) has(field string) bool {
	return slices.ContainsFunc(l.Columns, func(c schema.PrintedColumn) bool { return c.Field == field })
}

// Hides reports whether a record's row has only its number, dates and status, since anyone may pick up a sheet.
func (l *Layout) Hides(v *engine.View) bool {
	return l.Register.IsSecret(v.Values) && (!l.Restricted || v.Locked)
}

// Row returns a record's cells for reading, each a string or an int64. See [Layout.Text].
func (l *Layout) Row(v *engine.View, serial int) []any { return l.cells(l.Values(v), int64(serial)) }

func (l *Layout) cells(values map[string]any, serial any) (cells []any) {
	for _, column := range l.Columns {
		switch f, isField := l.Register.Field(column.Field); {
		case isField:
			cells = append(cells, l.readable(f, values[f.Name]))
		case column.Serial:
			cells = append(cells, serial)
		default:
			cells = append(cells, strings.TrimSpace(column.Text))
		}
	}
	return cells
}

// Values returns a record's values as its row in a book has them. Any of them may have become a text.
func (l *Layout) Values(v *engine.View) map[string]any {
	c := l.Register
	if v.Damaged {
		return map[string]any{c.TitleField: l.Say(damaged)}
	}
	values, hidden := map[string]any{}, l.Hides(v)
	if !hidden {
		maps.Copy(values, v.Values)
	}
	for _, column := range l.Columns {
		f, ok := c.Field(column.Field)
		if !ok {
			continue
		}
		value := l.value(v, f)
		if first, joined := c.Field(column.After); joined && !hidden {
			value = l.join(first, l.value(v, first), f, value)
		}
		if f.Name == c.TitleField && c.Frozen != nil && v.Values[c.StatusField] == "withdrawn" {
			value = l.Text(l.readable(f, value)) + l.Say(withdrawn) // Its number stays in the book.
		}
		if l.notesReopening(f) {
			if at := facts.Stored(c, v.Values).Reopened; at != nil {
				value = l.Text(l.readable(f, value)) + fmt.Sprintf(l.Say(reopened), l.Day(*at))
			}
		}
		values[f.Name] = value
	}
	return values
}

// notesReopening reports whether a field's cell explains a new deadline. That is the status, or else the deadline.
func (l *Layout) notesReopening(f *schema.Field) bool {
	c := l.Register
	return !l.Importable && c.KPI != nil && (f.Name == c.StatusField || f.Name == c.KPI.Due && !l.has(c.StatusField))
}

func (l *Layout) value(v *engine.View, f *schema.Field) any {
	c, stored := l.Register, v.Values[f.Name]
	isNumber := f.Name == c.CodeField || c.Numbering != nil && f.Name == c.Numbering.Number
	isDated := f.Type == schema.Datetime || f.Type == schema.Date && c.Numbering != nil
	switch hidden := l.Hides(v) && !isNumber && !isDated && f.Name != c.StatusField; {
	case hidden && f.Name == c.TitleField:
		return l.Say(rowversion.Restricted)
	case hidden:
		return rowversion.Mask
	case f.Name == c.CodeField && c.Numbering != nil && !l.has(c.Numbering.Number):
		return Number(c, v.Values)
	case c.Fee != nil && f.Name == c.Fee.Amount:
		return l.paid(v)
	case f.Name == c.AssignedField && c.Numbering != nil && stored != nil:
		return l.receiverOf(f, v)
	case l.Importable:
	case f.Name == c.AssignedField && facts.Holder(c, v.Values) != "":
		return facts.Holder(c, v.Values)
	case slices.Contains(v.Erased, f.Name):
		return l.Say(erased)
	case f.Link != nil:
		return l.linkText(v, f)
	case stored == nil && v.Values[f.Year] != nil:
		return strconv.FormatInt(fields.Number(f.Year).Get(v.Values), 10)
	}
	return stored
}

// join returns the value of a cell that begins with another field.
func (l *Layout) join(first *schema.Field, before any, f *schema.Field, value any) any {
	if items, isList := before.([]string); isList && f.Type == schema.List && f.List == first.List {
		own, _ := value.([]string)
		own = slices.DeleteFunc(slices.Clone(own), func(item string) bool { return slices.Contains(items, item) })
		return slices.Concat(items, own)
	}
	if text := l.Text(l.readable(first, before)); text != "" {
		return strings.TrimSuffix(text+": "+l.Text(l.readable(f, value)), ": ")
	}
	return value
}

// receiverOf returns the officer to whom a document was last passed. Whoever took her work over later isn't that.
// A handover to somebody else than the holder doesn't count, because the holder has been corrected since.
func (l *Layout) receiverOf(holder *schema.Field, v *engine.View) string {
	receiver := fields.Text(holder.Name).Get(v.Values)
	for _, step := range slices.Backward(undo.Standing(l.Register, v)) {
		name := strings.TrimSuffix(l.label(holder, receiver), " ("+receiver+")") // A namesake's label ends so.
		if step.Handover != "" && (step.To == name || step.To == receiver) {
			receiver = step.From
		} else if step.To != "" || step.Move == undo.Assign {
			break
		}
	}
	return receiver
}
