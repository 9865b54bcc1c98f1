package daemon

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/cluster"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Among several members a checkpoint is signed by a majority, each of which holds what it names.
// It then takes the place of the one before it in a shared item, unless another has done so first.
// Nobody obeys or passes on one that hasn't: so there are never two that follow the same.

const kindDecided, topicSign = "decided", "sign"

// newestDecided is that item.
type newestDecided struct {
	At    crdt.Cite `json:"at"`
	Hash  crdt.Hash `json:"hash"`
	Chain []byte    `json:"chain,omitempty"` // none: it was signed by a member that was alone
}

// noteDecided writes the items of a member that has been alone, before the first other is filled.
func (d *Daemon) noteDecided() error {
	d.deciding.Lock()
	defer d.deciding.Unlock()
	items := map[crdt.Scope][]byte{}
	for _, scope := range d.self.Config.Scopes {
		items[scope] = []byte{}
		if a := d.engine.Authority(scope); a != nil {
			b, err := json.Marshal(newestDecided{At: a.Newest, Hash: a.Hash()})
			if err != nil {
				return err
			}
			items[scope] = b
		}
	}
	return d.store.Update(func(tx *store.Tx) (err error) {
		for scope, b := range items {
			err = errors.Join(err, tx.PutLocal(kindDecided, string(scope), b))
		}
		return err
	})
}

// lastDecided reads the item of a scope, where this member holds the checkpoint that it names: one
// that was just filled gets the earlier ones by a session.
func (d *Daemon) lastDecided(scope crdt.Scope) (read []byte, err error) {
	if !d.cluster.Clustered() {
		return nil, nil
	}
	if read, err = d.engine.Local(kindDecided, string(scope)); err != nil || len(read) == 0 {
		return nil, err
	}
	var last newestDecided
	if err := json.Unmarshal(read, &last); err != nil {
		return nil, err
	}
	if !d.engine.Authority(scope).Holds(last.At, last.Hash) {
		return nil, fmt.Errorf("this member still lacks earlier checkpoints of %s", scope)
	}
	return read, nil
}

// decideTogether has a checkpoint that this member has signed become the province's.
func (d *Daemon) decideTogether(ctx context.Context, g identity.Group, b reconcile.Believe, read []byte) error {
	c := b.Checkpoints[0]
	if err := d.gatherSignatures(ctx, g, c.Scope, b.Chain); err != nil {
		return cluster.Explain(err)
	}
	chain, err := b.Chain.Encode()
	if err != nil {
		return err
	}
	item, err := json.Marshal(newestDecided{At: c.At, Hash: b.Hashes[0], Chain: chain})
	if err != nil {
		return err
	}
	return cluster.Explain(d.hub.Swap(ctx, hub.Item{Kind: kindDecided, Name: string(c.Scope), Value: item}, read))
}

func (d *Daemon) gatherSignatures(ctx context.Context, g identity.Group, scope crdt.Scope, chain *identity.Chain) error {
	question, err := chain.Encode()
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	type answer struct {
		by        crdt.Device
		signature []byte
		err       error
	}
	others := slices.DeleteFunc(d.cluster.Others(), func(m cluster.Peer) bool { return g.Member(m.Device) == nil })
	answers := make(chan answer, len(others))
	for _, m := range others {
		go func() {
			signature, err := d.cluster.Call(ctx, m, topicSign, question)
			answers <- answer{m.Device, signature, err}
		}()
	}
	why := []error{hub.ErrAway}
	for range others {
		a := <-answers
		if a.err == nil && len(a.signature) == len(identity.MemberSignature{}.Signature) {
			a.err = chain.Sign(a.by, func([]byte) []byte { return a.signature })
		}
		if why = append(why, a.err); g.Signed(chain, scope) == nil {
			break
		}
	}
	if err := g.Signed(chain, scope); err != nil {
		return errors.Join(append(why, err)...)
	}
	return nil
}

