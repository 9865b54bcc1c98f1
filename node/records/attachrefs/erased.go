package attachrefs

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
)

// localErasedFile is the kind of the local items that list, by hash, attachments that an erased operation referred to
// and that may have to be removed.
const localErasedFile = "erasedfile"

// NoteErased marks the attachments that an erased payload refers to for removal. Call it in the transaction that erases
// the payload, since the references are gone afterwards.
func NoteErased(tx *store.Tx, payload []byte) error {
	for _, h := range attach.References(payload) {
		if err := tx.PutLocal(localErasedFile, h.String(), []byte{}); err != nil {
			return err
		}
	}
	return nil
}

// NoteErasedIn is NoteErased for some operations of an encoded entry.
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

// Orphaned returns the attachments that NoteErased has marked, and those among them that nothing else refers to.
// Another record with the same file keeps it, since no order names that record. From now on the orphans are neither
// requested nor sent. The caller holds Write.
func (x *Index) Orphaned() (noted, orphans []attach.Hash, err error) {
	if noted, err = x.erasedFiles(); err != nil || len(noted) == 0 {
		return nil, nil, err
	}
	search := &orphanSearch{index: x, noted: noted}
	if err := search.run(context.Background()); err != nil {
		return noted, nil, err
	}
	orphans, err = search.release(noted)
	return noted, orphans, err
}

// Forget removes the marks of NoteErased from attachments that have been dealt with.
func (x *Index) Forget(noted []attach.Hash) error {
	return store.UpdateEach(x.Store, noted, func(tx *store.Tx, h attach.Hash) error {
		return tx.DeleteLocal(localErasedFile, h.String())
	})
}

// removePiece is how many erased attachments are dealt with while the writers wait.
const removePiece = 16

// RemoveOrphans does the work of Orphaned and Forget beside the writers, and calls remove with the orphans in between.
// It takes Write itself, for a few attachments at a time.
func (x *Index) RemoveOrphans(ctx context.Context, remove func([]attach.Hash) error) error {
	noted, err := x.erasedFiles()
	if err != nil || len(noted) == 0 {
		return err
	}
	// An erasure during the search clears this mark, and so keeps the note for the next search.
	err = store.UpdateEach(x.Store, noted, func(tx *store.Tx, h attach.Hash) error {
		return tx.PutLocal(localErasedFile, h.String(), []byte{1})
	})
	search := &orphanSearch{index: x, noted: noted}
	if err == nil {
		err = search.run(ctx)
	}
	for some := range slices.Chunk(noted, removePiece) {
		if err == nil {
			err = search.remove(ctx, some, remove)
		}
	}
	return err
}

func (x *Index) erasedFiles() (noted []attach.Hash, err error) {
	err = x.Store.View(func(tx *store.Tx) error {
		return tx.Locals(localErasedFile, func(name string, _ []byte) error {
			if h, ok := attach.ParseHash(name); ok {
				noted = append(noted, h)
			}
			return nil
		})
	})
	return noted, err
}
