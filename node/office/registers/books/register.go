package books

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/registers/printed"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

const signerField = "NguoiKy"

// contents is what one reading of a register has found.
type contents struct {
	entries     []entry // of the year, in the order of the book
	unfinished  int
	uncollected int // ended, while the result awaits the citizen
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
	closedbooks.Key
	revision uint64
}

// contentsOf returns a book's contents, which must not be modified. Turning its pages reads the year only once.
func (s *Service) contentsOf(c *schema.Collection, year int) (contents, error) {
	s.scanning.Lock()
	defer s.scanning.Unlock()
	key := scanKey{closedbooks.Key{Register: c.ID, Year: year}, s.Unfiltered.Revision(c.ID)}
	return s.scanned.Get(key, func() (contents, error) {
		ids, err := s.Unfiltered.Candidates(c, datedIn(c, year))
		if err != nil {
			return contents{}, err
		}
		return scan(c, year, func(f func(closedbooks.Entry)) error { return s.eachEntry(c, ids, f) })
	})
}

func datedIn(c *schema.Collection, year int) subset.Dated {
	first := time.Date(year, time.January, 1, 0, 0, 0, 0, c.Zone())
	return subset.Dated{Field: c.Book.Date, FromMS: first.UnixMilli(), ToMS: first.AddDate(1, 0, 0).UnixMilli() - 1}
}

// eachEntry calls f with some records, which may be none.
func (s *Service) eachEntry(c *schema.Collection, ids []crdt.RecordID, f func(closedbooks.Entry)) error {
	if len(ids) == 0 {
		return nil
	}
	return s.Unfiltered.EachBookEntry(c, f, ids...)
}

// yearsOf returns at least those of the years first to last that have entries. It usually reads one record of each.
func (s *Service) yearsOf(c *schema.Collection, first, last int) (years map[int]bool, err error) {
	years = map[int]bool{}
	reached := first - 1
	note := func(_ crdt.RecordID, _ int64, values map[string]any) error {
		if ms := c.Moment(c.Book.Date, values); ms != nil {
			reached = max(reached, time.UnixMilli(*ms).In(c.Zone()).Year())
		}
		years[closedbooks.YearOf(c, values)] = true
		return nil
	}
	for year := first; year <= last && err == nil; year = reached + 1 {
		next := subset.Earliest{Field: c.Book.Date, FromMS: datedIn(c, year).FromMS}
		if err = s.Unfiltered.EachCandidate(c, []subset.Subset{next}, note); err != nil || reached < year {
			break
		}
		if !years[reached] && reached <= last { // A draft may have a date, but is in no book.
			err = s.Unfiltered.EachCandidate(c, []subset.Subset{datedIn(c, reached)}, note)
		}
	}
	delete(years, 0)
	return years, err
}

// scan finds a book's contents among the records that each yields.
func scan(c *schema.Collection, year int, each func(func(closedbooks.Entry)) error) (found contents, err error) {
	severalSeries := c.Numbering != nil && c.Numbering.Kind != ""
	_, hasSigner := c.Field(signerField)
	err = each(func(e closedbooks.Entry) {
		if closedbooks.YearOf(c, e.Values) != year {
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
		case closedbooks.Finished(c, e.Values):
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
	span := datedIn(c, year)
	return &printed.Layout{
		Pack: s.Pack(), Register: c, Columns: formOf(c).Columns, FromMS: span.FromMS, ToMS: span.ToMS,
	}
}
