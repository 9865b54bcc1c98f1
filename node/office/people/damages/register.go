package damages

import (
	"context"
	"errors"
	"maps"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
)

// Register has all of an office's entries, also the deleted ones. It is kept in memory, so that one more entry doesn't
// have the others read again. Nobody may change it.
type Register struct{ records map[crdt.RecordID]stored }

type stored struct {
	engine.Held
	entry *Entry     // nil if it is deleted, and nobody has edited it meanwhile
	saves []crdt.Pos // that have written it
}

// UnmarshalCBOR has the register read again after a start, since it is confidential and none of it is stored.
func (*Register) UnmarshalCBOR([]byte) error { return errors.ErrUnsupported }

// Get returns an entry, if this machine has it.
func (r Register) Get(id crdt.RecordID) (engine.Held, bool) {
	record, ok := r.records[id]
	return record.Held, ok
}

// Open returns the register as it is now. It checks nobody's rights.
func Open(ctx context.Context, from Records, c *schema.Collection, scope crdt.Scope) (Register, error) {
	update := func(earlier *Register, changed []crdt.RecordID) (next Register, err error) {
		var fresh []engine.Held
		if next.records = map[crdt.RecordID]stored{}; earlier != nil {
			next.records = maps.Clone(earlier.records)
		} else if err := from.EachHeld(c, scope, func(h engine.Held) { fresh = append(fresh, h) }); err != nil {
			return next, err
		}
		for _, id := range changed {
			delete(next.records, id)
			if held, err := from.GetHeld(c, id); err == nil && (scope == "" || held.Scope == scope) {
				fresh = append(fresh, held)
			} else if err != nil && node.CodeOf(err) != node.NotFound {
				return next, err
			}
		}
		for _, held := range fresh {
			record := stored{Held: held}
			if record.saves, err = engine.ParseVersion(held.Version); err != nil {
				return next, err
			}
			if view, err := from.Get(ctx, Collection, held.ID); err == nil {
				record.entry = new(entryOf(view))
			} else if node.CodeOf(err) != node.NotFound {
				return next, err
			}
			next.records[held.ID] = record
		}
		return next, nil
	}
	return derived.Follow(derived.Of(from), "damages of "+string(scope), []string{Collection}, update)
}
