package duplicates

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Why a decision is refused.
var (
	ErrAlreadyOne = node.Errorf(node.Conflict, "Hai mục này đã được tính là một người.",
		"these two already count as one person")
	ErrNumbers = node.Errorf(node.Conflict,
		"Hai số định danh khác nhau nên không gộp được. Nếu một số bị gõ sai, hãy sửa số đó trước.",
		"two different identity numbers can't be merged; if one was mistyped, correct it first")
	ErrKeptApart = node.Errorf(node.Conflict,
		"Đã có cán bộ xác nhận đây không phải một người. Muốn gộp, hãy thu hồi quyết định đó trước.",
		"an officer has decided that these are different people; withdraw that decision first")
	ErrNoDecision = node.Errorf(node.NotFound, "Quyết định này không còn hiệu lực. Hãy xem lại danh sách.",
		"this decision is no longer in force; look at the list again")
)

// pair is two people with all that was merged with each.
type pair struct {
	g            *Groups
	a, b         Person
	sideA, sideB []party
}

func (g *Groups) pair(a, b Person) pair {
	return pair{g, a, b, g.inForce.reach(a.party()), g.inForce.reach(b.party())}
}

func (p pair) isOne() bool { return slices.Contains(p.sideA, p.b.party()) }

func (p pair) includes(q party) bool {
	return slices.Contains(p.sideA, q) || slices.Contains(p.sideB, q)
}

// between returns the decisions that have one end on each side.
func (p pair) between() (links []link) {
	for _, l := range p.g.decisions {
		if p.includes(l.kept) && p.includes(l.other) &&
			slices.Contains(p.sideA, l.kept) != slices.Contains(p.sideA, l.other) {
			links = append(links, l)
		}
	}
	return links
}

// Doubt returns why an officer is asked about two people, or "" if nobody is.
func (g *Groups) Doubt(a, b Person) Doubt {
	p := g.pair(a, b)
	for _, q := range g.Questions {
		first, second := g.people[q.A].party(), g.people[q.B].party()
		across := slices.Contains(p.sideA, first) != slices.Contains(p.sideA, second)
		if p.includes(first) && p.includes(second) && (across || p.isOne() && q.Doubt == DoubtKept) {
			return q.Doubt
		}
	}
	return ""
}

// Refusal returns why two people can't be merged, or nil.
func (g *Groups) Refusal(a, b Person) error {
	p, asked := g.pair(a, b), g.Doubt(a, b) != ""
	if p.isOne() && !asked {
		return ErrAlreadyOne
	}
	for _, one := range append([]Person{a}, g.MembersOf(a)...) {
		for _, other := range append([]Person{b}, g.MembersOf(b)...) {
			if households.NumbersDiffer(one.Number, other.Number) {
				return ErrNumbers
			}
		}
	}
	if !asked && slices.ContainsFunc(p.between(), func(l link) bool { return l.Verdict == Different }) {
		return ErrKeptApart
	}
	return nil
}

// Merge decides that two records are one person, whose details are those of the first. It also answers any question
// about the two.
func (x *Index) Merge(ctx context.Context, by auth.Officer, kept, other Ref) error {
	return x.decidePair(ctx, by, kept, other, func(p pair) ([]Decision, error) {
		if err := p.g.Refusal(p.a, p.b); err != nil {
			return nil, err
		}
		if p.isOne() {
			return p.keepFirst(), nil
		}
		decisions := []Decision{replacing(Same, kept, other, p.between()...)}
		for _, l := range p.g.decisions {
			if l.suspended && p.includes(l.kept) != p.includes(l.other) { // a rival merge, which she has decided against
				decisions = append(decisions, replacing(Withdrawn, l.Kept, l.Other, l))
			}
		}
		return decisions, nil
	})
}

// MergeResidents merges many pairs about which nothing was decided, and keeps the first of each. It checks nothing,
// because a merge that contradicts anything is suspended and asked about. If it fails, some pairs may be merged.
func (x *Index) MergeResidents(ctx context.Context, by auth.Officer, pairs [][2]crdt.RecordID) error {
	x.deciding.Lock()
	defer x.deciding.Unlock()
	for some := range slices.Chunk(pairs, crdt.MaxRecords) {
		var decisions []Decision
		for _, ids := range some {
			decisions = append(decisions, replacing(Same, Resident(ids[0]), Resident(ids[1])))
		}
		if err := x.save(ctx, by, decisions); err != nil {
			return err
		}
	}
	return nil
}

