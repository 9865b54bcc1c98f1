package findings

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Undecided returns a function that lists, by collection, the records with a conflict or in a finding, so that figures
// and reports can say how many they contain. It leaves out what an index that is being built can't tell.
func Undecided(
	e *engine.Engine, pack *schema.Pack, rules []Rule,
) func(context.Context) (map[string][]crdt.RecordID, error) {
	var mu sync.Mutex // guards caches
	caches := make([]memo.Cache[uint64, []crdt.RecordID], len(pack.Collections))
	return func(ctx context.Context) (map[string][]crdt.RecordID, error) {
		all, err := recordsInFindings(ctx, rules)
		if err != nil {
			return nil, err
		}
		mu.Lock()
		defer mu.Unlock()
		for i, c := range pack.Collections {
			ids, err := caches[i].Get(e.Revision(c.ID), func() ([]crdt.RecordID, error) { return e.Conflicted(c) })
			if err != nil && node.CodeOf(err) != node.Unavailable {
				return nil, fmt.Errorf("list the conflicts in %s: %w", c.ID, err)
			}
			if ids = slices.Concat(all[c.ID], ids); ids != nil {
				slices.SortFunc(ids, func(a, b crdt.RecordID) int { return slices.Compare(a[:], b[:]) })
				all[c.ID] = slices.Compact(ids)
			}
		}
		return all, nil
	}
}

// recordsInFindings leaves out a rule that meets a damaged record. Figures and reports skip such records too, and a
// note beside them must not keep a report from being sent.
func recordsInFindings(ctx context.Context, rules []Rule) (map[string][]crdt.RecordID, error) {
	all := map[string][]crdt.RecordID{}
	open, err := All(ctx, rules)
	if err != nil {
		return nil, err
	}
	for _, f := range slices.DeleteFunc(open, func(f Finding) bool { return f.Uncounted }) {
		for _, r := range f.Records {
			all[r.Collection] = append(all[r.Collection], r.ID)
		}
	}
	return all, nil
}
