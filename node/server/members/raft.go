package members

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/link"
)

// Streams is how many streams a connection between two members needs: calls both ways, Raft and a sync session.
const Streams = 2*hub.MaxCalls + 32

// OpenRaft opens a server's Raft, which may apply items before this returns. The items are those of all parts. The host
// is nil on a node that is opened for a command, which only a single server can be.
func (c *Cluster) OpenRaft(host *link.Host, items []part.Item) (*hub.Hub, error) {
	name, err := link.RaftAddress(c.self.Claims.PeerKey)
	if err != nil {
		return nil, err
	}
	cfg := c.raftConfig(items)
	cfg.Member = string(name)
	err = c.cfg.Store.View(func(tx *store.Tx) (err error) {
		cfg.Epoch, err = recovery.ReadEpoch(tx)
		return err
	})
	if err != nil {
		return nil, err
	}
	if c.Clustered() && host == nil {
		return nil, ErrNotRunning
	}
	if err := c.loadRoster(); err != nil {
		return nil, err
	}
	if c.Clustered() {
		c.heartbeats = make(chan relayedHeartbeat, maxWaitingHeartbeats)
		cfg.Epoch, cfg.Layer = c.self.Config.Group.HubEpoch, host.RaftLayer(c.memberAddress)
		cfg.Group = &hub.Group{
			Calls: host.CallLayer(c.pastOrPresentMember), Admits: c.mayAsk, Answer: c.answer, Committed: c.isCommitted,
			AllReadLong: c.AllReadLong, ReadsLong: c.readsLong,
		}
	}
	raft, err := hub.Open(cfg)
	if errors.Is(err, hub.ErrCommand) && c.Clustered() {
		return nil, ProgramTooOld(err)
	}
	if errors.Is(err, hub.ErrStoreBehind) {
		return nil, storeTooOld(err)
	}
	return raft, err
}

func (c *Cluster) raftConfig(items []part.Item) hub.Config {
	cfg := hub.Config{
		Dir: filepath.Join(c.cfg.Dir, datadir.DirRaft), Store: segmentStore{c.cfg.Unfiltered, c.noteOwnCommitted},
		Items: c.newItemStore(items), Sealer: c.cfg.Sealer, Log: c.cfg.Log,
	}
	if c.cfg.SmallRaftFiles {
		cfg.LogFileBytes = 256 << 10
	}
	return cfg
}

// segmentStore implements hub.Store, by translating the engine's errors into those of package hub.
type segmentStore struct {
	*engine.Engine
	applied func([]*wire.Segment)
}

func (s segmentStore) ApplySegments(index uint64, segments []*wire.Segment) error {
	if err := s.Engine.ApplySegments(index, segments); err != nil {
		return markReadOnly(err)
	}
	s.applied(segments)
	return nil
}

func (s segmentStore) Segments(yield func(*wire.Segment) error) error {
	return markHole(s.Engine.Segments(yield))
}

// CatchUp waits until this server has applied everything committed. A member gives up after some seconds without a
// majority.
func (c *Cluster) CatchUp(ctx context.Context) error {
	raft := c.cfg.Raft()
	if raft == nil {
		return ErrNotRunning
	}
	return c.unlessFull(ctx, raft.Ready)
}

// AwaitReady is like CatchUp, but waits however long the other members are away.
func (c *Cluster) AwaitReady(ctx context.Context) error {
	for {
		err := c.cfg.Raft().Ready(ctx)
		if err == nil || !c.Clustered() || !Pause(ctx, FastPollInterval, nil) {
			return err
		}
	}
}

// Commit stores a peer's verified segments through Raft. Entries that only fill this server's own holes bypass it.
func (c *Cluster) Commit(ctx context.Context, segments []*wire.Segment) error {
	segments, err := c.cfg.Unfiltered.Heal(segments)
	if err != nil || len(segments) == 0 {
		return err
	}
	if c.Outdated() { // It would sign a receipt for entries that the real members never get.
		return ErrOutdated
	}
	if c.Clustered() {
		if done, err := c.offer(ctx, segments); done || err != nil {
			return Explain(err)
		}
	}
	if err := c.Propose(ctx, segments); err != nil {
		return err
	}
	return c.CheckApplied(segments)
}

// offer commits segments unless they are committed already. Sync sessions between members often bring what Raft is
// bringing too, and that shouldn't be logged twice.
func (c *Cluster) offer(ctx context.Context, segments []*wire.Segment) (done bool, err error) {
	if !slices.ContainsFunc(segments, func(s *wire.Segment) bool { return !c.isCommitted(s) }) {
		return true, nil
	}
	_, err = c.cfg.Raft().Offer(ctx, segments)
	return err == nil && c.CheckApplied(segments) == nil, err
}

// isCommitted reports whether Raft has brought a segment here. Holding one of this member's own segments proves
// nothing, because it stores those before Raft sees them.
func (c *Cluster) isCommitted(s *wire.Segment) bool {
	held, err := c.cfg.Unfiltered.Holds(s)
	return held && err == nil && s.Log.Device != c.self.Claims.Device
}

// errNotApplied means that a segment fits its log and still isn't stored. The sender may send it again.
var errNotApplied = errors.New("committed, and not yet applied here")

// CheckApplied returns an error if one of the committed segments isn't stored. Applying a command silently drops a
// segment that no longer fits its log.
func (c *Cluster) CheckApplied(segments []*wire.Segment) error {
	for _, s := range segments {
		held, err := c.cfg.Unfiltered.Holds(s)
		if err != nil {
			return err
		}
		if held {
			continue
		}
		if err = c.cfg.Unfiltered.Fits(s); err == nil {
			err = errNotApplied
		}
		return fmt.Errorf("take in %v from %d: %w", s.Log, s.First, err)
	}
	return nil
}

// A member stores its own saves, such as audit events, before they are committed, so that it can be rescued without a
// majority. Its sync sessions carry them to the other members, which commit them.

// ownCommitTimeout is longer than the 15 seconds that a sync session between members may take to reconnect.
const ownCommitTimeout = 20 * time.Second

// AwaitOwnCommit waits until one of this member's own entries is committed. It doesn't wait while the member isn't
// serving, and gives up after a timeout.
func (c *Cluster) AwaitOwnCommit(ctx context.Context, entry crdt.Pos) {
	if !c.running.Load() || !c.Clustered() || len(c.Others()) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, ownCommitTimeout)
	defer cancel()
	nextChange := c.cfg.Unfiltered.Changed
	for changed := nextChange(); c.door.Open() && !c.isOwnCommitted(entry); changed = nextChange() {
		if !Pause(ctx, FastPollInterval/10, changed) {
			c.cfg.Log.Warn("what this member has just saved hasn't reached the others yet")
			return
		}
	}
}

func (c *Cluster) noteOwnCommitted(segments []*wire.Segment) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range segments {
		if s.Log.Device == c.self.Claims.Device && c.Clustered() {
			c.ownCommitted[s.Log] = max(c.ownCommitted[s.Log], s.Last())
		}
	}
}

func (c *Cluster) isOwnCommitted(entry crdt.Pos) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.ownCommitted[entry.Log] >= entry.Seq
}
