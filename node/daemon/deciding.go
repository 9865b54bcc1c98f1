package daemon

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/cluster"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// decideEvery is how often a province signs a checkpoint of a scope at most, unless node.json
// says otherwise. A cut doesn't wait.
const decideEvery = time.Hour

// deciding is held while a checkpoint is made: each names the one before it.
type deciding struct{ sync.Mutex }

// decides says whether this machine signs checkpoints of a scope, and for which group.
func (d *Daemon) decides(scope crdt.Scope) (g identity.Group, ok bool) {
	g, ok = d.self.Directory.Group(scope)
	return g, ok && d.hub != nil && g.Member(d.self.Claims.Device) != nil
}

func (d *Daemon) decidingEvery() time.Duration {
	if minutes := d.self.Config.CheckpointMinutes; minutes > 0 {
		return time.Duration(minutes) * time.Minute
	}
	return decideEvery
}

// keepDeciding signs checkpoints while this member leads, until ctx ends.
func (d *Daemon) keepDeciding(ctx context.Context) error {
	if d.hub == nil {
		return nil
	}
	return d.WhileLeading(ctx, func(ctx context.Context) error {
		next := time.NewTicker(d.decidingEvery())
		defer next.Stop()
		for all := false; ; {
			var again <-chan time.Time
			if !d.decideSome(ctx, all) && d.cluster.Clustered() {
				again = time.After(time.Second) // the others may just be catching up
			}
			select {
			case <-ctx.Done():
				return nil
			case <-next.C:
				all = true
			case <-again:
				all = false
			case <-d.cluster.GroupChanged():
				all = false
			}
		}
	})
}

// decideSome signs for all scopes, or those that are due. It says whether all went well.
func (d *Daemon) decideSome(ctx context.Context, all bool) bool {
	var failed []crdt.Scope
	var first error
	for _, scope := range d.self.Config.Scopes {
		if _, signs := d.decides(scope); ctx.Err() != nil || !signs || !all && !d.isDue(scope) && !d.signedByFormer(scope) {
			continue
		}
		if err := d.decideIn(ctx, scope, nil); err != nil {
			failed, first = append(failed, scope), cmp.Or(first, err)
		}
	}
	if first != nil && ctx.Err() == nil {
		d.opts.Log.Error("a checkpoint can't be made; the next one covers more", "scope", failed[0], "scopes", len(failed), "error", cmp.Or(errors.Unwrap(first), first))
	}
	return first == nil
}

// isDue says whether a checkpoint is made as soon as the hub runs. The first of a scope is,
// while there is nothing yet that has to be read anew for it. A hub that was restored first
// hears from its offices what it had decided since.
func (d *Daemon) isDue(scope crdt.Scope) bool {
	a := d.engine.Authority(scope)
	return a == nil || a.Newest.Epoch == d.hub.Epoch() && d.opts.Now().Sub(time.UnixMilli(a.TimeMS)) >= d.decidingEvery()
}

// decide signs a checkpoint of a scope: how far its logs are held here, and whose end. Where
// there is nothing to say, none. Its floor is empty, so everyone keeps everything.
func (d *Daemon) decide(scope crdt.Scope, cut func(heads map[crdt.LogID]crdt.Head, epoch uint64) []crdt.Cut) error {
	return d.decideIn(context.Background(), scope, cut)
}

func (d *Daemon) decideIn(ctx context.Context, scope crdt.Scope, cut func(heads map[crdt.LogID]crdt.Head, epoch uint64) []crdt.Cut) error {
	d.deciding.Lock()
	defer d.deciding.Unlock()
	group, ok := d.decides(scope)
	if !ok {
		return node.Errorf(node.Unavailable, "Máy này không ký điểm kiểm tra của %s.", "this machine signs no checkpoints of %s", scope)
	}
	last, err := d.lastDecided(scope)
	if err != nil {
		return err
	}
	heads, err := d.engine.Heads(scope)
	if err != nil {
		return err
	}
	said := d.engine.Authority(scope)
	if said == nil {
		said = &crdt.Authority{}
	}
	c := nextCheckpoint(said, heads, crdt.Cite{Epoch: d.hub.Epoch(), Index: d.hub.Index()}, d.opts.Now().UnixMilli())
	c.Scope = scope
	if cut != nil {
		c.Cuts = cut(heads, said.Epoch+1)
	}
	if len(c.Heads)+len(c.Cuts) == 0 && said.Newest != (crdt.Cite{}) && !d.signedByFormer(scope) {
		return nil
	}
	body, err := wire.EncodeCheckpoint(c)
	if err != nil {
		return err
	}
	chain := &identity.Chain{Epoch: group.Epoch, Checkpoints: [][]byte{body}}
	if err := chain.Sign(d.self.Claims.Device, d.sign); err != nil {
		return err
	}
	b := reconcile.Believe{Chain: chain, Checkpoints: []*crdt.Checkpoint{c}, Hashes: []crdt.Hash{wire.CheckpointHash(body)}}
	switch {
	case d.cluster.Clustered():
		return d.decideTogether(ctx, group, b, last)
	case group.Majority() > 1:
		return cluster.ErrOutdated
	}
	return d.checkpoints.Believe(context.Background(), b)
}

// nextCheckpoint follows what was said with the logs that are held further than it says, or
// all in a new hub epoch. Raft has ordered what is held; where it has ordered nothing since,
// the index goes on by itself.
func nextCheckpoint(said *crdt.Authority, heads map[crdt.LogID]crdt.Head, at crdt.Cite, nowMS int64) *crdt.Checkpoint {
	c := &crdt.Checkpoint{At: at, Prev: said.Hash(), TimeMS: max(nowMS, said.TimeMS)}
	if c.At.Compare(said.Newest) <= 0 {
		c.At.Index = said.Newest.Index + 1
	}
	for _, log := range slices.SortedFunc(maps.Keys(heads), crdt.LogID.Compare) {
		head := heads[log]
		last, current := said.Head(log)
		if log.Class > crdt.ClassBulk || current && head.Seq <= last.Seq {
			continue
		}
		c.Heads = append(c.Heads, crdt.Pin{Log: log, Seq: head.Seq, Hash: head.Hash})
		if head.Seq > last.Seq {
			c.Witnesses = append(c.Witnesses, crdt.Witness{Log: log, Seq: head.Seq, TimeMS: c.TimeMS})
		}
	}
	return c
}
