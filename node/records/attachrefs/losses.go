package attachrefs

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
)

// kindLost is the kind of the local items that each hold a [Loss]. Unlike the rest of the index, they can't be rebuilt.
const kindLost = "filelost"

// Loss is an attachment that this machine has held, and that has vanished from it or is damaged.
type Loss struct {
	Scope crdt.Scope  `json:"-"`
	Hash  attach.Hash `json:"-"`
	// Record is one of the records that name the file. Collection is empty if only a history does.
	Collection string        `json:"collection,omitempty"`
	Record     crdt.RecordID `json:"record"`
	Accepted   bool          `json:"accepted,omitempty"` // by an administrator
}

// Open reports whether the loss needs attention.
func (l Loss) Open() bool { return l.Collection != "" && !l.Accepted }

func (l Loss) file() file { return file{l.Scope, l.Hash} }

// fileState is what the index knows of one reference.
type fileState struct {
	Loss
	referred bool
	wasHeld  bool
	noted    bool // as a loss
	erasing  bool // An erasure covers at least one reference to it, and isn't finished.
}

func stateOf(tx *store.Tx, f file) (s fileState, err error) {
	read := func(kind, name string) []byte {
		value, failed := tx.Local(kind, name)
		err = errors.Join(err, failed)
		return value
	}
	s.Scope, s.Hash = f.scope, f.hash
	if s.referred = read(KindFile, f.name()) != nil; !s.referred {
		return s, err
	}
	lost := read(kindLost, f.name())
	if s.noted = lost != nil; s.noted {
		err = errors.Join(err, json.Unmarshal(lost, &s.Loss))
	}
	s.wasHeld = s.noted || !bytes.Equal(read(KindLacked, f.name()), []byte{lackedMissing})
	s.erasing = read(localErasedFile, f.hash.String()) != nil
	return s, err
}

func putLoss(tx *store.Tx, l Loss) error {
	value, err := json.Marshal(l)
	if err != nil {
		return err
	}
	return tx.PutLocal(kindLost, l.file().name(), value)
}

// ExportedLoss returns the loss in an item of [store.Store.Export], or the zero Loss if the item is something else.
func ExportedLoss(key, value []byte) (l Loss, err error) {
	if kind, name, _ := store.LocalOf(key); kind == kindLost {
		if f, ok := fileNamed(name); ok {
			l.Scope, l.Hash = f.scope, f.hash
			err = json.Unmarshal(value, &l)
		}
	}
	return l, err
}

// LossSearch says how [Index.FindLosses] searches.
type LossSearch struct {
	// Has reports whether an attachment is here or in the bucket.
	Has func(attach.Hash) (bool, error)
	// Damaged, unless nil, reports whether a damaged copy is here, which shows that the attachment has been.
	Damaged func(attach.Hash) bool
	// Author is this machine, if it is an office's. A server passes on references to files that it has never held.
	Author *crdt.Device
	// BackedUp, unless nil, returns those of some attachments that this machine's backups have.
	BackedUp func([]attach.Hash) (map[attach.Hash]bool, error)
	// Quick looks only at files that are known to be missing, and reads the records only for a new loss.
	Quick bool
}

// FindLosses returns the attachments that have vanished, notes them, and has peers asked for them. Files that were
// erased, and those that have yet to arrive for the first time, aren't among them. It also works on a full disk.
func (x *Index) FindLosses(ctx context.Context, search LossSearch) ([]Loss, error) {
	kind := KindFile
	if search.Quick {
		kind = KindLacked
	}
	err := errors.Join(unlessFull(x.markOwnFiles(ctx, search.Author)), unlessFull(x.dropReturned(ctx, search.Has)))
	if err != nil {
		return nil, err
	}
	absent, err := x.states(ctx, kind, search.Has, false)
	if err != nil || len(absent) == 0 {
		return nil, err
	}
	for i, s := range absent {
		absent[i].wasHeld = s.wasHeld || search.Damaged != nil && search.Damaged(s.Hash)
	}
	var backedUp map[attach.Hash]bool
	if search.BackedUp != nil {
		hashes := make([]attach.Hash, len(absent))
		for i, s := range absent {
			hashes[i] = s.Hash
		}
		if backedUp, err = search.BackedUp(hashes); err != nil {
			return nil, err
		}
	}
	absent = slices.DeleteFunc(absent, func(s fileState) bool { return !s.wasHeld && !backedUp[s.Hash] })
	losses := map[file]Loss{} // those whose record has to be looked for
	for _, s := range absent {
		if !s.noted || s.erasing || backedUp[s.Hash] || s.Open() && !search.Quick {
			// A loss was accepted because there seemed to be no copy.
			losses[s.file()] = Loss{Scope: s.Scope, Hash: s.Hash, Accepted: s.Accepted && !backedUp[s.Hash]}
		}
	}
	if err := x.findRecords(ctx, losses); err != nil {
		return nil, err
	}
	var found, changed []Loss
	for _, s := range absent {
		loss, renewed := losses[s.file()]
		if !renewed {
			loss = s.Loss
		}
		if !s.wasHeld && loss.Collection == "" {
			continue // The backup's copy may be from before an erasure, and must expire with it.
		}
		if !s.noted || loss != s.Loss {
			changed = append(changed, loss)
		}
		if !s.erasing || loss.Collection != "" {
			found = append(found, loss)
		}
	}
	return found, unlessFull(x.noteLosses(changed))
}

