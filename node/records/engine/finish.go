package engine

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// finish completes a transaction: it updates indirectly affected records, stores the records, and then updates what is
// derived from them.
func (b *batch) finish() error {
	if err := firstError(b.arrivals, b.remakeDoubted, b.noteLates, b.readAfter); err != nil {
		return err
	}
	writeIndex := b.engine.search.Prepare(b.changes)
	return firstError(
		b.noteNumbers, b.putRecords, func() error { return b.writeViews(writeIndex) },
		func() error { return b.engine.arrival.WriteHeard(b.tx) }, func() error { return b.engine.saveClock(b.tx) },
		b.writeDeferredNotes,
	)
}

// remakeDoubted rebuilds the records whose earlier writes may have been meant for a record of another history.
func (b *batch) remakeDoubted() error {
	for _, place := range b.doubt {
		if err := b.remake(place); err != nil {
			return err
		}
	}
	return nil
}

func (b *batch) noteLates() error {
	for _, op := range b.lates {
		if err := ledger.NoteLate(b.tx, op.entry, op.index); err != nil {
			return err
		}
	}
	return nil
}

// readAfter reads the new state of the changed records.
func (b *batch) readAfter() (err error) {
	b.order = slices.DeleteFunc(b.order, func(t *touched) bool { return !t.dirty })
	for _, t := range b.order {
		b.changes = append(b.changes, views.Change{Before: &t.before, After: &t.after})
		if t.gone { // what is forgotten says nothing
			continue
		}
		if t.after, err = b.engine.readUnder(b.tx, t.record, b.now); err != nil {
			return err
		}
		if err := b.now.NoteClaims(b.tx, t.record); err != nil {
			return err
		}
	}
	return nil
}

func (b *batch) noteNumbers() error {
	if b.engine.cfg.Role == identity.RoleHub {
		return nil // communes may have equal letters, and nobody changes a number there
	}
	return b.engine.inbox.NoteNumbers(b.tx, b.changes)
}

func (b *batch) putRecords() error {
	for _, t := range b.order {
		if err := b.put(t); err != nil {
			return err
		}
	}
	return nil
}

// put stores a changed record, or deletes one that is gone, and updates the list of entries that it waits for.
func (b *batch) put(t *touched) error {
	if err := b.noteLarge(t); err != nil {
		return err
	}
	if t.gone {
		if err := b.tx.DeleteRecord(t.record); err != nil {
			return err
		}
		return b.putWaits(t.waits, nil)
	}
	b.engine.survey.noteWritten(t.record)
	if err := b.tx.PutRecord(t.record); err != nil {
		return err
	}
	return b.putWaits(t.waits, waitsOf(t.record))
}

// writeViews updates the stored views and the change journal.
func (b *batch) writeViews(writeIndex func(*store.Tx) error) (err error) {
	for _, v := range b.engine.views {
		if v == views.View(b.engine.search) {
			err = writeIndex(b.tx)
		} else {
			err = v.Write(b.tx, b.changes)
		}
		if err != nil {
			return err
		}
	}
	if len(b.changes) == 0 {
		return nil
	}
	if b.position, err = views.Advance(b.tx); err != nil {
		return err
	}
	return b.engine.journal().Note(b.tx, b.position, b.engine.nowMS(), b.changes)
}

// publish notifies the views and all waiters of a committed transaction.
func (e *Engine) publish(b *batch) {
	if len(b.changes) > 0 {
		for _, v := range e.views {
			v.Publish(b.changes, b.position)
		}
		e.Derived().Publish(b.changes)
		e.ties.position.Store(b.position)
	}
	if e.rebuild.failed() != nil {
		e.rebuild.start(e) // there is room again, perhaps
	}
	if slices.ContainsFunc(b.changes, touchesRestricted) {
		e.countGeneralChange()
	}
	changed := make([]ledger.RecordName, len(b.order))
	for i, t := range b.order {
		changed[i] = ledger.NameOf(t.record)
	}
	if b.rereads {
		e.reread = append(e.reread, changed...)
	} else {
		e.revise(changed) // After a fork, records change although no log has grown.
	}
	if !b.moved {
		return
	}
	if b.saving { // It may go with a change that has no announcement of its own, such as a new certificate.
		e.announceIn()
		return
	}
	var scopes []crdt.Scope
	for log := range b.logs {
		scopes = append(scopes, log.Scope)
	}
	e.announceIn(scopes...)
}

func firstError(steps ...func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}
