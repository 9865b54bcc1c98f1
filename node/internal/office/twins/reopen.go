package twins

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/base/naturalkey"
	"github.com/vungxa/vungxa/node/internal/feature/findings"
)

// removal is a decision to keep one record of a pair and delete the other.
type removal struct {
	ids      [2]crdt.RecordID
	kept     int  // an index into ids
	disputed bool // somebody else has decided otherwise
}

func (r *register) readRemovals(ctx context.Context) (all []removal, err error) {
	listed, err := r.withValue(ctx, naturalkey.Decisions, naturalkey.FieldRemovedIn, r.ID, "")
	if err != nil {
		return nil, err
	}
	for _, id := range listed {
		decision, err := r.engine.Get(ctx, naturalkey.Decisions, id)
		if err != nil {
			return nil, err
		}
		first, second, _ := strings.Cut(fields.Text(naturalkey.FieldPair).Get(decision.Values), " ")
		a, errA := crdt.ParseRecordID(first)
		b, errB := crdt.ParseRecordID(second)
		if errA != nil || errB != nil {
			continue // It names no pair, so it decides nothing.
		}
		choices := choicesIn(decision)
		if kept := slices.IndexFunc([]string{first, second}, func(id string) bool {
			return slices.Contains(choices, id)
		}); kept >= 0 {
			all = append(all, removal{[2]crdt.RecordID{a, b}, kept, len(choices) > 1})
		}
	}
	return all, nil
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

// reopened returns the findings about removals that something done on another machine has put in doubt.
func (r *register) reopened(ctx context.Context) (all []findings.Finding, err error) {
	removals, err := r.removals.Get(r.engine.Revision(naturalkey.Decisions), func() ([]removal, error) {
		return r.readRemovals(ctx)
	})
	if err != nil {
		return nil, err
	}
	for _, d := range removals {
		p, err := r.readPair(ctx, d.ids)
		var question node.Text
		if err == nil {
			question, err = r.doubt(ctx, p, d, removals)
		}
		if err != nil && !isUnreadable(err) {
			return nil, err
		}
		if err == nil && question.VI != "" {
			all = append(all, r.finding(p, question))
		}
	}
	return all, nil
}

// doubt returns why a removal has to be decided again, or no text.
func (r *register) doubt(ctx context.Context, p pair, d removal, removals []removal) (none node.Text, err error) {
	kept, removed := p[d.kept], p[1-d.kept]
	switch {
	case kept.deleted && removed.deleted:
		if lost, err := r.isLost(ctx, d, removals); lost || d.disputed {
			return bothDeleted, err
		} else if err != nil {
			return none, err
		}
	case d.disputed && kept.deleted != removed.deleted:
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
func (r *register) isLost(ctx context.Context, d removal, removals []removal) (bool, error) {
	successors := []crdt.RecordID{d.ids[d.kept]}
	for i := 0; i < len(successors); i++ {
		if t, err := r.read(ctx, successors[i]); err != nil || !t.deleted {
			return false, err
		}
		for _, next := range removals {
			if next.ids[1-next.kept] == successors[i] && !slices.Contains(successors, next.ids[next.kept]) {
				successors = append(successors, next.ids[next.kept])
			}
		}
	}
	return slices.Contains(successors, d.ids[1-d.kept]), nil
}
