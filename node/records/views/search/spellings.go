package search

import (
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// This file finds the names that a record divides into other words than the search does, such as Cơ Lâu for "colau".
// The index has no rows for that. The search tries the words that the typed letters could be, which for an ordinary
// text takes a few lookups that find nothing.

// readSpellings sets anySpelling.
func (s *search) readSpellings() (err error) {
	if s.q.Text != "" && s.has(s.band(indexToken)) {
		s.anySpelling, err = s.respelled()
	}
	return err
}

// respelled returns the records that have the text's packed words in any spelling. It returns nil if the typed
// spelling finds them all.
func (s *search) respelled() ([]crdt.RecordID, error) {
	typed := fold.Words(s.q.Text)
	pieces, err := s.usablePieces(names.Pieces(typed))
	if err != nil || !slices.ContainsFunc(pieces, func(p names.Piece) bool { return !p.Typed }) {
		return nil, err
	}
	others, err := s.withChainOf(pieces)
	if err != nil {
		return nil, err
	}
	asTyped, err := s.bitmapOf(slices.DeleteFunc(s.words(), band.unpacked))
	if err != nil {
		return nil, err
	}
	for i := range others {
		others[i] &^= asTyped[i]
	}
	ids, err := s.withNeighbours(others, typed)
	if err != nil || len(ids) == 0 {
		return nil, err
	}
	plain, err := s.inSlots(asTyped)
	if err != nil {
		return nil, err
	}
	return sorted(append(ids, plain.ids...)), nil
}

func (s *search) pieceRows(p names.Piece) band {
	if p.Prefix {
		return s.beginningWith(p.Word)
	}
	return s.exact(indexToken, wordKey(p.Word), []byte{0})
}

var errHasRows = errors.New("the term has rows")

// usablePieces keeps the pieces that lie on a chain of the index's words from the first letter to the last. It doesn't
// look up the typed words.
func (s *search) usablePieces(pieces []names.Piece) (usable []names.Piece, err error) {
	reached, end := map[int]bool{0: true}, 0
	for _, p := range pieces {
		if end = max(end, p.To); !reached[p.From] {
			continue
		}
		if !p.Typed {
			err := eachBlock(s.tx, s.pieceRows(p).prefix, func([]byte, uint32, []byte) error { return errHasRows })
			if err == nil {
				continue
			} else if !errors.Is(err, errHasRows) {
				return nil, err
			}
		}
		usable, reached[p.To] = append(usable, p), true
	}
	leadsToEnd := map[int]bool{end: true}
	for _, p := range slices.Backward(usable) {
		leadsToEnd[p.From] = leadsToEnd[p.From] || leadsToEnd[p.To]
	}
	return slices.DeleteFunc(usable, func(p names.Piece) bool { return !leadsToEnd[p.To] }), nil
}

// withChainOf returns a bitmap of the records that contain all words of some way to divide the typed text into the
// given pieces. Whole numbers aren't stored in bitmaps, and are left to their own index ranges.
func (s *search) withChainOf(pieces []names.Piece) (bitmap, error) {
	slots, _, err := readNumber(s.tx, itemSlots+s.c.ID)
	if err != nil {
		return nil, err
	}
	every := slices.Repeat(bitmap{0xff}, int(slots+7)/8)
	upTo, end := map[int]bitmap{0: every}, 0 // the records that have the letters up to a place
	for _, p := range pieces {
		having := every
		if rows := s.pieceRows(p); !rows.unpacked() {
			if having, err = s.bitmapOf([]band{rows}); err != nil {
				return nil, err
			}
		}
		if end = max(end, p.To); upTo[p.To] == nil {
			upTo[p.To] = make(bitmap, len(every))
		}
		before, after := upTo[p.From], upTo[p.To]
		for i := range after {
			after[i] |= before[i] & having[i]
		}
	}
	return upTo[end], nil
}

// withNeighbours reads some records, and keeps those in which the parts of a typed word stand side by side. Otherwise
// "video" would find every text with vì, để and ở.
func (s *search) withNeighbours(slots bitmap, typed []string) (ids []crdt.RecordID, err error) {
	candidates, err := s.inSlots(slots)
	if err != nil {
		return nil, err
	}
	typed = slices.DeleteFunc(slices.Clone(typed), beginsWithDigit)
	for _, id := range candidates.ids {
		r, err := s.index.readAt(s.tx, store.Place(s.c.ID, id))
		if err != nil {
			return nil, err
		}
		if names.Match(searchedWords(s.c, r.Values), typed) {
			ids = append(ids, id)
		}
	}
	return ids, nil
}

// searchedWords returns a record's words in their order. A sign divides those of one value from the next.
func searchedWords(c *schema.Collection, values map[string]any) (words []string) {
	for _, f := range c.Fields {
		texts, _ := values[f.Name].([]string)
		if text, ok := values[f.Name].(string); ok {
			texts = []string{text}
		}
		for _, text := range texts {
			if f.Search {
				words = append(append(words, fold.Words(text)...), "|")
			}
		}
	}
	return words
}
