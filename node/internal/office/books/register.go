package books

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/base/closing"
	"github.com/vungxa/vungxa/node/internal/base/facts"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/office/printed"
	"github.com/vungxa/vungxa/node/schema"
)

const signerField = "NguoiKy"

// contents is what one reading of a register has found.
type contents struct {
	entries     []entry // of the year, in the order of the book
	unfinished  int
	uncollected int          // ended, while the result awaits the citizen
	years       map[int]bool // all that have entries
}

// entry is a record's place in its book.
type entry struct {
	printed.Place
	id         crdt.RecordID
	series     string // in a register that has several
	restricted bool
	unsigned   bool // Its register records a signer, and it has none.
}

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
			id: e.ID, Place: printed.PlaceOf(c, e.Values),
			restricted: c.IsSecret(e.Values), unsigned: hasSigner && fields.Text(signerField).Get(e.Values) == "",
		}
		if severalSeries { // A typed number has no series, so its symbol stands for one.
			symbol := strings.TrimLeft(one.Number, "0123456789")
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
	slices.SortFunc(found.entries, func(a, b entry) int { return cmp.Or(a.Compare(b.Place), compareIDs(a.id, b.id)) })
	return found, err
}

// formOf returns the title and the columns of a register's book.
func formOf(c *schema.Collection) *schema.Printed { return cmp.Or(c.Book.Printed, c.Printed) }

// layoutOf lays out one year's book. Paper is in Vietnamese.
func (s *Service) layoutOf(c *schema.Collection, year int) *printed.Layout {
	first := time.Date(year, time.January, 1, 0, 0, 0, 0, c.Zone())
	return &printed.Layout{
		Pack: s.Pack(), Register: c, Columns: formOf(c).Columns,
		FromMS: first.UnixMilli(), ToMS: first.AddDate(1, 0, 0).UnixMilli() - 1,
	}
}
