package erasure

import (
	"errors"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// NameAll adds to an order every operation that wrote the selected fields of a record. It finds them in the entries or,
// after compaction, in the record's current writes. The error is node.Unavailable if an entry is damaged or lost.
func NameAll(tx *store.Tx, er *Order, name ledger.RecordName, asked func(field uint32) bool) error {
	left, err := nameReadable(tx, er, name, asked)
	if err == nil && (left.damaged || left.lost) {
		err = node.Errorf(node.Unavailable,
			"Có mục nhật ký của hồ sơ này không đọc được nên lệnh xóa sẽ thiếu. Hãy đồng bộ hoặc chạy `vungxa repair` rồi ra lệnh lại.",
			"an entry that wrote this record can't be read, so an order to erase would be incomplete; sync, or run `vungxa repair`, and order it again")
	}
	return err
}

// unread says why some of a record's entries couldn't be read.
type unread struct {
	damaged bool // their values may still be on the disk
	lost    bool // nothing is left of them here but what the record shows
}

// nameReadable adds to an order the readable operations that wrote the asked fields of a record, like NameAll.
func nameReadable(tx *store.Tx, er *Order, name ledger.RecordName, asked func(uint32) bool) (left unread, err error) {
	ops, left, err := operations(tx, name)
	if err != nil {
		return left, err
	}
	named := map[crdt.Dot]bool{}
	for _, w := range ops {
		named[w.dot()] = true
		if asked(w.entry.Ops[w.index].Field) {
			er.Ops = append(er.Ops, w.erased(name))
		}
	}
	r, err := tx.Record(name.Collection, name.ID)
	if err != nil || r == nil {
		return left, err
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
	return left, nil
}

// opAt returns the Op that identifies operation index of the entry with the given position and hash.
func opAt(p crdt.Pos, index uint16, entry crdt.Hash) Op {
	return Op{
		Device: p.Log.Device, Incarnation: p.Log.Incarnation, Scope: p.Log.Scope, Class: p.Log.Class,
		Seq: p.Seq, Index: index, Entry: entry,
	}
}

// operation is a stored operation that may have to be erased, with its entry and that entry's hash.
type operation struct {
	entry *crdt.Entry
	index int
	hash  crdt.Hash
}

func (o operation) dot() crdt.Dot { return o.entry.Dot(o.index) }

func (o operation) erased(name ledger.RecordName) Op {
	out := opAt(o.entry.Pos(), uint16(o.index), o.hash)
	out.Collection, out.Record = name.Collection, name.ID
	return out
}

// operations returns the operations on a record in all readable entries.
func operations(tx *store.Tx, name ledger.RecordName) (ops []operation, left unread, err error) {
	err = tx.History(name.ID, func(l store.Log, seq uint64) (bool, error) {
		entry, err := ledger.Read(tx, l, seq)
		if errors.Is(err, store.ErrDropped) {
			return true, nil // what is dropped is about to be swept
		}
		if node.CodeOf(err) == node.Damaged {
			lost, err := ledger.IsLost(tx, l, seq)
			left.lost, left.damaged = left.lost || lost, left.damaged || !lost
			return true, err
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
				ops = append(ops, operation{entry, i, hash})
			}
		}
		return true, nil
	})
	return ops, left, err
}

// Widen adds to an order the operations that its set operations replaced: an erased removal no longer removes anything,
// so the item would reappear. The error is node.Unavailable if such an operation hasn't arrived yet.
func Widen(s *store.Store, under checkpoints.Authorities, er Order) (Order, error) {
	var missing []crdt.Pos
	err := s.View(func(tx *store.Tx) error {
		orders := map[ledger.RecordName][]crdt.Dot{}
		for _, o := range er.Ops {
			held, err := Holds(tx, o)
			if err != nil && node.CodeOf(err) != node.Damaged {
				return err
			}
			if held {
				orders[o.record()] = append(orders[o.record()], o.Dot())
			}
		}
		for name, order := range orders {
			more, err := widenIn(tx, under, &er, name, order)
			if err != nil {
				return err
			}
			missing = append(missing, more...)
		}
		return nil
	})
	if err == nil && len(missing) > 0 {
		err = node.Errorf(node.Unavailable,
			"Lệnh xóa có mục của nhật ký %v chưa về tới máy này. Hãy đồng bộ rồi ra lệnh lại, kẻo nội dung đã bỏ hiện lại.",
			"the order would erase what replaced something in log %v that hasn't reached this device yet, and that would be shown again; sync, then order it again", missing[0].Log)
	}
	return er, err
}

// widenIn does Widen's work for one record, in which er names the operations in order. It returns the positions of
// replaced operations that haven't arrived yet.
func widenIn(tx *store.Tx, under checkpoints.Authorities, er *Order, name ledger.RecordName, order []crdt.Dot) (missing []crdt.Pos, err error) {
	ops, _, err := operations(tx, name)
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
	all, missing := under.In(tx, order[0].Log.Scope, &failed).Widen(entries, order, ledger.HeldIn(tx, &failed))
	for _, dot := range all {
		if slices.Contains(order, dot) {
			continue
		}
		i := slices.IndexFunc(ops, func(o operation) bool { return o.dot() == dot })
		er.Ops = append(er.Ops, ops[i].erased(name))
	}
	return missing, failed
}
