package engine

import (
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// An entry that arrives before the one that it pins is merged at once, and must be judged again when that one comes.
// Pending claims aren't enough for that, because a write into an empty field makes none. So the pin itself is stored.

// awaitPins stores the pins of an entry that can't be checked yet.
func (b *batch) awaitPins(entry *crdt.Entry) error {
	for _, pin := range entry.Pins {
		if _, held := b.held(pin.Log, pin.Seq); held {
			continue
		}
		b.engine.awaitsPins = true
		if err := ledger.AwaitPin(b.tx, entry.Pos(), pin); err != nil {
			return err
		}
	}
	return b.failed
}

// noteAmbiguous notes the former ids of the records that an entry saves again after a fork, or only that of one record.
func (b *batch) noteAmbiguous(entry *crdt.Entry, only *ledger.RecordName) error {
	for i := range entry.Ops {
		op := &entry.Ops[i]
		if only != nil && *only != ledger.RecordOf(op) {
			continue
		}
		if err := ledger.NoteAmbiguous(b.tx, entry.Log.Device, op); err != nil {
			return err
		}
	}
	return nil
}

// checkPins rebuilds the records of the saves whose pins have turned out to name another history. Damage only puts
// that off, since the engine must go on working to mend it.
func (e *Engine) checkPins() (err error) {
	if e.awaitsPins, err = e.ledger.CheckPins(); unlessDamaged(err) != nil {
		return fmt.Errorf("check the pins of earlier saves: %w", err)
	}
	return e.makeAnew()
}

// mergeConfirmed rebuilds the records of the late operations whose pins the stored logs confirm. checkPins misses them
// if the pinned entry came with a repair, filled a hole, or arrived under an older program. Those programs also kept
// out edits that need no confirmation.
func (e *Engine) mergeConfirmed() error {
	confirmed := map[ledger.RecordName]bool{}
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		var lates []written
		err := ledger.EachLateEntry(tx, "", func(entry *crdt.Entry, i int) { lates = append(lates, written{entry, i}) })
		if err != nil || len(lates) == 0 {
			return err
		}
		if compacted, err := isCompacted(tx); compacted || err != nil {
			return err
		}
		b := e.newBatch(tx, e.authorities(), e.authorities())
		for _, w := range lates {
			b.authority(w.entry.Log.Scope).Complete(w.entry)
			pin, pinned := makerPin(w.entry, w.index)
			if !pinned {
				continue
			}
			hash, held := b.held(pin.Log, pin.Seq)
			if held && hash == pin.Hash || fitsAnyHistory(w.op().Record, w.op().Field) {
				confirmed[ledger.RecordOf(&w.entry.Ops[w.index])] = true
			}
		}
		return b.failed
	})
	if unlessDamaged(err) != nil {
		return fmt.Errorf("check the pins of late saves: %w", err)
	}
	if err := e.markAnew(confirmed); err != nil {
		return err
	}
	return e.makeAnew()
}

// finishIngest does what newly stored entries may have made possible. The caller holds e.write.
func (e *Engine) finishIngest() error {
	if e.awaitsPins {
		e.owe(jobPins)
		if err := e.payOwed(); err != nil {
			return err
		}
	}
	return e.ledger.Regained()
}
