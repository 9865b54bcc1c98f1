package handout

import (
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// A row's key covers every cell, so it changes when a list gains a column or spells a commune otherwise. A row is
// therefore also compared with the values of its commune's records. Each record stands for at most one row.

// verdict says how a row relates to its commune's records.
type verdict int

const (
	missing verdict = iota
	known           // the commune has it, or has deleted it
	similar         // it may be a changed version of a record, which only a person can tell
	erased          // it may be that of a person who was erased
)

// content is the encoded values of a row or a record, without those that the program keeps.
type content map[string]string

func contentOf(c *schema.Collection, values map[string]any) content {
	all := content{}
	for name, value := range values {
		if f, ok := c.Field(name); ok && value != nil && f.KeptBy == "" {
			all[name] = string(f.Encode(value))
		}
	}
	return all
}

// isWithin reports whether other has all of these values.
func (c content) isWithin(other content) bool {
	for name, value := range c {
		if other[name] != value {
			return false
		}
	}
	return true
}

// item is what rows and records are compared by.
type item struct {
	id      crdt.RecordID
	content content
	title   string // folded
	number  string // of the person
}

func itemOf(c *schema.Collection, id crdt.RecordID, values map[string]any) item {
	title, _ := values[c.TitleField].(string)
	it := item{id: id, content: contentOf(c, values), title: fold.Text(title)}
	if c.Person != nil {
		it.number, _ = values[c.Person.Number].(string)
	}
	return it
}

type matchedRow struct {
	imports.Row
	item
	verdict   verdict
	withdrawn *crdt.RecordID // the record that it was before it was taken back
}

type matchedRecord struct {
	engine.HandoutRecord
	item
	paired bool
}

// matching pairs one commune's rows with its records.
type matching struct {
	rows    []*matchedRow
	records []*matchedRecord
}

func (s *Service) match(
	c *schema.Collection, scope crdt.Scope, rows []imports.Row, records []engine.HandoutRecord,
) (*matching, error) {
	m := &matching{}
	for _, row := range rows {
		m.rows = append(m.rows, &matchedRow{Row: row,
			item: itemOf(c, crdt.RefByKey(scope, c.ID, row.Key).ID(), row.Values)})
	}
	var withdrawn []*matchedRecord
	for _, r := range records {
		record := &matchedRecord{HandoutRecord: r, item: itemOf(c, r.ID, r.Values)}
		if r.Withdrawn && len(r.Erased) == 0 {
			withdrawn = append(withdrawn, record)
		} else {
			m.records = append(m.records, record)
		}
	}
	byID := func(it item) string { return it.id.String() }
	byContent := func(it item) string { return fmt.Sprint(it.content) }
	byTitle := func(it item) string { return it.title }
	m.pair(known, byID, nil)
	for _, r := range m.records {
		if !r.paired && r.Touched && r.SentMS != 0 {
			sent, err := s.Unfiltered.HandedOutValues(c, r.ID)
			if err != nil {
				return nil, err
			}
			r.item = itemOf(c, r.ID, sent)
		}
	}
	m.pair(known, byContent, nil)
	m.pairWithFewerValues()
	m.pair(similar, func(it item) string { return it.number }, nil)
	m.pair(similar, byTitle, nil)
	m.pairErased()

	former := matching{m.rows, withdrawn}
	for _, key := range []func(item) string{byID, byContent} {
		former.each(key, nil, func(row *matchedRow) bool { return row.verdict != known && row.withdrawn == nil },
			func(row *matchedRow, r *matchedRecord) { row.withdrawn = &r.ID })
	}
	return m, nil
}

// pair gives a verdict to each missing row that has the same key as a free record, and fits it unless fits is nil.
func (m *matching) pair(v verdict, key func(item) string, fits func(item, *matchedRecord) bool) {
	m.each(key, fits, func(row *matchedRow) bool { return row.verdict == missing },
		func(row *matchedRow, _ *matchedRecord) { row.verdict = v })
}

// pairWithFewerValues recognises the rows of a list that has lost a column. Many records may share a title, so a row is
// compared only with those that have its rarest value.
func (m *matching) pairWithFewerValues() {
	having := map[[2]string][]*matchedRecord{}
	for _, r := range m.records {
		for name, value := range r.content {
			if key := [2]string{name, value}; !r.paired {
				having[key] = append(having[key], r)
			}
		}
	}
	for _, row := range m.rows {
		if row.verdict != missing || row.title == "" {
			continue
		}
		var rarest [2]string
		for _, name := range slices.Sorted(maps.Keys(row.content)) {
			if key := [2]string{name, row.content[name]}; rarest[0] == "" || len(having[key]) < len(having[rarest]) {
				rarest = key
			}
		}
		all := having[rarest]
		fits := func(r *matchedRecord) bool { return !r.paired && row.content.isWithin(r.content) }
		if i := slices.IndexFunc(all, fits); i >= 0 {
			all[i].paired, row.verdict = true, known
			all[i], having[rarest] = all[0], all[1:]
		}
	}
}

// pairErased holds back the rows that agree with what is left of an erased record, so that nobody returns unseen.
func (m *matching) pairErased() {
	records := slices.DeleteFunc(slices.Clone(m.records), func(r *matchedRecord) bool { return len(r.Erased) == 0 })
	(&matching{m.rows, records}).pair(erased, func(item) string { return "any" },
		func(row item, r *matchedRecord) bool { return r.content.isWithin(row.content) })
}

// each calls found with each open row and the first free record that matches it. An empty key matches nothing.
func (m *matching) each(
	key func(item) string, fits func(item, *matchedRecord) bool, isOpen func(*matchedRow) bool,
	found func(*matchedRow, *matchedRecord),
) {
	free := map[string][]*matchedRecord{}
	for _, r := range m.records {
		if k := key(r.item); !r.paired && k != "" {
			free[k] = append(free[k], r)
		}
	}
	for _, row := range m.rows {
		if !isOpen(row) {
			continue
		}
		k := key(row.item)
		i := slices.IndexFunc(free[k], func(r *matchedRecord) bool { return fits == nil || fits(row.item, r) })
		if i >= 0 {
			free[k][i].paired = true
			found(row, free[k][i])
			free[k][i], free[k] = free[k][0], free[k][1:]
		}
	}
}

// others counts the commune's records that no row stands for.
func (m *matching) others() (n int) {
	for _, r := range m.records {
		if !r.paired && !r.Deleted {
			n++
		}
	}
	return n
}

// change returns what gives a commune the row, as part of the hand-out of a time.
func (row *matchedRow) change(c *schema.Collection, sentMS int64) engine.Change {
	values := map[string]any{}
	for _, f := range c.Fields {
		if f.KeptBy == schema.KeeperEntry && f.Type == schema.Datetime {
			values[f.Name] = sentMS
		}
	}
	if row.withdrawn != nil {
		return engine.Change{Collection: c.ID, Record: row.withdrawn, Restore: true, Values: values}
	}
	all := maps.Clone(row.Values)
	maps.Copy(all, values)
	return engine.Change{Collection: c.ID, Key: row.Key, Values: all}
}
