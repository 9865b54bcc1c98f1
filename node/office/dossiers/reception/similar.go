package reception

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
)

// lately is how long a finished application is still shown as a possible duplicate.
const lately = 30 * 24 * time.Hour

// alike is how many of the newest records a search for duplicates examines.
const alike = 50

// Similar returns possible duplicates of a form: the open or recent records in which the same person asks for the same
// thing, newest first.
func (d *Desk) Similar(ctx context.Context, c *schema.Collection, values map[string]any) ([]*engine.View, error) {
	if c.Person == nil {
		return nil, nil
	}
	q := engine.Query{Collection: c.ID, Limit: alike}
	if c.Clock != nil {
		asked := values[c.Clock.Procedure]
		if asked == nil {
			return nil, nil
		}
		same := engine.Filter{Field: c.Clock.Procedure, Op: engine.Equal, Value: asked}
		q.Filters = []engine.Filter{d.WithFormerCodes(c, same)}
	}
	who := personOf(c, &engine.View{Values: values})
	byName := c.Person.Number == "" && c.Person.Born == "" // a letter often says no more of its sender
	var asks []engine.Query
	for _, number := range []string{foldedWords(who.Number), foldedWords(who.Phone)} {
		if number != "" {
			q.Text = number
			asks = append(asks, q)
		}
	}
	if name, ok := c.Field(c.Person.Name); ok && name.Sortable && who.Name != "" && (isDay(who.Born) || byName) {
		q.Text = "" // the name's place in their order takes less reading than its words
		q.Filters = slices.Concat(q.Filters, hasName(name.Name, who.Name))
		asks = append(asks, q)
	}
	var found []*engine.View
	for _, q := range asks {
		page, err := d.Engine.Search(ctx, q)
		if err != nil {
			return nil, err
		}
		for _, v := range page.Items {
			known := slices.ContainsFunc(found, func(o *engine.View) bool { return o.ID == v.ID })
			other := personOf(c, v)
			namesake := byName && who.Name != "" && names.Same(who.Name, other.Name) && (who.Phone == "" || other.Phone == "")
			if !known && (namesake || who.asksAgain(other)) && d.matters(c, v) {
				found = append(found, v)
			}
		}
	}
	slices.SortStableFunc(found, func(a, b *engine.View) int { return cmp.Compare(b.CreatedMS, a.CreatedMS) })
	return found, nil
}

// asksAgain reports whether two forms name one person certainly enough to interrupt an officer: the same name with the
// same number, date of birth or telephone.
func (p Person) asksAgain(o Person) bool {
	if p.Number != "" && o.Number != "" {
		return p.same(o)
	}
	if p.birthdaysDiffer(o) {
		return false
	}
	return names.Same(p.Name, o.Name) && (isDay(p.Born) && p.Born == o.Born || p.Phone != "" && foldedWords(p.Phone) == foldedWords(o.Phone))
}

// isDay reports whether a date of birth is a full date, and not only a year.
func isDay(born string) bool { return len(born) == len(time.DateOnly) }

// matters reports whether a record is open, or was received recently.
func (d *Desk) matters(c *schema.Collection, v *engine.View) bool {
	state := facts.Stored(c, v.Values)
	received := state.Received
	if state.Phase != facts.Ended {
		return true
	}
	at := v.CreatedMS
	if received != nil {
		at = *received
	}
	return at >= d.Now().Add(-lately).UnixMilli()
}
