package province

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// defaultInterval is how often the progress of a scope's logs is signed, unless node.json says otherwise.
const defaultInterval = time.Hour

// SignerConfig is what a Signer needs.
type SignerConfig struct {
	part.Env
	Self        *datadir.Self
	Store       *store.Store
	Cluster     *members.Cluster
	Checkpoints *checkpointsync.Follower
	Raft        func() *hub.Hub // opened after the Signer is constructed
}

// Signer makes a server's checkpoints.
type Signer struct {
	cfg SignerConfig
	mu  sync.Mutex // held while a checkpoint is made, because each one names its predecessor
}

// NewSigner returns a Signer.
func NewSigner(cfg SignerConfig) *Signer { return &Signer{cfg: cfg} }

// Part returns the loops that sign checkpoints, and the shared item through which members agree on them.
func (s *Signer) Part() part.Part {
	interval := s.interval()
	atNextInterval := loop.Backoff{Min: interval, Max: interval}
	retry := loop.NewSignal() // A failed periodic pass hands over to the other loop, which retries sooner.

	// This loop signs what can't wait: at the start of a term, and after a change of members.
	due := loop.Loop{
		Name: "checkpoints.due", LeaderOnly: true, Backoff: atNextInterval,
		Wake: s.cfg.Cluster.GroupChanged(), Changed: []func() <-chan struct{}{func() <-chan struct{} { return retry }},
		Run: func(ctx context.Context) error { return s.signScopes(ctx, s.isDue) },
	}
	periodic := loop.Loop{
		Name: "checkpoints.periodic", LeaderOnly: true, Delay: interval, Every: interval, Backoff: atNextInterval,
		Run: func(ctx context.Context) error {
			err := s.signScopes(ctx, func(crdt.Scope) bool { return true })
			if err != nil && s.cfg.Cluster.Clustered() {
				retry.Notify()
			}
			return err
		},
	}
	p := part.Part{Name: "checkpoints", Items: []part.Item{{Kind: kindNewest, Apply: s.applyNewest}}}
	if s.cfg.Cluster.Clustered() {
		due.Backoff = loop.Backoff{Min: time.Second, Max: time.Second} // The others may just be catching up.
		p.Loops = append(p.Loops, s.standInLoop())
	}
	p.Loops = append(p.Loops, due, periodic)
	return p
}

func (s *Signer) interval() time.Duration {
	if minutes := s.cfg.Self.Config.CheckpointMinutes; minutes > 0 {
		return time.Duration(minutes) * time.Minute
	}
	return defaultInterval
}

// signScopes signs a checkpoint of each wanted scope. A failure doesn't keep it from trying the others.
func (s *Signer) signScopes(ctx context.Context, wanted func(crdt.Scope) bool) error {
	var failed []crdt.Scope
	var first error
	for _, scope := range s.cfg.Self.Config.Scopes {
		if _, signs := s.groupFor(scope); ctx.Err() != nil || !signs || !wanted(scope) {
			continue
		}
		if err := s.Sign(ctx, scope); err != nil {
			failed, first = append(failed, scope), cmp.Or(first, err)
		}
	}
	if first == nil {
		return nil
	}
	cause := cmp.Or(errors.Unwrap(first), first) // The log needs the cause more than the advice for users.
	return fmt.Errorf("sign checkpoints of %d scopes, first %s: %w", len(failed), failed[0], cause)
}

// isDue reports whether a scope's checkpoint shouldn't wait for the interval. The first is signed at once, while there
// are no records that an engine would have to reread for it. A restored hub, whose epoch is new, does wait, so that its
// offices can tell it what it had signed after the backup.
func (s *Signer) isDue(scope crdt.Scope) bool {
	signed := s.cfg.Unfiltered.Authority(scope)
	if signed == nil || s.SignedByFormerGroup(scope) {
		return true
	}
	age := s.cfg.Now().Sub(time.UnixMilli(signed.TimeMS)).Abs() // A leap that was signed stays in the chain.
	return signed.Newest.Epoch == s.cfg.Raft().Epoch() && age >= s.interval()
}

// SignedByFormerGroup reports whether an earlier group of members signed a scope's newest checkpoint. A node that lacks
// that checkpoint won't accept it until the current group has signed another.
func (s *Signer) SignedByFormerGroup(scope crdt.Scope) bool {
	group, _ := s.cfg.Self.Directory.Group(scope)
	newest, err := s.cfg.Unfiltered.Newest(scope)
	return err == nil && group.Epoch > 1 && newest.Signed != group.Epoch
}

// groupFor returns the group that signs a scope's checkpoints, and whether this server belongs to it.
func (s *Signer) groupFor(scope crdt.Scope) (group identity.Group, signs bool) {
	group, known := s.cfg.Self.Directory.Group(scope)
	return group, known && s.cfg.Raft() != nil && group.Member(s.cfg.Self.Claims.Device) != nil
}

