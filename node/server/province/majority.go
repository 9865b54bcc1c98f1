package province

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// In a cluster, a majority of the members signs each checkpoint, and each signs only if it holds all that the
// checkpoint names. The checkpoint then replaces its predecessor in a shared item, unless another has done so first.
// Until then nobody obeys it or passes it on, so two checkpoints can never follow the same one.

// TopicSign is the topic of the requests between members that [Signer.Countersign] answers.
const TopicSign = "sign"

// kindNewest is the kind of those shared items. Each is named after its scope, and holds a newestCheckpoint.
const kindNewest = "decided"

type newestCheckpoint struct {
	At    crdt.Cite `json:"at"`
	Hash  crdt.Hash `json:"hash"`
	Chain []byte    `json:"chain,omitempty"` // empty if a single server signed it
}

// SeedItems writes the shared items for the checkpoints that a server has signed alone. It must be called before Raft
// copies that server's data to a second member.
func (s *Signer) SeedItems() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	items := map[crdt.Scope][]byte{}
	for _, scope := range s.cfg.Self.Config.Scopes {
		items[scope] = []byte{}
		if signed := s.cfg.Unfiltered.Authority(scope); signed != nil {
			value, err := json.Marshal(newestCheckpoint{At: signed.Newest, Hash: signed.Hash()})
			if err != nil {
				return err
			}
			items[scope] = value
		}
	}
	return s.cfg.Store.Update(func(tx *store.Tx) (err error) {
		for scope, value := range items {
			err = errors.Join(err, tx.PutLocal(kindNewest, string(scope), value))
		}
		return err
	})
}

// newestItem returns a scope's shared item, or nil if there is none. It fails if this member lacks the checkpoint that
// the item names, as a new member does until a sync session has brought the earlier ones.
func (s *Signer) newestItem(scope crdt.Scope) ([]byte, error) {
	if !s.cfg.Cluster.Clustered() {
		return nil, nil
	}
	value, err := s.cfg.Unfiltered.Local(kindNewest, string(scope))
	if err != nil || len(value) == 0 {
		return nil, err
	}
	var newest newestCheckpoint
	if err := json.Unmarshal(value, &newest); err != nil {
		return nil, err
	}
	held, err := s.cfg.Unfiltered.HoldsCheckpoint(scope, newest.At, newest.Hash)
	if err != nil {
		return nil, err
	}
	if !held {
		return nil, fmt.Errorf("this member still lacks earlier checkpoints of %s", scope)
	}
	return value, nil
}

// commit has a majority sign a checkpoint that this member has signed, and puts it in the place of its predecessor.
func (s *Signer) commit(ctx context.Context, group identity.Group, own reconcile.Believe, predecessor []byte) error {
	checkpoint := own.Checkpoints[0]
	if err := s.gatherSignatures(ctx, group, checkpoint.Scope, own.Chain); err != nil {
		return members.Explain(err)
	}
	chain, err := own.Chain.Encode()
	if err != nil {
		return err
	}
	value, err := json.Marshal(newestCheckpoint{At: checkpoint.At, Hash: own.Hashes[0], Chain: chain})
	if err != nil {
		return err
	}
	item := hub.Item{Kind: kindNewest, Name: string(checkpoint.Scope), Value: value}
	return members.Explain(s.cfg.Raft().Swap(ctx, item, predecessor))
}

// gatherSignatures asks the other members at once, and adds their signatures to chain until a majority has signed.
func (s *Signer) gatherSignatures(
	ctx context.Context, group identity.Group, scope crdt.Scope, chain *identity.Chain,
) error {
	request, err := chain.Encode()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	type response struct {
		from      crdt.Device
		signature []byte
		err       error
	}
	signers := slices.DeleteFunc(s.cfg.Cluster.Others(), func(p members.Peer) bool {
		return group.Member(p.Device) == nil
	})
	responses := make(chan response, len(signers))
	for _, member := range signers {
		go func() {
			signature, err := s.cfg.Cluster.Call(ctx, member, TopicSign, request)
			responses <- response{member.Device, signature, err}
		}()
	}
	failures := []error{hub.ErrAway}
	for range signers {
		r := <-responses
		if r.err == nil && len(r.signature) == len(identity.MemberSignature{}.Signature) {
			r.err = chain.Sign(r.from, func([]byte) []byte { return r.signature })
		}
		failures = append(failures, r.err)
		if group.Signed(chain, scope) == nil {
			break
		}
	}
	if err := group.Signed(chain, scope); err != nil {
		return errors.Join(append(failures, err)...)
	}
	return nil
}

