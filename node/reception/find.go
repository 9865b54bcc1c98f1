package reception

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/schema"
)

// Found is the result of the combined search: people, records of the registers in the menu, and procedures.
type Found struct {
	People     []Person
	Records    []FoundRecords
	Procedures []Asked
}

// FoundRecords are a collection's newest records that match a search.
type FoundRecords struct {
	Collection *schema.Collection
	Views      []*engine.View
	Total      int
}

// looked is how many records of a collection a search examines for people. It is small because the search runs at every
// keystroke, and another word narrows down a common name.
const looked = 40

// Find searches for words, the last as a prefix, and returns up to limit results of each kind. A year among them
// is the year of birth for people, and for records the year of their date, as in their lists.
func (d *Desk) Find(ctx context.Context, words string, limit int) (Found, error) {
	var out Found
	text := cmp.Or(withoutYears(words), words)
	if len(schema.Words(text)) == 0 {
		return out, nil
	}
	var all []*engine.View
	for _, c := range d.Pack().Collections {
		if c.Place != "" {
			continue
		}
		query := engine.Query{Collection: c.ID, Text: text, Limit: looked, Quick: true}
		page, err := d.Engine.Search(ctx, query)
		if err != nil {
			return out, err
		}
		all = append(all, page.Items...)
		if query.Text = words; text != words {
			if page, err = d.Engine.Search(ctx, query); err != nil {
				return out, err
			}
		}
		if page.Total > 0 {
			out.Records = append(out.Records, FoundRecords{c, page.Items[:min(limit, len(page.Items))], page.Total})
		}
	}
	people := crowd{words: words}
	d.persons(all, people.add)
	var err error
	if people.people, err = d.onceEach(ctx, people.people); err != nil {
		return out, err
	}
	out.People = people.first(limit)
	out.Procedures, err = d.Procedures(text, limit)
	if len(out.Records) > 0 {
		out.Procedures = slices.DeleteFunc(out.Procedures, func(a Asked) bool { return a.Guess != nil && a.Guess.Score < minBesideRecords })
	}
	return out, err
}
