package inboxapi

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/feature/findings"
)

// coveredConflicts returns the records whose conflicts are all settled by features' findings. The inbox has those
// findings, so it doesn't list or count the records a second time.
func (h Handlers) coveredConflicts(ctx context.Context) (map[findings.Record]bool, error) {
	open, err := h.findingsInSight(ctx, func(f findings.Finding) bool { return len(f.Fields) > 0 })
	if err != nil {
		return nil, err
	}
	settled := map[findings.Record][]string{}
	for _, f := range open {
		for _, r := range f.Records {
			settled[r] = append(settled[r], f.Fields...)
		}
	}
	covered := map[findings.Record]bool{}
	for r, names := range settled {
		v, err := involvedRecord(ctx, h.Unfiltered, r)
		if err != nil {
			return nil, err
		}
		remains := func(name string) bool { return !slices.Contains(names, name) }
		if len(v.Conflicts) > 0 && !v.Overfull && !slices.ContainsFunc(v.Conflicts, remains) {
			covered[r] = true
		}
	}
	return covered, nil
}
