package erasure

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Kind is the kind of the local items that store orders, each as a state byte followed by the encoded order.
const Kind = "erasure"

// The states of an erasure order.
const (
	Ordered byte = 0
	Done    byte = 1
	Obeyed  byte = 2 // applied to records and logs, but other copies aren't purged yet
)

// Note stores an erasure order with its state: [Ordered], [Obeyed] or [Done].
func Note(s *store.Store, er Order, state byte) error {
	if err := s.Update(func(tx *store.Tx) error { return NoteIn(tx, er, state) }); err != nil {
		return fmt.Errorf("keep an order to erase: %w", err)
	}
	return nil
}

// NoteIn is like [Note], within a transaction.
func NoteIn(tx *store.Tx, er Order, state byte) error {
	b, err := encodeErasure(er)
	if err != nil {
		return err
	}
	sum := sha256.Sum256(b)
	return tx.PutLocal(Kind, hex.EncodeToString(sum[:]), append([]byte{state}, b...))
}

// Each calls f with every stored erasure order and its state: [Ordered], [Obeyed] or [Done].
func Each(s *store.Store, f func(er Order, state byte)) error {
	return s.View(func(tx *store.Tx) error {
		return tx.Locals(Kind, func(name string, b []byte) error {
			er, err := decodeErasure(b[min(1, len(b)):])
			if err != nil {
				return node.Errorf(node.Damaged, "Lệnh xóa dữ liệu %s đã lưu bị hỏng: %w", "the stored order to erase %s is damaged: %w", name, err)
			}
			f(er, b[0])
			return nil
		})
	})
}

// Reorder marks a stored order as not carried out, for a store that is restored or repaired:
// the engine obeys it again when it opens, before it shows anything.
func Reorder(value []byte) []byte {
	again := bytes.Clone(value)
	if len(again) > 0 {
		again[0] = Ordered
	}
	return again
}

// storedErasure is format 2 of a stored erasure order.
type storedErasure struct {
	_      struct{} `cbor:",toarray"`
	Form   uint8
	Number string
	AtMS   int64
	Ops    []storedErasedOp
}

type storedErasedOp struct {
	_     struct{} `cbor:",toarray"`
	Op    plainErasedOp
	Entry crdt.Hash
}

// plainErasure is format 1 of a stored erasure order, for orders that name no entry by its hash.
type plainErasure struct {
	_      struct{} `cbor:",toarray"`
	Number string
	AtMS   int64
	Ops    []plainErasedOp
}

type plainErasedOp struct {
	_           struct{} `cbor:",toarray"`
	Device      crdt.Device
	Incarnation crdt.Incarnation
	Scope       crdt.Scope
	Class       crdt.Class
	Seq         uint64
	Index       uint16
	Collection  string
	Record      crdt.RecordID
}

const erasureForm = 2

func (o Op) plain() plainErasedOp {
	return plainErasedOp{
		Device: o.Device, Incarnation: o.Incarnation, Scope: o.Scope, Class: o.Class,
		Seq: o.Seq, Index: o.Index, Collection: o.Collection, Record: o.Record,
	}
}

func (o plainErasedOp) of(entry crdt.Hash) Op {
	return Op{
		Device: o.Device, Incarnation: o.Incarnation, Scope: o.Scope, Class: o.Class,
		Seq: o.Seq, Index: o.Index, Entry: entry, Collection: o.Collection, Record: o.Record,
	}
}

// encodeErasure uses the oldest format that can hold the order, so that an order already stored keeps its name.
func encodeErasure(er Order) ([]byte, error) {
	hashed := storedErasure{Form: erasureForm, Number: er.Number, AtMS: er.AtMS}
	plain := plainErasure{Number: er.Number, AtMS: er.AtMS}
	for _, o := range er.Ops {
		hashed.Ops = append(hashed.Ops, storedErasedOp{Op: o.plain(), Entry: o.Entry})
		plain.Ops = append(plain.Ops, o.plain())
	}
	if slices.ContainsFunc(er.Ops, func(o Op) bool { return o.Entry != crdt.Hash{} }) {
		return wire.Marshal(hashed)
	}
	return wire.Marshal(plain)
}

func decodeErasure(b []byte) (er Order, err error) {
	var plain plainErasure
	if wire.Unmarshal(b, store.MaxValue, &plain) == nil {
		er.Number, er.AtMS = plain.Number, plain.AtMS
		for _, o := range plain.Ops {
			er.Ops = append(er.Ops, o.of(crdt.Hash{}))
		}
		return er, nil
	}
	var hashed storedErasure
	if err := wire.Unmarshal(b, store.MaxValue, &hashed); err != nil {
		return er, err
	}
	if hashed.Form != erasureForm {
		return er, fmt.Errorf("an order to erase of form %d, which this build doesn't know", hashed.Form)
	}
	er.Number, er.AtMS = hashed.Number, hashed.AtMS
	for _, o := range hashed.Ops {
		er.Ops = append(er.Ops, o.Op.of(o.Entry))
	}
	return er, nil
}
