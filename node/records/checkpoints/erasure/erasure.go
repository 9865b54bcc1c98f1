// Package erasure defines legal orders to erase data: which operations an [Order] covers, how it is stored, and what an
// entry or a record looks like without the erased payloads. A [Rule] names fields instead of operations, and
// yields an order on each node. The engine carries both out.
package erasure

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Order is a legal order to erase the payloads of the listed operations, wherever they are stored. The operations'
// existence, authors and times remain, and the hash chains stay valid.
type Order struct {
	Number string // of the order, for people; no personal data
	AtMS   int64
	Ops    []Op
}

// Op identifies an operation to erase. It includes its entry's chain hash, because a fork may put another entry at the
// same position.
type Op struct {
	Device      crdt.Device
	Incarnation crdt.Incarnation
	Scope       crdt.Scope
	Class       crdt.Class
	Seq         uint64
	Index       uint16    // of the operation within its entry
	Entry       crdt.Hash // zero if the node that gave the order didn't have the entry
	Collection  string
	Record      crdt.RecordID
}

// Log returns the log that contains the operation to erase.
func (o Op) Log() crdt.LogID {
	return crdt.LogID{Device: o.Device, Incarnation: o.Incarnation, Scope: o.Scope, Class: o.Class}
}

// Pos returns the log position of the entry that contains the operation to erase.
func (o Op) Pos() crdt.Pos { return crdt.Pos{Log: o.Log(), Seq: o.Seq} }

// Dot returns the CRDT identifier of the write that the operation made: its log, seq and index.
func (o Op) Dot() crdt.Dot { return crdt.Dot{Log: o.Log(), Seq: o.Seq, Index: o.Index} }

func (o Op) record() ledger.RecordName {
	return ledger.RecordName{Collection: o.Collection, ID: o.Record}
}

// may reports whether an Op without a hash matches an entry, whose operation must write the same record.
func (o Op) may(entry *crdt.Entry) bool {
	if int(o.Index) >= len(entry.Ops) {
		return false
	}
	op := &entry.Ops[o.Index]
	return op.Collection == o.Collection && op.Record.ID() == o.Record
}

// Holds reports whether the entry of an operation is held, or was compacted here.
func Holds(tx *store.Tx, o Op) (held bool, err error) {
	l, err := tx.Log(o.Log())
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
