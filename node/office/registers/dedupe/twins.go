// Package dedupe asks about things that exist twice because two machines each saved them while apart.
//
// Package naturalkey says which records may be the same, and the search index lists them. An officer keeps one of a
// pair, or says that they are different. The DESIGN.md of package findings has the reasons and limits.
package dedupe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
)

const keeper = naturalkey.Keeper

// Service finds the pairs among one node's records.
type Service struct {
	part.Env
	// CountsOnly is for a province, which asks nobody. Its findings have no choices, which would keep both records in
	// memory, and it doesn't read the pairs of which a copy was deleted.
	CountsOnly bool

	// A figure doesn't wait for the inbox, so each has its own registers.
	asking, counting finder
	open             sync.Once
}

// finder evaluates some registers, for one caller at a time.
type finder struct {
	mu        sync.Mutex // guards the registers' caches
	registers []*register
}

// New returns an office's service.
func New(env part.Env) *Service { return &Service{Env: env} }

// Part returns the feature.
func (s *Service) Part() part.Part {
	return part.Part{Name: keeper, Findings: []findings.Rule{s.Findings}, Counted: []findings.Rule{s.Counted}}
}

// Findings is the [findings.Rule].
func (s *Service) Findings(ctx context.Context) ([]findings.Finding, error) {
	if s.CountsOnly {
		return s.Counted(ctx)
	}
	return s.findWith(ctx, &s.asking)
}

// Counted is like Findings, but names only the records. So it needn't read a pair that it has read before a start.
func (s *Service) Counted(ctx context.Context) ([]findings.Finding, error) {
	return s.findWith(ctx, &s.counting)
}

func (s *Service) findWith(ctx context.Context, f *finder) (all []findings.Finding, err error) {
	s.open.Do(func() { // A node is opened again when its registers change.
		s.counting.registers = registersOf(s.Unfiltered, s.Pack(), s.CountsOnly)
		for _, r := range s.counting.registers {
			asking := *r
			asking.withChoices = true
			s.asking.registers = append(s.asking.registers, &asking)
		}
	})
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, r := range f.registers {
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
	engine      *engine.Engine
	keys        []naturalkey.Key
	references  []schema.Backlink // the fields that name its records, by a link or as items of a code list
	reads       []string          // the collections on which its findings depend
	countsOnly  bool              // see Service
	withChoices bool
	sent        *sentRows

	found memo.Cache[uint64, []findings.Finding]
	// offered has the findings with their choices. Each holds for as long as its verdict is kept.
	offered map[*verdict]findings.Finding
}

func registersOf(e *engine.Engine, pack *schema.Pack, countsOnly bool) (all []*register) {
	if _, ok := pack.Collection(naturalkey.Decisions); !ok {
		return nil
	}
	for _, c := range pack.Collections {
		r := &register{Collection: c, engine: e, keys: naturalkey.Of(c), sent: &sentRows{}}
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

// verdict is what has to be asked about a pair. It is kept until something changes that it was read from.
type verdict struct {
	IDs       [2]crdt.RecordID // as the finding names them
	Doubt     node.Text        // why a removal has to be decided again; none for an open pair
	Uncounted bool
}

func (r *register) verdictOn(p pair, doubt node.Text) *verdict {
	p = p.keptFirst()
	return &verdict{[2]crdt.RecordID{p[0].ID, p[1].ID}, doubt, r.IsSecret(p[0].Values) || r.IsSecret(p[1].Values)}
}

func (p pair) keptFirst() pair {
	if p[0].deleted && !p[1].deleted {
		return pair{p[1], p[0]}
	}
	return p
}

// sources returns the records of a pair and its decision.
func (p pair) sources() []derived.Source {
	return []derived.Source{derived.Record(p[0].ID), derived.Record(p[1].ID), derived.Record(p.decisionID())}
}

func (p pair) decisionID() crdt.RecordID {
	return crdt.RefByKey(p[0].Scope, naturalkey.Decisions, p.key()).ID()
}

func (r *register) find(ctx context.Context) (all []findings.Finding, err error) {
	open, asked, err := r.openPairs(ctx)
	if err != nil {
		return nil, err
	}
	withdrawn, err := r.withdrawn(ctx, asked)
	if err != nil {
		return nil, err
	}
	reopened, err := r.reopened(ctx)
	if err != nil {
		return nil, err
	}
	offered := map[*verdict]findings.Finding{}
	first, errFirst := r.findingsOf(ctx, open, offered)
	last, errLast := r.findingsOf(ctx, reopened, offered)
	r.offered = offered
	return slices.Concat(first, withdrawn, last), errors.Join(errFirst, errLast)
}

// openPairs returns the verdicts on those of the index's pairs that somebody has to decide, and these pairs.
func (r *register) openPairs(ctx context.Context) (open []*verdict, asked map[[2]crdt.RecordID]bool, err error) {
	if r.keys == nil {
		return nil, nil, nil
	}
	cache := r.engine.Derived()
	candidates, err := derived.Get(cache, "pairs "+r.ID, func() ([][2]crdt.RecordID, []derived.Source, error) {
		pairs, err := r.engine.SharedKeys(r.Collection)
		return pairs, []derived.Source{derived.SharedKeys(r.ID)}, err
	})
	if err != nil {
		return nil, nil, err
	}
	asked = map[[2]crdt.RecordID]bool{}
	for _, ids := range candidates {
		key := "pair " + naturalkey.PairKey(ids[0], ids[1])
		v, err := derived.Get(cache, key, func() (*verdict, []derived.Source, error) {
			p, err := r.readPair(ctx, ids)
			if err != nil {
				return nil, nil, err
			}
			if open, err := r.isOpen(ctx, p); !open || err != nil {
				return nil, p.sources(), err
			}
			return r.verdictOn(p, node.Text{}), p.sources(), nil
		})
		if err != nil && !isUnreadable(err) {
			return nil, nil, err
		}
		if v != nil && !asked[ids] {
			open, asked[ids] = append(open, v), true
		}
	}
	return open, asked, nil
}

// findingsOf returns a finding for each verdict, and notes those with choices in offered.
func (r *register) findingsOf(
	ctx context.Context, verdicts []*verdict, offered map[*verdict]findings.Finding,
) (all []findings.Finding, _ error) {
	for _, v := range verdicts {
		if !r.withChoices {
			all = append(all, r.counted(v))
			continue
		}
		f, known := r.offered[v]
		if !known {
			p, err := r.readPair(ctx, v.IDs)
			if isUnreadable(err) {
				continue
			} else if err != nil {
				return nil, err
			}
			f = r.finding(p, cmp.Or(v.Doubt, r.question(p)))
		}
		all, offered[v] = append(all, f), f
	}
	return all, nil
}

// counted returns a finding without its question and its choices.
func (r *register) counted(v *verdict) findings.Finding {
	records := []findings.Record{{Collection: r.ID, ID: v.IDs[0]}, {Collection: r.ID, ID: v.IDs[1]}}
	return findings.Finding{Kind: "twice", Records: records, Uncounted: v.Uncounted}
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
	decision, err := r.engine.Get(ctx, naturalkey.Decisions, p.decisionID())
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
