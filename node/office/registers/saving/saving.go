// Package saving applies the rules that follow from an officer's save, in their order, and stores the result.
//
// The rules themselves belong to packages reception, portal, workflow and suggest. A form's save goes through all of
// these steps, and a step of a workflow through those from the fifth on:
//
//  1. An office's own slip template must render.
//  2. A new record gets its starting values.
//  3. The portal's code must be well formed and unused.
//  4. A change of status brings its dates.
//  5. The register's rules add numbers, deadlines, fees, signatures and changes of linked records. A change of
//     the holder or the first deadline gets its step, and putting that deadline off needs a leader and a reason.
//  6. Where the officer has corrected a suggestion, the model's answer is noted.
//  7. A change to a fee needs its right.
//  8. A change to a recorded date or to a past day's or a colleague's cash needs a reason, and in a closed year a
//     leader. A certification whose count changes without its fee needs a reason too.
//  9. All changes are stored as one entry.
//
// An import reports what has happened elsewhere, so of these steps it shares only the [FeeGuard] and the check
// of clock hours.
package saving

import (
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/ml/suggest"
	"github.com/vungxa/vungxa/node/office/dossiers/clockhours"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Engine reads closed books, and the past of the record that is saved.
type Engine interface {
	Books() (closedbooks.Books, error)
	FeeBook(*schema.Collection, crdt.RecordID) (book feebook.Book, amended bool, err error)
	CheckPayment(*schema.Collection, engine.Change) error
	History(ctx context.Context, collection string, id crdt.RecordID, cursor string, n int) (engine.History, error)
}

// Saver saves records on behalf of one officer.
type Saver struct {
	// Office says who saves, and which records she may see.
	Office *workflow.Office
	// SaveUnfiltered doesn't ask who may see a record, because the rules may reach linked records that she may not.
	SaveUnfiltered func(context.Context, engine.Save) ([]crdt.RecordID, error)
	// Unfiltered has what corrections and refunds are checked against.
	Unfiltered Engine
	// Reason is why she makes a correction or a refund.
	Reason string
	// Author is the name that the records' history shows.
	Author string
	// Fees is nil if she may change fees.
	Fees *FeeGuard
	// OlderMachines, unless nil, names the office's other machines whose heartbeats report less than a generation.
	OlderMachines func(generation uint64) []string
	// Request is stored with the save, and the engine refuses another save with its key. It may be nil.
	Request *engine.Request
}

// Save stores a form's parsed values with all that follows from them. It returns the record even if the officer has
// just handed it over and will not see it again.
func (s Saver) Save(ctx context.Context, c *schema.Collection, change engine.Change) (*engine.View, error) {
	if err := reception.CheckForm(c, change.Values); err != nil {
		return nil, err
	}
	if err := s.checkClockHours(ctx, c, change); err != nil {
		return nil, err
	}
	if err := s.checkHappened(ctx, c, change); err != nil {
		return nil, err
	}
	if change.Record == nil {
		change.Values = s.Office.Desk.Start(c, change.Values)
	}
	if err := portal.CheckCode(ctx, s.Office.Desk, s.Office.Engine, c, &change); err != nil {
		return nil, err
	}
	if err := s.followStatus(ctx, c, &change); err != nil {
		return nil, err
	}
	if c.Single && change.Record == nil {
		change.Key = c.ID
	}
	return s.complete(ctx, c, change)
}

func (s Saver) checkClockHours(ctx context.Context, c *schema.Collection, change engine.Change) error {
	if c.ID != clockhours.Collection {
		return nil
	}
	before, err := stored(ctx, s.Office.Engine, c, change.Record)
	if err != nil {
		return err
	}
	return clockhours.Check(c.ID, before, change.Values, s.OlderMachines)
}

// Move takes a step of a record's workflow. The change names the record, the version that the officer saw, and what
// she said with the step.
func (s Saver) Move(
	ctx context.Context, c *schema.Collection, move string, change engine.Change,
) (*engine.View, error) {
	v, err := s.Office.Engine.Get(ctx, c.ID, *change.Record)
	if err != nil {
		return nil, err
	}
	if m, known := c.Move(move); known && c.Closed(map[string]any{c.StatusField: m.To}) {
		v.Values = withHiddenEnd(c, v) // A program's step doesn't wait for a dispute to be settled.
	}
	if change.Values, err = s.Office.Move(v, change.Seen, move, change.Values); err != nil {
		return nil, err
	}
	if err := s.checkStepDates(c, v.Values, change.Values); err != nil {
		return nil, err
	}
	return s.complete(ctx, c, change)
}

// Assign gives a record that the officer has read to a colleague, as [workflow.Office.Assign] describes.
func (s Saver) Assign(
	ctx context.Context, c *schema.Collection, v *engine.View, to auth.Officer, handover steps.Handover,
) (*engine.View, error) {
	values, err := s.Office.Assign(v, to, handover)
	if err != nil {
		return nil, err
	}
	return s.complete(ctx, c, engine.Change{Record: &v.ID, Seen: v.Version, Values: values})
}

// TakeBack is like [workflow.Office.TakeBack], but leaves an ending in a closed year to a leader.
func (s Saver) TakeBack(
	ctx context.Context, c *schema.Collection, v *engine.View, saves []engine.Saved, step string,
) (engine.Change, error) {
	change, err := s.Office.TakeBack(ctx, v, saves, step, s.Reason)
	if err != nil {
		return change, err
	}
	return change, s.checkClosedDates(c, v, change.Values)
}

// complete takes the steps that forms and moves share.
func (s Saver) complete(ctx context.Context, c *schema.Collection, change engine.Change) (*engine.View, error) {
	change.Collection = c.ID
	office := *s.Office
	office.Reason = s.Reason
	changes, err := office.Complete(ctx, c, change) // It also checks that the officer sees the record.
	if err != nil {
		return nil, err
	}
	if err := s.noteCorrections(ctx, c, changes[0]); err != nil {
		return nil, err
	}
	if err := s.Fees.CheckChanges(ctx, changes); err != nil {
		return nil, err
	}
	if err := s.checkPayment(ctx, c, changes[0]); err != nil {
		return nil, err
	}
	if err := s.checkCorrection(ctx, c, changes[0]); err != nil {
		return nil, err
	}
	ids, err := s.SaveUnfiltered(ctx, engine.Save{
		Officer: s.Author, Class: crdt.ClassRecords, Changes: changes, Request: s.Request,
	})
	if err != nil {
		return nil, err
	}
	return s.Office.Whole.Get(ctx, c.ID, ids[0])
}

// followStatus adds to a change the values that follow from the status that it sets.
func (s Saver) followStatus(ctx context.Context, c *schema.Collection, change *engine.Change) error {
	if change.Values[c.StatusField] == nil || change.Anew {
		return nil
	}
	var before map[string]any
	if change.Record != nil {
		v, err := s.Office.Engine.Get(ctx, c.ID, *change.Record)
		if node.CodeOf(err) == node.NotFound {
			return nil // A later step reports it.
		}
		if err != nil {
			return err
		}
		if isConflicting(v.Cells[c.StatusField], change.Values[c.StatusField]) {
			return nil // The dates are those of the step that she has picked.
		}
		if before = v.Values; c.Closed(change.Values) {
			before = withHiddenEnd(c, v)
		}
	}
	values, err := s.Office.Desk.Follow(c, before, change.Values)
	change.Values = values
	return err
}

// isConflicting reports whether a value is one of a cell's conflicting values.
func isConflicting(cell engine.CellView, value any) bool {
	return cell.Conflict && slices.ContainsFunc(cell.Siblings, func(s engine.Sibling) bool { return s.Value == value })
}

// withHiddenEnd returns a record's values with the date of ending that is hidden while its status is disputed.
func withHiddenEnd(c *schema.Collection, v *engine.View) map[string]any {
	values, name := maps.Clone(v.Values), c.KPI.Resolved
	if dates := v.Cells[name].Siblings; values[name] == nil && len(dates) > 0 {
		values[name] = dates[0].Value
	}
	return values
}

// noteCorrections adds to a petition's change what the model would have said instead.
func (s Saver) noteCorrections(ctx context.Context, c *schema.Collection, change engine.Change) error {
	if c.ID != suggest.Petitions {
		return nil
	}
	before, err := stored(ctx, s.Office.Engine, c, change.Record)
	if err != nil {
		return err
	}
	noted, err := suggest.Corrections(s.Office.Engine, s.Office.Desk.Pack(), c, before, change.Values)
	maps.Copy(change.Values, noted)
	return err
}

// stored returns a record's values, or nil for a new record.
func stored(
	ctx context.Context, records workflow.Engine, c *schema.Collection, id *crdt.RecordID,
) (map[string]any, error) {
	if id == nil {
		return nil, nil
	}
	v, err := records.Get(ctx, c.ID, *id)
	if err != nil {
		return nil, err
	}
	return v.Values, nil
}
