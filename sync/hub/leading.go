package hub

import (
	"context"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// signal is a reusable broadcast: next returns a channel, which tell closes to wake every goroutine that waits on it.
type signal struct {
	mu sync.Mutex // guards c
	c  chan struct{}
}

func (s *signal) next() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.c == nil {
		s.c = make(chan struct{})
	}
	return s.c
}

func (s *signal) tell() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.c != nil {
		close(s.c)
		s.c = nil
	}
}

// Standing is a member's status in its Raft group.
type Standing struct {
	Leader  string // the leader's name; empty if unknown
	Filling bool   // this member is new or was wiped, and can't vote until it has caught up
	Stuck   bool   // this member's disk is full or has failed, so it doesn't lead
}

// Standing returns this member's status. To miss no change, call Changed first.
func (h *Hub) Standing() Standing {
	_, leader := h.raft.LeaderWithID()
	return Standing{Leader: string(leader), Filling: h.fsm.filling.Load(), Stuck: h.fsm.stuck.Load() > 0}
}

// Changed returns a channel that is closed when Standing may have changed.
func (h *Hub) Changed() <-chan struct{} { return h.fsm.changed.next() }

// Alone reports whether the hub was opened without a Group.
func (h *Hub) Alone() bool { return h.group == nil }

// Leads reports whether this member is the leader. A single member always is.
func (h *Hub) Leads() bool {
	return h.Alone() || h.raft.State() == raft.Leader && h.fsm.stuck.Load() == 0
}

// WhileLeading runs a job whenever this member leads and has applied all that was committed,
// until ctx ends or the job returns by itself. The job's context ends with the term.
func (h *Hub) WhileLeading(ctx context.Context, job func(context.Context) error) error {
	if h.Alone() {
		if h.Ready(ctx) != nil { // the reader of Fatal reports the cause
			return nil
		}
		return job(ctx)
	}
	for ctx.Err() == nil {
		changed := h.Changed()
		var again <-chan time.Time
		if h.Leads() {
			if over, err := h.forTerm(ctx, job); !over {
				return err
			}
			again = time.After(tryAgain)
		}
		select {
		case <-ctx.Done():
		case <-changed:
		case <-again:
		}
	}
	return nil
}

// forTerm runs a job during the current term. over reports that it stopped because the term or ctx ended.
func (h *Hub) forTerm(ctx context.Context, job func(context.Context) error) (over bool, err error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	term := h.raft.CurrentTerm()
	go func() {
		defer stop()
		for changed := h.Changed(); h.Leads() && h.raft.CurrentTerm() == term && ctx.Err() == nil; changed = h.Changed() {
			select {
			case <-ctx.Done():
			case <-changed:
			}
		}
	}()
	if h.Ready(ctx) != nil {
		return true, nil
	}
	err = job(ctx)
	return ctx.Err() != nil || err != nil && !h.Leads(), err
}
