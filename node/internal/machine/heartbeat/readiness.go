package heartbeat

import (
	"context"

	"github.com/vungxa/vungxa/sync/fleet"
)

func readinessOf(ready bool) uint64 {
	if ready {
		return fleet.Ready
	}
	return fleet.Unready
}

// readiness returns the checklist's state for the next heartbeat. A node that is stopping repeats the last one.
func (s *Sender) readiness(ctx context.Context) uint64 {
	if s.cfg.Ready == nil || ctx.Err() != nil {
		return s.cfg.Keeper.Last().Readiness
	}
	ready, err := s.cfg.Ready(ctx)
	if err != nil { // The rest of the heartbeat matters more.
		s.cfg.Log.Warn("this machine reports its readiness as unknown", "error", err)
		return 0
	}
	return readinessOf(ready)
}

// NoteReady asks for a heartbeat if the last one said otherwise, so the province sees what the administrator sees.
func (s *Sender) NoteReady(ready bool) {
	if s.cfg.Ready != nil && readinessOf(ready) != s.cfg.Keeper.Last().Readiness {
		s.SendNow()
	}
}
