package checkpoints

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Portion is how many records one transaction rereads under a new checkpoint.
const Portion = crdt.MaxRecords

// Reached returns a function that pages through the keys of the records that a checkpoint may affect. A scope's first
// checkpoint may affect any record, because timestamps far in the future are distrusted from then on. So may one that
// voids other checkpoints.
func (d *Book) Reached(scope crdt.Scope, before *crdt.Authority, reach crdt.Reach) (next func(after []byte) ([][]byte, error), err error) {
	var all []string
	listed := true
	err = d.Store.View(func(tx *store.Tx) error {
		if before.Newest == (crdt.Cite{}) || reach.Voids {
			all, listed, err = d.written(tx, scope)
		} else {
			all, err = reached(tx, scope, reach)
		}
		return err
	})
	if err == nil && !listed {
		return func(after []byte) (places [][]byte, err error) {
			err = d.Store.View(func(tx *store.Tx) error {
				places, err = tx.NextPlaces(after, Portion)
				return err
			})
			return places, err
		}, nil
	}
	return InPortions(all), err
}

// InPortions returns a function that pages through sorted keys of records.
func InPortions(all []string) func(after []byte) ([][]byte, error) {
	return func(after []byte) (places [][]byte, _ error) {
		i, found := slices.BinarySearch(all, string(after))
		if found {
			i++
		}
		for _, p := range all[i:min(len(all), i+Portion)] {
			places = append(places, []byte(p))
		}
		return places, nil
	}
}

// written returns the sorted keys of the records that a scope's entries write, so that a province doesn't read all
// communes' records for one of them. listed is false if the store has no other scope, or entries may be missing.
func (d *Book) written(tx *store.Tx, scope crdt.Scope) (all []string, listed bool, err error) {
	others, whole := false, len(d.Store.Damage()) == 0
	err = tx.Logs(func(l store.Log) error {
		others, whole = others || l.ID.Scope != scope, whole && l.Dropped.Seq == 0
		return nil
	})
	if err != nil || !others || !whole {
		return nil, false, err
	}
	places := map[string]bool{}
	err = tx.LogsOf(scope, func(l store.Log) error {
		return reachedBy(tx, l, crdt.Range{Log: l.ID, From: 1, To: l.Head.Seq}, places)
	})
	return slices.Sorted(maps.Keys(places)), true, err
}

// MayChange reports whether a checkpoint may change how a record reads: it revokes or rules on one of its writes, or
// fixes the time of one of several values.
func MayChange(r *crdt.Record, c *crdt.Checkpoint, reach crdt.Reach) bool {
	hides := len(c.Cuts)+len(c.Verdicts) > 0
	may := false
	r.EachCell(func(cell crdt.Cell) {
		several := len(cell.Writes) > 1 || len(cell.Over) > 0
		may = may || (hides || several) && reach.Cell(cell)
	})
	return may
}

// reached returns the sorted keys of the records in a scope that a checkpoint with this reach may change.
func reached(tx *store.Tx, scope crdt.Scope, reach crdt.Reach) ([]string, error) {
	places := map[string]bool{}
	err := tx.Logs(func(l store.Log) error {
		if l.ID.Scope != scope {
			return nil
		}
		for _, r := range ranges(l, reach) {
			if err := reachedBy(tx, l, r, places); err != nil {
				return err
			}
		}
		ofDevice := func(s crdt.Subject) bool { return s.Kind == crdt.SubjectDevice && s.Device == l.ID.Device }
		if !slices.ContainsFunc(reach.Subjects, ofDevice) {
			return nil
		}
		return waiting(tx, l.ID, places)
	})
	if err != nil {
		return nil, err
	}
	for _, log := range reach.Heads {
		if err := waiting(tx, log, places); err != nil {
			return nil, err
		}
	}
	for _, r := range reach.Writes { // a revoked log may have no entries here
		if err := waiting(tx, r.Log, places); err != nil {
			return nil, err
		}
	}
	if err := aheadUntil(tx, scope, reach.UnwitnessedMS[1], places); err != nil {
		return nil, err
	}
	for _, at := range reach.Cited {
		if err := Citing(tx, at, scope, places); err != nil {
			return nil, err
		}
	}
	return slices.Sorted(maps.Keys(places)), nil
}

// ranges returns the parts of a log that a checkpoint affects: all of it, if a revoked subject may have written
// anywhere.
func ranges(l store.Log, reach crdt.Reach) []crdt.Range {
	for _, s := range reach.Subjects {
		if s.Kind != crdt.SubjectDevice || s.Device == l.ID.Device {
			return []crdt.Range{{Log: l.ID, From: 1, To: l.Head.Seq}}
		}
	}
	var out []crdt.Range
	for _, r := range reach.Writes {
		if r.Log == l.ID {
			out = append(out, r)
		}
	}
	return out
}

func reachedBy(tx *store.Tx, l store.Log, r crdt.Range, places map[string]bool) error {
	for seq := max(r.From, l.Dropped.Seq+1); seq <= min(r.To, l.Head.Seq); seq++ {
		entry, err := ledger.Read(tx, l, seq)
		if node.CodeOf(err) == node.Damaged {
			continue
		}
		if err != nil {
			return err
		}
		for _, name := range ledger.RecordsOf(entry) {
			places[string(name.Place())] = true
		}
	}
	return nil
}

func waiting(tx *store.Tx, log crdt.LogID, places map[string]bool) error {
	found, err := tx.Waiting(log, 0, 1<<64-1)
	for _, p := range found {
		places[string(p)] = true
	}
	return err
}
