package engine

import (
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/ledger"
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
