package privacy

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/documents/pdftext"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/filetext"
)

// This file finds the documents that are about a person without having fields for her: those that were made from her
// records, and those whose texts or files have her name or number. Tasks, minutes and the like count as documents.

// mentionFields returns the fields that are searched for a person's name. A register without fields for people can name
// her only in its personal texts, so all of those are searched, whatever the pack lists.
func mentionFields(c *schema.Collection) []*schema.Field {
	return slices.DeleteFunc(slices.Clone(c.Fields), func(f *schema.Field) bool {
		isText := f.Type == schema.Text || f.Type == schema.Multiline || f.Type == schema.List
		implied := len(c.People()) == 0 && isText && slices.Contains(c.Privacy.Personal, f.Name)
		return f.KeptBy == schema.KeeperReading || !implied && !slices.Contains(c.Privacy.Mentions, f.Name)
	})
}

// withDocuments adds those documents to a person's records. A document is as surely hers as the record that it was made
// from, and one that only has her name may be a namesake's. Restricted ones are left out, as in recordsOf.
func (s *Service) withDocuments(ctx context.Context, p person, hits []hit) ([]hit, error) {
	origins := map[string]string{}
	found := map[string]bool{}
	for _, h := range hits {
		found[h.ref()] = true
		if h.isSubject() && !h.c.Privacy.Reusable { // What is made from a household isn't its head's alone.
			origins[h.ref()] = h.match
		}
	}
	var failed error
	clues := p.clues()
	mayMention := func(c *schema.Collection) bool { return len(mentionFields(c)) > 0 }
	err := s.each(ctx, s.cfg.OfficeScope, mayMention, func(r record) {
		if found[r.ref()] || r.restricted() || r.whollyErased() {
			return
		}
		h := hit{record: r}
		for _, f := range mentionFields(r.c) {
			for _, line := range r.lines(f) {
				h.note(clues, f.Label, line)
			}
		}
		failed = errors.Join(failed, s.noteFiles(clues, &h))
		for _, f := range r.c.Fields {
			if f.Link != nil && origins[f.Link.To+"/"+r.text(f.Name)] != "" {
				h.match = origins[f.Link.To+"/"+r.text(f.Name)]
			}
		}
		if h.match != "" {
			hits = append(hits, h)
		}
	})
	stated, statedErr := s.inStatements(clues)
	reasons, reasonsErr := s.inBookReasons(clues)
	forms, formsErr := s.inHamletForms(clues)
	sent, sentErr := s.inAnswers(ctx, clues)
	kept := slices.Concat(stated, reasons, forms, sent)
	hits = append(hits, slices.DeleteFunc(kept, func(h hit) bool { return found[h.ref()] })...)
	return hits, errors.Join(err, failed, statedErr, reasonsErr, formsErr, sentErr)
}

// clue is something by which a text names a person, with the match that it gives.
type clue struct{ text, match string }

// clues returns a person's name, identity number and telephone. A name of one word, or a short number, is too common to
// look for.
func (p person) clues() (all []clue) {
	if len(fold.Words(p.written)) > 1 {
		all = append(all, clue{p.written, matchNamesake})
	}
	for _, number := range []string{p.number, p.phone} {
		if len(number) >= shortestNumber {
			all = append(all, clue{number, matchMentioned})
		}
	}
	return all
}

// shortestNumber is the length of a passport's number.
const shortestNumber = 8

// note adds a line of a document to its mentions, if it has one of a person's clues as whole words.
func (h *hit) note(clues []clue, label node.Text, line string) {
	for _, c := range clues {
		if names.Mentions(line, c.text) {
			h.add(c.match, DisclosedFact{label, line})
		}
	}
}

func (h *hit) add(match string, mentions ...DisclosedFact) {
	if h.match == "" || slices.Index(matchOrder, match) < slices.Index(matchOrder, h.match) {
		h.match = match
	}
	for _, mention := range mentions {
		if !slices.Contains(h.mentions, mention) {
			h.mentions = append(h.mentions, mention)
		}
	}
}

// noteFiles is like note for the text of a document's files. Where this machine lacks that, it goes by their words.
func (s *Service) noteFiles(clues []clue, h *hit) error {
	words, _ := filetext.Fields(h.c)
	if words == nil {
		return nil
	}
	texts, err := filetext.Of(s.cfg.Unfiltered.Local, h.c, h.ID, h.Values)
	if err != nil {
		return err
	}
	for _, c := range clues {
		lines, err := texts.Lines(c.text)
		if err != nil {
			return err
		}
		for _, line := range lines {
			h.add(c.match, DisclosedFact{words.Label, line})
		}
		if texts.MayLack(c.text, h.text(words.Name)) {
			h.add(matchUnread)
		}
	}
	return nil
}

// unreadDocuments counts the documents with a PDF whose text this machine lacks. Their synced words may miss a person:
// a long list loses its numbers there, and a file that no machine has read has none.
func (s *Service) unreadDocuments(ctx context.Context) (count int, err error) {
	var failed error
	areRead := func(c *schema.Collection) bool {
		words, _ := filetext.Fields(c)
		return words != nil
	}
	err = s.each(ctx, s.cfg.OfficeScope, areRead, func(r record) {
		texts, err := filetext.Open(s.cfg.Unfiltered.Local, r.ID, pdftext.PDFs(r.Values))
		if failed = errors.Join(failed, err); !texts.Whole() {
			count++
		}
	})
	return count, errors.Join(err, failed)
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
	naming := slices.DeleteFunc(slices.Clone(h.mentions),
		func(fact DisclosedFact) bool { return fact.Label != f.Label })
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
