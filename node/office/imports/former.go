package imports

import (
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/schema"
)

// A row's key depends on how the row is read: on the columns that are recognised, and for a row without a number on
// every value. Understanding a list better must not make new records of rows that were imported before. So each row is
// also read by the basic rules, which are those of the first release and never change, and the sink is given that key
// too. Whatever is added to the reading of lists has to be skipped when converter.basic is set.

var readDifferently = cause{Noted, "changes", "dòng này đã nhập trước đây; mục đó được sửa theo tệp",
	"this row was imported before; its record is changed to what the file says"}

// noteChange adds a finding that the row changes an existing record. It shows the row's key, unless that was derived
// from the row's content and so means nothing to a person.
func (j *judged) noteChange() {
	if isContentKey(j.Key) || j.isRedirected {
		j.note(readDifferently.found(), "", "")
	} else {
		j.note(changesRecord.found(), "", j.Key)
	}
}

// basicReader returns a converter that reads the same list by the basic rules, or nil if they could not import it.
func (v *converter) basicReader() *converter {
	b := v.Job.converter()
	b.basic, b.book, b.Choices.Accents, b.Choices.Sheet = true, v.book, nil, v.table.sheet.Name
	var err error
	if b.table, err = findTable(v.book, lexiconOf(v.Collection), b.Choices, true); err != nil {
		return nil
	}
	b.propose()
	for i, p := range v.proposed { // a person had to choose the required columns that were not recognised
		f, ok := v.Collection.Field(p.Field)
		has := func(q Proposal) bool {
			return q.Field == p.Field || q.Field != "" && isLabelOf(v.Collection, q.Field, f)
		}
		unrecognised := i < len(b.proposed) && b.proposed[i].Field == ""
		if ok && f.Required && unrecognised && !slices.ContainsFunc(b.proposed, has) {
			b.proposed[i].Field = p.Field
		}
	}
	if b.choose() != nil {
		return nil
	}
	return b
}

// otherReaders returns converters that give the list's columns other fields: without a person's choice of headings and
// columns, or with a lower header. So importing a list again with a column that was missed completes its records.
func (v *converter) otherReaders() (all []*converter) {
	unaided := v.Choices
	unaided.Header, unaided.Columns, unaided.Sheets = 0, nil, nil
	isAided := v.table.choice.Header != 0 || len(v.Choices.Columns) > 0
	add := func(chosen Choices, stacksByWords bool) {
		o, names := v.Job.converter(), fullLexiconOf(v.Collection)
		chosen.Sheet, chosen.Accents = v.table.sheet.Name, nil
		o.book, o.Choices, o.stacksByWords = v.book, chosen, stacksByWords
		var err error
		if o.table, err = findTable(v.book, names, chosen, false); err != nil {
			return // Nothing can have been imported that way.
		}
		o.stackHeadings(names)
		o.proposeFully(names)
		isAlike := func(other *converter) bool {
			return slices.EqualFunc(o.proposed, other.proposed, func(a, b Proposal) bool { return a.Field == b.Field })
		}
		if o.choose() == nil && !isAlike(v) && !slices.ContainsFunc(all, isAlike) {
			o.readUnits()
			o.findCommuneColumns()
			all = append(all, o)
		}
	}
	if v.table.isStackedByLayout {
		add(v.Choices, true)
	}
	if isAided {
		add(unaided, false)
		add(unaided, true)
	}
	return all
}

func isLabelOf(c *schema.Collection, name string, code *schema.Field) bool {
	f, ok := c.Field(name)
	return ok && f.LabelOf == code.Name
}

// hasEth reports whether text has a look-alike of Đ, such as Ð, which the first release's rules didn't read as Đ.
func hasEth(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return r == 'Ð' || r == 'ð' || r == 'Ɖ' || r == 'ɖ' })
}

// addFormerKeys gives a row the other keys under which it may have been imported. Rows with the same former content
// are counted as they were then. The row is given as it stands in the file, and as it was read.
func (v *converter) addFormerKeys(j *judged, written, read sheet.Row, seen map[digest]firstRow) {
	if v.Mapping != nil || j.Mark != "" {
		return
	}
	keys := []string{v.keyWithStatusAsWritten(read, j.Row), v.keyAtProvince(read, j.Row)}
	if v.former != nil {
		if was := v.former.convert(listrows.Row{Row: written}, ""); was.fate == taken {
			keys = append(keys, was.Key, v.former.keyWithStatusAsWritten(written, was.Row))
		}
	}
	keys = append(keys, v.keysOfOtherReadings(read, j.Row)...)
	for _, other := range v.otherwise {
		if was := other.convert(listrows.Row{Row: written}, ""); was.fate == taken && isContentKey(was.Key) {
			keys = append(keys, was.Key)
		}
	}
	for i, key := range keys {
		if key == "" || key == j.Key || strings.HasPrefix(j.Key, key+"#") || slices.Contains(keys[:i], key) {
			continue
		}
		claim := digestOf("former\x00" + key)
		earlier := seen[claim].alike
		if seen[claim] = (firstRow{alike: earlier + 1}); earlier > 0 && !isContentKey(key) {
			continue
		}
		key = nthKey(key, earlier)
		if _, isOthers := seen[v.identityOf(key)]; !isOthers && len(j.FormerKeys) < maxFormerKeys {
			j.FormerKeys = append(j.FormerKeys, key)
		}
	}
}

// maxFormerKeys is how many the API takes for a row.
const maxFormerKeys = 8

// keyWithStatusAsWritten returns the key that a row without a number had before a person said what its status means:
// an open list takes an unknown word as it is. It returns "" for other rows.
func (v *converter) keyWithStatusAsWritten(row sheet.Row, r Row) string {
	c := v.cellOf(v.Collection.StatusField)
	if c == nil || !isContentKey(r.Key) {
		return ""
	}
	word := v.gather(c, row).Text
	value, fault := c.field.Parse(oneLine(word))
	if _, taught := c.codes.find(word); !taught || fault != nil {
		return ""
	}
	r.Key, r.Values = "", maps.Clone(r.Values)
	r.Values[c.field.Name] = value
	return v.contentKey(row, r)
}
