package erasure

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Releases up to 1.0.0 name a record by the position of its first entry. Where a log has forked, two records can
// therefore have one id, and a rule tells its own from the other by when that entry was made.

// MadeMS returns when the entry that created a record was made, for [Rule.MadeMS]. It is 0 for a record whose id no
// fork can repeat, and if that entry can't be read.
func MadeMS(tx *store.Tx, record crdt.Ref) int64 {
	if record.ByKey() {
		return 0
	}
	l, err := tx.Log(record.Dot.Log)
	if err != nil || l.Head.Seq < record.Dot.Seq {
		return 0
	}
	entry, err := ledger.Read(tx, l, record.Dot.Seq)
	if err != nil {
		return 0 // In doubt, a rule applies.
	}
	return entry.Stamp.Millis()
}

// isOf reports whether the rule is about the record with its id that was made at madeMS, which is 0 if unknown.
func (r Rule) isOf(madeMS int64) bool { return r.MadeMS == 0 || madeMS == 0 || r.MadeMS == madeMS }

// MissesIn reports whether the store has a record of another history under the rule's id.
func (r Rule) MissesIn(tx *store.Tx) bool {
	record, _ := tx.Record(r.Collection, r.Record) // The rule applies to a damaged one.
	return record != nil && !r.isOf(MadeMS(tx, record.Ref))
}

// CoveredIn is like [Rules.Covered], but leaves out the operations on records of another history than their rule's.
func (all *Rules) CoveredIn(tx *store.Tx, entry *crdt.Entry, raw []byte) Order {
	return all.covered(entry, raw, func(record crdt.Ref) int64 { return MadeMS(tx, record) })
}

// shownMadeMS is [MadeMS] for a record that still shows the write that created it, and otherwise 0.
func shownMadeMS(record *crdt.Record) int64 {
	for _, w := range record.Cells[crdt.FieldExistence].Writes {
		if w.Dot.Log == record.Ref.Dot.Log && w.Dot.Seq == record.Ref.Dot.Seq {
			return w.Stamp.Millis()
		}
	}
	return 0
}

// losingHistories knows when the entries that were set aside were made.
type losingHistories map[losingEntry]int64

type losingEntry struct {
	history crdt.Hash
	seq     uint64
}

// madeMS is [MadeMS] for a record that a set-aside entry writes.
func (h losingHistories) madeMS(tx *store.Tx, a *ledger.Aside, record crdt.Ref) int64 {
	if record.Dot.Log != a.LogID() || record.Dot.Seq <= a.After {
		return MadeMS(tx, record)
	}
	return h[losingEntry{a.First, record.Dot.Seq}]
}
