package inbox

import (
	"fmt"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/viewmodel"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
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
			edits, err := strandedEdits(tx, entry, ref)
			if err != nil {
				return err
			}
			for j, save := range slices.Insert(edits, 0, entry) {
				at := fmt.Sprintf("%s#%04x%08x", a.Name(), i, j)
				if at <= after {
					continue
				}
				item, err := in.asideRecord(tx, a, save, ref)
				if err == nil && item != nil {
					err = f(*item, at)
				}
				if err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// strandedEdits returns the stored saves of a record that only a set-aside entry creates. They show nowhere else until
// that entry is saved again. Edits under a positional id are left out, since they become late.
func strandedEdits(tx *store.Tx, aside *crdt.Entry, name ledger.RecordName) (edits []*crdt.Entry, err error) {
	creates := func(op crdt.Op) bool {
		keepsID := op.Record.IsRandom() || op.Record.ByKey()
		return keepsID && op.Field == crdt.FieldExistence && len(op.Over) == 0 && ledger.RecordOf(&op) == name
	}
	if !slices.ContainsFunc(aside.Ops, creates) {
		return nil, nil
	}
	r, err := tx.Record(name.Collection, name.ID)
	if err == nil && r != nil && len(r.Cells[crdt.FieldExistence].Writes) == 0 {
		err = tx.History(name.ID, func(l store.Log, seq uint64) (bool, error) {
			edit, err := ledger.Read(tx, l, seq)
			if err == nil {
				edits = append(edits, edit)
			}
			return true, err
		})
	}
	if node.CodeOf(err) == node.Damaged { // The store reports that.
		return edits, nil
	}
	return edits, err
}

// asideRecord returns the item for what a set-aside entry or a stranded edit wrote in a record. It is nil if its device
// has saved that again, or a person has dismissed it.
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
			out.Wrote = append(out.Wrote, viewmodel.SaidBy(c, &op))
		}
	}
	again := false
	err := tx.History(out.Record, func(l store.Log, seq uint64) (bool, error) {
		if l.ID.Device != entry.Log.Device || l.ID == entry.Log {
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