// unlessFull drops the error of a note that can't be written now. The next search finds the same again.
func unlessFull(err error) error {
	if node.CodeOf(err) == node.ReadOnly {
		return nil
	}
	return err
}

// states returns the references of one kind whose files are present, or those whose files aren't.
func (x *Index) states(
	ctx context.Context, kind string, has func(attach.Hash) (bool, error), present bool,
) (all []fileState, err error) {
	for after := ""; ctx.Err() == nil; {
		names, err := x.Store.LocalNames(kind, after, lookPiece)
		if err != nil || len(names) == 0 {
			return all, err
		}
		after = names[len(names)-1]
		for _, name := range names {
			f, ok := fileNamed(name)
			if here, err := has(f.hash); err != nil {
				return nil, err
			} else if !ok || here != present {
				continue
			}
			s, err := x.state(f)
			if err != nil {
				return nil, err
			}
			// A file that has only just arrived counts as held, and mustn't be taken for one that has vanished.
			if here, err := has(f.hash); err != nil {
				return nil, err
			} else if s.referred && here == present {
				all = append(all, s)
			}
		}
	}
	return nil, ctx.Err()
}

func (x *Index) state(f file) (s fileState, err error) {
	err = x.Store.View(func(tx *store.Tx) error {
		s, err = stateOf(tx, f)
		return err
	})
	return s, err
}

// dropReturned forgets the losses of files that were repaired, attached again, or put back by an antivirus program.
func (x *Index) dropReturned(ctx context.Context, has func(attach.Hash) (bool, error)) error {
	returned, err := x.states(ctx, kindLost, has, true)
	if err != nil || len(returned) == 0 {
		return err
	}
	defer x.Tell()
	return store.UpdateEach(x.Store, returned, func(tx *store.Tx, s fileState) error {
		return tx.DeleteLocal(kindLost, s.file().name())
	})
}

// findRecords gives each loss a record that names its file. A deleted record counts, because it can be restored.
func (x *Index) findRecords(ctx context.Context, losses map[file]Loss) error {
	if len(losses) == 0 {
		return nil
	}
	const cborTrue = 0xf5
	adds := func(w crdt.Write) bool { return bytes.Equal(w.Value, []byte{cborTrue}) }
	return eachRecord(x.Store, func(r *crdt.Record) error {
		r = r.Clone()
		for _, set := range r.Sets { // A set remembers the files that were taken off.
			maps.DeleteFunc(set, func(_ string, c crdt.Cell) bool { return !slices.ContainsFunc(c.Writes, adds) })
		}
		return x.pointing(ctx, func(f file) error {
			if loss, lost := losses[f]; lost {
				loss.Collection, loss.Record = r.Collection, r.Ref.ID()
				losses[f] = loss
			}
			return nil
		}).record(r)
	})
}

func (x *Index) noteLosses(losses []Loss) error {
	if len(losses) == 0 {
		return nil
	}
	x.Write.Lock()
	defer x.Write.Unlock()
	err := store.UpdateEach(x.Store, losses, func(tx *store.Tx, l Loss) error {
		name := l.file().name()
		if referred, err := tx.Local(KindFile, name); err != nil || referred == nil {
			return err // An erasure has come in between.
		}
		return errors.Join(putLoss(tx, l), markHeld(tx, name))
	})
	if err == nil { // On a full disk, an open page would otherwise start one search after another.
		x.Tell()
	}
	return err
}

