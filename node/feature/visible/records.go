package visible

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/changes"
)

// Get returns a record, or ErrNoRecord if it is kept from the caller.
func (r *Records) Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error) {
	if !r.cfg.HasCaller(ctx) {
		return nil, errNoCaller
	}
	v, err := r.cfg.Unfiltered.Get(ctx, collection, id)
	if err == nil && r.admit(ctx, v) != nil {
		return nil, ErrNoRecord
	}
	return v, err
}

// Search answers a query as the caller, whatever its Viewer says. Its text may be a slip's look-up code.
func (r *Records) Search(ctx context.Context, q engine.Query) (page engine.Page, err error) {
	if !r.cfg.HasCaller(ctx) {
		return page, errNoCaller
	}
	if !r.cfg.SearchesBeyondToken && r.beyondToken(ctx, q.Collection) {
		return page, nil
	}
	if q, err = r.cfg.ResolveCode(ctx, q); err != nil {
		return page, err
	}
	q.Viewer = r.cfg.Viewer(ctx)
	page, err = r.cfg.Search(ctx, q)
	r.cfg.Saw(ctx, true, page.Items...)
	return page, err
}

// Work returns a page of a work queue as the caller, whatever its Viewer says.
func (r *Records) Work(ctx context.Context, w engine.Work) (engine.Page, error) {
	if !r.cfg.HasCaller(ctx) {
		return engine.Page{}, errNoCaller
	}
	w.Collections = slices.DeleteFunc(slices.Clone(w.Collections), func(c string) bool { return r.beyondToken(ctx, c) })
	w.Viewer = r.cfg.Viewer(ctx)
	page, err := r.cfg.Unfiltered.Work(ctx, w)
	r.cfg.Saw(ctx, true, page.Items...)
	return page, err
}

// History returns a record's saves. Those of a deleted record need the right to see deleted records.
func (r *Records) History(
	ctx context.Context, collection string, id crdt.RecordID, cursor string, limit int,
) (engine.History, error) {
	if !r.cfg.HasCaller(ctx) {
		return engine.History{}, errNoCaller
	}
	if err := r.check(ctx, collection, id); err != nil {
		return engine.History{}, err
	}
	if c, _ := r.cfg.Pack().Collection(collection); slices.Contains(r.cfg.Limits(ctx).Withheld, schema.SeeDeleted) {
		if _, err := r.cfg.Unfiltered.Get(ctx, collection, id); node.CodeOf(err) == node.NotFound {
			if err := r.cfg.Need(ctx, schema.SeeDeleted, c); err != nil {
				return engine.History{}, err
			}
		}
	}
	return r.cfg.Unfiltered.History(ctx, collection, id, cursor, limit)
}

// Deleted returns a page of deleted records. Its route has to ask for the right to see those.
func (r *Records) Deleted(ctx context.Context, collection, cursor string, limit int) (engine.DeletedPage, error) {
	if !r.cfg.HasCaller(ctx) {
		return engine.DeletedPage{}, errNoCaller
	}
	page, err := r.cfg.Unfiltered.Deleted(ctx, collection, cursor, limit)
	found := len(page.Items)
	page.Items = slices.DeleteFunc(page.Items, func(d engine.Deleted) bool { return r.admit(ctx, &d.View) != nil })
	page.Total -= found - len(page.Items)
	return page, err
}

// DeletedRecord is like Get, for a deleted record.
func (r *Records) DeletedRecord(ctx context.Context, collection string, id crdt.RecordID) (*engine.Deleted, error) {
	if !r.cfg.HasCaller(ctx) {
		return nil, errNoCaller
	}
	d, err := r.cfg.Unfiltered.DeletedRecord(ctx, collection, id)
	if err == nil && r.admit(ctx, &d.View) != nil {
		return nil, ErrNoRecord
	}
	return d, err
}

// Save refuses to change a record that is kept from the caller. It doesn't apply the rules of package saving.
func (r *Records) Save(ctx context.Context, save engine.Save) ([]crdt.RecordID, error) {
	if !r.cfg.HasCaller(ctx) {
		return nil, errNoCaller
	}
	for _, change := range save.Changes {
		if c, ok := r.cfg.Pack().Collection(change.Collection); ok && r.cfg.Limits(ctx).KeepOut(c) {
			return nil, r.cfg.Need(ctx, schema.SeeResidents, c)
		}
		if change.Record == nil {
			continue
		}
		if err := r.check(ctx, change.Collection, *change.Record); err != nil {
			return nil, err
		}
	}
	if err := r.cfg.CheckSave(ctx, save.Changes); err != nil {
		return nil, err
	}
	return r.cfg.Unfiltered.Save(ctx, save)
}

// Changes returns a page of the change feed, in which a record that the caller may not see is gone.
func (r *Records) Changes(ctx context.Context, q changes.Query) (changes.Page, error) {
	if !r.cfg.HasCaller(ctx) {
		return changes.Page{}, errNoCaller
	}
	q.Collections = slices.DeleteFunc(slices.Clone(q.Collections), func(c *schema.Collection) bool {
		return r.cfg.BeyondToken(ctx, c)
	})
	page, err := r.cfg.Unfiltered.Changes(ctx, q)
	for i, change := range page.Changes {
		if change.Values != nil && !r.Sees(ctx, change.Collection.ID, change.Values) {
			page.Changes[i].Values = nil
		}
	}
	return page, err
}
