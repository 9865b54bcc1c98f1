package imports

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
)

// converter makes records of a table's rows.
type converter struct {
	Job
	book      *sheet.Book
	table     *table
	zone      *time.Location
	person    schema.PersonFields
	cells     []*cell
	constants map[string]any
	missing   map[string]bool // texts that mean no value

	key *cell // a mapping's

	// Without a mapping:
	numbers  []*schema.Field
	proposed []Proposal             // by column
	items    map[string]schema.Item // codes and labels that were looked up
}

// fate is what is done with a row of the file.
type fate int

const (
	taken fate = iota
	rejected
	repeated
	passed // it is no data
)

// judged is a row of the file, converted.
type judged struct {
	Row
	fate     fate
	findings []RowError
}

func (j *judged) note(e *RowError, column, value string) {
	if e == nil {
		return
	}
	e.Column, e.Value = column, Private{value}
	if j.findings = append(j.findings, *e); e.Level == LeftOut {
		j.fate = rejected
	}
}

func passOver(row sheet.Row) judged {
	j := judged{Row: Row{Number: row.Number}, fate: passed}
	j.note(passedOver.found(), "", strings.Join(row.Filled(), " | "))
	return j
}

// convert makes a record's values of a row, or says why it can't.
func (v *converter) convert(row sheet.Row, mark string) judged {
	j := judged{Row: Row{Number: row.Number, Mark: mark, Values: make(map[string]any, len(v.cells)+len(v.constants)+1)}}
	if v.isAside(row) {
		return passOver(row)
	}
	if short := len(row.Cells) < len(v.table.headings); !v.table.fits(row) && (!short || !v.Sparse) {
		j.note(wrongWidth.found(len(row.Cells), len(v.table.headings)), "", "")
		return j
	}
	maps.Copy(j.Values, v.constants)
	for _, c := range v.cells {
		if value := v.read(c, row, &j); value != nil || v.empties(c.field) {
			j.Values[c.field.Name] = value
		}
	}
	if row.Hidden {
		j.note(hiddenRow.found(), "", "")
	}
	if creating := v.identify(row, &j); j.fate == taken {
		for _, f := range v.Collection.Validate(j.Values, creating) {
			if j.Defaults[f.Field] == nil {
				j.note(new(refusal(f.Message)), v.columnOf(f.Field), "")
			}
		}
	}
	v.addAccents(&j)
	return j
}

// isAside finds a lone serial number, and a lone phrase in the first column of a wider list:
// a subheading or a footnote.
func (v *converter) isAside(row sheet.Row) bool {
	first := slices.IndexFunc(v.table.header.Cells, func(c sheet.Cell) bool { return c.Text != "" })
	if len(v.table.headings) < 3 || first < 0 || row.At(first).Text == "" || len(row.Filled()) > 1 {
		return false
	}
	if title := v.cellOf(v.Collection.TitleField); title != nil && slices.Contains(title.from, first) {
		return false
	}
	text := row.At(first).Text
	return isSerial(v.table.headings[first]) || strings.Contains(text, " ") || len(schema.Words(text)) == 0
}

// empties reports whether an empty cell takes a field's value away.
func (v *converter) empties(f *schema.Field) bool {
	if v.Mapping != nil {
		return !v.Mapping.Partial
	}
	return f.Generated == "" && v.constants[f.Name] == nil
}

func (v *converter) cellOf(field string) *cell {
	if i := slices.IndexFunc(v.cells, func(c *cell) bool { return c.field.Name == field }); i >= 0 {
		return v.cells[i]
	}
	return nil
}

// columnOf is what the file calls a field, or else what the form does.
func (v *converter) columnOf(field string) string {
	if c := v.cellOf(field); c != nil {
		return c.name
	}
	f, _ := v.Collection.Field(field)
	return f.Label.VI
}

// gather joins a field's columns, without the missing ones.
func (v *converter) gather(c *cell, row sheet.Row) (all sheet.Cell) {
	for _, i := range c.from {
		part := row.At(i)
		if t, ok := asDate(part); ok && c.dates == nil {
			part.Text = showDate(t)
		} else if ok { // the time may have a column of its own
			part.Text = strings.TrimSuffix(part.Text, " 00:00:00")
		}
		switch {
		case v.missing[part.Text]:
		case all.Text == "":
			all = part
		default:
			if all.Was+part.Was != "" {
				all.Was = cmp.Or(all.Was, all.Text) + c.join + cmp.Or(part.Was, part.Text)
			}
			all.Text, all.Kind, all.Formula = all.Text+c.join+part.Text, max(all.Kind, part.Kind), all.Formula || part.Formula
		}
	}
	return all
}

func showDate(t time.Time) string { return strings.TrimSuffix(t.Format("02/01/2006 15:04"), " 00:00") }

func asDate(c sheet.Cell) (time.Time, bool) {
	if c.Kind != sheet.Date {
		return time.Time{}, false
	}
	t, err := time.Parse(sheet.DateLayout, c.Text)
	return t, err == nil
}

func (v *converter) read(c *cell, row sheet.Row, j *judged) any {
	from := v.gather(c, row)
	if from.Was != "" {
		converted := oldFont.found()
		converted.Became = Private{from.Text}
		j.note(converted, c.name, from.Was)
	}
	if c.rewrite != nil {
		from.Text = c.rewrite(from.Text)
	}
	if from.Text == "" {
		return nil
	}
	value, finding := v.value(c, from, row.Unended && slices.Contains(c.from, len(row.Cells)-1))
	if from.Formula && finding == nil {
		finding = fromFormula.found()
	}
	j.note(finding, c.name, from.Text)
	return value
}

// size is about how many bytes the row takes in an entry.
func (v *converter) size(r Row) int {
	const structure = 48 // of an operation: collection, record, field, what it supersedes
	n := 2*structure + len(r.Key)
	for _, values := range []map[string]any{r.Values, r.Defaults} {
		for name, value := range values {
			f, _ := v.Collection.Field(name)
			n += structure + len(f.Encode(value))
		}
	}
	return n
}
