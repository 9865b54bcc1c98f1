package imports

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/schema"
)

// converter converts a table's rows into records.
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

	rows    *listrows.Classifier // nil before the first pass
	skipped skippedRows

	basic         bool       // it reads by the basic rules, only to find former keys
	stacksByWords bool       // it finds the rows of a header as release f83b1fc did, likewise
	allDates      dateColumn // what the dates in all columns show
	tintIsRare    bool       // few rows are red or grey, so the colour says something about them
	above         sheet.Row  // the last row of data, as it was read
	hadDate       bool       // an earlier row had a date of receipt

	communeColumns []int // the columns that say which commune a row belongs to
	isShared       bool  // some row names another commune than the importing office's

	// Without a mapping:
	numbers   []*schema.Field
	proposed  []Proposal             // by column
	items     map[string]schema.Item // codes and labels that were looked up
	former    *converter             // reads the same list by the basic rules; may be nil
	otherwise []*converter           // read it as it may have been read before its columns were put right
	learned   []Word
	implied   []*impliedColumn
	lacksKeys bool             // some row has no number
	newKeys   map[int]string   // by row: the key that comparing it with the records has given it
	held      map[int]Decision // the rows that resemble a record, and aren't saved
}

// fate is what is done with a row of the file.
type fate int

const (
	taken fate = iota
	rejected
	repeated
	resembles // see converter.held
	passed    // it is no data
)

// judged is a converted row, with its fate and its findings.
type judged struct {
	Row
	fate     fate
	findings []RowError
	read     sheet.Row // with its ditto marks resolved

	isRedirected bool // its key comes from converter.newKeys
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

// convert turns a row into a record's values, or records why it is rejected. mark is an exported row's hidden cell.
func (v *converter) convert(classified listrows.Row, mark string) judged {
	row := classified.Row
	j := judged{Row: Row{Number: row.Number, Mark: mark, Values: make(map[string]any, len(v.cells)+len(v.constants)+1)}}
	if short := len(row.Cells) < len(v.table.headings); !v.table.fits(row) && (!short || !v.Sparse) {
		j.note(wrongWidth.found(len(row.Cells), len(v.table.headings)), "", "")
		return j
	}
	row = v.readByHand(classified, &j)
	v.assignCommune(row, &j)
	if j.read = row; j.fate == rejected {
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
	creating := v.identify(row, &j)
	if v.readImplied(classified, &j); j.fate == taken {
		for _, f := range v.Collection.Validate(j.Values, creating) {
			if finding := v.unrecognised(j.Row, f.Field); finding != nil {
				j.note(finding, finding.Column, finding.Value.text)
			} else if j.Defaults[f.Field] == nil {
				j.note(new(refusal(f.Message)), v.columnOf(f.Field), "")
			}
		}
	}
	v.checkDeadline(&j)
	v.addAccents(&j)
	return j
}

// empties reports whether an empty cell clears the field's stored value, instead of leaving it unchanged.
func (v *converter) empties(f *schema.Field) bool {
	if v.Mapping != nil {
		return !v.Mapping.Partial
	}
	return !v.Sparse && f.Generated == "" && v.constants[f.Name] == nil
}

func (v *converter) cellOf(field string) *cell {
	if i := slices.IndexFunc(v.cells, func(c *cell) bool { return c.field.Name == field }); i >= 0 {
		return v.cells[i]
	}
	return nil
}

// columnOf returns the heading of a field's column, or the field's label if it has no column.
func (v *converter) columnOf(field string) string {
	if c := v.cellOf(field); c != nil {
		return c.name
	}
	f, _ := v.Collection.Field(field)
	return f.Label.VI
}

// gather joins a row's cells from all columns that feed one field into a single cell, skipping missing columns.
func (v *converter) gather(c *cell, row sheet.Row) (all sheet.Cell) {
	for _, i := range c.from {
		part := v.ticked(i, row.At(i))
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
			all.Shown = ""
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
		if text := c.rewrite(from.Text); text != from.Text {
			from.Text, from.Shown = text, ""
		}
	}
	if v.Sparse && v.Mapping == nil && c.dates == nil && v.asksAbout(c.field) {
		if _, known := c.meaning(from.Text); !known {
			return nil
		}
	}
	if from.Text == "" {
		return nil
	}
	written, atEnd := from, row.Unended && slices.Contains(c.from, len(row.Cells)-1)
	var why *cause
	if !v.basic && c != v.key && !(atEnd && c.dates != nil && isCutDate(from.Text)) {
		from, why = v.understand(c, from, row)
	}
	var value any
	var finding *RowError
	if from.Text != "" {
		value, finding = v.value(c, from, atEnd)
	}
	if finding == nil && why == nil && !v.basic && c != v.key && j.Mark == "" {
		finding = v.doubt(c, from.Text)
	}
	if written.Formula && finding == nil {
		finding = fromFormula.found()
	}
	if why != nil && (finding == nil || finding.Level != LeftOut) && (j.Mark == "" || from.Text != written.Text) {
		j.note(v.rewritten(c, *why, from.Text != written.Text, value), c.name, cmp.Or(written.Shown, written.Text))
	}
	j.note(finding, c.name, written.Text)
	return value
}

// isCutDate reports whether text has only digits and date separators, and so may be a date cut off by the file's end.
func isCutDate(text string) bool { return strings.Trim(text, "0123456789/.-") == "" }

// rewritten returns the finding for a reinterpreted value, including the new value if it differs.
func (v *converter) rewritten(c *cell, why cause, differs bool, value any) *RowError {
	finding := why.found()
	if ms, ok := value.(int64); ok && differs && c.dates != nil {
		finding.Became.text = showDate(time.UnixMilli(ms).In(v.zone))
	} else if value != nil && differs {
		finding.Became.text = fmt.Sprint(value)
	}
	return finding
}

// readUnits takes the unit of numbers, and the order of dates, from what the header says about a column.
func (v *converter) readUnits() {
	for _, c := range v.cells {
		if c.dates != nil {
			c.dates.heading = c.name
		}
		switch {
		case len(c.from) == 0:
		case c.field.Type.IsNumber():
			c.readUnit(v.table)
		case c.dates == nil || c.dates.format != "":
		case v.Mapping == nil && v.proposed[c.from[0]].whole == dateParts && len(c.from) > 2:
			c.dates.format = usualFormats[DayFirst]
		default:
			c.dates.format = usualFormats[orderIn(v.table.saidAbout(c.from[0]))]
		}
	}
}

// size estimates how many bytes the row takes in a log entry, so that a batch fits into one save.
func (v *converter) size(r Row) int {
	const structure = 48  // of an operation: collection, record, field, what it supersedes
	const deadline = 1100 // that the sink may add, with its explanation
	n := 2*structure + len(r.Key)
	if c := v.Collection; c.Clock != nil && r.Values[c.KPI.Due] == nil && r.Values[c.KPI.Received] != nil {
		n += deadline
	}
	for _, values := range []map[string]any{r.Values, r.Defaults} {
		for name, value := range values {
			f, _ := v.Collection.Field(name)
			n += structure + len(f.Encode(value))
		}
	}
	return n
}
