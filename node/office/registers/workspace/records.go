package workspace

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// RecordInput is the input of a route whose path names one record.
type RecordInput struct {
	C  string `path:"c" maxLength:"48" doc:"The register's id."`
	ID string `path:"id" maxLength:"64" doc:"The record's id."`
}

// Address returns the collection and the ID of the record that a path names.
func (w *Workspace) Address(collection, record string) (*schema.Collection, crdt.RecordID, error) {
	c, errCollection := route.Collection(w.Pack(), collection)
	id, errID := route.RecordID(record)
	return c, id, cmp.Or(errCollection, errID)
}

// View reads the record that a path names.
func (w *Workspace) View(ctx context.Context, collection, record string) (*schema.Collection, *engine.View, error) {
	c, id, err := w.Address(collection, record)
	if err != nil {
		return nil, nil, err
	}
	v, err := w.Records.Get(ctx, c.ID, id)
	return c, v, err
}

// Deletion describes who deleted a record. Of several deletions it shows the newest.
type Deletion struct {
	Officer    string `json:"officer" doc:"The name of the officer or the program that deleted it."`
	DeviceName string `json:"device_name" doc:"The name of the machine on which it was deleted."`
	AtMS       int64  `json:"at_ms" doc:"As its device's clock claimed."`
}

// DeletionOf returns the view model of a deletion.
func (w *Workspace) DeletionOf(d engine.Deletion) *Deletion {
	return &Deletion{d.Officer, w.DeviceName(d.Device), d.AtMS}
}

// LinkProgress counts the records that were created from one record.
type LinkProgress struct {
	Done  int `json:"done" doc:"How many of the records that came from it are finished."`
	Total int `json:"total" doc:"How many records came from it."`
}

// ProgressOf returns the progress of the records that were created from v, or nil if there are none.
func ProgressOf(ctx context.Context, office *workflow.Office, v *engine.View) (*LinkProgress, error) {
	p, err := office.Progress(ctx, v)
	if err != nil || p.Total == 0 {
		return nil, err
	}
	return new(LinkProgress(p)), nil
}

// Flag is a check that a record fails.
type Flag struct {
	Check   string                `json:"check" doc:"The id of the check."`
	Message jsontype.Label        `json:"message" doc:"What is wrong."`
	Fields  jsontype.List[string] `json:"fields" doc:"The fields that the check is about."`
}

// CreateBody is a form's values for a new record.
type CreateBody struct {
	Values map[string]any `json:"values" doc:"The record's values by field name, in the forms that /schema describes."`
}

// CreateInput is the input of a route that takes a register and such values.
type CreateInput struct {
	C    string `path:"c" maxLength:"48" doc:"The register's id."`
	Body CreateBody
}

// FlagOf returns the view model of a failed check.
func FlagOf(f schema.Flag) Flag { return Flag{f.Check, jsontype.Label(f.Message), f.Fields} }
