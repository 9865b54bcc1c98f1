package store

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
)

// Merging can make a record larger than any value of the store. But each of its values is also in the entry that wrote
// it, so a large record is stored with stubs in place of some values, and gets them from the log when it is read.

// largeRecord is the size above which a record is stored with stubs. It leaves room in a transaction for index rows.
const largeRecord = MaxValue / 2

// A stub is stubMark, the value's length (4 bytes) and the beginning of its SHA-256 (8). No CBOR item begins with
// stubMark, so no entry can hold a stub.
const (
	stubMark = 0xff
	stubSize = 13
)

func stubOf(value []byte) []byte {
	sum := sha256.Sum256(value)
	return append(binary.BigEndian.AppendUint32([]byte{stubMark}, uint32(len(value))), sum[:8]...)
}

// IsStub reports whether a write's value only stands for the real one. In a record that was read through a [Tx], this
// means that the write's entry is damaged or no longer stored.
func IsStub(value []byte) bool { return len(value) == stubSize && value[0] == stubMark }

// HasStubs reports whether any value of a record is a stub.
func HasStubs(r *crdt.Record) (found bool) {
	r.EachWrite(func(_ uint32, _ string, w crdt.Write) { found = found || IsStub(w.Value) })
	return found
}

// CellSize estimates how many bytes a cell takes when it is encoded with all its values.
func CellSize(c crdt.Cell) int {
	const perWrite, perPosition, perClaim = 32, 8, 56
	size := perPosition*len(c.Over) + perClaim*len(c.Pending)
	for _, w := range c.Writes {
		length := len(w.Value)
		if IsStub(w.Value) {
			length = int(binary.BigEndian.Uint32(w.Value[1:]))
		}
		size += perWrite + perPosition*len(w.Over) + length
	}
	return size
}

func recordSize(r *crdt.Record) (size int) {
	r.EachCell(func(c crdt.Cell) { size += CellSize(c) })
	for _, set := range r.Sets {
		for elem := range set {
			size += len(elem)
		}
	}
	return size
}

// IsLarge reports whether a record is stored with stubs, and so needs its entries to be read.
func IsLarge(r *crdt.Record) bool { return recordSize(r) > largeRecord }

// longValue is a write whose value is longer than a stub, with its place among the writes of its cell.
type longValue struct {
	*crdt.Write
	place int
}

func longValues(r *crdt.Record) (all []longValue) {
	for _, c := range r.Cells {
		for i := range c.Writes {
			if len(c.Writes[i].Value) > stubSize {
				all = append(all, longValue{&c.Writes[i], i})
			}
		}
	}
	return all
}

// AllStubs returns a copy of a record with a stub for every longer value, by which large records can be compared.
func AllStubs(r *crdt.Record) *crdt.Record {
	r = r.Clone()
	for _, w := range longValues(r) {
		w.Value = stubOf(w.Value)
	}
	return r
}

// withStubs returns a record as it is to be stored. The newest value of each field is replaced last, since that is
// usually the one shown, and stays readable if its entry is damaged or an older program opens the store.
func (t *Tx) withStubs(r *crdt.Record) (*crdt.Record, error) {
	size := recordSize(r)
	if size <= largeRecord {
		return r, nil
	}
	r = r.Clone()
	values := longValues(r)
	slices.SortFunc(values, func(a, b longValue) int {
		return cmp.Or(min(b.place, 1)-min(a.place, 1), len(b.Value)-len(a.Value), a.Dot.Compare(b.Dot))
	})
	for i := 0; i < len(values) && size > largeRecord; i++ {
		w := values[i]
		op, err := t.operation(w.Dot)
		if err != nil {
			return nil, err
		}
		if op != nil && bytes.Equal(op.Value, w.Value) {
			size, w.Value = size-len(w.Value)+stubSize, stubOf(w.Value)
		}
	}
	return r, nil
}

// resolveStubs puts the values from the log in place of a record's stubs. A stub stays while its entry is unreadable.
func (t *Tx) resolveStubs(r *crdt.Record) error {
	for _, c := range r.Cells {
		for i, w := range c.Writes {
			if !IsStub(w.Value) {
				continue
			}
			op, err := t.operation(w.Dot)
			if err != nil {
				return err
			}
			// The value may have been erased since. After a fork, another entry may be there.
			if op != nil && (len(op.Value) == 0 || bytes.Equal(stubOf(op.Value), w.Value)) {
				c.Writes[i].Value = op.Value
			}
		}
	}
	return nil
}

// dropStubs removes from a salvaged record the writes that have only a stub. Their entries bring them back, and a stub
// without its entry would keep the record from taking any save.
func dropStubs(r *crdt.Record) {
	isStub := func(w crdt.Write) bool { return IsStub(w.Value) }
	for field, c := range r.Cells {
		if !slices.ContainsFunc(c.Writes, isStub) {
			continue
		}
		c.Writes = slices.DeleteFunc(c.Writes, isStub)
		if r.Cells[field] = c; len(c.Writes) == 0 {
			delete(r.Cells, field)
		}
	}
}

// operation returns the stored operation at a dot, or nil if its entry is missing or damaged.
func (t *Tx) operation(at crdt.Dot) (*crdt.Op, error) {
	l, err := t.Log(at.Log)
	if err != nil || at.Seq > l.Head.Seq {
		return nil, err
	}
	stored, err := t.Stored(l, at.Seq)
	if node.CodeOf(err) == node.Damaged || errors.Is(err, ErrDropped) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	entry, err := wire.DecodeEntry(stored.Raw)
	if err != nil || int(at.Index) >= len(entry.Ops) {
		return nil, err
	}
	return &entry.Ops[at.Index], nil
}
