// Package attachrefs tracks which attachments a store's entries and records refer to, which of them are missing here or
// at the province, and which can be removed.
package attachrefs

import (
	"errors"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Index records which attachments each scope refers to, and which are missing. It can be rebuilt from the logs and
// records.
type Index struct {
	Store *store.Store
	Write sync.Locker // shared by all writers of the store
	Tell  func()      // wakes whoever waits for a change
	// TellIn, if set, is used instead of Tell for a change that concerns only some scopes.
	TellIn func(...crdt.Scope)

	backlog backlog
}

// Kinds of the index's local items: the attachments that a scope's entries refer to, and those that were missing at the
// last check. Both are written in the transaction that stores the entry, and corrected by each collection. So the index
// may list too much for a while, and may not know yet that a file was lost.
const (
	KindFile    = "file"
	KindLacked  = "filelacked"
	KindUnsure  = "fileunsure"  // the province isn't known to hold it
	KindIndexed = "fileindexed" // marks that all entries have been indexed once
)

// The values of KindLacked.
const (
	lackedMissing byte = 1 // It isn't known to have been here.
	lackedDamaged byte = 2
	lackedHeld    byte = 3 // It has been here. Earlier releases read this as lackedMissing.
)

// unsureFromProvince is the value of KindUnsure if the province made the first reference. Any other has the value 1.
const unsureFromProvince byte = 2

// file is one scope's reference to an attachment.
type file struct {
	scope crdt.Scope
	hash  attach.Hash
}

func (f file) name() string { return string(f.scope) + "/" + f.hash.String() }

// fileNamed parses the name of an index item, "scope/hash", as file.name writes it.
func fileNamed(name string) (file, bool) {
	i := strings.LastIndexByte(name, '/')
	if i < 0 {
		return file{}, false
	}
	h, ok := attach.ParseHash(name[i+1:])
	return file{crdt.Scope(name[:i]), h}, ok
}

// NoteEntry adds an entry's attachment references to the index. A new one counts as missing until someone checks for
// the file.
func NoteEntry(tx *store.Tx, entry *crdt.Entry) error {
	note := noting(tx)
	return inEntry(entry, func(value []byte) error { return note(entry.Log.Scope, value) })
}

// NoteProvinceEntry is NoteEntry for an entry that the province has written, on an office's machine. The province may
// pass a reference on before it has the file, so a new one counts as being there only once the file has come here.
func NoteProvinceEntry(tx *store.Tx, entry *crdt.Entry) error {
	return noteNew(tx, entry, KindUnsure, unsureFromProvince)
}

// NoteOwnEntry is NoteEntry for an entry that an office's machine has written itself. A file is stored before the save
// that first refers to it, so it counts as having been here.
func NoteOwnEntry(tx *store.Tx, entry *crdt.Entry) error {
	return noteNew(tx, entry, KindLacked, lackedHeld)
}

// noteNew is NoteEntry, and also sets one item of each new reference to mark.
func noteNew(tx *store.Tx, entry *crdt.Entry, kind string, mark byte) error {
	return inEntry(entry, func(value []byte) error {
		for _, h := range attach.References(value) {
			f := file{entry.Log.Scope, h}
			was, err := tx.Local(KindFile, f.name())
			if err == nil && was == nil {
				err = errors.Join(noteFile(tx, f), tx.PutLocal(kind, f.name(), []byte{mark}))
			} else if err == nil {
				err = noteNamedAgain(tx, f)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// NoteRecord adds to the index the attachment references of a record that arrives without its entries, in a snapshot.
func NoteRecord(tx *store.Tx, r *crdt.Record) error { return (&pointing{each: noting(tx)}).record(r) }

func noting(tx *store.Tx) func(crdt.Scope, []byte) error {
	return func(scope crdt.Scope, value []byte) error {
		for _, h := range attach.References(value) {
			if err := noteFile(tx, file{scope, h}); err != nil {
				return err
			}
		}
		return nil
	}
}

func noteFile(tx *store.Tx, f file) error {
	was, err := tx.Local(KindFile, f.name())
	if err != nil {
		return err
	}
	if was != nil {
		return noteNamedAgain(tx, f)
	}
	if err := putFile(tx, f); err != nil {
		return err
	}
	return tx.PutLocal(KindLacked, f.name(), []byte{lackedMissing})
}

func putFile(tx *store.Tx, f file) error {
	if err := tx.PutLocal(KindUnsure, f.name(), []byte{1}); err != nil {
		return err
	}
	return tx.PutLocal(KindFile, f.name(), []byte{1})
}

// Unsure returns up to most attachments that the scopes refer to and that the province isn't known to have.
// Those that aren't here come last: they may never arrive, and mustn't keep the others from being confirmed.
func (x *Index) Unsure(scopes []crdt.Scope, most int) (all []attach.Hash, err error) {
	if err := x.load(KindUnsure); err != nil {
		return nil, err
	}
	return x.backlog.unsure(scopes, most), nil
}

// AtProvince reports whether the province is known to have an attachment that one of the scopes refers to.
func (x *Index) AtProvince(scopes []crdt.Scope, h attach.Hash) (there bool, err error) {
	err = x.Store.View(func(tx *store.Tx) error {
		for _, s := range scopes {
			pointed, err := tx.Local(KindFile, file{s, h}.name())
			if err != nil {
				return err
			}
			if pointed == nil {
				continue
			}
			if there, err = isAtProvince(tx, file{s, h}); there || err != nil {
				return err
			}
		}
		return nil
	})
	return there, err
}

// isAtProvince reports whether the province has confirmed an attachment, or has sent it here.
func isAtProvince(tx *store.Tx, f file) (bool, error) {
	unsure, err := tx.Local(KindUnsure, f.name())
	if err != nil || !slices.Equal(unsure, []byte{unsureFromProvince}) {
		return err == nil && unsure == nil, err
	}
	lacked, err := tx.Local(KindLacked, f.name())
	return err == nil && lacked == nil, err
}

// ArrivedAtProvince notes that the province holds attachments.
func (x *Index) ArrivedAtProvince(all []attach.Hash) error {
	return x.settle(KindUnsure, all)
}

// settle removes attachments from the index's list of one kind, and wakes the watchers of their scopes.
func (x *Index) settle(kind string, all []attach.Hash) error {
	x.Write.Lock()
	defer x.Write.Unlock()
	if err := x.load(kind); err != nil {
		return err
	}
	var scopes []crdt.Scope
	err := store.UpdateEach(x.Store, x.backlog.listed(kind, all), func(tx *store.Tx, f file) error {
		scopes = append(scopes, f.scope)
		if kind != KindLacked {
			return tx.DeleteLocal(kind, f.name())
		}
		lost, err := tx.Local(kindLost, f.name())
		if lost != nil {
			err = tx.DeleteLocal(kindLost, f.name())
		}
		return errors.Join(err, tx.DeleteLocal(kind, f.name()))
	})
	if x.TellIn == nil || len(scopes) == 0 {
		x.Tell()
	} else {
		x.TellIn(scopes...)
	}
	return err
}

// Lacked calls f with each attachment that the scopes refer to and that was missing or damaged at the last check, until
// f returns false.
func (x *Index) Lacked(scopes []crdt.Scope, f func(h attach.Hash, damaged bool) (more bool, err error)) error {
	return x.LackedPreferring(scopes, nil, f)
}

// LackedPreferring is like Lacked, but begins with those that are in first. They come again in their usual place.
func (x *Index) LackedPreferring(
	scopes []crdt.Scope, first []attach.Hash, f func(h attach.Hash, damaged bool) (more bool, err error),
) error {
	if err := x.load(KindLacked); err != nil {
		return err
	}
	b := &x.backlog
	for _, l := range b.listed(KindLacked, first) {
		if !slices.Contains(scopes, l.scope) {
			continue
		}
		if more, err := f(l.hash, b.isDamaged(l.hash)); err != nil || !more {
			return err
		}
	}
	for _, scope := range scopes {
		for page := b.nextLacked(scope, nil); len(page) > 0; page = b.nextLacked(scope, page) {
			for _, l := range page {
				if more, err := f(l.hash, b.isDamaged(l.hash)); err != nil || !more {
					return err
				}
			}
		}
	}
	return nil
}

// PointsTo reports whether an entry in one of the scopes refers to an attachment.
func (x *Index) PointsTo(scopes []crdt.Scope, h attach.Hash) (points bool, err error) {
	err = x.Store.View(func(tx *store.Tx) error {
		for _, s := range scopes {
			b, err := tx.Local(KindFile, file{s, h}.name())
			if err != nil || b != nil {
				points = b != nil
				return err
			}
		}
		return nil
	})
	return points, err
}

// Arrived records that attachments are now stored here, so that they are no longer requested.
func (x *Index) Arrived(all ...attach.Hash) error { return x.settle(KindLacked, all) }

// Lost notes that an attachment turned out to be damaged, so that it is asked for again.
func (x *Index) Lost(h attach.Hash) error {
	x.Write.Lock()
	defer x.Write.Unlock()
	return x.Store.Update(func(tx *store.Tx) error {
		var scopes []crdt.Scope
		err := tx.Locals(KindFile, func(name string, _ []byte) error {
			if f, ok := fileNamed(name); ok && f.hash == h {
				scopes = append(scopes, f.scope)
			}
			return nil
		})
		for _, s := range scopes {
			if err == nil {
				err = tx.PutLocal(KindLacked, file{s, h}.name(), []byte{lackedDamaged})
			}
		}
		return err
	})
}
