package checkpoints

import (
	"bytes"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Kinds of local items, both by Name: the checkpoints held, and for a pending one the place of
// the last record that was reread.
const (
	localCheckpoint = "checkpoint"
	localFlip       = "flip"
)

// Name returns the name under which a checkpoint's local items are stored. Names sort in chain order.
func Name(c *crdt.Checkpoint) string { return nameAt(c.Scope, c.At) }

func nameAt(scope crdt.Scope, at crdt.Cite) string {
	return fmt.Sprintf("%s/%016x/%016x", scope, at.Epoch, at.Index)
}

// Kept is a checkpoint as it is stored.
type Kept struct {
	_          struct{} `cbor:",toarray"`
	Hash       crdt.Hash
	Checkpoint crdt.Checkpoint
}

func decodeKept(name string, b []byte) (k Kept, err error) {
	if err := wire.Unmarshal(b, store.MaxValue, &k); err != nil {
		return k, node.Errorf(node.Damaged, "Điểm kiểm tra %s đã lưu bị hỏng: %w", "the stored checkpoint %s is damaged: %w", name, err)
	}
	return k, nil
}

// Keep stores a checkpoint as pending, with its Signatures if there are any.
func Keep(tx *store.Tx, c *crdt.Checkpoint, hash crdt.Hash, signed []byte) error {
	b, err := wire.Marshal(Kept{Hash: hash, Checkpoint: *c})
	if err != nil {
		return err
	}
	if err := tx.PutLocal(localCheckpoint, Name(c), b); err != nil {
		return err
	}
	if err := Progress(tx, c, []byte{}); err != nil {
		return err
	}
	return PutSigned(tx, c, signed)
}

// Progress records the key of the last record that was reread under a pending checkpoint, to resume after a crash.
func Progress(tx *store.Tx, c *crdt.Checkpoint, place []byte) error {
	return tx.PutLocal(localFlip, Name(c), place)
}

// Obeyed puts a pending checkpoint into effect. now must be Current with that checkpoint added.
func (d *Book) Obeyed(c *crdt.Checkpoint, now Authorities) error {
	err := d.Store.Update(func(tx *store.Tx) error {
		if err := tx.DeleteLocal(localFlip, string(c.Scope)); err != nil { // see marked
			return err
		}
		return tx.DeleteLocal(localFlip, Name(c))
	})
	if err != nil {
		return err
	}
	now = maps.Clone(now) // The caller may have shared it.
	now[c.Scope] = now[c.Scope].Clone()
	now[c.Scope].Unload(d.Archive(c.Scope))
	d.mu.Lock()
	defer d.mu.Unlock()
	d.current.Store(&now)
	if d.unsummarized != nil { // Without Load, now may lack stored checkpoints.
		d.unsummarized.byScope[c.Scope]++
	}
	return nil
}

// Pending is a checkpoint that is stored but not yet in effect.
type Pending struct {
	Kept
	From []byte // records past this place are still to be reread
}

// Pending returns the checkpoints that are stored but not yet in effect, in order.
func (d *Book) Pending() (all []Pending, err error) {
	err = d.Store.View(func(tx *store.Tx) error {
		marks, err := marked(tx)
		if err != nil {
			return err
		}
		for _, name := range slices.Sorted(maps.Keys(marks)) {
			b, err := tx.Local(localCheckpoint, name)
			if err != nil {
				return err
			}
			k, err := decodeKept(name, b)
			if err != nil {
				return err
			}
			all = append(all, Pending{k, marks[name]})
		}
		return nil
	})
	return all, err
}

// marked is the progress of each pending checkpoint, by name. Older programs named the mark
// after the scope and meant its last checkpoint. Such a mark sorts first, so a newer one wins.
func marked(tx *store.Tx) (map[string][]byte, error) {
	marks := map[string][]byte{}
	return marks, tx.Locals(localFlip, func(mark string, at []byte) error {
		b, err := tx.Local(localCheckpoint, mark)
		if err == nil && b == nil {
			mark, err = lastOf(tx, crdt.Scope(mark))
		}
		if mark != "" {
			marks[mark] = bytes.Clone(at)
		}
		return err
	})
}

// lastOf is the name of a scope's last checkpoint; empty if it has none.
func lastOf(tx *store.Tx, scope crdt.Scope) (last string, err error) {
	err = tx.Locals(localCheckpoint, func(name string, b []byte) error {
		k, err := decodeKept(name, b)
		if k.Checkpoint.Scope == scope {
			last = name
		}
		return err
	})
	return last, err
}
