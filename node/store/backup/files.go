package backup

import (
	"context"
	"errors"
	"sort"
)

// FilesFrom calls f with the pieces of the files in a node's backup whose names don't sort before from. It finds them
// by bisection, so it reads few parts however many attachments and records the backup holds.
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
	count := len(m.table) / partRow
	row := func(i int) part { return readPart(m.table[i*partRow:]) }
	var err error
	after := sort.Search(count, func(i int) bool {
		key, readErr := s.firstKey(row(i))
		if readErr != nil {
			err = partError(i+1, m, readErr)
		}
		return key > start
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
	for i := max(0, after-1); i < count && ctx.Err() == nil; i++ {
		plain, err := s.readPart(row(i))
		if err == nil {
			err = r.part(plain)
		}
		if errors.Is(err, errEnd) {
			return nil
		}
		if err != nil {
			return partError(i+1, m, err)
		}
	}
	return ctx.Err()
}

// firstKey remembers its answers, because a search for many files in many backups meets the same parts again and again.
func (s *Set) firstKey(p part) (string, error) {
	if key, known := s.firstKeys.Load(p.name); known {
		return key.(string), nil
	}
	plain, err := s.readPart(p)
	if err != nil {
		return "", err
	}
	key, _, _, err := nextItem(plain)
	if err == nil {
		s.firstKeys.Store(p.name, string(key))
	}
	return string(key), err
}
