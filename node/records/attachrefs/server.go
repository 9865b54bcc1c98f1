package attachrefs

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
)

// A server keeps every entry, so a reference ends only by an erasure, which updates the index. The functions here rely
// on that, and never read the records.

// CollectUnclaimed removes the attachments that were put on this server and that no entry of the scopes refers to.
func (x *Index) CollectUnclaimed(ctx context.Context, s *attach.Store, scopes []crdt.Scope) (attach.Collected, error) {
	fresh, err := x.unindexed()
	if err != nil {
		return attach.Collected{}, uncollected(err)
	}
	if fresh || len(x.Store.Damage()) > 0 {
		return x.Collect(ctx, s) // The index can't be relied on yet.
	}
	return s.CollectUnclaimed(ctx, x.Write, func(h attach.Hash) (bool, error) { return x.PointsTo(scopes, h) })
}

// RequestMissing notes the attachments that are referred to but no longer held, so that peers are asked for them. It
// goes through the whole index in pieces, and calls pause between them.
func (x *Index) RequestMissing(ctx context.Context, s *attach.Store, pause func()) error {
	for after := ""; ctx.Err() == nil; pause() {
		names, err := x.Store.LocalNames(KindFile, after, lookPiece)
		if err != nil || len(names) == 0 {
			return err
		}
		after = names[len(names)-1]
		var missing []string
		for _, name := range names {
			f, ok := fileNamed(name)
			if held, err := s.Has(f.hash); err != nil {
				return err
			} else if ok && !held {
				missing = append(missing, name)
			}
		}
		if err := x.noteMissing(missing); err != nil {
			return err
		}
	}
	return ctx.Err()
}

func (x *Index) noteMissing(names []string) error {
	if len(names) == 0 {
		return nil
	}
	x.Write.Lock()
	defer x.Write.Unlock()
	defer x.Tell()
	return x.Store.Update(func(tx *store.Tx) error {
		for _, name := range names {
			referred, err := tx.Local(KindFile, name) // An erasure may have come in between.
			noted, notedErr := tx.Local(KindLacked, name)
			if err = errors.Join(err, notedErr); err == nil && referred != nil && noted == nil {
				err = tx.PutLocal(KindLacked, name, []byte{lackedHeld})
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// LostIn is like Lost, but looks only at the given scopes instead of reading the whole index.
func (x *Index) LostIn(scopes []crdt.Scope, h attach.Hash) error {
	x.Write.Lock()
	defer x.Write.Unlock()
	defer x.Tell()
	return x.Store.Update(func(tx *store.Tx) error {
		for _, scope := range scopes {
			name := file{scope, h}.name()
			referred, err := tx.Local(KindFile, name)
			if err == nil && referred != nil {
				err = tx.PutLocal(KindLacked, name, []byte{lackedDamaged})
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}
