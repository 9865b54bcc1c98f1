package heartbeat

import (
	"context"

	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/sync/fleet"
)

func readinessOf(ready bool) uint64 {
	if ready {
		return fleet.Ready
	}
	return fleet.Unready
}

// readiness returns the checklist's state for the next heartbeat. A node that is stopping repeats the last one.
func (s *Sender) readiness(ctx context.Context) (readiness, openItems uint64) {
	if s.cfg.Ready == nil || ctx.Err() != nil {
		last := s.cfg.Keeper.Last()
		return last.Readiness, last.OpenItems
	}
	ready, open, err := s.cfg.Ready(ctx)
	if err != nil { // The rest of the heartbeat matters more.
		s.cfg.Log.Warn("this machine reports its readiness as unknown", "error", err)
		return 0, 0
	}
	return readinessOf(ready), uint64(open)
}

// NoteReady asks for a heartbeat if the last one said otherwise, so the province sees what the administrator sees.
func (s *Sender) NoteReady(ready bool, open trouble.Items) {
	last := s.cfg.Keeper.Last()
	if s.cfg.Ready != nil && (readinessOf(ready) != last.Readiness || uint64(open) != last.OpenItems) {
		s.SendNow()
	}
}
