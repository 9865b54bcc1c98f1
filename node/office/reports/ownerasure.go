package reports

import (
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file erases an own form once its source is restricted or erased, since the form is a readable copy.

const followReason = "Hồ sơ kèm biểu đã bị xóa dữ liệu hoặc hạn chế người xem"

// erasedWithSource has the fields that quote a workbook or its values. Each record that is written has the first.
var erasedWithSource = map[string][]string{
	ownFiles.Name(): {ownFiles.Piece.Name()},
	ownForms.Name(): {requests.Title.Name(), requests.Marks.Name(), requests.Ties.Name(), requests.Series.Name()},
	ownAnswers: {
		answers.Number.Name(), answers.Cells.Name(), answers.Changed.Name(), answers.Counts.Name(), answers.Unknown.Name(),
	},
}

// OwnCollections returns the collections of own forms, in the order in which they are erased.
func OwnCollections() []string { return []string{ownFiles.Name(), ownAnswers, ownForms.Name()} }

// Eraser is the part of package erasures that own forms need.
type Eraser interface {
	Ordered(exceptFor string) (map[crdt.RecordID]bool, error)
	OrderAll(ctx context.Context, by auth.Officer, reason, collection string, ids []crdt.RecordID, fields []string) error
}

// Holder reads a record even if it is deleted. *engine.Engine implements it.
type Holder interface {
	GetHeld(*schema.Collection, crdt.RecordID) (engine.Held, error)
}

func isErasedForm(values map[string]any) bool { return requests.Title.Get(values) == "" }

// ErasedOwnForms returns the IDs of the own forms that are erased.
func ErasedOwnForms(records fields.Records, pack *schema.Pack) (ids []string, err error) {
	if _, known := pack.Collection(ownForms.Name()); !known {
		return nil, nil
	}
	erased, err := ownForms.Where(records, func(form engine.Placed) bool { return isErasedForm(form.Values) })
	for _, form := range erased {
		if id := requests.Report.Get(form.Values); id != "" {
			ids = append(ids, id)
		}
	}
	return ids, err
}

// unerasedID returns id, or the next one if that form is erased, since its fields stay closed for good.
func (d *Desk) unerasedID(id string) (string, error) {
	stored, err := ownForms.List(d.only(id))
	if err != nil || len(stored) == 0 || !isErasedForm(stored[0].Values) {
		return id, err
	}
	return d.unerasedID(ownPrefix + downlink.Digest([]byte(id))[:12])
}

// FollowSources has the forms of restricted and erased records erased on all machines, with their workbooks and their
// answers, also those that arrive later. It drops their drafts on this machine, and erased words from the others.
func (d *Desk) FollowSources(ctx context.Context, sources Holder, eraser Eraser) error {
	if !d.keepsOwnForms() {
		return nil
	}
	erased, err := eraser.Ordered(followReason)
	if err != nil {
		return err
	}
	stored, err := ownForms.List(d.Engine)
	if err != nil {
		return err
	}
	due := leftovers{}
	for _, form := range stored {
		goes, err := d.isWithdrawn(sourceOf(form.Values), sources, erased)
		if err == nil && (goes || isErasedForm(form.Values)) {
			err = d.gather(ctx, form, due)
		}
		if err != nil {
			return err
		}
	}
	for _, c := range slices.DeleteFunc(OwnCollections(), func(c string) bool { return due[c] == nil }) {
		by := auth.Officer{ID: engine.CopyAuthor}
		if err := eraser.OrderAll(ctx, by, followReason, c, due[c], erasedWithSource[c]); err != nil {
			return err
		}
	}
	return d.followAnswers(ctx, erased)
}

// isWithdrawn reports whether a source's record is restricted or erased.
func (d *Desk) isWithdrawn(s *FormSource, sources Holder, erased map[crdt.RecordID]bool) (bool, error) {
	if s == nil {
		return false, nil
	}
	id, err := crdt.ParseRecordID(s.Record)
	c, known := d.Pack().Collection(s.Collection)
	if err != nil || erased[id] || !known || c.Secret == nil {
		return err == nil && erased[id], nil // A malformed source names no record.
	}
	held, err := sources.GetHeld(c, id)
	if node.CodeOf(err) == node.NotFound { // It is still on its way.
		return false, nil
	}
	return c.IsSecret(held.Values), err
}

// leftovers are the records that still have to be erased, by collection.
type leftovers map[string][]crdt.RecordID

func (l leftovers) add(collection string, id crdt.RecordID, values map[string]any) {
	if values[erasedWithSource[collection][0]] != nil {
		l[collection] = append(l[collection], id)
	}
}

// gather drops a form's draft, and adds its records to due.
func (d *Desk) gather(ctx context.Context, form engine.Placed, due leftovers) error {
	due.add(ownForms.Name(), form.ID, form.Values)
	for i := 0; ; i++ {
		id := ownFiles.IDOf(form.Scope, fmt.Sprintf("%s/%d", requests.Template.Get(form.Values), i))
		piece, err := d.Engine.Get(ctx, ownFiles.Name(), id)
		if node.CodeOf(err) == node.NotFound {
			break
		} else if err != nil {
			return err
		}
		due.add(ownFiles.Name(), id, piece.Values)
	}
	id := requests.Report.Get(form.Values)
	draft, _, err := d.Engine.Draft(draftOwner, id)
	if draft != nil {
		err = d.Engine.PutDraft(draftOwner, id, nil)
	}
	if err != nil {
		return err
	}
	return d.only(id).EachPlaced(ownAnswers, func(a engine.Placed) error {
		due.add(ownAnswers, a.ID, a.Values)
		return nil
	})
}
