package ledger

import (
	"fmt"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/store"
)

// KindOverfull is the kind of the local items that lead to the records which may be overfull. An empty item named
// COLLECTION/ID notes a large record. One named COLLECTION/ID/POSITION holds the position of an entry that was left
// out of that record, which is the only form that releases up to 1.3.0 write.
const KindOverfull = "overfull"

func overfullName(name RecordName) string { return name.Collection + "/" + name.ID.String() }

// NoteLarge adds or removes the note that a record is large.
func NoteLarge(tx *store.Tx, name RecordName, large bool) error {
	if large {
		return tx.PutLocal(KindOverfull, overfullName(name), []byte{})
	}
	return tx.DeleteLocal(KindOverfull, overfullName(name))
}

// LeftOut is a stored entry that isn't merged into one of its records, because the store couldn't hold the result.
type LeftOut struct {
	Record RecordName
	At     crdt.Pos
}

func (l LeftOut) item() (name string, pos []byte, err error) {
	pos, err = wire.EncodePositions([]crdt.Pos{l.At})
	return fmt.Sprintf("%s/%x", overfullName(l.Record), pos), pos, err
}

// Put stores the note.
func (l LeftOut) Put(tx *store.Tx) error {
	name, pos, err := l.item()
	if err != nil {
		return err
	}
	return tx.PutLocal(KindOverfull, name, pos)
}

// Delete removes the note.
func (l LeftOut) Delete(tx *store.Tx) error {
	name, _, err := l.item()
	if err != nil {
		return err
	}
	return tx.DeleteLocal(KindOverfull, name)
}

// HasLeftOut reports whether any entry is left out of a record.
func HasLeftOut(tx *store.Tx, name RecordName) (found bool, err error) {
	prefix := overfullName(name) + "/"
	err = tx.LocalsAfter(KindOverfull, prefix, func(item string, _ []byte) (bool, error) {
		found = strings.HasPrefix(item, prefix)
		return false, nil
	})
	return found, err
}

// AllLeftOut returns the notes of all entries that are left out.
func AllLeftOut(tx *store.Tx) (all []LeftOut, err error) {
	err = tx.Locals(KindOverfull, func(item string, pos []byte) error {
		if len(pos) == 0 {
			return nil
		}
		name, err := overfullRecord(item)
		if err != nil {
			return err
		}
		positions, err := wire.DecodePositions(pos)
		for _, at := range positions {
			all = append(all, LeftOut{name, at})
		}
		return err
	})
	return all, err
}

// EachOverfull calls f once with each noted record after a cursor, and with the cursor that continues after it.
func EachOverfull(tx *store.Tx, after string, f func(name RecordName, cursor string) error) error {
	return tx.LocalsAfter(KindOverfull, after, func(item string, _ []byte) (bool, error) {
		name, err := overfullRecord(item)
		if err != nil || overfullName(name) == after {
			return err == nil, err
		}
		after = overfullName(name)
		return true, f(name, after)
	})
}

func overfullRecord(item string) (name RecordName, err error) {
	collection, rest, _ := strings.Cut(item, "/")
	id, _, _ := strings.Cut(rest, "/")
	name.Collection = collection
	if name.ID, err = crdt.ParseRecordID(id); err != nil {
		return name, fmt.Errorf("read the note of an overfull record: %w", err)
	}
	return name, nil
}
