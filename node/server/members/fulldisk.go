package members

import (
	"context"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
)

// Raft keeps a command that a full disk can't take, and applies it once there is room. A single server would have its
// callers wait for that. They are told the cause instead.

// diskFull reports whether this server stores nothing now for lack of room, even if it has yet to try.
func (c *Cluster) diskFull() bool {
	room, err := store.RoomAt(c.cfg.Dir)
	return err == nil && room.TooLow() || c.cfg.Raft().Standing().Stuck
}

// Propose commits segments through Raft. After an error they may still take effect.
func (c *Cluster) Propose(ctx context.Context, segments []*wire.Segment) error {
	if c.diskFull() {
		return Explain(hub.ErrReadOnly)
	}
	return c.unlessFull(ctx, func(ctx context.Context) error {
		_, err := c.cfg.Raft().Propose(ctx, segments)
		return err
	})
}

// unlessFull runs a call that waits for Raft, and gives up as soon as the disk is full.
func (c *Cluster) unlessFull(ctx context.Context, call func(context.Context) error) error {
	raft := c.cfg.Raft()
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() {
		for changed := raft.Changed(); !raft.Standing().Stuck; changed = raft.Changed() {
			select {
			case <-changed:
			case <-ctx.Done():
				return
			}
		}
		cancel(hub.ErrReadOnly)
	}()
	err := call(ctx)
	if err != nil && context.Cause(ctx) == hub.ErrReadOnly {
		err = hub.ErrReadOnly
	}
	return Explain(err)
}
