package members

import (
	"context"
	"crypto/ed25519"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// leaderlessGrace is how long a member goes on serving without a leader. It is longer than an election takes.
const leaderlessGrace = 5 * time.Second

// WrapCarrier adapts the node's carrier to a province with several members. A member turns offices away while it isn't
// serving, and an office connects to one member at a time. Call it once, after Raft is opened.
func (c *Cluster) WrapCarrier(carrier replica.Carrier) replica.Carrier {
	switch {
	case c.Clustered():
		c.door = &Door{Carrier: carrier, Fellow: func(key ed25519.PublicKey) bool {
			_, ok := c.pastOrPresentMember(key)
			return ok
		}}
		return c.door
	case c.cfg.Raft() != nil:
		return carrier
	}
	return &Turns{Carrier: carrier, Patience: Patience, Member: c.isMemberKey}
}

// isMemberKey reports whether a peer is a member, and whether the province has several.
func (c *Cluster) isMemberKey(key ed25519.PublicKey) (is, several bool) {
	claims, _ := c.self.Directory.ByPeerKey(key)
	group := c.certifiedGroup()
	is = group.Member(claims.Device) != nil || claims.Role == identity.RoleHub && group.Epoch <= 1
	return is, len(group.Members) > 1
}

// Serving reports false on a member that may lag behind the others. A node that isn't clustered always serves.
func (c *Cluster) Serving() bool { return !c.Clustered() || c.door != nil && c.door.Open() }

// CheckServing returns ErrNotServing if this server mustn't answer for the province, because its data may be old.
func (c *Cluster) CheckServing() error {
	if !c.Serving() || c.cfg.Raft() != nil && c.self.Config.Province != nil && c.Outdated() {
		return ErrNotServing
	}
	return nil
}

// doorLoop lets offices in only while this member can commit their saves and is up to date.
func (c *Cluster) doorLoop() loop.Loop {
	leader := &leaderWatch{wake: loop.NewSignal()}
	raftChanged := func() <-chan struct{} { return c.cfg.Raft().Changed() }
	return loop.Loop{
		Name: "cluster.serve", Every: PollInterval, Wake: leader.wake,
		Changed: []func() <-chan struct{}{raftChanged, c.cfg.Unfiltered.Changed},
		Run: func(ctx context.Context) error {
			standing := c.cfg.Raft().Standing()
			fit := leader.recentlySeen(standing.Leader != "") && !standing.Filling && !standing.Stuck &&
				c.InGroup(c.self.Claims.Device) && !c.removed()
			c.door.Set(fit && (c.door.Open() || c.caughtUp(ctx)))
			return nil
		},
	}
}

// caughtUp reports whether this member has applied all that was committed while it was away, such as a revocation.
func (c *Cluster) caughtUp(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, PollInterval)
	defer cancel()
	return c.cfg.Raft().Ready(ctx) == nil
}

// leaderWatch bridges elections, so that offices aren't disconnected by each one. Only one goroutine may use it.
type leaderWatch struct {
	wake    loop.Signal  // notified when a grace period ends
	seen    bool         // whether there is a leader, or was one within the grace period
	expired *atomic.Bool // whether the current grace period has ended; nil outside one
}

// recentlySeen takes whether a leader is known now, and reports whether one was known within leaderlessGrace.
func (w *leaderWatch) recentlySeen(hasLeader bool) bool {
	switch {
	case hasLeader:
		w.seen, w.expired = true, nil
	case w.seen && w.expired == nil:
		expired := new(atomic.Bool)
		w.expired = expired
		time.AfterFunc(leaderlessGrace, func() { // A deadline on the monotonic clock, which nobody can set back.
			expired.Store(true)
			w.wake.Notify()
		})
	case w.seen && w.expired.Load():
		w.seen, w.expired = false, nil
	}
	return w.seen
}
