package reception

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/schema"
)

// Found is what any words or digits find: who was here, records of the registers in the
// menu, and what can be asked for.
type Found struct {
	People     []Person
	Records    []FoundRecords
	Procedures []Asked
}

// FoundRecords are the newest of a collection's records that have the words.
type FoundRecords struct {
	Collection *schema.Collection
	Views      []*engine.View
	Total      int
}

// looked is how many records of a collection one question looks at for people: it is asked
// at every key, and who has a common name is found by a further word.
const looked = 40

// Find looks for words, the last as far as it goes, and gives up to so many of each kind.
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
		page, err := d.Engine.Search(ctx, engine.Query{Collection: c.ID, Text: text, Limit: looked})
		if err != nil {
			return out, err
		}
		if page.Total > 0 {
			out.Records = append(out.Records, FoundRecords{c, page.Items[:min(limit, len(page.Items))], page.Total})
			all = append(all, page.Items...)
		}
	}
	people := crowd{words: words}
	d.persons(all, people.add)
	var err error
	if people.people, err = d.onceEach(ctx, people.people); err != nil {
		return out, err
	}
	out.People = people.first(limit)
	out.Procedures, err = d.Procedures(words, limit)
	if len(out.Records) > 0 {
		out.Procedures = slices.DeleteFunc(out.Procedures, func(a Asked) bool { return a.Guess != nil && a.Guess.Score < minBesideRecords })
	}
	return out, err
}
