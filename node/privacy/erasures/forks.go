package erasures

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
)

// After a disk image was put back, releases up to 1.0.0 can give a new record the id of a forgotten one. An
// order therefore says when each of its records was made, and spares the other one. The new record then moves to
// another id, which only its machine knows, so that machine repeats the order for it.

// madeMS returns when an order's record was made, from the items of fieldMade. It is 0 if the order doesn't say.
func madeMS(items []string, record crdt.RecordID) int64 {
	for _, item := range items {
		if text, found := strings.CutPrefix(item, record.String()+" "); found {
			ms, _ := strconv.ParseInt(text, 10, 64) // Without a time, the order covers whatever has the id.
			return ms
		}
	}
	return 0
}

// followSavedAgain repeats the permanent orders about records that this machine has saved again under a new id.
func (s *Service) followSavedAgain(ctx context.Context, orders []Order) (added bool, err error) {
	if len(orders) == 0 {
		return false, nil
	}
	rules := map[crdt.RecordID][]erasure.Rule{}
	for _, order := range orders {
		for _, rule := range order.Rules {
			if rule.Permanent() {
				rules[rule.Record] = append(rules[rule.Record], rule)
			}
		}
	}
	var targets []Target
	err = s.cfg.Unfiltered.EachSavedAgain(func(former crdt.RecordID, madeMS int64, now crdt.RecordID) {
		for _, rule := range rules[former] {
			target := Target{Collection: rule.Collection, Record: now, Fields: s.fieldsNotIn(rule, rules[now])}
			if rule.MadeMS == madeMS && len(target.Fields) > 0 {
				targets = append(targets, target)
			}
		}
	})
	if err != nil || len(targets) == 0 {
		return false, err
	}
	saved, err := s.save(ctx, Request{Officer: program, Targets: targets})
	return len(saved) > 0, err
}

// fieldsNotIn returns the names of a rule's fields that none of the other rules has.
func (s *Service) fieldsNotIn(rule erasure.Rule, others []erasure.Rule) (names []string) {
	c, known := s.cfg.LoadedPack.Collection(rule.Collection)
	if !known {
		return nil
	}
	for _, f := range c.Fields {
		has := func(r erasure.Rule) bool { return slices.Contains(r.Fields, f.ID) }
		if has(rule) && !slices.ContainsFunc(others, has) {
			names = append(names, f.Name)
		}
	}
	return names
}
