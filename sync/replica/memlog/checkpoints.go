package memlog

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// decisions holds a scope's stored checkpoints: their combined effect (said), and each one's signed bytes by hash.
type decisions struct {
	said crdt.Authority
	all  map[crdt.Hash]*identity.Signed
}

// deciding returns a scope's checkpoints. The caller holds n.mu.
func (n *Node) deciding(scope crdt.Scope) *decisions {
	if n.decisions == nil {
		n.decisions = map[crdt.Scope]*decisions{}
	}
	if n.decisions[scope] == nil {
		n.decisions[scope] = &decisions{all: map[crdt.Hash]*identity.Signed{}}
	}
	return n.decisions[scope]
}

// Newest returns the position and hash of a scope's newest stored checkpoint, or the zero value if there is none.
func (n *Node) Newest(scope crdt.Scope) (reconcile.Checkpoint, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	d := n.deciding(scope)
	c := reconcile.Checkpoint{At: d.said.Newest, Hash: d.said.Hash()}
	if s := d.all[c.Hash]; s != nil {
		c.Signed = s.Epoch
	}
	return c, nil
}

// Chain returns a scope's signed checkpoints that follow after, in at most most bytes, or nil if there are none.
func (n *Node) Chain(scope crdt.Scope, after reconcile.Named, most int) (*identity.Chain, error) {
	g, ok := n.Directory.Group(scope)
	if !ok {
		return nil, nil
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	d := n.deciding(scope)
	find := func(b [16]byte) (crdt.Hash, bool) {
		for h := range d.all {
			if [16]byte(h[:16]) == b {
				return h, true
			}
		}
		return crdt.Hash{}, false
	}
	return identity.ChainTo(&g, scope, d.said.Hash(), after.Hash, most, func(h crdt.Hash) *identity.Signed { return d.all[h] }, find), nil
}

// Believe applies and stores a verified chain of checkpoints. It refuses one that doesn't fit those already stored.
func (n *Node) Believe(_ context.Context, b reconcile.Believe) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	d := n.deciding(b.Checkpoints[0].Scope)
	for i, c := range b.Checkpoints {
		if d.said.Holds(c.At, b.Hashes[i]) {
			continue
		}
		if err := d.said.Apply(c, b.Hashes[i]); err != nil {
			return refusal(err)
		}
		d.all[b.Hashes[i]] = &identity.Signed{Bytes: b.Chain.Checkpoints[i], Prev: c.Prev}
	}
	last := d.all[b.Hashes[len(b.Hashes)-1]]
	if b.Chain.Epoch >= last.Epoch {
		last.Epoch, last.Signatures = b.Chain.Epoch, b.Chain.Signatures
	}
	n.change()
	return nil
}

func refusal(err error) error {
	switch {
	case errors.Is(err, crdt.ErrTwoFaced):
		return reconcile.Refuse(reconcile.Fork, "%v", err)
	case errors.Is(err, crdt.ErrOrder), errors.Is(err, crdt.ErrCheckpoint):
		return reconcile.Refuse(reconcile.Chain, "%v", err)
	}
	return err
}

// StoreGroup verifies a hub group's certificate and adds it to n.Directory.
func (n *Node) StoreGroup(cert []byte) error {
	_, err := n.Directory.AddGroup(cert)
	n.mu.Lock()
	defer n.mu.Unlock()
	n.change()
	return err
}

// Ended returns the seq at which a revocation ends a log, and whether its device is revoked.
func (n *Node) Ended(log crdt.LogID) (uint64, bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.deciding(log.Scope).said.Cut(log)
}
