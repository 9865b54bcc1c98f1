package privacy

import (
	"slices"

	"github.com/vungxa/vungxa/node/internal/names"
	"github.com/vungxa/vungxa/node/schema"
)

// This file finds the documents that are about a person without having fields for her: those that were made from her
// records, and those whose subject or addressees have her name.

// withDocuments adds those documents to a person's records. A document is as surely hers as the record that it was made
// from, and one that only has her name may be a namesake's. Restricted ones are left out, as in recordsOf.
func (s *Service) withDocuments(p person, hits []hit) ([]hit, error) {
	origins := map[string]string{}
	for _, h := range hits {
		if h.isSubject() {
			origins[h.ref()] = h.match
		}
	}
	mayMention := func(c *schema.Collection) bool { return len(c.Privacy.Mentions) > 0 }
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
		if match != "" && !r.restricted() && !r.erased() {
			hits = append(hits, hit{record: r, match: match, name: p.written})
		}
	})
	return hits, err
}

// mentionsOf returns the texts of a record that have a name as whole words, each item of a list by itself. A
// name of one word is too common to look for.
func (r record) mentionsOf(name string) (facts []DisclosedFact) {
	if len(schema.Words(name)) < 2 {
		return nil
	}
	for _, field := range r.c.Privacy.Mentions {
		f, _ := r.c.Field(field)
		items, _ := r.Values[field].([]string)
		for _, item := range append(slices.Clone(items), r.text(field)) {
			if names.Mentions(item, name) {
				facts = append(facts, DisclosedFact{f.Label, item})
			}
		}
	}
	return facts
}

// isDocument reports whether withDocuments has found the record.
func (h hit) isDocument() bool { return h.as == schema.PersonFields{} }

// namesHerIn reports whether all that a field of a document says is among the lines that name the person.
func (h hit) namesHerIn(f *schema.Field) bool {
	items, _ := h.Values[f.Name].([]string)
	naming := slices.DeleteFunc(h.mentionsOf(h.name), func(fact DisclosedFact) bool { return fact.Label != f.Label })
	return len(naming) >= max(1, len(items))
}
