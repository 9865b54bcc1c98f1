package engine

import (
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ledger"
)

// owed is what a crash or a write that failed has left undone. Where the store can't be
// written (a full disk, damage that nobody knows the extent of), the engine opens and
// shows records all the same; what is owed is done, in this order, before anything else
// is written, and behind the office as soon as there is room (Resume). Guarded by
// Engine.write, but for some.
type owed struct {
	checkpoints bool             // kept, and not yet obeyed: none counts before it is
	partings    []ledger.Parting // logs that give way to another history
	aside       bool             // entries of this device are aside that are to be saved again
	staged      []*ledger.Staged // written down, and not wholly applied
	orders      bool             // to erase, which were given and may not be carried out
	paying      bool             // it is being done
	some        atomic.Bool      // any of it
}

func (o *owed) note() {
	o.some.Store(o.checkpoints || len(o.staged)+len(o.partings) > 0 || o.aside || o.orders)
}

// takeUp does at a start what is owed. What can't be written waits; but orders to erase
// that the configuration brings are carried out before anything is shown.
func (e *Engine) takeUp() error {
	e.owed.orders = true
	e.write.Lock()
	err := e.payOwed()
	e.write.Unlock()
	if err == nil || len(e.cfg.Erasures) > 0 {
		err = errors.Join(err, e.obeyAll())
	}
	if len(e.cfg.Erasures) > 0 {
		return err
	}
	return unlessReadOnly(err)
}

// unlessReadOnly is an error, but for that the store can't be written now.
func unlessReadOnly(err error) error {
	if node.CodeOf(err) == node.ReadOnly {
		return nil
	}
	return err
}

// settle does what is owed, when nobody waits for it.
func (e *Engine) settle() error {
	if !e.owed.some.Load() || e.cfg.Store.ReadOnly() {
		return nil
	}
	e.write.Lock()
	err := e.payOwed()
	orders := e.owed.orders
	e.write.Unlock()
	if err == nil && orders {
		_, err = e.obey(nil) // what lies beside the records is tried again behind each scrub
	}
	return unlessReadOnly(err) // then it is still owed
}

// payOwed does what has to be done before anything else is written. The caller holds
// e.write.
func (e *Engine) payOwed() error {
	if e.owed.paying {
		return nil
	}
	e.owed.paying = true
	defer func() {
		e.owed.paying = false
		e.owed.note()
	}()
	return firstError(e.obeyCheckpoints, e.completeStaged, e.settlePartings)
}

// completeStaged completes what was written down and not wholly applied.
func (e *Engine) completeStaged() error {
	for len(e.owed.staged) > 0 {
		s := e.owed.staged[0]
		if err := e.complete(&taking{Staged: s, down: true}); err != nil {
			return fmt.Errorf("complete entries %d to %d of %v: %w", s.First, s.Last(), s.LogID(), err)
		}
		e.owed.staged = e.owed.staged[1:]
	}
	return nil
}
