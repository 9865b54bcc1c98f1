package journal

import (
	"bytes"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/storage/store"
)

// marks say what a journal holds. They are local items, so they go back in time together with the store.
type marks map[string][]byte

// The names of marks, or their beginnings.
const (
	markLog        = "log/"        // the head that was copied
	markCheckpoint = "checkpoint/" // the hash of a scope's newest copied checkpoint
	markItem       = "item/"       // the version that was copied
	markAttachment = "attachment/" // it has yet to be copied
	markScrubbed   = "scrubbed"    // the purge that the journal has followed
	// markLast names the newest batch that the store knows. It sorts last, so it is stored after the others.
	markLast = "~last"
)

func (f folder) markKind() string { return "journal-mark/" + f.id }

func (j *Journal) locals(kind string) (map[string][]byte, error) {
	all := map[string][]byte{}
	return all, j.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Locals(kind, func(name string, value []byte) error {
			all[name] = bytes.Clone(value)
			return nil
		})
	})
}

// putLocals stores items in the order of their names, and deletes those whose value is nil.
func (j *Journal) putLocals(kind string, changes map[string][]byte) error {
	return store.UpdateEach(j.cfg.Store, slices.Sorted(maps.Keys(changes)), func(tx *store.Tx, name string) error {
		if changes[name] == nil {
			return tx.DeleteLocal(kind, name)
		}
		return tx.PutLocal(kind, name, changes[name])
	})
}

func (j *Journal) local(kind, name string) (value []byte, err error) {
	err = j.cfg.Store.View(func(tx *store.Tx) (err error) {
		value, err = tx.Local(kind, name)
		return err
	})
	return value, err
}
