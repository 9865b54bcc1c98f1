package figures

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// A province has too many records to count them again after a crash. So each of its transactions also logs what it
// changes in the table, and a start replays the log onto the table that was stored last. The table is stored whenever
// the log has grown as long as it, which keeps both the cost of a change and the replay independent of the records.
//
// A transaction without an item in the log, such as one by an older program or a switch to a snapshot, leaves a gap.
// Then the records are counted.
const (
	logKind = "view-log" // named by the store's position; a value begins with logMark bytes of the figures' digest
	logMark = 8

	minLogBytes = 1 << 20 // A shorter log is not worth storing the table for.
	minCounted  = 2000    // Nor are fewer records.
	trimAtOnce  = 2000    // items of the log in one transaction
)

var errGap = errors.New("the log of the figures has a gap")

// logs reports whether this node logs changes to its figures for crash recovery. Offices and the centre are too small.
func (f *Figures) logs() bool { return !f.splits() && !f.Summed() }

func logName(position uint64) string { return fmt.Sprintf("%016x", position) }

// Write logs the changes at a province. Elsewhere the figures are only in memory until the end.
func (f *Figures) Write(tx *store.Tx, changes []views.Change) error {
	if !f.logging || len(changes) == 0 {
		return nil
	}
	position, err := views.Position(tx)
	if err != nil {
		return err
	}
	item := bytes.Clone(f.digested[:logMark])
	for _, c := range changes {
		item = tally.AppendChange(item, f.rowOf(c.Before, false), f.rowOf(c.After, false))
		item = tally.AppendChange(item, f.monthlyRowOf(c.Before), f.monthlyRowOf(c.After))
	}
	f.mu.Lock()
	f.logBytes += len(item)
	f.mu.Unlock()
	return tx.PutLocal(logKind, logName(position+1), item)
}

// replay applies the logged changes to a table that was stored at position at, to bring it up to f.position. It returns
// errGap if the log doesn't have them all.
func (f *Figures) replay(tx *store.Tx, table *tally.Table, at uint64) error {
	if at == f.position {
		return nil
	}
	if !f.logging || at > f.position {
		return errGap
	}
	table.Advance(f.of.NowMS())
	registers := f.registers()
	err := tx.Locals(logKind, func(name string, item []byte) error {
		if name <= logName(at) {
			return nil // A crash came before it was trimmed.
		}
		changes, ours := bytes.CutPrefix(item, f.digested[:logMark])
		if at++; name != logName(at) || !ours || table.Replay(changes, registers) != nil {
			return errGap
		}
		f.logBytes += len(item)
		return nil
	})
	if err == nil && at != f.position {
		return errGap
	}
	return err
}

// keepSoon stores the table in the background, unless that is under way. The caller holds f.mu.
func (f *Figures) keepSoon() {
	if f.keeping || !f.ready {
		return
	}
	f.keeping, f.logBytes = true, 0
	f.keeper.Go(func() {
		_ = f.keep() // The log still has everything, and whoever saves next hears of a store that takes no writes.
		f.mu.Lock()
		defer f.mu.Unlock()
		f.keeping = false
	})
}

// trimLog deletes the logged changes up to a position, which the stored table of figures already includes.
func (f *Figures) trimLog(position uint64) error {
	var names []string
	err := f.of.Store.View(func(tx *store.Tx) error {
		return tx.ScanLocals(logKind, false, func(name string, _ []byte) (bool, error) {
			contained := name <= logName(position)
			if contained {
				names = append(names, name)
			}
			return contained, nil
		})
	})
	if err != nil && node.CodeOf(err) != node.Damaged { // A repair drops the whole log.
		return err
	}
	for some := range slices.Chunk(names, trimAtOnce) {
		err := f.of.Store.Update(func(tx *store.Tx) (err error) {
			for _, name := range some {
				err = errors.Join(err, tx.DeleteLocal(logKind, name))
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}
