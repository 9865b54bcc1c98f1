package engine

import (
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/ledger"
)

// An entry that arrives before the one that it pins is merged at once, and judged again when that one comes. For a
// single record, its pending claim sees to that (refuted). But a save has one pin for all its records, and a write into
// an empty field makes no claim. So the pins of a save of several records are stored until they can be checked.

// awaitPins stores the pins of an entry that can't be checked yet, if it writes several records.
func (b *batch) awaitPins(entry *crdt.Entry) error {
	another := func(op crdt.Op) bool { return op.Record != entry.Ops[0].Record }
	if len(entry.Pins) == 0 || !slices.ContainsFunc(entry.Ops, another) {
		return nil
	}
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

// checkPins rebuilds the records of the saves whose pins have turned out to name another history.
func (e *Engine) checkPins() (err error) {
	if e.awaitsPins, err = e.ledger.CheckPins(); err != nil {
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
