package findings

import (
	"cmp"
	"context"
	"reflect"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Side is one machine's version of some fields that are saved together, such as a decision with its day and reason.
type Side struct {
	Officer string
	AtMS    int64
	Values  map[string]any // of all the fields, with nil for an empty one
}

// Sides returns the differing versions of a group of fields, oldest first, or nil if none of the fields waits for a
// person. The first that does tells the versions apart. The view must come from Get.
func Sides(v *engine.View, fields ...string) (sides []Side) {
	i := slices.IndexFunc(fields, func(name string) bool { return v.Cells[name].Review })
	if i < 0 {
		return nil
	}
	saves := v.Cells[fields[i]].Siblings
	for _, save := range slices.Backward(saves) {
		side := Side{Officer: save.Officer, AtMS: save.AtMS, Values: map[string]any{}}
		for _, name := range fields {
			side.Values[name] = valueAfter(save, saves, v.Cells[name].Siblings)
		}
		if !slices.ContainsFunc(sides, func(other Side) bool { return reflect.DeepEqual(other.Values, side.Values) }) {
			sides = append(sides, side)
		}
	}
	slices.SortStableFunc(sides, func(a, b Side) int { return cmp.Compare(a.AtMS, b.AtMS) })
	return sides
}

// valueAfter returns what a field held on the machine that made one of some concurrent saves. A save leaves unchanged
// fields out, so that may be a value which another of the saves has replaced.
func valueAfter(save engine.Sibling, saves, values []engine.Sibling) any {
	savedWith := func(a engine.Sibling) func(engine.Sibling) bool {
		return func(b engine.Sibling) bool { return a.At == b.At }
	}
	isUndisputed := func(value engine.Sibling) bool { return !slices.ContainsFunc(saves, savedWith(value)) }
	isOwn := func(value engine.Sibling) bool { return value.Device == save.Device && isUndisputed(value) }
	for _, fits := range []func(engine.Sibling) bool{savedWith(save), isOwn, isUndisputed} {
		if i := slices.IndexFunc(values, fits); i >= 0 {
			return values[i].Value
		}
	}
	if len(values) == 0 || len(values[0].Replaced) == 0 {
		return nil
	}
	return slices.MaxFunc(values[0].Replaced, func(a, b engine.Replaced) int { return cmp.Compare(a.AtMS, b.AtMS) }).Value
}

// Searcher is the engine, or the records of a route's caller.
type Searcher interface {
	Search(context.Context, engine.Query) (engine.Page, error)
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
}

// Conflicted returns the whole views of a collection's records in which one of some fields waits for a person.
func Conflicted(
	ctx context.Context, records Searcher, collection string, fields ...string,
) (all []*engine.View, err error) {
	query := engine.Query{Collection: collection, Conflicted: true, Limit: engine.MaxPage}
	for more := true; more; more = query.Cursor != "" {
		page, err := records.Search(ctx, query)
		if err != nil {
			return nil, err
		}
		for _, v := range page.Items {
			if !slices.ContainsFunc(v.Conflicts, func(name string) bool { return slices.Contains(fields, name) }) {
				continue
			}
			if v, err = records.Get(ctx, collection, v.ID); err == nil {
				all = append(all, v)
			} else if node.CodeOf(err) != node.NotFound { // It may just have been deleted.
				return nil, err
			}
		}
		query.Cursor = page.Next
	}
	return all, nil
}