// countersign signs another member's checkpoint, as soon as all that it names is held here.
func (d *Daemon) countersign(ctx context.Context, question []byte) (signature []byte, err error) {
	chain, err := identity.DecodeChain(question)
	if err != nil {
		return nil, err
	}
	all, _, err := chain.Read()
	if err != nil || len(all) != 1 {
		return nil, errors.Join(errors.New("one checkpoint is signed at a time"), err)
	}
	ctx, stop := context.WithTimeout(ctx, cluster.CallTimeout)
	defer stop()
	for {
		changed := d.engine.Changed()
		if err = d.agrees(chain.Epoch, all[0]); err == nil {
			break
		}
		if !cluster.Pause(ctx, cluster.FastPollInterval, changed) {
			return nil, err
		}
	}
	err = chain.Sign(d.self.Claims.Device, func(message []byte) []byte {
		signature = d.sign(message)
		return signature
	})
	return signature, err
}

func (d *Daemon) agrees(epoch uint64, c *crdt.Checkpoint) error {
	if g, signs := d.decides(c.Scope); !signs || g.Epoch != epoch || c.At.Epoch != d.hub.Epoch() {
		return fmt.Errorf("this member doesn't sign for %s in the group of epoch %d", c.Scope, epoch)
	}
	for _, pin := range c.Heads {
		if hash, held, err := d.engine.HashAt(pin.Log, pin.Seq); err != nil || !held || hash != pin.Hash {
			return errors.Join(fmt.Errorf("this member doesn't hold %v up to %d", pin.Log, pin.Seq), err)
		}
	}
	return nil
}

// obeyDecided obeys the checkpoint of an item. One that follows what isn't held here comes again, with
// all before it, by a session.
func (d *Daemon) obeyDecided(item []byte) error {
	var last newestDecided
	if len(item) == 0 || json.Unmarshal(item, &last) != nil || last.Chain == nil {
		return nil
	}
	b := reconcile.Believe{}
	var err error
	if b.Chain, err = identity.DecodeChain(last.Chain); err == nil {
		b.Checkpoints, b.Hashes, err = b.Chain.Read()
	}
	if err == nil {
		err = d.checkpoints.Believe(context.Background(), b)
	}
	if refusal := (*reconcile.Refusal)(nil); errors.As(err, &refusal) {
		return nil
	}
	return err
}

// signedByFormer says whether the newest checkpoint of a scope is signed by a group of before. Nobody
// who lacks it believes it, until the present one has signed another.
func (d *Daemon) signedByFormer(scope crdt.Scope) bool {
	g, _ := d.self.Directory.Group(scope)
	newest, err := d.engine.Newest(scope)
	return err == nil && g.Epoch > 1 && newest.Signed != g.Epoch
}

// stalledSigning is how long a follower watches the leader make no progress before it signs itself.
const stalledSigning = 2 * cluster.PollInterval

// keepSigningForLeader covers a change of leader just after a change of members. A new member is sent only
// checkpoints that the present group has signed, and can't sign the next one without them. If it leads before
// that has happened in every scope, a follower that holds them has to do it.
func (d *Daemon) keepSigningForLeader(ctx context.Context) error {
	var before []crdt.Scope
	for cluster.Pause(ctx, stalledSigning, nil) {
		waiting := d.awaitingNewGroup()
		if !d.Leads() && d.cluster.Serving() && slices.Equal(waiting, before) {
			for _, scope := range waiting {
				if err := d.decideIn(ctx, scope, nil); err != nil {
					d.opts.Log.Debug("a checkpoint can't be made in the leader's place", "scope", scope, "error", err)
					break
				}
			}
		}
		before = waiting
	}
	return nil
}

// awaitingNewGroup returns the scopes whose newest checkpoint is held here and is signed by a former group.
func (d *Daemon) awaitingNewGroup() (scopes []crdt.Scope) {
	for _, scope := range d.self.Config.Scopes {
		if _, signs := d.decides(scope); !signs || !d.signedByFormer(scope) {
			continue
		}
		if last, err := d.lastDecided(scope); err == nil && last != nil {
			scopes = append(scopes, scope)
		}
	}
	return scopes
}
