package ledger

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/store"
)

// KindLate is the kind of the items that name operations which came too late.
const KindLate = "late"

// Late is an operation on a record that was deleted and forgotten below the
// floor.
type Late struct {
	_          struct{} `cbor:",toarray"`
	Collection string
	Record     crdt.RecordID
	Entry      []byte // its position, as wire.EncodePositions gives it
	Index      uint16
}

// dismissed stands before an item that a person has taken off the list. The item stays
// as long as its entry: what came too late doesn't count when it is merged again.
var dismissed = []byte{0} // no item begins so

// lateName is what the item of an operation is called: by its entry's place.
func lateName(entry *crdt.Entry, i int) string {
	return fmt.Sprintf("%v/%016x/%04x", entry.Log, entry.Seq, i)
}

func lateItemAt(tx *store.Tx, entry *crdt.Entry, i int) ([]byte, error) {
	if entry.Makes(i) {
		return nil, nil
	}
	return tx.Local(KindLate, lateName(entry, i))
}

// NoteLate shows an operation to a person, unless someone has looked at it before.
func NoteLate(tx *store.Tx, entry *crdt.Entry, i int) error {
	if noted, err := IsLate(tx, entry, i); noted || err != nil {
		return err
	}
	pos, err := wire.EncodePositions([]crdt.Pos{entry.Pos()})
	if err != nil {
		return err
	}
	op := &entry.Ops[i]
	raw, err := wire.Marshal(Late{Collection: op.Collection, Record: op.Record.ID(), Entry: pos, Index: uint16(i)})
	if err != nil {
		return err
	}
	return tx.PutLocal(KindLate, lateName(entry, i), raw)
}

// DropLates takes the items of an entry away that goes itself.
func DropLates(tx *store.Tx, entry *crdt.Entry) error {
	for i := range entry.Ops {
		item, err := lateItemAt(tx, entry, i)
		if err != nil {
			return err
		}
		if item == nil {
			continue
		}
		if err := DropLate(tx, entry, i); err != nil {
			return err
		}
	}
	return nil
}

// DismissLate takes a late operation off this device's list.
func DismissLate(tx *store.Tx, name string) error {
	item, err := tx.Local(KindLate, name)
	if err != nil {
		return err
	}
	return tx.PutLocal(KindLate, name, append(bytes.Clone(dismissed), item...))
}

// IsLate says whether an operation was noted as late, dismissed or not.
func IsLate(tx *store.Tx, entry *crdt.Entry, i int) (bool, error) {
	item, err := lateItemAt(tx, entry, i)
	return item != nil, err
}

// LateUnseen says whether an operation is late and nobody has looked at it yet.
func LateUnseen(tx *store.Tx, entry *crdt.Entry, i int) (bool, error) {
	item, err := lateItemAt(tx, entry, i)
	return len(item) > 0 && !bytes.HasPrefix(item, dismissed), err
}

// EachLate calls f with the late operations that nobody has looked at, by log, seq and index.
func EachLate(tx *store.Tx, f func(name string, item Late) error) error {
	return tx.Locals(KindLate, func(name string, b []byte) error {
		if bytes.HasPrefix(b, dismissed) {
			return nil
		}
		var item Late
		if err := wire.Unmarshal(b, store.MaxValue, &item); err != nil {
			return err
		}
		return f(name, item)
	})
}

// DropLate forgets that an operation was late.
func DropLate(tx *store.Tx, entry *crdt.Entry, i int) error {
	return tx.DeleteLocal(KindLate, lateName(entry, i))
}

// DropLatesInRecords forgets the late operations whose records exist after all.
func DropLatesInRecords(tx *store.Tx) error {
	var gone []string
	err := tx.Locals(KindLate, func(name string, raw []byte) error {
		var item Late
		if err := wire.Unmarshal(bytes.TrimPrefix(raw, dismissed), store.MaxValue, &item); err != nil {
			return fmt.Errorf("a late operation: %w", err)
		}
		there, err := tx.HasRecord(item.Collection, item.Record)
		if there {
			gone = append(gone, name)
		}
		return err
	})
	for _, name := range gone {
		err = errors.Join(err, tx.DeleteLocal(KindLate, name))
	}
	return err
}