// Sign makes a checkpoint that says how far this server holds a scope's logs, and revokes the given devices from there
// on. It makes none if there is nothing new to say. The checkpoint's floor is empty, so every node keeps every entry.
func (s *Signer) Sign(ctx context.Context, scope crdt.Scope, revoke ...crdt.Device) error {
	return s.sign(ctx, scope, revoke, nil)
}

// Repeat makes a checkpoint with revocations that were signed before, in a checkpoint that is now void.
func (s *Signer) Repeat(ctx context.Context, scope crdt.Scope, cuts []crdt.Cut) error {
	return s.sign(ctx, scope, nil, cuts)
}

func (s *Signer) sign(ctx context.Context, scope crdt.Scope, revoke []crdt.Device, repeat []crdt.Cut) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	group, signs := s.groupFor(scope)
	if !signs {
		return node.Errorf(node.Unavailable, "Máy này không ký điểm kiểm tra của %s.",
			"this machine signs no checkpoints of %s", scope)
	}
	predecessor, err := s.newestItem(scope)
	if err != nil {
		return err
	}
	heads, err := s.cfg.Unfiltered.Heads(scope)
	if err != nil {
		return err
	}
	signed := cmp.Or(s.cfg.Unfiltered.Authority(scope), &crdt.Authority{})
	raft := s.cfg.Raft()
	checkpoint := nextCheckpoint(signed, heads, crdt.Cite{Epoch: raft.Epoch(), Index: raft.Index()}, s.cfg.Now())
	checkpoint.Scope, checkpoint.Cuts = scope, revocations(revoke, heads, signed.Epoch+1)
	for _, cut := range repeat {
		cut.Epoch = signed.Epoch + 1
		checkpoint.Cuts = append(checkpoint.Cuts, cut)
	}
	empty := len(checkpoint.Heads)+len(checkpoint.Cuts) == 0
	if empty && signed.Newest != (crdt.Cite{}) && !s.SignedByFormerGroup(scope) {
		return nil
	}

	body, err := wire.EncodeCheckpoint(checkpoint)
	if err != nil {
		return err
	}
	chain := &identity.Chain{Epoch: group.Epoch, Checkpoints: [][]byte{body}}
	if err := chain.Sign(s.cfg.Self.Claims.Device, s.cfg.Self.Sign); err != nil {
		return err
	}
	own := reconcile.Believe{
		Chain: chain, Checkpoints: []*crdt.Checkpoint{checkpoint}, Hashes: []crdt.Hash{wire.CheckpointHash(body)},
	}
	switch {
	case s.cfg.Cluster.Clustered():
		return s.commit(ctx, group, own, predecessor)
	case group.Majority() > 1:
		return members.ErrOutdated
	}
	return s.cfg.Checkpoints.Believe(ctx, own)
}

// nextCheckpoint returns the checkpoint that follows those signed so far. It names the logs that have grown since or,
// in a new hub epoch, all logs. Its position is Raft's, or one past its predecessor's if Raft hasn't advanced.
func nextCheckpoint(
	signed *crdt.Authority, heads map[crdt.LogID]crdt.Head, at crdt.Cite, now time.Time,
) *crdt.Checkpoint {
	next := &crdt.Checkpoint{At: at, Prev: signed.Hash(), TimeMS: max(now.UnixMilli(), signed.TimeMS)}
	if next.At.Compare(signed.Newest) <= 0 {
		next.At.Index = signed.Newest.Index + 1
	}
	for _, log := range slices.SortedFunc(maps.Keys(heads), crdt.LogID.Compare) {
		head := heads[log]
		last, current := signed.Head(log)
		if log.Class > crdt.ClassBulk || current && head.Seq <= last.Seq {
			continue
		}
		next.Heads = append(next.Heads, crdt.Pin{Log: log, Seq: head.Seq, Hash: head.Hash})
		if head.Seq > last.Seq {
			next.Witnesses = append(next.Witnesses, crdt.Witness{Log: log, Seq: head.Seq, TimeMS: next.TimeMS})
		}
	}
	return next
}

// revocations ends each device's logs at their current heads.
func revocations(devices []crdt.Device, heads map[crdt.LogID]crdt.Head, epoch uint64) (cuts []crdt.Cut) {
	for _, device := range devices {
		cut := crdt.Cut{Subject: crdt.Subject{Kind: crdt.SubjectDevice, Device: device}, Epoch: epoch}
		for _, log := range slices.SortedFunc(maps.Keys(heads), crdt.LogID.Compare) {
			if log.Device == device && log.Class <= crdt.ClassBulk {
				cut.Logs = append(cut.Logs, crdt.Pin{Log: log, Seq: heads[log].Seq, Hash: heads[log].Hash})
			}
		}
		cuts = append(cuts, cut)
	}
	return cuts
}
