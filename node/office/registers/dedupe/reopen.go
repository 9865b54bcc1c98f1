package dedupe

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/derived"
)

// removal is a decision to keep one record of a pair and delete the other.
type removal struct {
	IDs      [2]crdt.RecordID
	Kept     int  // an index into IDs
	Disputed bool // somebody else has decided otherwise
}

// removals has a register's removals by their decisions.
type removals = map[crdt.RecordID]removal

func (r *register) readRemovals(ctx context.Context) (removals, error) {
	read := func(only []crdt.RecordID, add func(crdt.RecordID, removal)) (err error) {
		if only == nil {
			only, err = r.withValue(ctx, naturalkey.Decisions, naturalkey.FieldRemovedIn, r.ID, "")
		}
		for _, id := range only {
			decision, err := r.engine.Get(ctx, naturalkey.Decisions, id)
			if isUnreadable(err) {
				continue
			} else if err != nil {
				return err
			}
			if d, ok := removalIn(decision); ok && decision.Values[naturalkey.FieldRemovedIn] == r.ID {
				add(id, d)
			}
		}
		return err
	}
	return derived.Table(r.engine.Derived(), "removals "+r.ID, []string{naturalkey.Decisions}, read)
}

// removalIn returns false if a decision names no pair, or keeps neither of its records.
func removalIn(decision *engine.View) (removal, bool) {
	first, second, _ := strings.Cut(fields.Text(naturalkey.FieldPair).Get(decision.Values), " ")
	a, errA := crdt.ParseRecordID(first)
	b, errB := crdt.ParseRecordID(second)
	choices := choicesIn(decision)
	kept := slices.IndexFunc([]string{first, second}, func(id string) bool { return slices.Contains(choices, id) })
	return removal{[2]crdt.RecordID{a, b}, kept, len(choices) > 1}, errA == nil && errB == nil && kept >= 0
}

// withValue returns the readable records that have a value in a field that lists can filter by.
func (r *register) withValue(
	ctx context.Context, collection, field, value string, scope crdt.Scope,
) (ids []crdt.RecordID, err error) {
	q := engine.Query{
		Collection: collection, Scope: scope, Limit: engine.MaxPage,
		Filters: []engine.Filter{{Field: field, Op: engine.Equal, Value: value}},
	}
	for {
		page, err := r.engine.Search(ctx, q)
		for _, v := range page.Items {
			if !v.Damaged {
				ids = append(ids, v.ID)
			}
		}
		if q.Cursor = page.Next; err != nil || page.Next == "" {
			return ids, err
		}
	}
}

// reopened returns the verdicts on the removals that something done on another machine has put in doubt.
func (r *register) reopened(ctx context.Context) (all []*verdict, err error) {
	if r.countsOnly {
		return nil, nil
	}
	removals, err := r.readRemovals(ctx)
	if err != nil {
		return nil, err
	}
	for _, id := range derived.InOrder(removals) {
		review := func() (*verdict, []derived.Source, error) { return r.review(ctx, id) }
		v, err := derived.Get(r.engine.Derived(), "removal "+r.ID+" "+id.String(), review)
		if err != nil && !isUnreadable(err) {
			return nil, err
		}
		if v != nil {
			all = append(all, v)
		}
	}
	return all, nil
}

// review returns the verdict on a removal, or nil if it stands, and what that depends on.
func (r *register) review(ctx context.Context, decision crdt.RecordID) (*verdict, []derived.Source, error) {
	removals, err := r.readRemovals(ctx) // The caller's may be outdated by now.
	d, stands := removals[decision]
	if err != nil || !stands {
		return nil, nil, err
	}
	p, err := r.readPair(ctx, d.IDs)
	if err != nil {
		return nil, nil, err
	}
	sources := append(p.sources(), derived.Record(decision))
	if p[0].deleted && p[1].deleted { // See isLost.
		sources = append(sources, derived.Collection(r.ID), derived.Collection(naturalkey.Decisions))
	}
	for _, ref := range r.references {
		name := p[1-d.Kept].ID.String()
		if ref.Field.Link == nil { // A third item may get the code.
			name, sources = r.code(p[1-d.Kept].Values), append(sources, derived.Collection(r.ID))
		}
		sources = append(sources, derived.Having(ref.Collection.ID, ref.Field.Name, name))
	}
	question, err := r.doubt(ctx, p, d, removals)
	if err != nil || question.VI == "" {
		return nil, sources, err
	}
	return r.verdictOn(p, question), sources, nil
}

// doubt returns why a removal has to be decided again, or no text.
func (r *register) doubt(ctx context.Context, p pair, d removal, removals removals) (none node.Text, err error) {
	kept, removed := p[d.Kept], p[1-d.Kept]
	switch {
	case kept.deleted && removed.deleted:
		if lost, err := r.isLost(ctx, d, removals); lost || d.Disputed {
			return bothDeleted, err
		} else if err != nil {
			return none, err
		}
	case d.Disputed && kept.deleted != removed.deleted:
		return decidedDifferently, nil
	case removed.deleted && r.hasLostWish(kept, removed):
		return wishLeftBehind, nil
	case removed.deleted:
		if left, err := r.referrers(ctx, kept, removed, false); err != nil || len(left) > 0 {
			return leftBehind, err
		}
	}
	return none, nil
}

// isLost reports whether several copies were deleted in each other's favour, in a circle, so that none is left.
func (r *register) isLost(ctx context.Context, d removal, removals removals) (bool, error) {
	successors := []crdt.RecordID{d.IDs[d.Kept]}
	for i := 0; i < len(successors); i++ {
		if t, err := r.read(ctx, successors[i]); err != nil || !t.deleted {
			return false, err
		}
		for _, next := range removals {
			if next.IDs[1-next.Kept] == successors[i] && !slices.Contains(successors, next.IDs[next.Kept]) {
				successors = append(successors, next.IDs[next.Kept])
			}
		}
	}
	return slices.Contains(successors, d.IDs[1-d.Kept]), nil
}
