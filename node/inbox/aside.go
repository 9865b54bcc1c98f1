package inbox

import (
	"fmt"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/savetime"
	"github.com/vungxa/vungxa/node/ledger"
	"github.com/vungxa/vungxa/node/shown"
	"github.com/vungxa/vungxa/node/store"
)

// asideFor is how long another device's set-aside save waits before it appears in the inbox. Usually that device saves
// it again by itself.
const asideFor = 7 * 24 * time.Hour

// eachAside visits other devices' saves that have been set aside for longer than asideFor.
func (in *Inbox) eachAside(tx *store.Tx, after string, f visit) error {
	return ledger.EachAside(tx, func(a *ledger.Aside) error {
		if len(a.Entry) == 0 || a.Log.Device == in.Device || in.NowMS()-a.AtMS < asideFor.Milliseconds() {
			return nil
		}
		entry, err := wire.DecodeEntry(a.Entry)
		if err != nil {
			return err
		}
		for i, ref := range ledger.RecordsOf(entry) {
			at := fmt.Sprintf("%s#%04x", a.Name(), i)
			if at <= after {
				continue
			}
			item, err := in.asideRecord(tx, a, entry, ref)
			if err == nil && item != nil {
				err = f(*item, at)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// asideRecord returns the item for what a set-aside entry wrote in a record, or nil if its device has saved that again
// or a person has dismissed it.
func (in *Inbox) asideRecord(tx *store.Tx, a *ledger.Aside, entry *crdt.Entry, ref ledger.RecordName) (*Item, error) {
	c, known := in.Pack.Collection(ref.Collection)
	if !known {
		return nil, nil
	}
	out := &Item{
		Collection: ref.Collection, Officer: entry.Officer, Device: entry.Log.Device,
		AtMS: savetime.OfEntry(entry).MS, Log: entry.Log,
	}
	var dots []crdt.Dot
	for i := range entry.Ops {
		op := entry.Ops[i]
		if op.Collection != ref.Collection || op.Record.ID() != ref.ID {
			continue
		}
		if dot := &op.Record.Dot; !op.Record.ByKey() && dot.Log == entry.Log && dot.Seq > a.After {
			dot.Log = crdt.BranchName(dot.Log, a.First) // as its device saves it again
		}
		out.Record, dots = op.Record.ID(), append(dots, entry.Dot(i))
		if op.Field != crdt.FieldExistence {
			out.Wrote = append(out.Wrote, shown.SaidBy(c, &op))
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
	return in.unlessSeen(tx, out, dots)
}
