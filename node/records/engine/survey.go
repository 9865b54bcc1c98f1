package engine

import (
	"maps"
	"reflect"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/storage/store"
)

// A scope's first checkpoint, or the one after an import, reaches every record and changes hardly any. Saves wait while
// a checkpoint is put into effect, so a survey first sorts out the records that stay as they are, while saves go on.

// survey lists the records that must be reread under a checkpoint. Engine.write guards it.
type survey struct {
	checkpoint *crdt.Checkpoint
	before     *crdt.Authority // the scope's checkpoints when it began
	generation uint32          // of the records
	places     map[string]bool // those that may change, and all that were written since it began
	complete   bool
}

// surveyCheckpoint sets e.survey, until end is called. If anything fails, the survey stays incomplete. Applying the
// checkpoint then reads all records that it reaches, and reports the error.
func (e *Engine) surveyCheckpoint(c *crdt.Checkpoint, hash crdt.Hash) (end func()) {
	if len(c.Cuts)+len(c.Verdicts) > 0 {
		return func() {} // A revocation takes effect before anything else is written.
	}
	e.surveying.Lock()
	e.write.Lock()
	old := e.authorities()
	s := &survey{checkpoint: c, before: old[c.Scope], places: map[string]bool{}}
	e.survey = s
	e.write.Unlock()

	generation, changing, err := e.changingRecords(old, c, hash)
	e.write.Lock()
	maps.Copy(s.places, changing)
	s.generation, s.complete = generation, err == nil && changing != nil
	e.write.Unlock()
	return func() {
		e.write.Lock()
		e.survey = nil
		e.write.Unlock()
		e.surveying.Unlock()
	}
}

// changingRecords returns the keys of the records that a checkpoint may change, and their generation. The keys are nil
// unless the checkpoint simply continues the stored ones.
func (e *Engine) changingRecords(
	old checkpoints.Authorities, c *crdt.Checkpoint, hash crdt.Hash,
) (generation uint32, changing map[string]bool, err error) {
	before := old[c.Scope]
	if before == nil {
		before = &crdt.Authority{}
	}
	if c.At.Compare(before.Newest) <= 0 {
		return 0, nil, nil
	}
	now, err := old.With(c, hash)
	if err != nil {
		return 0, nil, err
	}
	reach, err := e.decided.Reach(before, c)
	if err != nil {
		return 0, nil, err
	}
	if generation, err = e.recordsGeneration(); err != nil || reach.Voids {
		return 0, nil, err
	}
	next, err := e.decided.Reached(c.Scope, before, reach)
	if err != nil {
		return 0, nil, err
	}
	changing = map[string]bool{}
	places, err := next(nil)
	for ; err == nil && len(places) > 0; places, err = next(places[len(places)-1]) {
		err := e.cfg.Store.View(func(tx *store.Tx) error {
			for _, place := range places {
				if r, err := tx.RecordAt(place); err != nil || r != nil && !e.readsAlike(tx, r, old, now, c) {
					changing[string(place)] = true
				}
			}
			return nil
		})
		if err == nil {
			err = e.step(e.rebuild.ctx, "survey")
		}
		if err != nil {
			return 0, nil, err
		}
	}
	return generation, changing, err
}

// readsAlike reports whether a checkpoint without revocations or verdicts certainly leaves a record as it is.
func (e *Engine) readsAlike(tx *store.Tx, r *crdt.Record, old, now checkpoints.Authorities, c *crdt.Checkpoint) bool {
	isAhead := func(w crdt.Write) bool { return w.Stamp.Millis() > c.TimeMS+crdt.MaxClaimAhead }
	var unsettled, edited bool
	r.EachCell(func(cell crdt.Cell) {
		unsettled = unsettled || len(cell.Writes) > 1 || len(cell.Pending) > 0 ||
			slices.ContainsFunc(cell.Writes, isAhead)
		edited = edited || len(cell.Over) > 0
	})
	if unsettled || !edited {
		return !unsettled
	}
	before, errBefore := e.readUnder(tx, r, old)
	after, errAfter := e.readUnder(tx, r, now)
	return errBefore == nil && errAfter == nil && reflect.DeepEqual(before, after)
}

func (e *Engine) recordsGeneration() (number uint32, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		g, err := tx.Generations()
		number = g.Records
		return err
	})
	return number, err
}

// noteWritten adds a record that is being written to the survey, if one is under way.
func (s *survey) noteWritten(r *crdt.Record) {
	if s != nil && r.Scope == s.checkpoint.Scope {
		s.places[string(store.Place(r.Collection, r.Ref.ID()))] = true
	}
}

// toReread pages through the keys of the records to reread under a checkpoint: those of its survey if that is still
// valid, and otherwise all that it reaches. The caller holds e.write.
func (e *Engine) toReread(
	c *crdt.Checkpoint, before *crdt.Authority, reach crdt.Reach,
) (func(after []byte) ([][]byte, error), error) {
	generation, err := e.recordsGeneration()
	if err != nil {
		return nil, err
	}
	s := e.survey
	if s == nil || !s.complete || s.generation != generation || s.before != e.authorities()[c.Scope] ||
		checkpoints.Name(s.checkpoint) != checkpoints.Name(c) || len(c.Cuts)+len(c.Verdicts) > 0 {
		return e.decided.Reached(c.Scope, before, reach)
	}
	err = e.cfg.Store.View(func(tx *store.Tx) error { return checkpoints.Citing(tx, c.At, c.Scope, s.places) })
	return checkpoints.InPortions(slices.Sorted(maps.Keys(s.places))), err
}