// keepFirst turns the merges of one group so that they all lead away from the pair's first record.
func (p pair) keepFirst() (decisions []Decision) {
	for _, l := range p.g.decisions {
		kept, other := slices.Index(p.sideA, l.kept), slices.Index(p.sideA, l.other)
		if l.Verdict == Same && !l.suspended && kept > other {
			decisions = append(decisions, replacing(Same, l.Other, l.Kept, l))
		}
	}
	return decisions
}

// KeepApart decides that two records are different people, so that they aren't proposed again.
func (x *Index) KeepApart(ctx context.Context, by auth.Officer, a, b Ref) error {
	return x.decidePair(ctx, by, a, b, func(p pair) ([]Decision, error) {
		if p.isOne() {
			return nil, ErrAlreadyOne
		}
		return []Decision{replacing(Different, a, b, p.between()...)}, nil
	})
}

// Undo takes back a decision in force. Where other machines have joined the same two people as well, directly or
// through a third record, it takes that back too.
func (x *Index) Undo(ctx context.Context, by auth.Officer, id crdt.RecordID) error {
	return x.decide(ctx, by, func(g *Groups) ([]Decision, error) {
		i := slices.IndexFunc(g.decisions, func(l link) bool { return l.ID == id })
		if i < 0 || g.decisions[i].Verdict == Withdrawn || g.decisions[i].suspended {
			return nil, ErrNoDecision
		}
		undone := g.decisions[i]
		if undone.Verdict == Different {
			alike := slices.DeleteFunc(g.pair(g.people[undone.Kept], g.people[undone.Other]).between(),
				func(l link) bool { return l.Verdict != Different })
			return []Decision{replacing(Withdrawn, undone.Kept, undone.Other, alike...)}, nil
		}
		var cut []*link
		var decisions []Decision
		for {
			path := g.inForce.path(undone.kept, undone.other, cut)
			if len(path) == 0 {
				return decisions, nil
			}
			last := path[0]
			cut, decisions = append(cut, last), append(decisions, replacing(Withdrawn, last.Kept, last.Other, *last))
		}
	})
}

func replacing(verdict Verdict, kept, other Ref, earlier ...link) Decision {
	d := Decision{Verdict: verdict, Kept: kept, Other: other}
	for _, l := range earlier {
		d.replaces = append(d.replaces, l.ID.String())
	}
	return d
}

func (x *Index) decidePair(ctx context.Context, by auth.Officer, a, b Ref, plan func(pair) ([]Decision, error)) error {
	return x.decide(ctx, by, func(g *Groups) ([]Decision, error) {
		first, err := x.person(a)
		if err != nil {
			return nil, err
		}
		second, err := x.person(b)
		if err != nil {
			return nil, err
		}
		return plan(g.pair(first, second))
	})
}

// decide saves the decisions that plan returns as one entry, so that no machine ever holds only some of them.
func (x *Index) decide(ctx context.Context, by auth.Officer, plan func(*Groups) ([]Decision, error)) error {
	x.deciding.Lock()
	defer x.deciding.Unlock()
	groups, err := x.Groups()
	if err != nil {
		return err
	}
	decisions, err := plan(groups)
	if err != nil || len(decisions) == 0 {
		return err
	}
	return x.save(ctx, by, decisions)
}

func (x *Index) save(ctx context.Context, by auth.Officer, decisions []Decision) error {
	save := engine.Save{Officer: by.ID, Class: crdt.ClassRecords, Keeper: keeper}
	for _, d := range decisions {
		values := map[string]any{fieldVerdict: string(d.Verdict), fieldKept: d.Kept.String(), fieldOther: d.Other.String()}
		if by.Name != "" {
			values[fieldOfficer] = by.Name
		}
		if len(d.replaces) > 0 {
			values[fieldReplaces] = d.replaces
		}
		save.Changes = append(save.Changes, engine.Change{Collection: Collection, Values: values})
	}
	_, err := x.engine.Save(ctx, save)
	return err
}
