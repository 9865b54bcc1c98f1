package backup

import (
	"cmp"
	"context"
	"errors"
	"sort"
)

// FilesFrom calls f with the pieces of the files in a node's backup whose names don't sort before from. It finds them
// by bisection, so it reads few parts however many attachments and records the backup holds. Damage to other
// attachments than those that it passes on doesn't stop it.
func (s *Set) FilesFrom(
	ctx context.Context, m *Manifest, from string, f func(name string, offset uint64, piece []byte) error,
) error {
	return s.itemsFrom(ctx, m, itemFile, from, Sink{File: f})
}

// StoreItems calls f with the store's items in a node's backup, without reading its attachments.
func (s *Set) StoreItems(ctx context.Context, m *Manifest, f func(key, value []byte) error) error {
	return s.itemsFrom(ctx, m, itemStore, "", Sink{Item: f})
}

// itemsFrom passes to a sink the items of one kind whose keys don't sort before from.
func (s *Set) itemsFrom(ctx context.Context, m *Manifest, kind byte, from string, to Sink) error {
	start := string(append([]byte{kind}, from...))
	var err error
	after := sort.Search(m.Parts, func(i int) bool {
		key, found, stalled := s.keyFrom(m, i)
		err = cmp.Or(err, stalled)
		return !found || key > start+firstPiece
	})
	if err != nil {
		return err
	}
	errEnd := errors.New("past the wanted items")
	r := reader{f: func(key, value []byte) error {
		switch {
		case string(key) < start:
			return nil
		case key[0] != kind:
			return errEnd
		}
		return to.take(key, value)
	}}
	if start > string(itemFile)+attachmentsEnd {
		r.gap = func() error { return nil }
	}
	if err := s.readParts(ctx, m, max(0, after-1), &r); !errors.Is(err, errEnd) {
		return err
	}
	return nil
}
