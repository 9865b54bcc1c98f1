package imports

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/constraints/rowversion"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// identify sets the key by which a later import recognises the row. It reports whether the row must have all the fields
// that a new record requires.
func (v *converter) identify(row sheet.Row, j *judged) (whole bool) {
	if v.Mapping != nil {
		v.mappedKey(row, j)
		if v.Sparse && v.CodeLists != nil { // The file may have a procedure's name and lack its code.
			j.Defaults = v.defaults(j.Values)
		}
		return !v.Mapping.Partial
	}
	j.Defaults = v.defaults(j.Values)
	if v.Sparse && len(v.numbers) > 0 {
		if j.Key = fields.Text(v.numbers[0].Name).Get(j.Values); j.Key == "" {
			j.note(noKey.found(), v.columnOf(v.numbers[0].Name), "")
		}
		return false
	}
	if i, ok := v.table.columns[RecordColumn]; ok && isRecordID(row.At(i).Text) {
		j.Key = row.At(i).Text
		return false
	}
	if j.Mark != "" && v.onlyMarksName() {
		j.Key = rowversion.Key(j.Mark)
		return false
	}
	for _, f := range v.numbers {
		if j.Key = fields.Text(f.Name).Get(j.Values); j.Key != "" {
			v.addYear(f, j)
			v.showSourceNumber(f, j)
			return false
		}
	}
	j.Key = v.contentKey(row, j.Row)
	return true
}

// mappedKey builds a mapping's key. All of its columns must be filled, since a partial key could merge two records.
func (v *converter) mappedKey(row sheet.Row, j *judged) {
	if slices.ContainsFunc(v.key.from, func(i int) bool { return v.missing[row.At(i).Text] }) {
		j.note(noKey.found(), v.key.name, "")
		return
	}
	number, _ := v.read(v.key, row, j).(string)
	key, fault := v.key.field.Parse(v.Mapping.Key.Prefix + number)
	if fault != nil {
		j.note(new(refusal(fault.Message)), v.key.name, number)
	}
	j.Key, _ = key.(string)
	j.Values[v.key.field.Name] = key
}

// numberFields returns the fields that identify a record, the most reliable first.
func (j Job) numberFields() (fields []*schema.Field) {
	c := j.Collection
	if title, ok := c.Field(c.TitleField); ok && j.isCodeList() {
		return []*schema.Field{title}
	}
	for _, name := range []string{c.KeyField, c.CodeField, c.OfficialField} {
		if f, ok := c.Field(name); ok && (name != c.CodeField || c.KeyField == "" || name == c.KeyField || f.Generated != "") {
			fields = append(fields, f)
		}
	}
	return fields
}

// addYear adds the year to a row's number in field f, so that number 12 of this year doesn't replace last year's.
func (v *converter) addYear(f *schema.Field, j *judged) {
	countsByYear := f.Generated == schema.GeneratedYearly || v.isOwnNumber(f, j) && len(j.Key) <= 4
	if !countsByYear || !isDigits(j.Key) {
		return
	}
	if received, _, _ := v.Collection.Fact(j.Values); received != nil {
		added := yearAdded.found()
		added.Became.text = fmt.Sprintf("%s/%d", j.Key, time.UnixMilli(*received).In(v.zone).Year())
		j.note(added, v.columnOf(f.Name), j.Key)
		j.Key, j.Values[f.Name] = added.Became.text, added.Became.text
	}
}

// isOwnNumber reports whether the source's number of a row is all the number that it has, in a register that counts by
// year. That is so when an office brings in the petitions of its own book.
func (v *converter) isOwnNumber(f *schema.Field, j *judged) bool {
	code, ok := v.Collection.Field(v.Collection.CodeField)
	return ok && !v.basic && j.Mark == "" && f.Name == v.Collection.KeyField && f != code &&
		code.Generated == schema.GeneratedYearly && j.Values[code.Name] == nil
}

// showSourceNumber makes a row's key the default number of its new record, in place of a temporary code.
func (v *converter) showSourceNumber(f *schema.Field, j *judged) {
	if !v.isOwnNumber(f, j) {
		return
	}
	code, _ := v.Collection.Field(v.Collection.CodeField)
	if number, fault := code.Parse(j.Key); fault == nil {
		defaults := map[string]any{code.Name: number}
		maps.Copy(defaults, j.Defaults)
		j.Defaults = defaults
	}
}

