package search

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/filetext"
)

// This file finds phrases in the text of records' files. The index has each of a file's syllables once, and nearly any
// two stand somewhere in a long letter. So it only gives the candidates, and their texts decide.

// isPhrase reports whether the words of a text have to stand side by side in the collection's files.
func (s *search) isPhrase(text string) bool {
	words, _ := filetext.Fields(s.c)
	return words != nil && len(fold.Words(text)) > 1
}

// readPhrase replaces a text that is a phrase with the records that it finds.
func (s *search) readPhrase() error {
	if !s.isPhrase(s.q.Text) {
		return nil
	}
	ids, err := s.withText(s.q.Text)
	s.q.Text, s.byText = "", [][]crdt.RecordID{ids}
	return err
}

// withPhrase removes the candidates that are known to have a text's words only apart. The beginning of a
// syllable is mostly another syllable, so the last word may go on only if no file has the phrase as it is typed.
func (s *search) withPhrase(text string, candidates []crdt.RecordID) (ids []crdt.RecordID, err error) {
	if !s.isPhrase(text) {
		return candidates, nil
	}
	// A province has no text, so it could rule out none of its communes' many documents.
	if has, err := filetext.Any(s.tx); err != nil || !has {
		return candidates, err
	}
	if s.q.Quick && len(candidates) > MaxPage {
		if candidates, err = s.newest(candidates); err != nil {
			return nil, err
		}
	}
	phrase := filetext.NewPhrase(text)
	words, read := filetext.Fields(s.c)
	needed := slices.DeleteFunc(slices.Clone(s.c.Fields), func(f *schema.Field) bool {
		return f == words || f != read && !f.Search
	})
	var begun []crdt.RecordID
	complete := false
	for _, id := range candidates {
		verdict := filetext.Unknown // The list shows a damaged record as such.
		values, err := s.valuesOf(id, needed)
		if err == nil {
			verdict, err = phrase.Judge(s.tx.Local, s.c, id, values)
		}
		if err != nil && node.CodeOf(err) != node.Damaged {
			return nil, err
		}
		if complete = complete || verdict == filetext.InText; verdict == filetext.Begun {
			begun = append(begun, id)
		} else if verdict != filetext.Apart {
			ids = append(ids, id)
		}
	}
	if complete {
		return ids, nil
	}
	return sorted(append(ids, begun...)), nil
}

// newest returns, sorted, those of some records that would be on the first page of the longest list.
func (s *search) newest(ids []crdt.RecordID) ([]crdt.RecordID, error) {
	part := *s
	part.q = Query{IDs: ids, SortField: s.q.SortField, Desc: s.q.Desc, Limit: MaxPage}
	first, err := part.page(&Found{})
	return sorted(first), err
}

func (s *search) valuesOf(id crdt.RecordID, fields []*schema.Field) (map[string]any, error) {
	r, err := s.tx.Record(s.c.ID, id)
	values := map[string]any{}
	for _, f := range fields {
		if err == nil && r != nil {
			values[f.Name], err = s.index.cfg.Field(s.tx, r, f)
		}
	}
	return values, err
}
