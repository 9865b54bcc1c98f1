package attachrefs

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
)

// orphanSearch finds out what still refers to some erased attachments. The index names the communes that have ever
// referred to them, so only those communes' entries are read.
type orphanSearch struct {
	index *Index
	noted []attach.Hash

	began   logState
	look    *pointing
	indexed map[attach.Hash][]crdt.Scope // the scopes that the index names for each
	used    map[file]bool                // what does refer to them
	kept    map[attach.Hash]bool
}

// logState is the state of the logs during a search for orphaned attachments, to tell whether its result still holds.
type logState struct {
	logs []store.Log
	// A change in these two means that records have come, or may be left, without their entries.
	generation uint32
	dropped    uint64
}

func (x *Index) logState() (state logState, err error) {
	err = x.Store.View(func(tx *store.Tx) error {
		g, err := tx.Generations()
		state.generation = g.Records
		return errors.Join(err, tx.Logs(func(l store.Log) error {
			state.logs, state.dropped = append(state.logs, l), state.dropped+l.Dropped.Seq
			return nil
		}))
	})
	return state, err
}

// run scans the entries, and the records if necessary, for remaining references to the erased attachments.
func (s *orphanSearch) run(ctx context.Context) (err error) {
	if s.began, err = s.index.logState(); err != nil {
		return err
	}
	affected, err := s.readIndex()
	if err != nil {
		return err
	}
	s.used, s.kept = map[file]bool{}, map[attach.Hash]bool{}
	s.look = s.index.pointing(ctx, func(f file) error {
		if _, noted := s.indexed[f.hash]; noted {
			s.used[f], s.kept[f.hash] = true, true
		}
		return nil
	})
	unindexed, err := s.index.unindexed()
	if err != nil {
		return err
	}
	if unindexed || len(s.index.Store.Damage()) > 0 {
		// An erasure can't wait for lost entries, which may never come back. The records show what is left of them.
		s.look.skipsLost = true
		return s.look.all() // The index can't be relied on.
	}
	compacted := false
	for _, l := range s.began.logs {
		if !affected[l.ID.Scope] {
			s.look.seen[l.ID] = l.Head.Seq
		} else if l.Dropped.Seq > 0 {
			compacted = true
		}
	}
	if compacted { // Otherwise a record has nothing that its entries don't have.
		return s.look.all()
	}
	return s.look.entries()
}

// readIndex notes in s.indexed which scopes the index lists for each erased attachment, and returns all those scopes.
func (s *orphanSearch) readIndex() (affected map[crdt.Scope]bool, err error) {
	scopes := map[crdt.Scope]bool{}
	for _, l := range s.began.logs {
		scopes[l.ID.Scope] = true
	}
	affected, s.indexed = map[crdt.Scope]bool{}, map[attach.Hash][]crdt.Scope{}
	for _, h := range s.noted {
		s.indexed[h] = nil
		err := s.index.Store.View(func(tx *store.Tx) error {
			for scope := range scopes {
				if item, err := tx.Local(KindFile, file{scope, h}.name()); err != nil {
					return err
				} else if item != nil {
					affected[scope], s.indexed[h] = true, append(s.indexed[h], scope)
				}
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return affected, nil
}

// release takes the references that have ended out of the index, and returns the attachments that have none left. The
// caller holds Write, and the search has seen every entry.
func (s *orphanSearch) release(some []attach.Hash) (orphans []attach.Hash, err error) {
	err = store.UpdateEach(s.index.Store, some, func(tx *store.Tx, h attach.Hash) (err error) {
		for _, scope := range s.indexed[h] {
			if f := (file{scope, h}); !s.used[f] {
				err = errors.Join(err, dropFile(tx, f.name()))
			}
		}
		return err
	})
	return slices.DeleteFunc(slices.Clone(some), func(h attach.Hash) bool { return s.kept[h] }), err
}

// remove scans the entries written since the search began, passes those of some that nothing refers to any more to the
// remove function, and clears their NoteErased marks.
func (s *orphanSearch) remove(ctx context.Context, some []attach.Hash, remove func([]attach.Hash) error) error {
	s.index.Write.Lock()
	defer s.index.Write.Unlock()
	now, err := s.index.logState()
	if err != nil {
		return err
	}
	if now.generation != s.began.generation || now.dropped != s.began.dropped {
		return errSearchOutdated
	}
	if err := errors.Join(ctx.Err(), s.look.entries()); err != nil {
		return err
	}
	orphans, err := s.release(some)
	if err == nil {
		err = remove(orphans)
	}
	if err != nil {
		return err
	}
	return store.UpdateEach(s.index.Store, some, func(tx *store.Tx, h attach.Hash) error {
		if mark, err := tx.Local(localErasedFile, h.String()); err != nil || len(mark) == 0 {
			return err
		}
		return tx.DeleteLocal(localErasedFile, h.String())
	})
}

var errSearchOutdated = errors.New("records were replaced during the search for erased attachments; it is repeated")
