package ledger

import (
	"bytes"
	"errors"
	"fmt"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// KindLate is the kind of the local items that store a [Late].
const KindLate = "late"

// Late identifies an operation that was made on the losing side of a fork, or arrived after its record was deleted and
// compacted away. It is left out of the record and shown in the inbox.
type Late struct {
	_          struct{} `cbor:",toarray"`
	Collection string
	Record     crdt.RecordID
	Entry      []byte // its position, as wire.EncodePositions gives it
	Index      uint16 // of the operation within the entry
}

// dismissed is the prefix of an item that a person has reviewed. The item is kept as long as its entry, so that the
// operation is still skipped when the entry is merged again.
var dismissed = []byte{0} // no item begins so

// lateName returns the name of the local item that marks an entry's operation i as late.
func lateName(entry *crdt.Entry, i int) string {
	return fmt.Sprintf("%s%04x", latePrefix(entry.Pos()), i)
}

func latePrefix(entry crdt.Pos) string { return fmt.Sprintf("%v/%016x/", entry.Log, entry.Seq) }

// hasLates reports whether any operation of an entry is marked as late. A damaged mark may be one of them.
func hasLates(tx *store.Tx, entry crdt.Pos) (has bool, err error) {
	prefix := latePrefix(entry)
	err = tx.LocalsAfter(KindLate, prefix, func(name string, _ []byte) (bool, error) {
		has = strings.HasPrefix(name, prefix)
		return false, nil
	})
	if node.CodeOf(err) == node.Damaged {
		return true, nil
	}
	return has, err
}

func lateItemAt(tx *store.Tx, entry *crdt.Entry, i int) ([]byte, error) {
	if entry.Makes(i) || entry.Ops[i].Record.IsRandom() {
		return nil, nil
	}
	return tx.Local(KindLate, lateName(entry, i))
}

// NoteLate marks an entry's operation i as late, which puts it in the inbox, unless it is already marked.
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

// DropLates removes the late marks of an entry that is being removed.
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

// DismissLate marks a late operation as reviewed, which removes it from this device's inbox.
func DismissLate(tx *store.Tx, name string) error {
	item, err := tx.Local(KindLate, name)
	if err != nil {
		return err
	}
	return tx.PutLocal(KindLate, name, append(bytes.Clone(dismissed), item...))
}

// IsNotedLate is like [IsLate], for an operation whose entry isn't at hand.
func IsNotedLate(tx *store.Tx, op crdt.Dot) (bool, error) {
	item, err := tx.Local(KindLate, lateName(&crdt.Entry{Log: op.Log, Seq: op.Seq}, int(op.Index)))
	return item != nil, err
}

// IsLate reports whether an operation was noted as late, dismissed or not.
func IsLate(tx *store.Tx, entry *crdt.Entry, i int) (bool, error) {
	item, err := lateItemAt(tx, entry, i)
	return item != nil, err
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

// EachLateEntry calls f with the entry and the index of each late operation in a scope, dismissed or not. It skips
// those whose entries are damaged or compacted. The empty scope stands for all.
func EachLateEntry(tx *store.Tx, scope crdt.Scope, f func(entry *crdt.Entry, i int)) error {
	return tx.Locals(KindLate, func(name string, _ []byte) error {
		at, index, ok := parseLateName(name)
		if !ok || scope != "" && at.Log.Scope != scope {
			return nil
		}
		l, err := tx.Log(at.Log)
		if err != nil {
			return err
		}
		entry, err := Read(tx, l, at.Seq)
		if node.CodeOf(err) == node.Damaged || errors.Is(err, store.ErrDropped) {
			return nil
		}
		if err == nil && int(index) < len(entry.Ops) {
			f(entry, int(index))
		}
		return err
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
