package search

import (
	"bytes"
	"encoding/base64"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Deleted returns a page of a collection's deleted records, newest deletion first. Its cost depends on their number,
// not on that of all records.
func (x *Index) Deleted(tx *store.Tx, c *schema.Collection, cursor string, limit int) (found Found, err error) {
	prefix := store.Row(c.ID, []byte{indexDeleted})
	after, err := base64.RawURLEncoding.DecodeString(cursor)
	if err != nil || (cursor != "" && !bytes.HasPrefix(after, prefix)) {
		return found, node.Errorf(node.Invalid, "Dấu trang không đọc được.", "the cursor can't be read")
	}
	s, err := x.search(tx, c)
	if err != nil {
		return found, err
	}
	if err := s.current(prefix); err != nil {
		return found, err
	}
	if found.Total, err = s.count(s.band(indexDeleted)); err != nil {
		return found, err
	}
	scan := store.Scan{Prefix: prefix, Reverse: true}
	if len(after) > 0 {
		scan.After = after
	}
	var last []byte
	err = tx.ScanRows(scan, func(row []byte) (bool, error) {
		if len(found.Hits) == limit {
			found.Next = base64.RawURLEncoding.EncodeToString(last)
			return false, nil
		}
		id, err := store.IDOf(row)
		last = bytes.Clone(row)
		found.Hits = append(found.Hits, Hit{c.ID, id})
		return true, err
	})
	return found, err
}

// WithWord calls f with the records that contain word, which must begin with a digit. known is false for other words,
// and while the index doesn't have the collection's words yet.
func (x *Index) WithWord(tx *store.Tx, c *schema.Collection, word string, f func(crdt.RecordID) error) (known bool, err error) {
	prefix := store.Row(c.ID, []byte{indexToken}, wordKey(word), []byte{0})
	s, err := x.search(tx, c)
	if err != nil || isPacked(prefix) || s.made == nil || !s.made.has(x.today, prefix) {
		return false, err
	}
	return true, tx.ScanRows(store.Scan{Prefix: prefix}, func(row []byte) (bool, error) {
		id, err := store.IDOf(row)
		if err == nil {
			err = f(id)
		}
		return err == nil, err
	})
}

// Sorts reports whether the index has the order of all of a collection's sortable fields.
func (x *Index) Sorts(tx *store.Tx, c *schema.Collection) (bool, error) {
	s, err := x.search(tx, c)
	if err != nil {
		return false, err
	}
	missing := func(f *schema.Field) bool { return f.Sortable && !s.has(s.sortRows(f)) }
	return !slices.ContainsFunc(c.Fields, missing), nil
}

// has reports whether the current index has a band as the current pack defines it.
func (s *search) has(r band) bool { return s.made != nil && s.made.has(s.index.today, r.prefix) }

// WithText is like WithValue for a text. While the field's order is being rebuilt, it looks for the text's words
// instead, which is slower. It finds nothing if the index has neither.
func (x *Index) WithText(
	tx *store.Tx, c *schema.Collection, f *schema.Field, text string, limit int,
) (ids []crdt.RecordID, err error) {
	s, err := x.search(tx, c)
	if err != nil {
		return nil, err
	}
	if s.has(s.sortRows(f)) {
		return WithValue(tx, c, f, text, limit)
	}
	candidates, err := s.withWordsOf(f, text)
	if err != nil {
		return nil, err
	}
	key := f.SortKey(text)
	for _, id := range candidates {
		r, err := x.readAt(tx, store.Place(c.ID, id))
		if err != nil {
			return nil, err
		}
		if r.Shown() && bytes.Equal(f.SortKey(r.Values[f.Name]), key) {
			if ids = append(ids, id); len(ids) == limit {
				break
			}
		}
	}
	return ids, nil
}

// withWordsOf returns the records that may have a text in a field. It goes by the text's numbers, if there are any.
func (s *search) withWordsOf(f *schema.Field, text string) ([]crdt.RecordID, error) {
	var words []band
	for _, word := range fold.Words(text) {
		words = append(words, s.exact(indexToken, wordKey(word), []byte{0}))
	}
	if !f.Search || len(words) == 0 || !s.has(words[0]) {
		return nil, nil
	}
	if !slices.ContainsFunc(words, band.unpacked) {
		return s.having(words[0])
	}
	ids, _, err := s.all(slices.DeleteFunc(words, func(r band) bool { return !r.unpacked() }))
	return ids, err
}

// WithValue returns the first records that have a value in a sortable field. It misses records unless [Index.Sorts]
// reports true.
func WithValue(tx *store.Tx, c *schema.Collection, f *schema.Field, value any, limit int) (ids []crdt.RecordID, err error) {
	prefix := store.Row(c.ID, []byte{indexSort}, fieldBytes(f), f.SortKey(value))
	err = tx.ScanRows(store.Scan{Prefix: prefix}, func(row []byte) (bool, error) {
		id, err := store.IDOf(row)
		if err == nil && len(row) == len(prefix)+len(id) {
			ids = append(ids, id)
		}
		return err == nil && len(ids) < limit, err
	})
	return ids, err
}
