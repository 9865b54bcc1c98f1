package uplink

import (
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/replica"
)

// CatchUpWatch finds out whether a node has caught up with the centre. It wraps the node's side messages, because a sync
// session tells those when both sides are in sync.
type CatchUpWatch struct {
	replica.Asides
	// Changed is called when a session has caught up.
	Changed func()

	sessions atomic.Int32 // that have caught up and are still open
}

// CaughtUp reports whether an open session has been in sync with the centre.
func (w *CatchUpWatch) CaughtUp() bool { return w.sessions.Load() > 0 }

// Talk implements [replica.Asides].
func (w *CatchUpWatch) Talk(peer crdt.Device) replica.Talk {
	return &watchedSession{Talk: w.Asides.Talk(peer), watch: w}
}

type watchedSession struct {
	replica.Talk
	watch    *CatchUpWatch
	caughtUp bool
}

func (s *watchedSession) Next(idle bool) ([]byte, error) {
	if idle && !s.caughtUp {
		s.caughtUp = true
		s.watch.sessions.Add(1)
		s.watch.Changed()
	}
	return s.Talk.Next(idle)
}

func (s *watchedSession) Close(met bool) {
	if s.caughtUp {
		s.watch.sessions.Add(-1)
	}
	s.Talk.Close(met)
}
