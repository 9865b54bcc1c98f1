package attachrefs

import (
	"bytes"
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Attachments calls f with every attachment that a record or a stored entry refers to, possibly more than once,
// including references in fields that this pack doesn't know. Damaged data is an error, so that nothing is collected on
// an incomplete answer. Saves continue meanwhile, and references added behind the scan are missed.
func (x *Index) Attachments(ctx context.Context, f func(attach.Hash) error) error {
	return x.pointing(ctx, func(at file) error { return f(at.hash) }).all()
}

// pointing scans for references to attachments in short transactions, so that it doesn't keep the store from reopening
// when the disk fills.
type pointing struct {
	store *store.Store
	each  func(scope crdt.Scope, value []byte) error
	seen  map[crdt.LogID]uint64 // up to which entries were looked at

	skipsLost bool        // otherwise a lost entry is an error
	author    crdt.Device // of the entry that is being looked at
}

func (x *Index) pointing(ctx context.Context, f func(file) error) *pointing {
	return &pointing{store: x.Store, seen: map[crdt.LogID]uint64{}, each: func(scope crdt.Scope, value []byte) error {
		for _, h := range attach.References(value) {
			if err := f(file{scope, h}); err != nil {
				return err
			}
		}
		return ctx.Err()
	}}
}

func (p *pointing) all() error {
	if err := eachRecord(p.store, p.record); err != nil {
		return err
	}
	return p.entries()
}

// lookPiece is how many records or entries one transaction looks at.
const lookPiece = 512

// eachRecord scans all records, and starts over if a snapshot replaces them meanwhile.
func eachRecord(s *store.Store, f func(*crdt.Record) error) error {
	var at []byte
	var of uint32
	for more := true; more; {
		n := 0
		more = false
		err := s.View(func(tx *store.Tx) error {
			g, err := tx.Generations()
			if err != nil {
				return err
			}
			if g.Records != of {
				at, of = nil, g.Records
			}
			return tx.Places(at, func(place []byte) (bool, error) {
				at = bytes.Clone(place)
				n++
				more = n == lookPiece
				r, err := tx.RecordAt(place)
				if err != nil || r == nil {
					return err == nil && !more, err
				}
				return !more, f(r)
			})
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (p *pointing) record(r *crdt.Record) (err error) {
	each := func(value []byte) {
		if err == nil {
			err = p.each(r.Scope, value)
		}
	}
	r.EachCell(func(c crdt.Cell) {
		for _, w := range c.Writes {
			each(w.Value)
		}
	})
	for _, set := range r.Sets {
		for elem := range set {
			each([]byte(elem))
		}
	}
	return err
}

// entries scans the log entries that it hasn't seen yet for references to attachments.
func (p *pointing) entries() error {
	for more := true; more; {
		more = false
		n := 0
		err := p.store.View(func(tx *store.Tx) error {
			return tx.Logs(func(l store.Log) error {
				for seq := max(p.seen[l.ID], l.Dropped.Seq) + 1; seq <= l.Head.Seq; seq++ {
					if n++; n > lookPiece {
						more = true
						return nil
					}
					if err := p.entry(tx, l, seq); err != nil {
						return err
					}
					p.seen[l.ID] = seq
				}
				return nil
			})
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (p *pointing) entry(tx *store.Tx, l store.Log, seq uint64) error {
	entry, err := ledger.Read(tx, l, seq)
	if err != nil && p.skipsLost {
		if lost, failed := ledger.IsLost(tx, l, seq); lost || failed != nil {
			return failed
		}
	}
	if err != nil {
		return err
	}
	p.author = l.ID.Device
	return inEntry(entry, func(v []byte) error { return p.each(l.ID.Scope, v) })
}

func inEntry(entry *crdt.Entry, each func(value []byte) error) error {
	for _, op := range entry.Ops {
		if err := each(op.Value); err != nil {
			return err
		}
		if err := each(op.Elem); err != nil {
			return err
		}
	}
	return nil
}

// Named returns the attachments that an entry refers to.
func Named(entry *crdt.Entry) (all []attach.Hash) {
	_ = inEntry(entry, func(value []byte) error { // it fails where its function does
		all = append(all, attach.References(value)...)
		return nil
	})
	return all
}
