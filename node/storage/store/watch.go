package store

import "bytes"

// localWrite is a transaction's write of a local item that somebody watches.
type localWrite struct {
	kind, name string
	value      []byte // nil for a deletion
}

// WatchLocals calls f with every local item of a kind, and from then on with each committed write of one, in order and
// before Update returns. A deletion has a nil value. Writers wait while f runs, so it must not use the store.
func (s *Store) WatchLocals(kind string, f func(name string, value []byte)) error {
	s.write.Lock()
	defer s.write.Unlock()
	err := s.View(func(tx *Tx) error {
		return tx.Locals(kind, func(name string, value []byte) error { f(name, value); return nil })
	})
	if err == nil {
		s.watchers[kind] = append(s.watchers[kind], f)
	}
	return err
}

// noteWatched remembers a write for the watchers of its key, if there are any.
func (t *Tx) noteWatched(key, value []byte) {
	if kind, name, _ := LocalOf(key); t.store.watchers[kind] != nil {
		t.does.watched = append(t.does.watched, localWrite{kind, name, bytes.Clone(value)})
	}
}

func (s *Store) tellWatchers(writes []localWrite) {
	for _, w := range writes {
		for _, f := range s.watchers[w.kind] {
			f(w.name, w.value)
		}
	}
}
