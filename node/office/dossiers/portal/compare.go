package portal

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// comparing holds the state while the portal's list is matched against the office's dossiers.
type comparing struct {
	desk *reception.Desk
	c    *schema.Collection
	out  *Comparison

	job    imports.Job
	all    []imports.Row  // every row of data, as far as it could be read
	rows   []imports.Row  // those of them that the reader has accepted
	units  map[int]string // each row's receiving unit, by its number
	words  map[int]string // each row's status as it is written, likewise
	shared []sharedRow    // the rows and dossiers that have the same code and person
	stored []storedWord
	report *imports.Report

	places         map[int]int    // in all, by a row's number
	holders        map[int]string // each row's officer as she is written, by its number
	officerColumns []string       // the letters of the columns whose headings may mean that officer

	// These are nil in a mere comparison.
	followsLists func(*engine.View) bool
	byHand       map[crdt.RecordID][]string
	meanings     map[string]meaning
	forget       []string        // see Importer.Forget
	forgotten    []crdt.RecordID // the dossiers whose answers that takes back
}

// sharedRow is a row with its dossier. Most rows of a list are such, and most of their values agree. So only the
// others are kept: near an office's memory limit, the collector's work grows faster than what is held.
type sharedRow struct {
	row    imports.Row
	id     crdt.RecordID
	others []storedValue
}

// storedValue is what a dossier has in a field, or nil.
type storedValue struct {
	field string
	value any
}

func share(row imports.Row, v *engine.View) sharedRow {
	s := sharedRow{row: row, id: v.ID}
	for field := range row.Values {
		if v.Values[field] == nil {
			s.others = append(s.others, storedValue{field, nil})
		}
	}
	for field, value := range v.Values {
		if !reflect.DeepEqual(value, row.Values[field]) {
			s.others = append(s.others, storedValue{field, value})
		}
	}
	return s
}

// stored returns the dossier's values as the plan has read them.
func (s sharedRow) stored() map[string]any {
	values := make(map[string]any, len(s.row.Values)+len(s.others))
	maps.Copy(values, s.row.Values)
	for _, other := range s.others {
		if values[other.field] = other.value; other.value == nil {
			delete(values, other.field)
		}
	}
	return values
}

// row returns the row with a number, as far as it could be read.
func (p *comparing) row(number int) imports.Row {
	if i, ok := p.places[number]; ok {
		return p.all[i]
	}
	return imports.Row{Number: number}
}

// matchCodes compares each row with the dossiers that have its code, and returns the rows that have none.
func (p *comparing) matchCodes(ctx context.Context) (open []imports.Row, _ error) {
	for _, row := range p.rows {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		found, err := p.desk.WithCode(ctx, p.c, row.Key)
		if err != nil {
			return nil, err
		}
		if len(found) == 0 {
			open = append(open, row)
		}
		for _, v := range found {
			if keptField.Has(v.Values) && slices.Contains(p.forget, row.Key) {
				p.forgotten = append(p.forgotten, v.ID)
			}
			isOpen := func(key string) bool { return !slices.Contains(p.answersOf(row.Key, v), key) }
			if slices.ContainsFunc(p.doubtKeys(row, v, v.Values), isOpen) {
				p.add(row, v, ByCode, OtherPerson, p.otherProcedure(row, v.Values))
				continue
			}
			p.shared = append(p.shared, share(row, v))
			p.add(row, v, ByCode, "", nil)
		}
	}
	return open, nil
}

// Named returns whom one of the list's rows is about, as far as it could be read.
func (p *Plan) Named(row int) Missing { return p.list.missing(p.list.row(row)) }

func (p *comparing) missing(row imports.Row) Missing {
	return Missing{row.Number, row.Key, fields.Text(p.c.Person.Name).Get(row.Values), p.asked(row.Values)}
}

// add adds a matched row and dossier to the result, unless they agree. first is listed before their other differences.
func (p *comparing) add(row imports.Row, v *engine.View, by By, doubt Doubt, first []Change) {
	changes := slices.Concat(first, p.otherReceipt(row.Values, v), p.differences(row.Values, v.Values))
	if p.followsLists != nil && row.Values[p.c.KPI.Due] != nil && p.followsLists(v) {
		changes = append(changes, p.deadlineCorrections(row.Values, v.Values)...)
	}
	changes = slices.DeleteFunc(changes, func(c Change) bool { return slices.Contains(v.Erased, c.Field) })
	if len(changes) == 0 {
		p.out.Same++
		return
	}
	var safe []string
	for i := range changes {
		if changes[i].Take {
			safe = append(safe, changes[i].Field)
		}
		changes[i].Take = changes[i].Take && doubt == ""
	}
	p.out.Lines = append(p.out.Lines, Line{row.Number, row.Key, by, doubt, v, changes, safe})
}
