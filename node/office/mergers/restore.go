package mergers

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
)

// A province that has gone back in time gets its communes' periods back from their offices, but not the decisions from
// which they followed. This file works those out again.

// restoredBasis stands in for the resolution, which no office has.
const restoredBasis = "Khôi phục theo bản xã còn giữ"

// Explains reports whether a commune's period follows from the province's decisions. Its last day doesn't count,
// because that follows from the next period.
func (s *Service) Explains(record engine.Placed) (bool, error) {
	st, err := s.state()
	v := record.Values
	for _, p := range periodsOf(st.changes)[downlink.CommuneOf(record.Scope)] {
		if periods.IDOf(record.Scope, p.from) == record.ID {
			return p.successor == periods.Successor.Get(v) && p.name == periods.Name.Get(v), err
		}
	}
	return !periods.From.Has(v), err
}

// Adopt makes and withdraws decisions so that some periods follow from them. The periods have the same first day and
// successor, or have all been emptied.
func (s *Service) Adopt(ctx context.Context, officer string, copies []engine.Placed) error {
	v := copies[0].Values
	draft := MergerDraft{From: periods.From.Get(v), Into: periods.Successor.Get(v), Basis: restoredBasis}
	for _, record := range copies {
		st, err := s.state()
		if err != nil {
			return err
		}
		for _, id := range st.contradicting(record) {
			if _, err := s.Withdraw(ctx, officer, id); err != nil {
				return err
			}
		}
	}
	st, err := s.state()
	if err != nil || draft.From == "" {
		return err
	}
	known := st.on(draft.From)
	for _, record := range copies {
		unit := known.Successor(downlink.CommuneOf(record.Scope))
		if unit != draft.Into && !slices.Contains(draft.Merged, unit) {
			draft.Merged = append(draft.Merged, unit)
		}
	}
	if name := periods.Name.Get(v); name != known.OwnName(draft.Into, st.original(draft.Into)) {
		draft.Name = name
	}
	if draft.Name != "" || draft.Merged != nil {
		_, err = s.Add(ctx, officer, draft)
	}
	return err
}

// contradicting returns the IDs of the decisions of a period's first day that must have been withdrawn.
func (st state) contradicting(record engine.Placed) (ids []string) {
	code, successor := downlink.CommuneOf(record.Scope), periods.Successor.Get(record.Values)
	sameDay := slices.DeleteFunc(slices.Clone(st.changes), func(change succession.Change) bool {
		return periods.IDOf(record.Scope, change.From) != record.ID
	})
	for _, change := range sameDay {
		unit, now := st.on(dayBefore(change.From)).Successor(code), st.on(change.From).Successor(code)
		switch {
		case now == successor:
		case slices.Contains(change.Merged, unit):
			return []string{change.ID}
		case successor == "" && change.Into == unit && change.Name != "":
			ids = append(ids, change.ID)
		}
	}
	return ids
}
