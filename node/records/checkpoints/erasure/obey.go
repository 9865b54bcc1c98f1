package erasure

import (
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Ops indexes the erased operations by their entry's position, so that their payloads are never stored. It is not safe
// for concurrent use.
type Ops map[crdt.Pos][]Op

// Add adds the operations that an erasure order names to the index.
func (ops Ops) Add(er Order) {
	for _, o := range er.Ops {
		if p := o.Pos(); !slices.Contains(ops[p], o) {
			ops[p] = append(ops[p], o)
		}
	}
}

// Size returns the number of erased operations in the index.
func (ops Ops) Size() (n int) {
	for _, at := range ops {
		n += len(at)
	}
	return n
}

// Of returns the indexes of an entry's operations that must be erased. raw is the entry's wire encoding.
func (ops Ops) Of(entry *crdt.Entry, raw []byte) (indexes []int) {
	if len(ops[entry.Pos()]) == 0 {
		return nil
	}
	hash := wire.ChainHash(raw)
	for _, o := range ops[entry.Pos()] {
		if (o.Entry == hash || o.Entry == crdt.Hash{} && o.may(entry)) && !slices.Contains(indexes, int(o.Index)) {
			indexes = append(indexes, int(o.Index))
		}
	}
	return indexes
}

// Names reports whether an order covers a write. An entry that isn't stored is assumed to belong to its log's current
// history.
func (ops Ops) Names(tx *store.Tx, dot crdt.Dot) (bool, error) {
	for _, o := range ops[crdt.Pos{Log: dot.Log, Seq: dot.Seq}] {
		if o.Index != dot.Index {
			continue
		}
		l, err := tx.Log(dot.Log)
		if err != nil || l.Head.Seq < dot.Seq {
			return err == nil, err
		}
		is, err := Holds(tx, o)
		if node.CodeOf(err) == node.Damaged {
			return true, nil
		}
		if is || err != nil {
			return is, err
		}
	}
	return false, nil
}

// Obey returns an entry and its encoding without the erased payloads. Call it before storing an arriving entry.
func (ops Ops) Obey(entry *crdt.Entry, raw []byte) (*crdt.Entry, []byte, error) {
	indexes := ops.Of(entry, raw)
	if len(indexes) == 0 {
		return entry, raw, nil
	}
	erased, err := FromEntry(raw, indexes)
	if err != nil {
		return nil, nil, err
	}
	without, err := wire.DecodeEntry(erased)
	if err != nil {
		return nil, nil, err
	}
	without.Cites, without.Pins = entry.Cites, entry.Pins
	return without, erased, nil
}

// ObeyAside erases payloads from the set-aside entries at an operation's position.
func (ops Ops) ObeyAside(tx *store.Tx, o Op) error {
	var all []*ledger.Aside
	err := ledger.EachAside(tx, func(a *ledger.Aside) error {
		if a.LogID() == o.Log() && a.Seq == o.Seq && len(a.Entry) > 0 {
			all = append(all, a)
		}
		return nil
	})
	for _, a := range all {
		var entry *crdt.Entry
		if err == nil {
			entry, err = wire.DecodeEntry(a.Entry)
		}
		if err == nil {
			_, a.Entry, err = ops.Obey(entry, a.Entry)
		}
		if err == nil {
			err = a.Put(tx)
		}
	}
	return err
}

// FromEntry erases the payloads of the operations at indexes from an encoded entry. Its chain hash doesn't change.
func FromEntry(raw []byte, indexes []int) ([]byte, error) {
	erased, err := wire.EraseOps(raw, indexes)
	if err != nil {
		return nil, fmt.Errorf("erase operations: %w", err)
	}
	if wire.ChainHash(erased) != wire.ChainHash(raw) {
		return nil, errors.New("an erased entry has another chain hash")
	}
	return erased, nil
}

// FromRecord erases the payload of one write from a record and returns it. was reports whether the record had the
// write.
func FromRecord(r *crdt.Record, dot crdt.Dot) (payload []byte, was bool) {
	is := func(w crdt.Write) bool { return w.Dot == dot }
	for field, c := range r.Cells {
		if i := slices.IndexFunc(c.Writes, is); i >= 0 {
			payload, c.Writes = c.Writes[i].Value, slices.Clone(c.Writes)
			c.Writes[i].Value = nil
			r.Cells[field] = c
			return payload, true
		}
	}
	for _, set := range r.Sets {
		for elem, c := range set {
			if slices.ContainsFunc(c.Writes, is) {
				c.Writes = slices.DeleteFunc(slices.Clone(c.Writes), is)
				set[elem] = c
				if len(c.Writes) == 0 {
					delete(set, elem) // the element itself is the payload
				}
				return []byte(elem), true
			}
		}
	}
	return nil, false
}
