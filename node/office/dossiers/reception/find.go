package reception

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Found is the result of the combined search: people, records of the registers in the menu, and procedures.
type Found struct {
	People     []Person
	Records    []FoundRecords
	Procedures []Asked
}

// FoundRecords are a collection's newest records that match a search, after those of whoever was named in full.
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
	if len(fold.Words(text)) == 0 {
		return out, nil
	}
	var all []*engine.View
	for _, c := range d.Pack().Collections {
		if c.Place != "" {
			continue
		}
		query := engine.Query{Text: text, Limit: looked, Quick: true}
		page, err := d.searchByName(ctx, c, query, words)
		if err != nil {
			return out, err
		}
		all = append(all, page.Items...)
		if query.Text = words; text != words {
			if page, err = d.searchByName(ctx, c, query, words); err != nil {
				return out, err
			}
		}
		if page.Total > 0 {
			out.Records = append(out.Records, FoundRecords{c, page.Items[:min(limit, len(page.Items))], page.Total})
		}
	}
	var err error
	if out.People, err = d.peopleIn(ctx, all, words, limit); err != nil {
		return out, err
	}
	out.Procedures, err = d.Procedures(text, limit)
	if len(out.Records) > 0 {
		out.Procedures = slices.DeleteFunc(out.Procedures, func(a Asked) bool { return a.Guess != nil && a.Guess.Score < minBesideRecords })
	}
	return out, err
}

// searchByName searches a collection, and puts the records of whoever was named in full first. If the page doesn't
// hold all matches, those are looked up too, since they may be older than all on it.
func (d *Desk) searchByName(
	ctx context.Context, c *schema.Collection, q engine.Query, words string,
) (engine.Page, error) {
	q.Collection = c.ID
	page, err := d.Engine.Search(ctx, q)
	if err != nil || len(c.People()) == 0 {
		return page, err
	}
	field, typed := c.People()[0].Name, typedName(words)
	if f, ok := c.Field(field); ok && f.Sortable && page.Total > len(page.Items) && strings.Contains(typed, " ") {
		q.Filters = hasName(field, typed)
		named, err := d.Engine.Search(ctx, q)
		if err != nil {
			return page, err
		}
		for _, v := range named.Items {
			if !slices.ContainsFunc(page.Items, func(o *engine.View) bool { return o.ID == v.ID }) {
				page.Items = append(page.Items, v)
			}
		}
	}
	sortByTypedName(page.Items, words, func(v *engine.View) string {
		if subject, _ := facts.Subject(d.Pack(), c, v.Values); subject != "" && names.Same(subject, typed) {
			return subject
		}
		return fields.Text(field).Get(v.Values)
	})
	return page, nil
}

// hasName returns the filters for one spelling in a sortable field.
func hasName(field, name string) []engine.Filter {
	return []engine.Filter{{Field: field, Op: engine.From, Value: name}, {Field: field, Op: engine.To, Value: name}}
}

// typedName returns the words of a search that have no digits, with the capitals of a name.
func typedName(words string) string {
	hasDigit := func(word string) bool { return strings.ContainsFunc(word, unicode.IsDigit) }
	return names.Capitalised(strings.ToLower(strings.Join(slices.DeleteFunc(strings.Fields(words), hasDigit), " ")))
}

// sortByTypedName moves those items to the front whose whole name was typed: first with the same accents, then where
// one side has none, and then with others.
func sortByTypedName[T any](items []T, words string, nameOf func(T) string) {
	typed := typedName(words)
	var ranks [4][]T
	for _, item := range items {
		rank := 1
		switch name := nameOf(item); {
		case typed == "" || !names.Same(name, typed):
			rank = 3
		case names.SameWithAccents(name, typed):
			rank = 0
		case names.AccentsDiffer(name, typed):
			rank = 2
		}
		ranks[rank] = append(ranks[rank], item)
	}
	copy(items, slices.Concat(ranks[:]...))
}
