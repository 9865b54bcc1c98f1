// Package twins asks about things that exist twice because two machines each saved them while apart.
//
// Package naturalkey says which records may be the same, and the search index lists them. An officer keeps one of a
// pair, or says that they are different. The DESIGN.md of package findings has the reasons and limits.
package twins

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/memo"
	"github.com/vungxa/vungxa/node/internal/base/naturalkey"
	"github.com/vungxa/vungxa/node/internal/feature/findings"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/schema"
)

const keeper = naturalkey.Keeper

// Service finds the pairs among one node's records.
type Service struct {
	part.Env
	// CountsOnly is for a province, which asks nobody. Its findings have no choices, which would keep both records in
	// memory, and it doesn't read the pairs of which a copy was deleted.
	CountsOnly bool

	mu        sync.Mutex // guards registers and their caches
	registers []*register
}

// New returns an office's service.
func New(env part.Env) *Service { return &Service{Env: env} }

// Part returns the feature.
func (s *Service) Part() part.Part {
	return part.Part{Name: keeper, Findings: []findings.Rule{s.Findings}}
}

// Findings is the [findings.Rule].
func (s *Service) Findings(ctx context.Context) (all []findings.Finding, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.registers == nil { // A node is opened again when its registers change.
		s.registers = registersOf(s.Unfiltered, s.Pack(), s.CountsOnly)
	}
	for _, r := range s.registers {
		found, err := r.found.Get(memo.Revision(s.Unfiltered, r.reads...), func() ([]findings.Finding, error) {
			return r.find(ctx)
		})
		if err != nil {
			return nil, fmt.Errorf("look for records that are twice in %s: %w", r.ID, err)
		}
		all = append(all, found...)
	}
	return all, nil
}

// register is a collection with natural keys, or one into which the province hands out lists.
type register struct {
	*schema.Collection
	engine     *engine.Engine
	keys       []naturalkey.Key
	references []schema.Backlink // the fields that name its records, by a link or as items of a code list
	reads      []string          // the collections on which its findings depend
	countsOnly bool

	found    memo.Cache[uint64, []findings.Finding]
	removals memo.Cache[uint64, []removal]
	// cleared has the pairs that are different things, as of the revision clearedAt. They aren't read again.
	cleared   map[[2]crdt.RecordID]bool
	clearedAt uint64
	sent      sentRows
}

func registersOf(e *engine.Engine, pack *schema.Pack, countsOnly bool) (all []*register) {
	if _, ok := pack.Collection(naturalkey.Decisions); !ok {
		return nil
	}
	for _, c := range pack.Collections {
		r := &register{Collection: c, engine: e, keys: naturalkey.Of(c), cleared: map[[2]crdt.RecordID]bool{}}
		if r.keys == nil && !takesLists(c) {
			continue
		}
		r.countsOnly, r.reads = countsOnly, []string{c.ID, naturalkey.Decisions}
		if !countsOnly {
			r.references = referencesTo(pack, c)
		}
		for _, ref := range r.references {
			r.reads = append(r.reads, ref.Collection.ID)
		}
		all = append(all, r)
	}
	return all
}

// twin is one record of a pair.
type twin struct {
	*engine.View
	deleted bool
}

type pair [2]twin

func (p pair) key() string { return naturalkey.PairKey(p[0].ID, p[1].ID) }

func isUnreadable(err error) bool {
	return node.CodeOf(err) == node.NotFound || node.CodeOf(err) == node.Damaged
}

func (r *register) read(ctx context.Context, id crdt.RecordID) (twin, error) {
	v, err := r.engine.Get(ctx, r.ID, id)
	if node.CodeOf(err) != node.NotFound {
		return twin{v, err == nil && v.Edited}, err
	}
	deleted, err := r.engine.DeletedRecord(ctx, r.ID, id)
	if err != nil {
		return twin{}, err
	}
	held, err := r.engine.GetHeld(r.Collection, id)
	deleted.Scope = held.Scope
	return twin{&deleted.View, true}, err
}

func (r *register) readPair(ctx context.Context, ids [2]crdt.RecordID) (pair, error) {
	a, errA := r.read(ctx, ids[0])
	b, errB := r.read(ctx, ids[1])
	return pair{a, b}, errors.Join(errA, errB)
}

func (r *register) find(ctx context.Context) (all []findings.Finding, err error) {
	changed, revision, known := r.engine.ChangedSince(r.ID, r.clearedAt)
	maps.DeleteFunc(r.cleared, func(ids [2]crdt.RecordID, _ bool) bool {
		return !known || slices.Contains(changed, ids[0]) || slices.Contains(changed, ids[1])
	})
	r.clearedAt = revision
	var candidates [][2]crdt.RecordID
	if r.keys != nil {
		if candidates, err = r.engine.SharedKeys(r.Collection); err != nil {
			return nil, err
		}
	}
	asked := map[[2]crdt.RecordID]bool{}
	for _, ids := range candidates {
		if r.cleared[ids] || asked[ids] {
			continue
		}
		p, err := r.readPair(ctx, ids)
		if isUnreadable(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		switch open, err := r.isOpen(ctx, p); {
		case err != nil:
			return nil, err
		case open:
			all, asked[ids] = append(all, r.finding(p, r.question(p))), true
		default:
			r.cleared[ids] = true
		}
	}
	withdrawn, err := r.withdrawn(ctx, asked)
	if all = append(all, withdrawn...); err != nil || r.countsOnly {
		return all, err
	}
	reopened, err := r.reopened(ctx)
	return append(all, reopened...), err
}

// sharedKey returns the first key by which two records are the same, and false if there is none.
func (r *register) sharedKey(p pair) (naturalkey.Key, bool) {
	for _, key := range r.keys {
		if key.Matches(r.Collection, p[0].Values, p[1].Values) {
			return key, true
		}
	}
	return naturalkey.Key{}, false
}

// isOpen reports whether somebody has to decide about a pair from the index.
func (r *register) isOpen(ctx context.Context, p pair) (bool, error) {
	key, shared := r.sharedKey(p)
	a, b := p[0].Values, p[1].Values
	code, hasCode := r.Field(r.CodeField)
	switch {
	case !shared || p[0].deleted || p[1].deleted:
		return false, nil
	case key.Kind == naturalkey.Official && hasCode && code.Numbered() && a[code.Name] == b[code.Name]:
		return false, nil // The inbox asks about the equal numbers.
	case key.Strict():
		return true, nil
	case p[0].Origin.Device == p[1].Origin.Device:
		return false, nil
	case r.Place == schema.PlaceSettings && reflect.DeepEqual(a, b):
		return false, nil // It makes no difference which of them applies.
	}
	stay, err := r.bothStay(ctx, p)
	return !stay, err
}

// bothStay reports whether all who have decided about a pair found its records different.
func (r *register) bothStay(ctx context.Context, p pair) (bool, error) {
	id := crdt.RefByKey(p[0].Scope, naturalkey.Decisions, p.key()).ID()
	decision, err := r.engine.Get(ctx, naturalkey.Decisions, id)
	if err != nil && !isUnreadable(err) {
		return false, err
	}
	return err == nil && slices.Equal(choicesIn(decision), []string{naturalkey.Different}), nil
}

// choicesIn returns what officers have decided about a pair. There are several choices if they disagreed while apart.
func choicesIn(decision *engine.View) (choices []string) {
	for _, sibling := range decision.Cells[naturalkey.FieldDecision].Siblings {
		if choice, ok := sibling.Value.(string); ok && !slices.Contains(choices, choice) {
			choices = append(choices, choice)
		}
	}
	return choices
}
