package books

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/closing"
	"github.com/vungxa/vungxa/node/internal/base/facts"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/base/steplog"
	"github.com/vungxa/vungxa/node/schema"
)

const (
	dayLayout   = "02/01/2006"
	signerField = "NguoiKy"
)

// contents is what one reading of a register has found.
type contents struct {
	entries     []entry // of the year, in the order of the book
	unfinished  int
	uncollected int          // ended, while the result awaits the citizen
	years       map[int]bool // all that have entries
}

// entry is a record's place in its book.
type entry struct {
	id         crdt.RecordID
	number     string
	volume     string // such as "1/2026", if the number is from one machine's own series
	series     string // in a register that has several
	count      int    // the number's first digits
	atMS       int64
	restricted bool
	unsigned   bool // Its register records a signer, and it has none.
}

// numberParts matches "117-1/2026", and the beginning of "05/QĐ-UBND".
var numberParts = lazyregexp.New(`^(\d{1,9})(?:-(\w+/\d{4})$)?`)

// scanKey is what a book's contents depend on.
type scanKey struct {
	closing.Key
	revision uint64
}

// contentsOf returns a book's contents, which must not be modified. Turning its pages reads the register only once.
func (s *Service) contentsOf(c *schema.Collection, year int) (contents, error) {
	s.scanning.Lock()
	defer s.scanning.Unlock()
	key := scanKey{closing.Key{Register: c.ID, Year: year}, s.Unfiltered.Revision(c.ID)}
	return s.scanned.Get(key, func() (contents, error) { return s.scan(c, year, func(closing.Entry) {}) })
}

// scan reads a book's contents, and calls visit with the register's records of all years.
func (s *Service) scan(c *schema.Collection, year int, visit func(closing.Entry)) (contents, error) {
	severalSeries := c.Numbering != nil && c.Numbering.Kind != ""
	_, hasSigner := c.Field(signerField)
	found := contents{years: map[int]bool{}}
	err := s.Unfiltered.EachBookEntry(c, func(e closing.Entry) {
		visit(e)
		its := closing.YearOf(c, e.Values)
		if its != 0 {
			found.years[its] = true
		}
		if its != year {
			return
		}
		one := entry{
			id: e.ID, number: numberOf(c, e.Values), atMS: *c.Moment(c.Book.Date, e.Values),
			restricted: c.IsSecret(e.Values), unsigned: hasSigner && fields.Text(signerField).Get(e.Values) == "",
		}
		if parts := numberParts.FindStringSubmatch(one.number); parts != nil {
			one.count, _ = strconv.Atoi(parts[1]) // Nine digits always fit.
			one.volume = parts[2]
		}
		if severalSeries { // A typed number has no series, so its symbol stands for one.
			symbol := strings.TrimLeft(one.number, "0123456789")
			one.series = cmp.Or(fields.Text(c.Numbering.Series).Get(e.Values), symbol)
		}
		found.entries = append(found.entries, one)
		switch {
		case closing.Finished(c, e.Values):
		case facts.Stored(c, e.Values).Phase == facts.Ended:
			found.uncollected++
		default:
			found.unfinished++
		}
	})
	slices.SortFunc(found.entries, func(a, b entry) int {
		first, second := a.count-b.count, cmp.Compare(a.atMS, b.atMS)
		if severalSeries {
			first, second = second, first
		}
		return cmp.Or(cmp.Compare(a.volume, b.volume), first, second, cmp.Compare(a.number, b.number),
			compareIDs(a.id, b.id))
	})
	return found, err
}

// numberOf returns a record's one number in its book: the consecutive one, or else its machine's.
func numberOf(c *schema.Collection, values map[string]any) string {
	return cmp.Or(c.ConsecutiveNumber(values), fields.Text(c.CodeField).Get(values))
}

// form lays a register's records out in the columns of its book. Paper is in Vietnamese.
type form struct {
	*schema.Printed
	pack     *schema.Pack
	register *schema.Collection
}

