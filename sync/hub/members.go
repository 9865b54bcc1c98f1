package hub

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"

	"github.com/hashicorp/raft"
)

// Members returns the members in this member's Raft configuration, and whether each votes.
func (h *Hub) Members() map[string]bool {
	votes := map[string]bool{}
	for _, s := range h.raft.GetConfiguration().Configuration().Servers {
		votes[string(s.ID)] = s.Suffrage == raft.Voter
	}
	return votes
}

// Admit adds a new member without a vote, and must be called on the leader. The member is filled from a snapshot,
// because the store may have data that was never in Raft's log, from a backup or from before the group.
func (h *Hub) Admit(ctx context.Context, member string) error {
	return h.await(ctx, func() error {
		if err := h.raft.Barrier(0).Error(); err != nil {
			return err
		}
		if err := h.snapshotWithoutTrail(); err != nil {
			return err
		}
		return h.raft.AddNonvoter(raft.ServerID(member), raft.ServerAddress(member), 0, patience).Error()
	})
}

// Promote gives a member its vote. It must be called on the leader.
func (h *Hub) Promote(ctx context.Context, member string) error {
	return h.await(ctx, func() error {
		return h.raft.AddVoter(raft.ServerID(member), raft.ServerAddress(member), 0, patience).Error()
	})
}

// Dismiss removes a member, and must be called on the leader. If that removes itself, the others elect a new one.
func (h *Hub) Dismiss(ctx context.Context, member string) error {
	return h.await(ctx, func() error { return h.raft.RemoveServer(raft.ServerID(member), 0, patience).Error() })
}

// Drain applies every command in a closed member's log, committed or not, before its group is abandoned. A leader that
// is gone may have acknowledged commands that this member had only logged.
func Drain(c Config) (err error) {
	if _, err := os.Stat(c.Dir); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	c.Log = cmp.Or(c.Log, slog.Default())
	h := &Hub{}
	defer func() {
		if err = errors.Join(err, h.closeWAL()); err != nil {
			err = fmt.Errorf("hub: drain %s: %w", c.Dir, err)
		}
	}()
	if h.fsm, err = newFSM(c.Store, c.Sealer); err != nil {
		return err
	}
	h.fsm.items = c.Items
	close(h.fsm.closing) // nothing waits for room
	config := &raft.Config{Logger: newLogger(c.Log)}
	snapshots, err := openSnapshots(c.Dir, config.Logger)
	if err != nil {
		return err
	}
	if err := h.openWAL(c, config); err != nil {
		return err
	}
	if h.fsm.epoch, err = h.wal.GetUint64([]byte(keyEpoch)); err != nil {
		return err
	}
	if err := h.settle(c, snapshots); err != nil && !errors.Is(err, ErrBehind) && !errors.Is(err, ErrStoreBehind) {
		return err
	}
	return h.drain()
}

func (h *Hub) drain() error {
	first, err := h.wal.FirstIndex()
	if err != nil {
		return err
	}
	last, err := h.wal.LastIndex()
	for i := max(first, h.fsm.applied.Load()+1); err == nil && i <= last; i++ {
		var l raft.Log
		if err = h.wal.GetLog(i, &l); err == nil && l.Type == raft.LogCommand {
			h.fsm.Apply(&l)
			err = h.fsm.failure()
		}
	}
	return err
}
