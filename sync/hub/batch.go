package hub

import (
	"context"
	"fmt"
	"sync"

	"github.com/vungxa/vungxa/crdt/wire"
)

// Most of what a single save costs is the same for many: Raft's append and its syncs on every member, and the store's
// transaction. So the leader has one batch of small commands under way at a time, and those that are proposed meanwhile
// are joined into the next. Nothing waits for a timer, and a lone save goes at once.

// batchBytes is the most bytes of segments that are merged into one Raft command: what one append carries.
const batchBytes = appendBytes

// batcher queues small proposals while an earlier batch is being committed, so that they can share one Raft command.
type batcher struct {
	mu      sync.Mutex // guards all below
	waiting []*batch
	running bool // a goroutine is committing them
}

// batch is the segments of several proposals, which become one command.
type batch struct {
	segments [][]byte
	size     int

	done  chan struct{} // closed once index and err are set
	index uint64
	err   error
}

// batchable returns the encoded segments of a small command, and nil for any other command.
func batchable(b []byte) [][]byte {
	var c command
	if len(b) > batchBytes/2 || wire.Unmarshal(b, MaxCommand, &c) != nil {
		return nil
	}
	if c.Format != wire.Format || c.Kind != kindSegments || len(c.Segments) == 0 {
		return nil
	}
	return c.Segments
}

// commitInBatch commits encoded segments with those of other proposals, and returns the index of their command.
func (h *Hub) commitInBatch(ctx context.Context, segments [][]byte) (uint64, error) {
	b, idle := h.batcher.add(segments)
	if idle && !h.begin(func() { h.batcher.drain(h.commitBatch) }) {
		h.batcher.drain(func([][]byte) (uint64, error) { return 0, ErrClosed })
	}
	select {
	case <-b.done:
		if b.err != nil {
			return 0, fmt.Errorf("hub: propose: %w", b.err)
		}
		return b.index, nil
	case <-ctx.Done():
		return 0, fmt.Errorf("hub: propose: %w", ctx.Err())
	}
}

func (h *Hub) commitBatch(segments [][]byte) (uint64, error) {
	joined, err := wire.Marshal(command{Format: wire.Format, Kind: kindSegments, Segments: segments})
	if err != nil {
		return 0, err
	}
	commands, err := h.sealed([][]byte{joined})
	if err != nil {
		return 0, err
	}
	return h.apply(commands)
}

// add puts segments into the last batch that waits, or into a new one. If idle is true, the caller must call drain.
func (q *batcher) add(segments [][]byte) (_ *batch, idle bool) {
	size := 0
	for _, s := range segments {
		size += segmentOverhead + len(s)
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	if n := len(q.waiting); n == 0 || q.waiting[n-1].size+size > batchBytes {
		q.waiting = append(q.waiting, &batch{done: make(chan struct{})})
	}
	b := q.waiting[len(q.waiting)-1]
	b.segments, b.size = append(b.segments, segments...), b.size+size
	idle, q.running = !q.running, true
	return b, idle
}

// drain commits one batch after the other, until none waits.
func (q *batcher) drain(commit func(segments [][]byte) (index uint64, err error)) {
	for b := q.next(); b != nil; b = q.next() {
		b.index, b.err = commit(b.segments)
		close(b.done)
	}
}

func (q *batcher) next() *batch {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.running = len(q.waiting) > 0; !q.running {
		q.waiting = nil
		return nil
	}
	b := q.waiting[0]
	q.waiting = q.waiting[1:]
	return b
}