func (s *Service) formOf(c *schema.Collection) form {
	return form{cmp.Or(c.Book.Printed, c.Printed), s.Pack(), c}
}

func (f form) headings() (all []string) {
	for _, column := range f.Columns {
		if field, ok := f.register.Field(column.Field); ok {
			column.Label = cmp.Or(column.Label, field.LabelWithUnit())
		}
		all = append(all, column.Label.VI)
	}
	return all
}

// row returns a record's cells, each a string or an int64.
func (f form) row(v *engine.View, serial int) (cells []any) {
	for _, column := range f.Columns {
		cell := f.cell(v, column.Field)
		if first := f.cell(v, column.After); first != "" {
			separator := ": "
			if _, isList := v.Values[column.After].([]string); isList {
				separator = "; "
			}
			cell = strings.TrimSuffix(show(first)+separator+show(cell), separator)
		}
		switch {
		case column.Serial:
			cell = int64(serial)
		case column.Field == "":
			cell = strings.TrimSpace(column.Text)
		case column.Field == f.register.TitleField && v.Values[f.register.StatusField] == "withdrawn":
			cell = show(cell) + " (đã thu hồi)"
		}
		cells = append(cells, cell)
	}
	return cells
}

func (f form) cell(v *engine.View, name string) any {
	c, value := f.register, v.Values[name]
	field, ok := c.Field(name)
	switch {
	case !ok:
		return ""
	case name == c.CodeField:
		return numberOf(c, v.Values)
	case slices.Contains(v.Erased, name):
		return "(đã xóa dữ liệu)"
	case name == c.AssignedField && c.Numbering != nil:
		value = f.receiverOf(field, v)
	}
	switch value := value.(type) {
	case int64:
		if field.Type == schema.Datetime {
			return f.day(value)
		}
		return value
	case string:
		if day, err := time.Parse(time.DateOnly, value); err == nil && field.Type == schema.Date {
			return day.Format(dayLayout)
		}
		return f.label(field, value)
	case []string:
		labels := make([]string, len(value))
		for i, code := range value {
			labels[i] = f.label(field, code)
		}
		return strings.Join(labels, "; ")
	case bool:
		return map[bool]string{true: "Có", false: "Không"}[value]
	case schema.Fixed:
		return strings.Replace(strconv.FormatFloat(value.Float(), 'f', -1, 64), ".", ",", 1)
	}
	return ""
}

// receiverOf returns the officer to whom a document was last passed. Whoever took her work over later isn't that.
// A handover to somebody else than the holder doesn't count, because the holder has been corrected since.
func (f form) receiverOf(holder *schema.Field, v *engine.View) string {
	receiver := fields.Text(holder.Name).Get(v.Values)
	for _, step := range slices.Backward(steplog.Standing(f.register, v)) {
		name := strings.TrimSuffix(f.label(holder, receiver), " ("+receiver+")") // A namesake's label ends so.
		if step.Handover != "" && (step.To == name || step.To == receiver) {
			receiver = step.From
		} else if step.To != "" || step.Move == steplog.Assign {
			break
		}
	}
	return receiver
}

func (f form) label(field *schema.Field, code string) string {
	if list := f.pack.CodeLists[field.List]; list != nil {
		for _, item := range list.Items {
			if item.Code == code {
				return item.Label.VI
			}
		}
	}
	return code
}

func (f form) day(ms int64) string { return time.UnixMilli(ms).In(f.pack.Zone()).Format(dayLayout) }

// show returns a cell as text, with a number's digits in groups.
func show(cell any) string {
	text := fmt.Sprint(cell)
	if _, isNumber := cell.(int64); isNumber {
		for i := len(text) - 3; i > 0 && text[i-1] != '-'; i -= 3 {
			text = text[:i] + "." + text[i:]
		}
	}
	return text
}
