package replica

import (
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// snapshot is the heads, receipts and checkpoints of some scopes, as read from the store at one moment for a session.
type snapshot struct {
	view    reconcile.View
	changed <-chan struct{} // closed when the view is out of date
	forks   uint64          // Replica.forks at that moment
}

// cachedScope caches one scope's heads, receipts and checkpoint. All sessions share it until the scope changes.
type cachedScope struct {
	reconcile.Holding
	changed <-chan struct{}    // from before it was read
	owed    []identity.LogHead // what this node has yet to sign a receipt for; nil if nothing
}

// look returns the heads and receipts held in all of this node's scopes, after signing any receipts that it owes.
func (r *Replica) look(ctx context.Context) (snapshot, error) { return r.lookAt(ctx, r.cfg.Scopes) }

// lookAt returns what is held of some scopes. It first signs the receipts that this node owes for them.
func (r *Replica) lookAt(ctx context.Context, scopes []crdt.Scope) (snapshot, error) {
	r.viewing.Lock()
	defer r.viewing.Unlock()
	before, owed, err := r.readView(scopes)
	if err != nil || len(owed) == 0 {
		return before, err
	}
	if err := r.sign(ctx, scopes, owed); err != nil {
		return snapshot{}, err
	}
	s, still, err := r.readView(scopes)
	for scope, heads := range still {
		if slices.Equal(heads, owed[scope]) {
			r.scopes[scope].owed = nil // The store prefers the receipt that it had, so signing again wouldn't help.
		} else {
			s.changed = before.changed // Entries have come meanwhile. Their receipt mustn't wait for the next change.
		}
	}
	return s, err
}

// owing is the heads that this node has yet to sign a receipt for, by scope.
type owing map[crdt.Scope][]identity.LogHead

func (r *Replica) readView(scopes []crdt.Scope) (snapshot, owing, error) {
	s, owed := snapshot{view: make(reconcile.View, len(scopes)), changed: r.cfg.Log.ChangedIn(scopes...)}, owing{}
	s.forks = r.forks.Load()
	var writes crdt.Incarnation
	if r.cfg.Incarnation != nil {
		writes = r.cfg.Incarnation()
	}
	if r.scopes == nil {
		r.scopes = map[crdt.Scope]*cachedScope{}
	}
	for _, scope := range scopes {
		c := r.scopes[scope]
		if !r.isCurrent(scope, c, writes) {
			var err error
			if c, err = r.readScope(scope, writes); err != nil {
				return snapshot{}, nil, fmt.Errorf("scope %q: %w", scope, err)
			}
			r.scopes[scope] = c
		}
		s.view[scope] = c.Holding
		if c.owed != nil {
			owed[scope] = c.owed
		}
	}
	return s, owed, nil
}

// isCurrent reports whether a scope's cached heads and receipts are still up to date. It also compares the incarnation
// and the hub group, whose changes the log doesn't announce.
func (r *Replica) isCurrent(scope crdt.Scope, c *cachedScope, writes crdt.Incarnation) bool {
	if c == nil {
		return false
	}
	select {
	case <-c.changed:
		return false
	default:
		return c.Writes == writes && (r.cfg.Checkpoints == nil || r.cfg.Directory.HasGroupCertificate(scope, c.Group))
	}
}

func (r *Replica) readScope(scope crdt.Scope, writes crdt.Incarnation) (_ *cachedScope, err error) {
	c := &cachedScope{changed: r.cfg.Log.ChangedIn(scope), Holding: reconcile.Holding{Writes: writes}}
	if c.Heads, err = r.cfg.Log.Heads(scope); err != nil {
		return nil, err
	}
	if c.Receipts, err = r.cfg.Log.Receipts(scope); err != nil {
		return nil, err
	}
	if heads, owes := c.Owes(r.own); owes {
		c.owed = heads
	}
	return c, r.decided(scope, &c.Holding)
}

// sign signs and stores the receipts that are owed.
func (r *Replica) sign(ctx context.Context, scopes []crdt.Scope, owed owing) error {
	for _, scope := range scopes {
		if owed[scope] == nil {
			continue
		}
		receipt, err := r.cfg.Sign(ctx, scope, owed[scope])
		if err != nil {
			return fmt.Errorf("scope %q: sign a receipt: %w", scope, err)
		}
		if err := r.cfg.Log.StoreReceipt(receipt); err != nil {
			return fmt.Errorf("scope %q: %w", scope, err)
		}
	}
	return nil
}
