package printed

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Records runs queries, and returns only what the reader may see.
type Records interface {
	Search(context.Context, engine.Query) (engine.Page, error)
}

// EachPage calls f with all pages of a list, unless it has more than most rows.
func EachPage(ctx context.Context, from Records, q engine.Query, most int, f func(engine.Page) error) error {
	q.Cursor, q.Limit = "", engine.MaxPage
	for ctx.Err() == nil {
		page, err := from.Search(ctx, q)
		if err != nil {
			return err
		}
		if page.Total > most {
			return node.Errorf(node.Invalid, "danh sách có hơn %d dòng; hãy lọc bớt, ví dụ theo năm",
				"the list has more than %d rows; narrow it, for example to a year", most)
		}
		if err := f(page); err != nil || page.Next == "" {
			return err
		}
		q.Cursor = page.Next
	}
	return ctx.Err()
}

// EachPage is like the function [EachPage], for a book. One of issued documents has no drafts, and comes as one page in
// the order of their days and numbers.
func (l *Layout) EachPage(
	ctx context.Context, from Records, q engine.Query, most int, f func(engine.Page) error,
) error {
	if !l.isIssued() {
		return EachPage(ctx, from, q, most, f)
	}
	var all engine.Page
	if err := EachPage(ctx, from, q, most, func(page engine.Page) error {
		all.Items, all.AsOfMS = append(all.Items, slices.DeleteFunc(page.Items, l.IsDraft)...), page.AsOfMS
		return nil
	}); err != nil {
		return err
	}
	l.Sort(all.Items)
	all.Total = len(all.Items)
	return f(all)
}

func (l *Layout) isIssued() bool { return l.Register.Frozen != nil && l.Register.Numbering != nil }

// IsDraft reports whether a record has no row in its book, because it hasn't been issued.
func (l *Layout) IsDraft(v *engine.View) bool {
	return l.isIssued() && !v.Damaged && l.Register.ConsecutiveNumber(v.Values) == ""
}

// Sort puts records into the order of their book.
func (l *Layout) Sort(records []*engine.View) {
	places := make(map[*engine.View]Place, len(records))
	for _, v := range records {
		places[v] = PlaceOf(l.Register, v.Values)
	}
	slices.SortStableFunc(records, func(a, b *engine.View) int { return places[a].Compare(places[b]) })
}

// Number returns a record's one number in its book: the consecutive one, or else its machine's.
func Number(c *schema.Collection, values map[string]any) string {
	return cmp.Or(c.ConsecutiveNumber(values), fields.Text(c.CodeField).Get(values))
}

// Place is where a record stands in its book.
type Place struct {
	Number string
	Volume string // such as "1/2026", if the number is from one machine's own series
	Count  int    // the number's first digits
	AtMS   int64

	severalSeries bool
}

// numberParts matches "117-1/2026", and the beginning of "05/QĐ-UBND".
var numberParts = lazyregexp.New(`^(\d{1,9})(?:-(\w+/\d{4})$)?`)

// PlaceOf returns a record's place in its book.
func PlaceOf(c *schema.Collection, values map[string]any) Place {
	p := Place{Number: Number(c, values), severalSeries: c.Numbering != nil && c.Numbering.Kind != ""}
	if parts := numberParts.FindStringSubmatch(p.Number); parts != nil {
		p.Count, _ = strconv.Atoi(parts[1]) // Nine digits always fit.
		p.Volume = parts[2]
	}
	date := ""
	if c.Book != nil {
		date = c.Book.Date
	} else if c.Numbering != nil {
		date = c.Numbering.Date
	}
	if values[date] != nil {
		p.AtMS = *cmp.Or(c.Moment(date, values), new(int64))
	}
	return p
}

// Compare orders by volume and number. In a register with several series of numbers, the day comes before the number.
func (p Place) Compare(other Place) int {
	first, second := p.Count-other.Count, cmp.Compare(p.AtMS, other.AtMS)
	if p.severalSeries {
		first, second = second, first
	}
	return cmp.Or(cmp.Compare(p.Volume, other.Volume), first, second, cmp.Compare(p.Number, other.Number))
}
