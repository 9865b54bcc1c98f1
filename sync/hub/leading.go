package hub

import (
	"context"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// signal wakes all who wait for it.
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

// Standing is how a member stands in its group.
type Standing struct {
	Leader  string // its name; "": none is known
	Filling bool   // it is new or was wiped, and has no vote before it holds all that was committed
	Stuck   bool   // its disk takes nothing, so it doesn't lead
}

// Standing says it. Who wants to miss no change asks for Changed first.
func (h *Hub) Standing() Standing {
	_, leader := h.raft.LeaderWithID()
	return Standing{Leader: string(leader), Filling: h.fsm.filling.Load(), Stuck: h.fsm.stuck.Load() > 0}
}

// Changed gives a channel that is closed when Standing may differ.
func (h *Hub) Changed() <-chan struct{} { return h.fsm.changed.next() }

// Alone says whether the hub was opened without a Group.
func (h *Hub) Alone() bool { return h.group == nil }

// Leads says whether this member leads. One that is alone always does.
func (h *Hub) Leads() bool {
	return h.Alone() || h.raft.State() == raft.Leader && h.fsm.stuck.Load() == 0
}

// WhileLeading runs a job whenever this member leads and has applied all that was committed,
// until ctx ends or the job returns by itself. The job's context ends with the term.
func (h *Hub) WhileLeading(ctx context.Context, job func(context.Context) error) error {
	if h.Alone() {
		if h.Ready(ctx) != nil { // who waits for Fatal tells why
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

// forTerm runs a job until it returns. over says that it didn't by itself.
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
