package saving

import (
	"context"
	"maps"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// FeeGuard keeps a caller who lacks the right from changing or waiving fees. A nil FeeGuard allows everything.
type FeeGuard struct {
	Desk       *reception.Desk
	Unfiltered workflow.Engine
	// Refuse returns the error for a change to a fee in a collection.
	Refuse func(*schema.Collection) error
}

// Check refuses written values that change a record's fee. before is empty for a new record.
func (g *FeeGuard) Check(c *schema.Collection, before, written map[string]any) error {
	if g == nil || c.Fee == nil {
		return nil
	}
	after := map[string]any{}
	maps.Copy(after, before)
	maps.Copy(after, written)
	changes, err := g.Desk.ChangesFee(c, before, after)
	if changes && err == nil {
		return g.Refuse(c)
	}
	return err
}

// CheckChanges applies Check to each change of a save.
func (g *FeeGuard) CheckChanges(ctx context.Context, changes []engine.Change) error {
	if g == nil {
		return nil
	}
	for _, change := range changes {
		c, ok := g.Desk.Pack().Collection(change.Collection)
		if !ok || c.Fee == nil || len(change.Values) == 0 {
			continue
		}
		before, err := stored(ctx, g.Unfiltered, c, change.Record)
		if err != nil {
			return err
		}
		if err := g.Check(c, before, change.Values); err != nil {
			return err
		}
	}
	return nil
}

// CheckDeletion requires of an officer the right to change fees if deleting a record takes its payment out of the cash.
func (s Saver) CheckDeletion(ctx context.Context, c *schema.Collection, id crdt.RecordID) error {
	if s.Fees == nil || c.Fee == nil || s.Office.Relays {
		return nil
	}
	v, err := s.Office.Engine.Get(ctx, c.ID, id)
	if node.CodeOf(err) == node.NotFound {
		return nil // The save reports it, or repeats a deletion.
	}
	if err == nil && v.Paid.Total() > 0 {
		return s.Fees.Refuse(c)
	}
	return err
}
