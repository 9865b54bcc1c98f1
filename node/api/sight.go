package api

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/access"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/registers"
	"github.com/vungxa/vungxa/node/schema"
)

// viewer returns the officer behind a request. It is nil, and sees everything, for the command
// line, whose user can read the disk anyway.
func (s *server) viewer(ctx context.Context) *schema.Viewer {
	session := sessionOf(ctx)
	if session == nil {
		return nil
	}
	if programOf(ctx) != nil {
		return &schema.Viewer{} // no record names it, so it sees no restricted one
	}
	me := s.Auth.Officer(session)
	if s.basicInfo().Role == "province" { // names in records are those of the communes' officers
		return &schema.Viewer{Roles: me.Roles}
	}
	viewer := registers.ViewerOf(me, s.Auth.Officers())
	viewer.Limit = limitsOf(ctx).fields
	viewer.SeesResidents = slices.Contains(s.officerRights(me), schema.SeeResidents)
	if s.Office != nil {
		account, _ := s.Office.Find(me.ID) // If the officers can't be read, withLimits refuses the request.
		if account.Undecided || len(account.Former) > 0 {
			viewer.SharedNames = append([]string{me.ID, me.Name}, account.Former...)
		}
		if account.Undecided {
			viewer.Names = nil
			for _, person := range account.People {
				viewer.SharedNames = append(viewer.SharedNames, person.Name)
			}
		}
	}
	return viewer
}

// guarded wraps the engine for all routes. It hides the records that the request's officer may not see, and notes those
// that it returns for the access log. Code that reads records in another way must call Viewer.Sees itself.
type guarded struct {
	Engine
	s *server
}

func (g guarded) sees(ctx context.Context, collection string, values map[string]any) bool {
	c, ok := g.s.Pack().Collection(collection)
	if !ok {
		return true
	}
	open := !c.IsSecret(values) && !isLimited(ctx, c) && !isKeptOut(ctx, c)
	return !beyondToken(ctx, c) && (open || g.s.viewer(ctx).Sees(c, values))
}

// isLimited reports whether the officer sees only those records of a collection that are in her fields of work.
func isLimited(ctx context.Context, c *schema.Collection) bool {
	return limitsOf(ctx).fields != nil && c.Working().Field != ""
}

// admit returns route.ErrNoRecord for a record that is kept from the officer, and notes the outcome for the access log.
func (g guarded) admit(ctx context.Context, v *engine.View) error {
	if !g.sees(ctx, v.Collection, v.Values) {
		reason := access.ReasonRestricted
		switch c, _ := g.s.Pack().Collection(v.Collection); {
		case isKeptOut(ctx, c):
			reason = string(schema.SeeResidents)
		case isLimited(ctx, c) && !c.IsSecret(v.Values):
			reason = access.ReasonField
		}
		trailOf(ctx).hid(v.ID, reason)
		return route.ErrNoRecord
	}
	trailOf(ctx).saw(g.s.Pack(), false, v)
	return nil
}

// check returns route.ErrNoRecord for a record, deleted or not, that is kept from the officer. One
// that can't be read is taken for secret.
func (g guarded) check(ctx context.Context, collection string, id crdt.RecordID) error {
	c, ok := g.s.Pack().Collection(collection)
	if !ok || c.Secret == nil && !isLimited(ctx, c) && !isKeptOut(ctx, c) {
		return nil
	}
	v, err := g.Engine.Get(ctx, collection, id)
	if node.CodeOf(err) == node.NotFound {
		var d *engine.Deleted
		if d, err = g.Engine.DeletedRecord(ctx, collection, id); err == nil {
			v = &d.View
		}
	}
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
		return g.admit(ctx, v)
	}
	return err
}

func (g guarded) Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error) {
	v, err := g.Engine.Get(ctx, collection, id)
	if err == nil && g.admit(ctx, v) != nil {
		return nil, route.ErrNoRecord
	}
	return v, err
}

func (g guarded) Search(ctx context.Context, q engine.Query) (page engine.Page, err error) {
	if q.Text, err = g.s.resolveCode(ctx, q.Text); err != nil {
		return page, err
	}
	q.Viewer = g.s.viewer(ctx)
	page, err = g.Engine.Search(ctx, q)
	trailOf(ctx).saw(g.s.Pack(), true, page.Items...)
	return page, err
}

func (g guarded) Work(ctx context.Context, w engine.Work) (engine.Page, error) {
	w.Viewer = g.s.viewer(ctx)
	page, err := g.Engine.Work(ctx, w)
	trailOf(ctx).saw(g.s.Pack(), true, page.Items...)
	return page, err
}

func (g guarded) History(ctx context.Context, collection string, id crdt.RecordID, cursor string, limit int) (engine.History, error) {
	if err := g.check(ctx, collection, id); err != nil {
		return engine.History{}, err
	}
	if c, _ := g.s.Pack().Collection(collection); slices.Contains(limitsOf(ctx).withheld, schema.SeeDeleted) {
		if _, err := g.Engine.Get(ctx, collection, id); node.CodeOf(err) == node.NotFound {
			if err := need(ctx, schema.SeeDeleted, c); err != nil {
				return engine.History{}, err
			}
		}
	}
	return g.Engine.History(ctx, collection, id, cursor, limit)
}

func (g guarded) Deleted(ctx context.Context, collection, cursor string, limit int) (engine.DeletedPage, error) {
	page, err := g.Engine.Deleted(ctx, collection, cursor, limit)
	found := len(page.Items)
	page.Items = slices.DeleteFunc(page.Items, func(d engine.Deleted) bool { return g.admit(ctx, &d.View) != nil })
	page.Total -= found - len(page.Items)
	return page, err
}

func (g guarded) DeletedRecord(ctx context.Context, collection string, id crdt.RecordID) (*engine.Deleted, error) {
	d, err := g.Engine.DeletedRecord(ctx, collection, id)
	if err == nil && g.admit(ctx, &d.View) != nil {
		return nil, route.ErrNoRecord
	}
	return d, err
}

func (g guarded) Save(ctx context.Context, save engine.Save) ([]crdt.RecordID, error) {
	for _, change := range save.Changes {
		if c, ok := g.s.Pack().Collection(change.Collection); ok && isKeptOut(ctx, c) {
			return nil, need(ctx, schema.SeeResidents, c)
		}
		if change.Record == nil {
			continue
		}
		if err := g.check(ctx, change.Collection, *change.Record); err != nil {
			return nil, err
		}
		if err := g.s.checkFrozen(ctx, change); err != nil {
			return nil, err
		}
	}
	if err := g.s.feeGuard(ctx).CheckChanges(ctx, save.Changes); err != nil {
		return nil, err
	}
	return g.Engine.Save(ctx, save)
}

// hidesSave reports whether a record, or the values that one save wrote to it, are kept from the officer.
func (g guarded) hidesSave(ctx context.Context, collection, record string, values []Said) bool {
	wrote := map[string]any{}
	for _, said := range values {
		wrote[said.Field] = said.Value
	}
	id, err := crdt.ParseRecordID(record)
	c, known := g.s.Pack().Collection(collection)
	if known && isKeptOut(ctx, c) || g.s.Pack().IsSafeCopy(collection) {
		return true
	}
	if err != nil || !known {
		return false
	}
	// One save's values don't show a record's field of work, so they count only while there is no record.
	_, missing := g.Engine.Get(ctx, c.ID, id)
	byWords := c.IsSecret(wrote) || missing != nil
	return g.check(ctx, c.ID, id) != nil || byWords && !g.sees(ctx, c.ID, wrote)
}
