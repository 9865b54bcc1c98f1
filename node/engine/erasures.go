package engine

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ledger"
	"github.com/vungxa/vungxa/node/store"
)

// storedErasure is the form in which orders are kept, number 2.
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

// plainErasure is form 1: of orders none of which names an entry by its hash.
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

func (o ErasedOp) plain() plainErasedOp {
	return plainErasedOp{
		Device: o.Device, Incarnation: o.Incarnation, Scope: o.Scope, Class: o.Class,
		Seq: o.Seq, Index: o.Index, Collection: o.Collection, Record: o.Record,
	}
}

func (o plainErasedOp) of(entry crdt.Hash) ErasedOp {
	return ErasedOp{
		Device: o.Device, Incarnation: o.Incarnation, Scope: o.Scope, Class: o.Class,
		Seq: o.Seq, Index: o.Index, Entry: entry, Collection: o.Collection, Record: o.Record,
	}
}

// encodeErasure gives an order the oldest form that says all of it: so one that is kept
// already keeps its name.
func encodeErasure(er Erasure) ([]byte, error) {
	hashed := storedErasure{Form: erasureForm, Number: er.Number, AtMS: er.AtMS}
	plain := plainErasure{Number: er.Number, AtMS: er.AtMS}
	for _, o := range er.Ops {
		hashed.Ops = append(hashed.Ops, storedErasedOp{Op: o.plain(), Entry: o.Entry})
		plain.Ops = append(plain.Ops, o.plain())
	}
	if slices.ContainsFunc(er.Ops, func(o ErasedOp) bool { return o.Entry != crdt.Hash{} }) {
		return wire.Marshal(hashed)
	}
	return wire.Marshal(plain)
}

func decodeErasure(b []byte) (er Erasure, err error) {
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

func (e *Engine) noteErasure(er Erasure, state byte) error {
	b, err := encodeErasure(er)
	if err != nil {
		return err
	}
	sum := sha256.Sum256(b)
	err = e.cfg.Store.Update(func(tx *store.Tx) error {
		return tx.PutLocal(localErasure, hex.EncodeToString(sum[:]), append([]byte{state}, b...))
	})
	if err != nil {
		return fmt.Errorf("keep an order to erase: %w", err)
	}
	return nil
}

// opAt is an operation of an entry as it was written.
func opAt(p crdt.Pos, index uint16, entry crdt.Hash) ErasedOp {
	return ErasedOp{
		Device: p.Log.Device, Incarnation: p.Log.Incarnation, Scope: p.Log.Scope, Class: p.Log.Class,
		Seq: p.Seq, Index: index, Entry: entry,
	}
}

// holdsOp says whether the entry of an operation is held, or was compacted here.
func (e *Engine) holdsOp(tx *store.Tx, o ErasedOp) (held bool, err error) {
	l, err := tx.Log(o.log())
	if err != nil || o.Seq > l.Head.Seq {
		return false, err
	}
	if o.Seq <= l.Dropped.Seq {
		return true, nil
	}
	if o.Entry == (crdt.Hash{}) {
		entry, err := ledger.Read(tx, l, o.Seq)
		return err == nil && o.may(entry), err
	}
	hash, known, err := ledger.KnownHash(tx, l, o.Seq)
	if err == nil && !known {
		err = node.Errorf(node.Damaged, "Mục %d của nhật ký %v bị hỏng.", "entry %d of log %v is damaged", o.Seq, l.ID)
	}
	return hash == o.Entry, err
}

// ErasureOf is the order that takes away all that was ever written into fields of a
// record, as far as it is held here; no fields: all of them. What a source said of
// the record goes too: from its digest a short number could be guessed. Of what was
// compacted that is what still stands in the record. Where something of it can't be read
// an order would be incomplete, and nobody would see it: then it is node.Unavailable.
func (e *Engine) ErasureOf(_ context.Context, number, collection string, id crdt.RecordID, fields ...string) (Erasure, error) {
	er := Erasure{Number: number, AtMS: e.nowMS()}
	c, known := e.cfg.Pack.Collection(collection)
	if !known {
		return er, notFound()
	}
	ids := map[uint32]bool{fieldSource: true}
	for _, name := range fields {
		f, ok := c.Field(name)
		if !ok {
			return er, unknownField(name)
		}
		ids[f.ID] = true
	}
	asked := func(field uint32) bool {
		return field != crdt.FieldExistence && (len(fields) == 0 || ids[field])
	}
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		return e.nameAll(tx, &er, ledger.RecordName{Collection: collection, ID: id}, asked)
	})
	if err == nil && len(er.Ops) == 0 {
		err = notFound()
	}
	if err != nil {
		return er, err
	}
	return e.widen(er)
}

