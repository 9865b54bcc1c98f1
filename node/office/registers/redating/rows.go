package redating

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// pending is a save that waits for a decision.
type pending struct {
	save
	verdict
	appliedMS int64 // the shift of an earlier decision
}

// rowName names the saves of one record that are listed for the same reason, and decided together.
type rowName struct {
	recordName
	reason Reason
}

type row struct {
	rowName
	c     *schema.Collection
	view  *engine.View
	dates []date
}

// candidates returns the saves that may wait, by row, and the rows in the order of their logs. The caller holds mu.
func (s *Service) candidates(ctx context.Context) (order []rowName, saves map[rowName][]pending, err error) {
	all, err := s.spans()
	if err != nil || len(all) == 0 {
		return nil, nil, err
	}
	logs, err := s.logs()
	if err != nil {
		return nil, nil, err
	}
	maps.DeleteFunc(s.scans, func(sp span, _ *scan) bool { return all[sp.key()] != sp })
	saves = map[rowName][]pending{}
	for _, key := range slices.Sorted(maps.Keys(all)) {
		waiting, err := s.undecided(ctx, all[key], logs[all[key].log])
		if err != nil {
			return nil, nil, err
		}
		for _, p := range waiting {
			name := rowName{p.recordName, p.reason}
			if saves[name] == nil {
				order = append(order, name)
			}
			if len(saves[name]) < crdt.MaxRecords-1 { // One entry holds the record and its decisions.
				saves[name] = append(saves[name], p)
			}
		}
	}
	return order, saves, nil
}

// undecided returns a span's saves without a decision that still fits it. It forgets the others until a decision
// changes, so that an old span costs next to nothing.
func (s *Service) undecided(ctx context.Context, sp span, head crdt.Pos) (waiting []pending, err error) {
	revision := s.cfg.Unfiltered.Revision(decisions.Name())
	sc := s.scans[sp]
	if sc == nil || sc.revision != revision {
		sc = &scan{revision: revision}
		s.scans[sp] = sc
	}
	if err := s.extend(ctx, sc, sp, head, math.MaxInt); err != nil {
		return nil, err
	}
	var left []save
	for _, sv := range sc.saves {
		p, waits, err := s.withDecision(ctx, sv, sp.verdict)
		if err != nil {
			return nil, err
		}
		if waits {
			waiting, left = append(waiting, p), append(left, sv)
		}
	}
	sc.saves = left
	return waiting, nil
}

// withDecision adds to a save what a leader has decided, and reports whether it still waits for her.
func (s *Service) withDecision(ctx context.Context, sv save, v verdict) (p pending, waits bool, err error) {
	p = pending{save: sv, verdict: v}
	p.reason = cmp.Or(p.reason, Wrong) // The clock was right after all, so an accepted shift is wrong.
	decision, err := s.cfg.Unfiltered.Get(ctx, decisions.Name(), decisions.IDOf(s.cfg.Scope, sv.key()))
	if isUnreadable(err) {
		return p, v.reason != "", nil
	}
	if err != nil {
		return p, false, err
	}
	p.appliedMS = decisions.Applied.Get(decision.Values)
	return p, p.outdates(decision.Values), nil
}

// outdates reports whether the clock has learnt something since a decision that calls for another.
func (p pending) outdates(decision map[string]any) bool {
	nowCertain := p.reason == Wrong && Reason(decisions.Reason.Get(decision)) != Wrong
	isNews := nowCertain || !isNear(p.shiftMS, decisions.Proposed.Get(decision))
	return isNews && !isNear(p.shiftMS, p.appliedMS) && !decisions.Typed.Get(decision)
}

// row reads a row. It has no dates if its record is gone, or if all of them were typed or have changed.
func (s *Service) row(ctx context.Context, name rowName, saves []pending) (r row, err error) {
	c, ok := s.cfg.Pack().Collection(name.collection)
	if !ok || len(saves) == 0 {
		return row{}, nil
	}
	r = row{rowName: name, c: c}
	if r.view, err = s.cfg.Unfiltered.Get(ctx, c.ID, name.id); isUnreadable(err) || err == nil && r.view.Edited {
		return row{}, nil
	}
	if err == nil {
		r.dates, err = s.datesOf(ctx, c, r.view, saves)
	}
	return r, err
}

func isUnreadable(err error) bool {
	return node.CodeOf(err) == node.NotFound || node.CodeOf(err) == node.Damaged
}
