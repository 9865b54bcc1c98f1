package delivery

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// mostChecked is how many saves UnsentAreSingle reads before it gives up.
const mostChecked = 2000

// UnsentAreSingle reports whether every save of a device that the province hasn't signed for is
// known to change at most one record of the counted collections. A save that can't be read isn't.
func (t *Tracker) UnsentAreSingle(of crdt.Device, counted func(collection string) bool) (bool, error) {
	single, checked := true, 0
	err := t.Store.View(func(tx *store.Tx) error {
		return tx.Logs(func(l store.Log) error {
			for seq := t.AtProvince(l.ID) + 1; single && l.ID.Device == of && seq <= l.Head.Seq; seq++ {
				entry, err := ledger.Read(tx, l, seq)
				checked++
				single = err == nil && checked <= mostChecked && recordsIn(entry, counted) <= 1
			}
			return nil
		})
	})
	return single && err == nil, err
}

func recordsIn(entry *crdt.Entry, counted func(collection string) bool) int {
	type record struct {
		collection string
		id         crdt.RecordID
	}
	seen := map[record]bool{}
	for _, op := range entry.Ops {
		if counted(op.Collection) {
			seen[record{op.Collection, op.Record.ID()}] = true
		}
	}
	return len(seen)
}
