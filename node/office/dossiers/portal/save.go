package portal

import (
	"context"
	"maps"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Records reads a record. The engine implements it.
type Records interface {
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
}

// CheckCode normalises the official code in a change, and refuses one that is malformed or that another record has.
func CheckCode(
	ctx context.Context, desk *reception.Desk, records Records, c *schema.Collection, change *engine.Change,
) error {
	code := change.Values[c.OfficialField]
	if c.OfficialField == "" || code == nil || change.Anew {
		return nil
	}
	var before *engine.View
	if change.Record != nil {
		var err error
		before, err = records.Get(ctx, c.ID, *change.Record)
		if err != nil && node.CodeOf(err) != node.NotFound { // The save itself reports a missing record.
			return err
		}
	}
	if before != nil && submit.StateOf(before.Values) == submit.Undecided && code == submit.Code(before) {
		return nil // The officer has found the dossier under the code that it was submitted with.
	}
	return desk.Official(ctx, c, before, change.Values)
}

// ValuesToSave returns what to save when an officer takes some values over from a list's row.
//
// A change of status normally fills in its dates with the present moment. A list tells of the past, so each such date
// that neither the row nor the record has is saved as unknown instead.
func ValuesToSave(c *schema.Collection, stored, taken map[string]any) map[string]any {
	values := maps.Clone(taken)
	for _, move := range c.Moves {
		if taken[c.StatusField] != move.To {
			continue
		}
		for _, field := range move.Sets {
			if _, given := values[field]; !given && stored[field] == nil {
				values[field] = nil
			}
		}
	}
	return values
}
