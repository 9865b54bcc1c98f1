package review

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// view reads records for one request, as its officer may see them.
type view struct {
	ctx           context.Context
	caller        route.Caller
	seesResidents bool
	pack          *schema.Pack
	groups        *duplicates.Groups
	err           error // the first failure to read a record, other than that it is gone
}

func (s *Service) viewOf(ctx context.Context, caller route.Caller) (*view, error) {
	groups, err := s.cfg.Index.Groups()
	return &view{
		ctx: ctx, caller: caller, seesResidents: caller.Need(ctx, schema.SeeResidents) == nil,
		pack: s.cfg.Pack(), groups: groups,
	}, err
}

// errOr returns the failure to read a record if there was one, and otherwise another error.
func (v *view) errOr(other error) error {
	if v.err != nil {
		return v.err
	}
	return other
}

// record is a stored record with whom it is about.
type record struct {
	duplicates.Person
	c    *schema.Collection
	view *engine.View
}

func (r *record) text(field string) string {
	return fields.Text(field).Get(r.view.Values)
}

// record returns nil for a record that is missing, names nobody, or is kept from the officer.
func (v *view) record(ref duplicates.Ref) *record { return v.read(ref, v.caller.Records.Get) }

// recordEvenDeleted is like record, so that a merge can be taken back after one of its records was deleted. An officer
// who may not see deleted records gets none of them.
func (v *view) recordEvenDeleted(ref duplicates.Ref) *record {
	if r := v.record(ref); r != nil || v.caller.Need(v.ctx, schema.SeeDeleted) != nil {
		return r
	}
	return v.read(ref, func(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error) {
		deleted, err := v.caller.Records.DeletedRecord(ctx, collection, id)
		if err != nil {
			return nil, err
		}
		return &deleted.View, nil
	})
}

type getter func(context.Context, string, crdt.RecordID) (*engine.View, error)

func (v *view) read(ref duplicates.Ref, get getter) *record {
	c, known := v.pack.Collection(ref.Collection)
	if !known || !duplicates.Covers(c) || c.Confidential && !v.seesResidents {
		return nil
	}
	stored, err := get(v.ctx, c.ID, ref.ID)
	if err != nil {
		if !isGone(err) {
			v.err = v.errOr(err)
		}
		return nil
	}
	p, ok := duplicates.PersonIn(c, ref.ID, stored.Values)
	if !ok {
		return nil
	}
	return &record{p, c, stored}
}

// firstOf returns the first of some records that the officer may see, or nil.
func (v *view) firstOf(refs []duplicates.Ref) *record {
	for _, ref := range refs {
		if r := v.record(ref); r != nil {
			return r
		}
	}
	return nil
}

func (v *view) brief(r *record) DuplicatePerson {
	p := DuplicatePerson{Ref: r.Ref.String(), Name: r.Name, Born: r.Born, Place: r.Address}
	if code := r.text(r.c.Working().Hamlet); code != "" {
		p.Hamlet = v.pack.Successors.Hamlets.Successor(code)
		p.Place = v.label(r.c, r.c.Working().Hamlet, p.Hamlet).VI
	}
	return p
}

// label returns what a code of a field stands for.
func (v *view) label(c *schema.Collection, field, code string) node.Text {
	if f, ok := c.Field(field); ok && v.pack.CodeLists[f.List] != nil {
		if item, ok := v.pack.CodeLists[f.List].Item(code); ok {
			return item.Label
		}
	}
	return plain(code)
}

func plain(text string) node.Text { return node.Text{VI: text, EN: text} }

// headOf returns the name of the head of a resident's household, or "".
func (v *view) headOf(r households.Resident) string {
	stored, err := v.caller.Records.Get(v.ctx, households.Households, r.Household)
	if err != nil {
		if !isGone(err) {
			v.err = v.errOr(err)
		}
		return ""
	}
	return households.HouseholdOf(stored.ID, stored.Values).Head
}
