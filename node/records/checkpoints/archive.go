package checkpoints

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// archiveIn reads a scope's checkpoints in a transaction. Its errors don't have the code Damaged, because callers take
// that to mean a damaged record, and go on without it.
func archiveIn(tx *store.Tx, scope crdt.Scope) crdt.Archive {
	return func(at crdt.Cite) (*crdt.Checkpoint, crdt.Hash, error) {
		name := nameAt(scope, at)
		var k Kept
		b, err := tx.Local(localCheckpoint, name)
		if err == nil {
			k, err = decodeKept(name, b)
		}
		if err != nil {
			return nil, crdt.Hash{}, node.Errorf(node.Unavailable,
				"Không đọc được điểm kiểm tra %s: %w", "can't read the checkpoint %s: %w", name, err)
		}
		return &k.Checkpoint, k.Hash, nil
	}
}

// Archive reads a scope's stored checkpoints, each in a transaction of its own.
func (d *Book) Archive(scope crdt.Scope) crdt.Archive {
	return func(at crdt.Cite) (c *crdt.Checkpoint, hash crdt.Hash, err error) {
		err = d.Store.View(func(tx *store.Tx) error {
			c, hash, err = archiveIn(tx, scope)(at)
			return err
		})
		return c, hash, err
	}
}

// In returns a scope's state for the methods that may read older checkpoints (see [crdt.Authority.Unload]). It reads
// them in tx, and sets *failed if it can't.
func (a Authorities) In(tx *store.Tx, scope crdt.Scope, failed *error) *crdt.Authority {
	if a[scope] == nil {
		return nil
	}
	return a[scope].Using(archiveIn(tx, scope), failed)
}

// Holds reports whether the checkpoint with this position and hash has taken effect, even if it is now void.
func (d *Book) Holds(scope crdt.Scope, at crdt.Cite, hash crdt.Hash) (held bool, err error) {
	held = d.Authority(scope).Using(d.Archive(scope), &err).Holds(at, hash)
	return held, err
}

// Reach returns what applying a checkpoint to the state before may change; see [crdt.Authority.Reach].
func (d *Book) Reach(before *crdt.Authority, c *crdt.Checkpoint) (reach crdt.Reach, err error) {
	reach = before.Using(d.Archive(c.Scope), &err).Reach(c)
	return reach, err
}
