package inboxapi

import (
	"context"

	"github.com/vungxa/vungxa/node/records/engine"
)

// overfullInSight counts the overfull records that the caller may read, and those of them that have conflicts.
func (h Handlers) overfullInSight(ctx context.Context) (n, conflicted int, err error) {
	items, _, err := h.Unfiltered.Inbox(ctx, engine.InboxOverfull, "", countTo)
	for _, item := range items {
		if h.Records.Hides(ctx, item.Collection, item.Record) {
			continue
		}
		if n++; len(item.View.Conflicts) > 0 {
			conflicted++
		}
	}
	return n, conflicted, err
}