// nameAll adds to an order what wrote fields of a record: by its entries, and where
// they were compacted, by what stands in it.
func (e *Engine) nameAll(tx *store.Tx, er *Erasure, name ledger.RecordName, asked func(field uint32) bool) error {
	ops, damaged, err := e.operations(tx, name)
	if err == nil && damaged {
		err = node.Errorf(node.Unavailable,
			"Có mục nhật ký của hồ sơ này không đọc được nên lệnh xoá sẽ thiếu. Hãy đồng bộ hoặc chạy `vungxa repair` rồi ra lệnh lại.",
			"an entry that wrote this record can't be read, so an order to erase would be incomplete; sync, or run `vungxa repair`, and order it again")
	}
	if err != nil {
		return err
	}
	named := map[crdt.Dot]bool{}
	for _, w := range ops {
		named[w.dot()] = true
		if asked(w.op().Field) {
			er.Ops = append(er.Ops, w.erased(name))
		}
	}
	r, err := tx.Record(name.Collection, name.ID)
	if err != nil || r == nil {
		return err
	}
	stands := func(field uint32, c crdt.Cell) {
		for _, w := range c.Writes {
			if asked(field) && !named[w.Dot] {
				o := opAt(w.Pos(), w.Dot.Index, crdt.Hash{}) // its entry isn't held
				o.Collection, o.Record = name.Collection, name.ID
				er.Ops = append(er.Ops, o)
			}
		}
	}
	for _, field := range slices.Sorted(maps.Keys(r.Cells)) {
		stands(field, r.Cells[field])
	}
	for _, field := range slices.Sorted(maps.Keys(r.Sets)) {
		for _, elem := range slices.Sorted(maps.Keys(r.Sets[field])) {
			stands(field, r.Sets[field][elem])
		}
	}
	return err
}

// operation is one that is held, with its entry's hash.
type operation struct {
	written
	hash crdt.Hash
}

func (o operation) dot() crdt.Dot { return o.entry.Dot(o.index) }

func (o operation) erased(name ledger.RecordName) ErasedOp {
	out := opAt(o.entry.Pos(), uint16(o.index), o.hash)
	out.Collection, out.Record = name.Collection, name.ID
	return out
}

// operations are those of all entries held that write a record; damaged says that some
// can't be read.
func (e *Engine) operations(tx *store.Tx, name ledger.RecordName) (ops []operation, damaged bool, err error) {
	err = tx.History(name.ID, func(l store.Log, seq uint64) (bool, error) {
		entry, err := ledger.Read(tx, l, seq)
		if errors.Is(err, store.ErrDropped) {
			return true, nil // what is dropped is about to be swept
		}
		if node.CodeOf(err) == node.Damaged {
			damaged = true
			return true, nil
		}
		if err != nil {
			return false, err
		}
		hash, err := tx.HashAt(l, seq)
		if err != nil {
			return false, err
		}
		for i := range entry.Ops {
			if op := &entry.Ops[i]; op.Collection == name.Collection && op.Record.ID() == name.ID {
				ops = append(ops, operation{written{entry, i}, hash})
			}
		}
		return true, nil
	})
	return ops, damaged, err
}

// widen adds to an order what its operations on sets have replaced: without their
// payloads they take nothing out any more, and it would be back. What hasn't come yet
// can't be named: then the error is node.Unavailable.
func (e *Engine) widen(er Erasure) (Erasure, error) {
	var missing []crdt.Pos
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		orders := map[ledger.RecordName][]crdt.Dot{}
		for _, o := range er.Ops {
			held, err := e.holdsOp(tx, o)
			if err != nil && node.CodeOf(err) != node.Damaged {
				return err
			}
			if held {
				orders[o.record()] = append(orders[o.record()], o.dot())
			}
		}
		for name, order := range orders {
			more, err := e.widenIn(tx, &er, name, order)
			if err != nil {
				return err
			}
			missing = append(missing, more...)
		}
		return nil
	})
	if err == nil && len(missing) > 0 {
		err = node.Errorf(node.Unavailable,
			"Lệnh xoá có mục của nhật ký %v chưa về tới máy này. Hãy đồng bộ rồi ra lệnh lại, kẻo nội dung đã bỏ hiện lại.",
			"the order would erase what replaced something in log %v that hasn't reached this device yet, and that would be shown again; sync, then order it again", missing[0].Log)
	}
	return er, err
}

// widenIn widens an order by what is held of one record; order is what it names there.
func (e *Engine) widenIn(tx *store.Tx, er *Erasure, name ledger.RecordName, order []crdt.Dot) (missing []crdt.Pos, err error) {
	ops, _, err := e.operations(tx, name)
	if err != nil {
		return nil, err
	}
	var entries []*crdt.Entry
	for _, w := range ops {
		if !slices.Contains(entries, w.entry) {
			entries = append(entries, w.entry)
		}
	}
	var failed error
	all, missing := e.authorities().of(order[0].Log.Scope).Widen(entries, order, ledger.HeldIn(tx, &failed))
	for _, dot := range all {
		if slices.Contains(order, dot) {
			continue
		}
		i := slices.IndexFunc(ops, func(o operation) bool { return o.dot() == dot })
		er.Ops = append(er.Ops, ops[i].erased(name))
	}
	return missing, failed
}
