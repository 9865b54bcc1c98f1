package refs

import (
	"context"
	"encoding/hex"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/attach"
	"github.com/vungxa/vungxa/node/decisions/erasure"
	"github.com/vungxa/vungxa/node/store"
)

// localErasedFile is the kind of the items that name, by their hash, attachments to
// which an erased operation pointed and that are still to be looked at.
const localErasedFile = "erasedfile"

// NoteErased notes, with the erasing itself, what a payload points to that is taken
// away: behind it nothing here would tell.
func NoteErased(tx *store.Tx, payload []byte) error {
	for _, h := range attach.References(payload) {
		if err := tx.PutLocal(localErasedFile, h.String(), []byte{}); err != nil {
			return err
		}
	}
	return nil
}

// NoteErasedIn is NoteErased of operations of an entry in its carried form.
func NoteErasedIn(tx *store.Tx, raw []byte, ops []erasure.Op) error {
	entry, err := wire.DecodeEntry(raw)
	if err != nil {
		return err
	}
	for _, o := range ops {
		if int(o.Index) >= len(entry.Ops) {
			continue // erasure.FromEntry says so
		}
		op := entry.Ops[o.Index]
		if err := errors.Join(NoteErased(tx, op.Value), NoteErased(tx, op.Elem)); err != nil {
			return err
		}
	}
	return nil
}

// Orphaned are the attachments that are noted so, and those of them to which nothing
// else here points: another record that holds the same file keeps it, since no order
// names that one. From here on they are asked for and given no more.
func (x *Index) Orphaned() (noted, orphans []attach.Hash, err error) {
	err = x.Store.View(func(tx *store.Tx) error {
		return tx.Locals(localErasedFile, func(name string, _ []byte) error {
			var h attach.Hash
			if n, err := hex.Decode(h[:], []byte(name)); err == nil && n == len(h) {
				noted = append(noted, h)
			}
			return nil
		})
	})
	if err != nil || len(noted) == 0 {
		return nil, nil, err
	}
	kept, pointed := map[attach.Hash]bool{}, map[file]bool{}
	err = x.pointing(context.Background(), func(f file) error {
		if slices.Contains(noted, f.hash) {
			kept[f.hash], pointed[f] = true, true
		}
		return nil
	}).all()
	if err == nil {
		err = x.unpointed(noted, pointed)
	}
	orphans = slices.DeleteFunc(slices.Clone(noted), func(h attach.Hash) bool { return kept[h] })
	return noted, orphans, err
}

// Forget forgets what was looked at.
func (x *Index) Forget(noted []attach.Hash) error {
	return x.Store.Update(func(tx *store.Tx) error {
		for _, h := range noted {
			if err := tx.DeleteLocal(localErasedFile, h.String()); err != nil {
				return err
			}
		}
		return nil
	})
}

// unpointed are the noted files that are to go with an order to erase: all of the
// orphans, and of the others those of the scopes in which nothing points to them now.
func (x *Index) unpointed(noted []attach.Hash, kept map[file]bool) error {
	return x.Store.Update(func(tx *store.Tx) error {
		var gone []string
		err := tx.Locals(KindFile, func(name string, _ []byte) error {
			if f, ok := fileNamed(name); ok && slices.Contains(noted, f.hash) && !kept[f] {
				gone = append(gone, name)
			}
			return nil
		})
		for _, name := range gone {
			if err == nil {
				err = dropFile(tx, name)
			}
		}
		return err
	})
}
