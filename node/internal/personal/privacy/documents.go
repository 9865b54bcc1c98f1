package privacy

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/base/names"
	"github.com/vungxa/vungxa/node/schema"
)

// This file finds the documents that are about a person without having fields for her: those that were made from her
// records, and those whose texts have her name. Tasks, minutes and the like are documents here too.

// mentionFields returns the fields that are searched for a person's name. A register without fields for people can name
// her only in its personal texts, so all of those are searched, whatever the pack lists.
func mentionFields(c *schema.Collection) []*schema.Field {
	return slices.DeleteFunc(slices.Clone(c.Fields), func(f *schema.Field) bool {
		isText := f.Type == schema.Text || f.Type == schema.Multiline || f.Type == schema.List
		implied := len(c.People()) == 0 && isText && slices.Contains(c.Privacy.Personal, f.Name)
		return !implied && !slices.Contains(c.Privacy.Mentions, f.Name)
	})
}

// withDocuments adds those documents to a person's records. A document is as surely hers as the record that it was made
// from, and one that only has her name may be a namesake's. Restricted ones are left out, as in recordsOf.
func (s *Service) withDocuments(p person, hits []hit) ([]hit, error) {
	origins := map[string]string{}
	found := map[string]bool{}
	for _, h := range hits {
		found[h.ref()] = true
		if h.isSubject() && !h.c.Privacy.Reusable { // What is made from a household isn't its head's alone.
			origins[h.ref()] = h.match
		}
	}
	mayMention := func(c *schema.Collection) bool { return len(mentionFields(c)) > 0 }
	err := s.each(s.cfg.Scope, mayMention, func(r record) {
		match := ""
		if len(r.mentionsOf(p.written)) > 0 {
			match = matchNamesake
		}
		for _, f := range r.c.Fields {
			if f.Link != nil && origins[f.Link.To+"/"+r.text(f.Name)] != "" {
				match = origins[f.Link.To+"/"+r.text(f.Name)]
			}
		}
		if match != "" && !found[r.ref()] && !r.restricted() && !r.erased() {
			hits = append(hits, hit{record: r, match: match, name: p.written})
		}
	})
	return hits, err
}

// mentionsOf returns the texts of a record that have a name as whole words, each line or item by itself. A
// name of one word is too common to look for.
func (r record) mentionsOf(name string) (facts []DisclosedFact) {
	if len(schema.Words(name)) < 2 {
		return nil
	}
	for _, f := range mentionFields(r.c) {
		for _, item := range r.lines(f) {
			if names.Mentions(item, name) {
				facts = append(facts, DisclosedFact{f.Label, item})
			}
		}
	}
	return facts
}

// lines returns the items of a list, or the lines of a text that aren't empty.
func (r record) lines(f *schema.Field) []string {
	if items, isList := fields.List(f.Name).Lookup(r.Values); isList {
		return items
	}
	return strings.FieldsFunc(r.text(f.Name), func(c rune) bool { return c == '\n' })
}

// isDocument reports whether withDocuments has found the record.
func (h hit) isDocument() bool { return h.as == schema.PersonFields{} }

// namesHerIn reports whether all that a field of a document says is among the lines that name the person.
func (h hit) namesHerIn(f *schema.Field) bool {
	naming := slices.DeleteFunc(h.mentionsOf(h.name), func(fact DisclosedFact) bool { return fact.Label != f.Label })
	return len(naming) >= max(1, len(h.lines(f)))
}

// disclosed returns the fields that the person is given besides her details. Of a document that is its number, and
// never the whole of a text, which may be about others too.
func (h hit) disclosed() []string {
	if !h.isDocument() {
		return h.c.Privacy.Disclosed
	}
	if len(h.c.Privacy.Disclosed) == 0 {
		return []string{h.c.CodeField}
	}
	return slices.DeleteFunc(slices.Clone(h.c.Privacy.Disclosed), func(name string) bool {
		return slices.Contains(h.c.Privacy.Personal, name)
	})
}
