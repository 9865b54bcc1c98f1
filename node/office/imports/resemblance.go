package imports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/fields"
)

const (
	maxMatches = 3  // that are kept for a row
	maxAlike   = 50 // rows that may differ in nothing but their titles, and still be compared by those
)

type storedRecord struct {
	id     crdt.RecordID
	values map[string]any
}

// traits are what rows and records are compared by. rest has the values of the file's other fields.
type traits struct{ title, number, rest, exact string }

// newRow is a row whose key no record has.
type newRow struct {
	Row
	traits
	equal             *crdt.RecordID // a record that has just its values, as one that it has corrected does
	byNumber, byOther []storedRecord
}

// matches returns the records that a person has to be asked about. An identity number outranks a name.
func (r *newRow) matches() []storedRecord {
	switch {
	case r.equal != nil:
		return nil
	case r.byNumber != nil:
		return r.byNumber
	}
	return r.byOther
}

// rowIndex finds the new rows that resemble a record, so that the register needn't be held in memory.
type rowIndex struct {
	title, number                      fields.Text
	others                             []string
	isRepeat                           bool // most of the file was imported before
	byTitle, byNumber, byRest, byExact map[string][]*newRow
}

func (v *converter) newRowIndex(rows []*newRow, isRepeat bool) *rowIndex {
	x := &rowIndex{
		title: fields.Text(v.Collection.TitleField), isRepeat: isRepeat, byTitle: map[string][]*newRow{},
		byNumber: map[string][]*newRow{}, byRest: map[string][]*newRow{}, byExact: map[string][]*newRow{},
	}
	if people := v.Collection.People(); len(people) > 0 && v.cellOf(people[0].Number) != nil {
		x.number = fields.Text(people[0].Number)
	}
	for _, f := range v.Collection.Fields {
		isRead := v.cellOf(f.Name) != nil || v.isImplied(f.Name) || v.constants[f.Name] != nil
		if isRead && f.Name != x.title.Name() && f.Name != x.number.Name() && f.Generated == "" {
			x.others = append(x.others, f.Name)
		}
	}
	readsAll := !slices.ContainsFunc(v.proposed, Proposal.IsUnread) // Otherwise equal values may still be two entries.
	for _, row := range rows {
		add := func(index map[string][]*newRow, key string) {
			if key != "" {
				index[key] = append(index[key], row)
			}
		}
		row.traits = x.traitsOf(row.Values)
		add(x.byTitle, row.title)
		add(x.byNumber, row.number)
		if add(x.byRest, row.rest); readsAll {
			add(x.byExact, row.exact)
		}
	}
	return x
}

func (x *rowIndex) traitsOf(values map[string]any) (t traits) {
	for _, name := range x.others {
		if value := values[name]; value != nil {
			t.rest += fmt.Sprint(name, "=", value, "\x00")
		}
	}
	title, number := x.title.Get(values), x.number.Get(values)
	t.title, t.exact = plainName(title), t.rest+title+"\x00"+number
	t.number = strings.TrimLeft(nonDigits.ReplaceAllString(number, ""), "0")
	return t
}

// offer gives a record to the rows that have its identity number or its title, or differ from it in only one of those.
func (x *rowIndex) offer(r storedRecord) {
	t := x.traitsOf(r.values)
	if equal := x.byExact[t.exact]; len(equal) > 0 {
		equal[0].equal, x.byExact[t.exact] = &r.id, equal[1:]
		return
	}
	mayBeSame := func(row *newRow) bool { return row.number == "" || t.number == "" }
	for _, row := range x.byNumber[t.number] {
		row.byNumber = appendUpTo(maxMatches, row.byNumber, r)
	}
	if rows := x.byTitle[t.title]; len(rows) > 0 {
		for _, row := range rows {
			if mayBeSame(row) || row.rest == t.rest || differsByOne(row.number, t.number) {
				row.byOther = appendUpTo(maxMatches, row.byOther, r)
			}
		}
		x.byTitle[t.title] = slices.DeleteFunc(rows, func(row *newRow) bool { return len(row.byOther) == maxMatches })
	}
	if rows := x.byRest[t.rest]; len(rows) <= maxAlike {
		for _, row := range rows {
			if row.title != t.title && mayBeSame(row) && (x.isRepeat || differsByOne(row.title, t.title)) {
				row.byOther = appendUpTo(maxMatches, row.byOther, r)
			}
		}
	}
}

// differsByOne reports whether at most one byte has to be added, dropped or changed to make one text of another.
func differsByOne(a, b string) bool {
	if len(a) < len(b) {
		a, b = b, a
	}
	for b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	return a == "" || a[1:] == b || b != "" && a[1:] == b[1:]
}