// noteNamedAgain has the next search look at a lost file that no record named, because a new entry refers to it.
func noteNamedAgain(tx *store.Tx, f file) error {
	if lost, err := tx.Local(kindLost, f.name()); err != nil || lost == nil {
		return err
	}
	if s, err := stateOf(tx, f); err != nil || s.Collection != "" {
		return err
	}
	return tx.DeleteLocal(kindLost, f.name())
}

// markHeld has peers asked for a file that has been here, unless it turns out to be here still.
func markHeld(tx *store.Tx, name string) error {
	if was, err := tx.Local(KindLacked, name); err != nil || bytes.Equal(was, []byte{lackedDamaged}) {
		return err
	}
	return tx.PutLocal(KindLacked, name, []byte{lackedHeld})
}

// markOwnFiles does once for an earlier release's entries what NoteOwnEntry does for new ones. A file was attached here
// if no other machine's entry refers to it.
func (x *Index) markOwnFiles(ctx context.Context, author *crdt.Device) error {
	if author == nil {
		return nil
	}
	awaited := map[file]bool{}
	err := x.Store.View(func(tx *store.Tx) error {
		if done, err := tx.Local(KindIndexed, "own"); err != nil || done != nil {
			return err
		}
		return tx.Locals(KindLacked, func(name string, value []byte) error {
			if f, ok := fileNamed(name); ok && bytes.Equal(value, []byte{lackedMissing}) {
				awaited[f] = true
			}
			return nil
		})
	})
	if err != nil || len(awaited) == 0 {
		return err
	}
	own := map[file]bool{}
	var look *pointing
	look = x.pointing(ctx, func(f file) error {
		if look.author != *author {
			delete(awaited, f)
			delete(own, f)
		} else if awaited[f] {
			own[f] = true
		}
		return nil
	})
	if err := look.entries(); err != nil {
		return err
	}
	err = store.UpdateEach(x.Store, slices.Collect(maps.Keys(own)), func(tx *store.Tx, f file) error {
		if was, err := tx.Local(KindLacked, f.name()); err != nil || was == nil {
			return err // It has been settled or erased meanwhile.
		}
		return markHeld(tx, f.name())
	})
	if err != nil {
		return err
	}
	return x.Store.Update(func(tx *store.Tx) error { return tx.PutLocal(KindIndexed, "own", []byte{1}) })
}

// Losses returns the losses that the last search has found.
func (x *Index) Losses(ctx context.Context, has func(attach.Hash) (bool, error)) (losses []Loss, err error) {
	all, err := x.states(ctx, kindLost, has, false)
	for _, s := range all {
		losses = append(losses, s.Loss)
	}
	return losses, err
}

// OpenLosses returns those of [Index.Losses] that still need attention.
func (x *Index) OpenLosses(ctx context.Context, has func(attach.Hash) (bool, error)) (open []Loss, err error) {
	all, err := x.Losses(ctx, has)
	for _, loss := range all {
		if loss.Open() {
			open = append(open, loss)
		}
	}
	return open, err
}

// LossOf returns the loss of an attachment that isn't here, or nil if it has never been here. Its Collection is empty
// until a search has found it.
func (x *Index) LossOf(scope crdt.Scope, h attach.Hash) (*Loss, error) {
	s, err := x.state(file{scope, h})
	if err != nil || !s.wasHeld {
		return nil, err
	}
	return &s.Loss, nil
}

// AcceptLosses ends the warnings about some losses. Peers are still asked for their files.
func (x *Index) AcceptLosses(losses []Loss) error {
	losses = slices.Clone(losses)
	for i := range losses {
		losses[i].Accepted = true
	}
	return x.noteLosses(losses)
}

// Undelivered counts, up to most, the attachments that have been on this machine and that the province isn't known to
// have. It leaves out the losses that need no more attention, since those files will never arrive.
func (x *Index) Undelivered(most int) (count int, err error) {
	err = x.Store.View(func(tx *store.Tx) error {
		return tx.ScanLocals(KindUnsure, false, func(name string, value []byte) (bool, error) {
			f, ok := fileNamed(name)
			if !ok || bytes.Equal(value, []byte{unsureFromProvince}) {
				return true, nil
			}
			s, err := stateOf(tx, f)
			if s.wasHeld && (!s.noted || s.Open()) {
				count++
			}
			return count < most, err
		})
	})
	return count, err
}
