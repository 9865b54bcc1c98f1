package dedupe

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// referencesTo returns the fields that name a collection's records. What a feature keeps is its own history, and stays.
func referencesTo(pack *schema.Pack, to *schema.Collection) (all []schema.Backlink) {
	for _, c := range pack.Collections {
		for _, f := range c.Fields {
			list := pack.CodeLists[f.List]
			names := f.Link != nil && f.Link.To == to.ID || list != nil && list.Records == to.ID
			if names && c.KeptBy == "" && c.WrittenBy(schema.FromOffice) {
				all = append(all, schema.Backlink{Collection: c, Field: f})
			}
		}
	}
	return all
}

// referrer is a record that names the removed one of a pair by old, and is to name the kept one by next.
type referrer struct {
	schema.Backlink
	id        crdt.RecordID
	old, next string
}

// referrers returns the records that name the removed one of a pair. Fields without an index count only with scan.
func (r *register) referrers(ctx context.Context, kept, removed twin, scan bool) (all []referrer, err error) {
	for _, ref := range r.references {
		old, next := removed.ID.String(), kept.ID.String()
		if ref.Field.Link == nil {
			old, next = r.code(removed.Values), r.code(kept.Values)
		}
		var ids []crdt.RecordID
		switch {
		case old == next:
		case ref.Field.Filter:
			ids, err = r.withValue(ctx, ref.Collection.ID, ref.Field.Name, old, kept.Scope)
		case scan:
			err = r.engine.EachRecord(ref.Collection.ID, func(id crdt.RecordID, _ int64, values map[string]any) error {
				if items, _ := values[ref.Field.Name].([]string); slices.Contains(items, old) ||
					values[ref.Field.Name] == old {
					ids = append(ids, id)
				}
				return nil
			})
		}
		if err == nil && ids != nil && ref.Field.Link == nil {
			checkItem := func(id crdt.RecordID, _ int64, v map[string]any) error {
				if id != removed.ID && r.code(v) == old {
					ids = nil // They belong to a third item.
				}
				return nil
			}
			err = r.engine.EachInScope(r.Collection, kept.Scope, checkItem)
		}
		if err != nil {
			return nil, err
		}
		for _, id := range ids {
			if id != removed.ID {
				all = append(all, referrer{ref, id, old, next})
			}
		}
	}
	return all, nil
}

func (r *register) code(values map[string]any) string {
	return workflow.ItemOf(r.Collection, values).Code
}

// change returns what makes the referrer's record name the kept one.
func (ref referrer) change(v *engine.View, kept twin) engine.Change {
	var value any = ref.next
	if items, ok := v.Values[ref.Field.Name].([]string); ok {
		isEither := func(item string) bool { return item == ref.old || item == ref.next }
		value = append(slices.DeleteFunc(slices.Clone(items), isEither), ref.next)
	} else if v.ID == kept.ID {
		value = nil // It can't be a part of itself.
	}
	return engine.Change{
		Collection: v.Collection, Record: &v.ID, Seen: v.Version, Values: map[string]any{ref.Field.Name: value},
	}
}