func isContentKey(key string) bool { return strings.HasPrefix(key, rowversion.ContentPrefix) }

// contentKey derives the key of a row without a number from all of its content except its serial number.
func (v *converter) contentKey(row sheet.Row, r Row) string {
	var unread []string
	for i, p := range v.proposed {
		if p.Field == "" && !p.serial && row.At(i).Text != "" {
			unread = append(unread, clean(row.At(i).Text))
		}
	}
	slices.Sort(unread)
	return fmt.Sprintf("%s%x", rowversion.ContentPrefix, digestOf(v.says(r)+strings.Join(unread, "\x00")))
}

// says encodes a row's values without its key, for comparing and hashing rows. The encoding must never change, because
// stored keys depend on it.
func (v *converter) says(r Row) string {
	b := make([]byte, 0, 512)
	for _, name := range sortedKeys(r.Values) {
		if value := r.Values[name]; value != nil && value != any(r.Key) && !v.isImplied(name) {
			f, _ := v.Collection.Field(name)
			b = append(append(b, name...), f.Encode(value)...)
		}
	}
	return string(b)
}

type digest [12]byte

func digestOf(s string) digest {
	sum := sha256.Sum256([]byte(s))
	return digest(sum[:])
}

// firstRow holds the number and the content digest of the first row with a key.
type firstRow struct {
	number int32
	alike  int32 // later rows with the same content
	says   digest
}

// identityOf hashes a row's key to detect duplicates. It ignores letter case, and leading zeros in a serial number.
func (v *converter) identityOf(key string) digest {
	return digestOf(strings.ToUpper(v.Collection.NumberSpellings(key)[0]))
}

var equalRow = cause{Noted, "equal-row", "giống hệt dòng %d; vẫn nhập thành một mục riêng",
	"equal to row %d; it is kept as an entry of its own"}

// countAlike gives a row without a number a key of its own if earlier rows said the same: an office may buy two equal
// fans on one day. The key counts these rows, so every machine finds the same keys, even after the list was sorted.
func (v *converter) countAlike(j *judged, written sheet.Row, seen map[digest]firstRow) {
	if !isContentKey(j.Key) {
		return
	}
	key := v.identityOf(j.Key)
	first, again := seen[key]
	// A row whose cells are all merged with those above it is the lower half of that entry.
	if again && slices.ContainsFunc(written.Cells, func(c sheet.Cell) bool { return c.Text != "" && !c.Repeated }) {
		first.alike++
		seen[key], j.Key = first, nthKey(j.Key, first.alike)
		j.note(equalRow.found(first.number), "", "")
	}
}

// nthKey returns the key of a row that follows so many others with the same content.
func nthKey(key string, earlier int32) string {
	if earlier == 0 {
		return key
	}
	return fmt.Sprintf("%s#%d", key, earlier+1)
}

// once rejects a row whose key an earlier row of the file already had. seen holds the first row of each key.
func (v *converter) once(j *judged, written sheet.Row, seen map[digest]firstRow) {
	v.countAlike(j, written, seen)
	key, says := v.identityOf(j.Key), digestOf(v.says(j.Row))
	switch first, again := seen[key]; {
	case !again:
		seen[key] = firstRow{number: int32(j.Number), says: says}
	case first.says == says:
		j.fate, j.findings = repeated, []RowError{*sameRow.found(first.number)}
	default:
		j.note(sameKey.found(first.number), v.keyColumn(), j.Key)
	}
}

// keyColumn returns the heading of the column whose values identify records, or "" if there is none.
func (v *converter) keyColumn() string {
	if i, ok := v.table.columns[RecordColumn]; ok && v.key == nil {
		return v.table.headings[i]
	}
	if c := v.keyCell(); c != nil {
		return c.name
	}
	return ""
}

// keyCell returns where a row has the number that identifies its record, or nil.
func (v *converter) keyCell() *cell {
	if v.key != nil {
		return v.key
	}
	for _, f := range v.numbers {
		if c := v.cellOf(f.Name); c != nil {
			return c
		}
	}
	return nil
}
