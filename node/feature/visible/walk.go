package visible

import (
	"context"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// Each calls f with every record of a collection that the caller may see, in no particular order, until f returns an
// error. f must not save, or change the values. An unlisted collection has no such records.
func (r *Records) Each(
	ctx context.Context, collection string, f func(id crdt.RecordID, values map[string]any) error,
) error {
	if !r.cfg.HasCaller(ctx) {
		return errNoCaller
	}
	c, known := r.cfg.Pack().Collection(collection)
	if !known || IsUnlisted(c) {
		return nil
	}
	viewer := r.cfg.Viewer(ctx)
	offer := func(v *engine.View) error {
		if !r.sees(ctx, c, v.Values, func(context.Context) *schema.Viewer { return viewer }) {
			return nil
		}
		r.cfg.Saw(ctx, true, v)
		return f(v.ID, v.Values)
	}
	// The engine's walk decrypts nothing, so it can't say whom a complaint is about. Those are read one by one.
	var restricted []crdt.RecordID
	err := r.cfg.Unfiltered.EachRecord(c.ID, func(id crdt.RecordID, _ int64, values map[string]any) error {
		if c.IsSecret(values) {
			restricted = append(restricted, id)
			return nil
		}
		return offer(&engine.View{ID: id, Collection: c.ID, Values: values})
	})
	if err != nil {
		return err
	}
	for _, id := range restricted {
		v, err := r.cfg.Unfiltered.Get(ctx, c.ID, id)
		if node.CodeOf(err) == node.NotFound {
			continue // It was deleted meanwhile.
		}
		if err == nil {
			err = offer(v)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// EachRecord walks settings and other reference data, for services that pass no context. It can't know
// the caller, so it refuses a register. Use [Records.Each] for those.
func (r *Records) EachRecord(
	collection string, f func(id crdt.RecordID, madeMS int64, values map[string]any) error,
) error {
	if err := r.refuseRegister(collection); err != nil {
		return err
	}
	return r.cfg.Unfiltered.EachRecord(collection, f)
}

// EachCandidate is like [Records.EachRecord], and may leave out the records that are in none of some subsets.
func (r *Records) EachCandidate(c *schema.Collection, subsets []subset.Subset, f subset.Visit) error {
	if err := r.refuseRegister(c.ID); err != nil {
		return err
	}
	return subset.Each(r.cfg.Unfiltered, c, subsets, f)
}

// Derived returns what the node's cache keeps about reference data, which is the same for all callers.
func (r *Records) Derived() *derived.Cache {
	return derived.Of(r.cfg.Unfiltered).Only(func(collection string) bool { return r.refuseRegister(collection) == nil })
}

// EachPlaced is like [Records.EachRecord], with each record's scope.
func (r *Records) EachPlaced(collection string, f func(engine.Placed) error) error {
	if err := r.refuseRegister(collection); err != nil {
		return err
	}
	return r.cfg.Unfiltered.EachPlaced(collection, f)
}

func (r *Records) refuseRegister(collection string) error {
	pack := r.cfg.Pack()
	if c, known := pack.Collection(collection); known && !isReferenceData(pack, c) {
		return fmt.Errorf("the register %s can't be walked without a caller; use Each", c.ID)
	}
	return nil
}

// isReferenceData reports whether a collection is the same for every officer, and holds settings, the program's own
// records or the items of a code list.
func isReferenceData(pack *schema.Pack, c *schema.Collection) bool {
	if c.Secret != nil || c.Confidential || c.Working().Field != "" || IsUnlisted(c) {
		return false
	}
	if c.Place == schema.PlaceSettings || c.KeptBy != "" {
		return true
	}
	for _, list := range pack.CodeLists {
		if list.Records == c.ID {
			return true
		}
	}
	return false
}
