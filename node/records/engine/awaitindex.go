package engine

import (
	"context"
	"slices"
)

// AwaitIndex waits while the search index is being built, as it is after a restore or a change of the pack.
// It also returns nil if the build has stopped; the search that follows then says why.
func (e *Engine) AwaitIndex(ctx context.Context) error {
	for {
		changed := e.Changed()
		e.rebuild.mu.Lock()
		running := e.rebuild.running
		e.rebuild.mu.Unlock()
		views, err := e.Views()
		building := slices.ContainsFunc(views, func(v ViewState) bool { return v.Name == searchView && !v.Ready })
		if err != nil || running == nil || !building {
			return err
		}
		select {
		case <-changed:
		case <-running:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// searchView is the name under which [Engine.Views] reports the search index.
const searchView = "search"
