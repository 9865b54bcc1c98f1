package visible

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Limits is what an administrator has withheld from a caller.
type Limits struct {
	Withheld []schema.Right
	Fields   *schema.Limit // nil: all fields of work
}

// Narrow reports whether the caller sees only those records of a collection that are in her fields of work.
func (l Limits) Narrow(c *schema.Collection) bool { return l.Fields != nil && c.Working().Field != "" }

// KeepOut reports whether a collection is confidential, and the caller lacks the right to it.
func (l Limits) KeepOut(c *schema.Collection) bool {
	return c.Confidential && slices.Contains(l.Withheld, schema.SeeResidents)
}

// IsUnlisted reports whether nobody may list a collection, whatever her rights: the access log, the credentials, and
// the decisions and forms that only their own feature shows.
func IsUnlisted(c *schema.Collection) bool {
	unlisted := []string{
		access.Digests, "person_decisions", naturalkey.Decisions, closedbooks.Collection,
		"own_forms", "own_form_files", "own_form_answers",
	}
	return slices.Contains(unlisted, c.ID) || c.KeptBy == "passwords" || isFromHamlets(c)
}

// isFromHamlets reports whether a collection is kept from every caller, since a form needs the rights of its register.
func isFromHamlets(c *schema.Collection) bool { return c.KeptBy == "hamletforms" }

// Sees reports whether the caller may see a record that the unfiltered engine's Get has returned. It logs nothing.
func (r *Records) Sees(ctx context.Context, collection string, values map[string]any) bool {
	c, known := r.cfg.Pack().Collection(collection)
	return r.cfg.HasCaller(ctx) && (!known || r.sees(ctx, c, values, r.cfg.Viewer))
}

// sees asks for the viewer only if the answer depends on her.
func (r *Records) sees(
	ctx context.Context, c *schema.Collection, values map[string]any, viewer func(context.Context) *schema.Viewer,
) bool {
	limits := r.cfg.Limits(ctx)
	open := !c.IsSecret(values) && !limits.Narrow(c) && !limits.KeepOut(c)
	return !isFromHamlets(c) && !r.cfg.BeyondToken(ctx, c) && (open || viewer(ctx).Sees(c, values))
}

func (r *Records) beyondToken(ctx context.Context, collection string) bool {
	c, known := r.cfg.Pack().Collection(collection)
	return known && r.cfg.BeyondToken(ctx, c)
}

// admit returns ErrNoRecord for a record that is kept from the officer, and notes the outcome for the access log.
func (r *Records) admit(ctx context.Context, v *engine.View) error {
	if !r.Sees(ctx, v.Collection, v.Values) {
		reason := access.ReasonRestricted
		switch c, _ := r.cfg.Pack().Collection(v.Collection); {
		case r.cfg.Limits(ctx).KeepOut(c):
			reason = string(schema.SeeResidents)
		case r.cfg.Limits(ctx).Narrow(c) && !c.IsSecret(v.Values):
			reason = access.ReasonField
		}
		r.cfg.Hid(ctx, v.ID, reason)
		return ErrNoRecord
	}
	r.cfg.Saw(ctx, false, v)
	return nil
}

// check returns ErrNoRecord for a record, deleted or not, that is kept from the officer. One
// that can't be read is taken for secret.
func (r *Records) check(ctx context.Context, collection string, id crdt.RecordID) error {
	c, ok := r.cfg.Pack().Collection(collection)
	limits := r.cfg.Limits(ctx)
	if !ok || c.Secret == nil && !limits.Narrow(c) && !limits.KeepOut(c) && !isFromHamlets(c) &&
		!r.cfg.BeyondToken(ctx, c) {
		return nil
	}
	v, err := r.lastView(ctx, collection, id)
	if node.CodeOf(err) == node.Damaged {
		v, err = &engine.View{ID: id, Collection: collection, Values: map[string]any{}}, nil
		if c.Secret != nil {
			v.Values[c.Secret.Flag] = true
		}
	}
	switch {
	case node.CodeOf(err) == node.NotFound:
		return nil
	case err == nil:
		return r.admit(ctx, v)
	}
	return err
}

// HidesSave reports whether a record, or the values that one save wrote to it, are kept from the officer.
func (r *Records) HidesSave(ctx context.Context, collection, record string, wrote map[string]any) bool {
	id, err := crdt.ParseRecordID(record)
	c, known := r.cfg.Pack().Collection(collection)
	if !r.cfg.HasCaller(ctx) || known && r.cfg.Limits(ctx).KeepOut(c) || r.cfg.Pack().IsSafeCopy(collection) {
		return true
	}
	if err != nil || !known {
		return false
	}
	// One save's values don't show a record's field of work, so they count only while there is no record.
	_, missing := r.cfg.Unfiltered.Get(ctx, c.ID, id)
	byWords := c.IsSecret(wrote) || missing != nil
	return r.check(ctx, c.ID, id) != nil || byWords && !r.Sees(ctx, c.ID, wrote)
}

// Hides reports whether a record, deleted or not, is kept from the caller or can't be read. It is for what only counts
// or mentions a record, and logs nothing.
func (r *Records) Hides(ctx context.Context, collection string, id crdt.RecordID) bool {
	v, err := r.lastView(ctx, collection, id)
	return err != nil || !r.Sees(ctx, collection, v.Values)
}

// lastView returns a record unfiltered, also if it was deleted.
func (r *Records) lastView(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error) {
	v, err := r.cfg.Unfiltered.Get(ctx, collection, id)
	if node.CodeOf(err) != node.NotFound {
		return v, err
	}
	deleted, err := r.cfg.Unfiltered.DeletedRecord(ctx, collection, id)
	if err != nil {
		return nil, err
	}
	return &deleted.View, nil
}
