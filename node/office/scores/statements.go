package scores

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
)

// This file lets a citizen's request reach the work that officers add to their sheets in their own words.
//
// A step's words and numbers are one value, which an erasure removes as a whole. So a copy without the words first
// takes the step's place, and the step is deleted, because earlier releases fail on a sheet with an empty one.

// The collection of the sheets' steps, and the field that has a statement's words.
var (
	StepsCollection = storedSteps.Name()
	ContentField    = storedSteps.Content.Name()
)

// erasedText stands for a statement's words once they are erased.
const erasedText = "(đã xóa)"

// StatementRecords reads steps, including deleted ones.
type StatementRecords interface {
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
	DeletedRecord(ctx context.Context, collection string, id crdt.RecordID) (*engine.Deleted, error)
}

// IsStatement reports whether a step adds work in an officer's own words. That isn't encrypted.
func IsStatement(values map[string]any) bool { return storedSteps.Kind.Get(values) == stateWork }

// StatementText returns what an officer has written in a statement, line by line. The error is [engine.ErrLocked] if
// this machine can't decrypt it.
func StatementText(ctx context.Context, records StatementRecords, id crdt.RecordID) ([]string, error) {
	_, stated, _, err := readStatement(ctx, records, id)
	if err != nil || stated.Statement == nil || stated.Replaces != nil {
		return nil, err
	}
	return []string{stated.Statement.Text, stated.Reason}, nil
}

func readStatement(
	ctx context.Context, records StatementRecords, id crdt.RecordID,
) (v *engine.View, stated content, deleted bool, err error) {
	v, err = records.Get(ctx, storedSteps.Name(), id)
	if deleted = node.CodeOf(err) == node.NotFound; deleted {
		var d *engine.Deleted
		if d, err = records.DeletedRecord(ctx, storedSteps.Name(), id); err == nil {
			v = &d.View
		}
	}
	switch {
	case err != nil:
	case v.Locked:
		err = engine.ErrLocked
	case storedSteps.Content.Has(v.Values):
		err = unpack(storedSteps.Content.Get(v.Values), &stated)
	}
	return v, stated, deleted, err
}

// ReplaceStatement puts a copy without its words in a statement's place, so that its content can be erased and the
// score stays. It can be repeated, also on another machine.
func ReplaceStatement(ctx context.Context, e *engine.Engine, officer string, id crdt.RecordID) error {
	v, stated, deleted, err := readStatement(ctx, e, id)
	if err != nil || deleted || stated.Statement == nil {
		return err
	}
	stated.Statement.Text, stated.Reason = erasedText, ""
	stated.Replaces = cmp.Or(stated.Replaces, &replaced{Key: keyOf(stateWork, id), MadeMS: v.CreatedMS})
	change, err := newStep(sheetOf(v.Values), storedSteps.Position.Get(v.Values), stated)
	if err != nil {
		return err
	}
	replacement := storedSteps.Put("erased/" + id.String())
	replacement.Values = change.Values
	deletion := engine.Change{Collection: v.Collection, Record: &id, Delete: true}
	return storedSteps.Save(ctx, e, officer, replacement, deletion)
}
