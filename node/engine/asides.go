package engine

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ledger"
	"github.com/vungxa/vungxa/node/store"
)

// asideFor is how long what another device wrote lies aside before a person is told: mostly that
// device saves it again by itself.
const asideFor = 7 * 24 * time.Hour

// Asides are a part of the saves that another history of their log has taken the place of, and
// that their device hasn't saved again: it was lost, or has forgotten them.
func (e *Engine) Asides(_ context.Context, cursor string, limit int) (items []Refused, next string, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		return e.eachAside(tx, func(r Refused) (bool, error) {
			if r.ID <= cursor {
				return true, nil
			}
			items = append(items, r)
			return true, nil
		})
	})
	slices.SortFunc(items, func(a, b Refused) int { return slices.Compare([]byte(a.ID), []byte(b.ID)) })
	if len(items) > limit {
		items = items[:limit]
		next = items[limit-1].ID
	}
	return items, next, err
}

func (e *Engine) eachAside(tx *store.Tx, f func(Refused) (bool, error)) error {
	more := true
	return ledger.EachAside(tx, func(a *ledger.Aside) error {
		if !more || len(a.Entry) == 0 || a.Log.Device == e.cfg.Device || e.nowMS()-a.AtMS < asideFor.Milliseconds() {
			return nil
		}
		entry, err := wire.DecodeEntry(a.Entry)
		if err != nil {
			return err
		}
		for _, ref := range recordsIn(entry) {
			r, err := e.asideRecord(tx, a, entry, ref)
			if err != nil {
				return err
			}
			if r != nil && more {
				if more, err = f(*r); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// asideRecord is what an entry that is aside says of a record; nil where its device has saved
// that again, or a person has seen it.
func (e *Engine) asideRecord(tx *store.Tx, a *ledger.Aside, entry *crdt.Entry, ref refusedRef) (*Refused, error) {
	c, known := e.cfg.Pack.Collection(ref.collection)
	if !known {
		return nil, nil
	}
	out := &Refused{InboxItem: InboxItem{
		Collection: ref.collection, Officer: entry.Officer, Device: entry.Log.Device, AtMS: entry.Stamp.Millis(),
	}, Log: entry.Log}
	var dots []crdt.Dot
	for i := range entry.Ops {
		op := entry.Ops[i]
		if op.Collection != ref.collection || op.Record.ID() != ref.id {
			continue
		}
		if dot := &op.Record.Dot; !op.Record.ByKey() && dot.Log == entry.Log && dot.Seq > a.After {
			dot.Log = crdt.BranchName(dot.Log, a.First) // as its device saves it again
		}
		out.Record, dots = op.Record.ID(), append(dots, entry.Dot(i))
		if op.Field != crdt.FieldExistence {
			out.Wrote = append(out.Wrote, said(c, &op))
		}
	}
	again := false
	err := tx.History(out.Record, func(l store.Log, seq uint64) (bool, error) {
		if l.ID.Device != entry.Log.Device {
			return true, nil
		}
		held, err := ledger.Read(tx, l, seq)
		if node.CodeOf(err) == node.Damaged {
			return true, nil
		}
		again = again || err == nil && held.Stamp == entry.Stamp && held.Officer == entry.Officer
		return !again, err
	})
	if err != nil || again || len(out.Wrote) == 0 {
		return nil, err
	}
	sortSaid(out.Wrote)
	return e.unlessSeen(tx, out, dots)
}
