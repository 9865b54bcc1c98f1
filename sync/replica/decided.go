package replica

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Checkpoints is a node's store of the hub's checkpoints. Its methods are called concurrently.
type Checkpoints interface {
	// Newest returns a scope's newest stored checkpoint, or the zero value.
	Newest(scope crdt.Scope) (reconcile.Checkpoint, error)
	// Chain returns the checkpoints that follow after, in at most most bytes and signed by a majority of the current
	// group (see identity.ChainTo). It returns nil if there are none.
	Chain(scope crdt.Scope, after reconcile.Named, most int) (*identity.Chain, error)
	// Believe applies and stores verified checkpoints. When it returns nil they are durable, and Config.Cut reflects
	// them. A *reconcile.Refusal means that they conflict with the stored ones.
	Believe(ctx context.Context, b reconcile.Believe) error
	// StoreGroup keeps a verified certificate of a hub's group durably, so that it is in
	// Config.Directory again after a restart.
	StoreGroup(cert []byte) error
}

// decide carries out a session's requests to read checkpoints for the peer, or to store those that the peer sent.
func (d *drive) decide(ctx context.Context, a reconcile.Action) {
	from := d.r.cfg.Checkpoints
	if from == nil {
		from = noCheckpoints{}
	}
	switch a := a.(type) {
	case reconcile.Chained:
		chain, err := from.Chain(a.Scope, a.After, a.Max)
		d.answer(err, func() { d.s.Chain(chain) })
	case reconcile.Believe:
		d.stored(from.Believe(ctx, a), d.p.Device)
	}
}

// keepGroup stores a group's certificate, if there is one. It is trusted before it is durable: it is signed, and is
// sent again if a crash loses it.
func (d *drive) keepGroup(cert []byte) error {
	if cert == nil || d.r.cfg.Checkpoints == nil {
		return nil
	}
	if _, err := d.r.cfg.Directory.AddGroup(cert); err != nil {
		return err
	}
	return d.r.cfg.Checkpoints.StoreGroup(cert)
}

// decided fills in h with the scope's newest checkpoint and its hub group's certificate.
func (r *Replica) decided(scope crdt.Scope, h *reconcile.Holding) (err error) {
	if r.cfg.Checkpoints == nil {
		return nil
	}
	h.Group = r.cfg.Directory.GroupCertificate(scope)
	h.Checkpoint, err = r.cfg.Checkpoints.Newest(scope)
	return err
}

// noCheckpoints is for a node that takes no checkpoints.
type noCheckpoints struct{}

func (noCheckpoints) Newest(crdt.Scope) (c reconcile.Checkpoint, err error) { return c, nil }
func (noCheckpoints) StoreGroup([]byte) error                               { return nil }
func (noCheckpoints) Chain(crdt.Scope, reconcile.Named, int) (*identity.Chain, error) {
	return nil, nil
}
func (noCheckpoints) Believe(context.Context, reconcile.Believe) error {
	return reconcile.Refuse(reconcile.Unproven, "checkpoints are not kept here")
}