// Countersign signs another member's checkpoint. It waits a few seconds for entries that the checkpoint names.
func (s *Signer) Countersign(ctx context.Context, request []byte) (signature []byte, err error) {
	chain, err := identity.DecodeChain(request)
	if err != nil {
		return nil, err
	}
	all, _, err := chain.Read()
	if err != nil || len(all) != 1 {
		return nil, errors.Join(errors.New("one checkpoint is signed at a time"), err)
	}
	ctx, cancel := context.WithTimeout(ctx, members.CallTimeout)
	defer cancel()
	for {
		changed := s.cfg.Unfiltered.Changed()
		if err = s.checkSignable(chain.Epoch, all[0]); err == nil {
			break
		}
		if !members.Pause(ctx, members.FastPollInterval, changed) {
			return nil, err
		}
	}
	err = chain.Sign(s.cfg.Self.Claims.Device, func(message []byte) []byte {
		signature = s.cfg.Self.Sign(message)
		return signature
	})
	return signature, err
}

// checkSignable returns nil if a checkpoint is of this member's group and hub epoch, and it holds all that is named.
func (s *Signer) checkSignable(groupEpoch uint64, checkpoint *crdt.Checkpoint) error {
	group, signs := s.groupFor(checkpoint.Scope)
	if !signs || group.Epoch != groupEpoch || checkpoint.At.Epoch != s.cfg.Raft().Epoch() {
		return fmt.Errorf("this member doesn't sign for %s in the group of epoch %d", checkpoint.Scope, groupEpoch)
	}
	for _, pin := range checkpoint.Heads {
		if hash, held, err := s.cfg.Unfiltered.HashAt(pin.Log, pin.Seq); err != nil || !held || hash != pin.Hash {
			return errors.Join(fmt.Errorf("this member doesn't hold %v up to %d", pin.Log, pin.Seq), err)
		}
	}
	return nil
}

// applyNewest obeys an item's checkpoint, and then stores the item.
func (s *Signer) applyNewest(item hub.Item, store func() error) error {
	if err := s.obey(item.Value); err != nil {
		return err
	}
	return store()
}

// obey skips a checkpoint whose predecessor isn't held here. A sync session brings it again, with all before it.
func (s *Signer) obey(value []byte) (err error) {
	var newest newestCheckpoint
	if len(value) == 0 || json.Unmarshal(value, &newest) != nil || newest.Chain == nil {
		return nil
	}
	var committed reconcile.Believe
	if committed.Chain, err = identity.DecodeChain(newest.Chain); err == nil {
		committed.Checkpoints, committed.Hashes, err = committed.Chain.Read()
	}
	if err == nil {
		err = s.cfg.Checkpoints.Believe(context.Background(), committed)
	}
	if errors.As(err, new(*reconcile.Refusal)) {
		return nil
	}
	return err
}

// standInAfter is how long a follower watches the leader make no progress before it signs in the leader's place.
const standInAfter = 2 * members.PollInterval

// standInLoop covers a change of leader just after a change of members. A new member is sent only checkpoints that the
// current group has signed, and can't sign the next one without them. If it leads before the group has signed in every
// scope, a follower that holds the checkpoints has to do it.
func (s *Signer) standInLoop() loop.Loop {
	var before []crdt.Scope
	pass := func(ctx context.Context) error {
		waiting := s.scopesAwaitingNewGroup()
		stalled := slices.Equal(waiting, before)
		before = waiting
		if s.cfg.Cluster.Leads() || !s.cfg.Cluster.Serving() || !stalled {
			return nil
		}
		for _, scope := range waiting {
			if err := s.Sign(ctx, scope); err != nil { // Another follower may have been quicker, which is no failure.
				s.cfg.Log.Debug("a checkpoint can't be made in the leader's place", "scope", scope, "error", err)
				break
			}
		}
		return nil
	}
	return loop.Loop{Name: "checkpoints.stand-in", Delay: standInAfter, Every: standInAfter, Run: pass}
}

// scopesAwaitingNewGroup returns the scopes whose newest checkpoint is held here and is signed by a former group.
func (s *Signer) scopesAwaitingNewGroup() (scopes []crdt.Scope) {
	for _, scope := range s.cfg.Self.Config.Scopes {
		if _, signs := s.groupFor(scope); !signs || !s.SignedByFormerGroup(scope) {
			continue
		}
		if item, err := s.newestItem(scope); err == nil && item != nil {
			scopes = append(scopes, scope)
		}
	}
	return scopes
}
