package province

import (
	"context"
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
)

const due, periodic = "checkpoints.due", "checkpoints.periodic"

func TestFirstCheckpointIsSignedAtOnceAndProgressOncePerInterval(t *testing.T) {
	s := newServer(t)
	if !s.signs(due) {
		t.Fatal("the first checkpoint waits")
	}
	if s.signs(periodic) {
		t.Error("a checkpoint was signed with nothing to say")
	}
	testkit.Check(t, s.Cluster.Commit(t.Context(), testkit.Petition(t, s.box)))
	if s.signs(due) {
		t.Error("progress was signed before the interval ended")
	}
	if !s.signs(periodic) || !s.Checkpoints.IsNamed(s.box.Claims.Device) {
		t.Error("progress wasn't signed at the interval")
	}
	testkit.Check(t, s.Cluster.Commit(t.Context(), testkit.Petition(t, s.laptop)))
	if s.now = s.now.Add(time.Hour); !s.signs(due) {
		t.Error("a server that starts after more than an interval waits for another")
	}
}

func TestNewGroupSignsAtOnceEvenWithNothingToSay(t *testing.T) {
	s := newServer(t)
	s.signs(due)
	testkit.Check(t, s.Self.Directory.Learn(s.root.Group(2, s.Self)))
	if !s.Signer.SignedByFormerGroup(commune) || !s.signs(due) || s.Signer.SignedByFormerGroup(commune) {
		t.Error("the new group hasn't replaced the former group's checkpoint")
	}
}

func TestServerSignsAloneOnlyIfItIsTheWholeGroup(t *testing.T) {
	s := newServer(t)
	other := s.root.Certify("Other", identity.RoleHub, testkit.ProvinceScope, commune)
	testkit.Check(t, s.Self.Directory.Learn(s.root.Group(2, s.Self, other)))
	if err := s.Signer.Sign(t.Context(), commune); !errors.Is(err, members.ErrOutdated) {
		t.Errorf("as one of two: %v", err)
	}
	testkit.Check(t, s.Self.Directory.Learn(s.root.Group(3, other)))
	if err := s.Signer.Sign(t.Context(), commune); node.CodeOf(err) != node.Unavailable {
		t.Errorf("outside the group: %v", err)
	}
	if s.Unfiltered.Authority(commune) != nil {
		t.Error("a checkpoint took effect")
	}
}

func TestNextCheckpointAdvancesEvenIfRaftAndTheClockDoNot(t *testing.T) {
	signed := &crdt.Authority{Newest: crdt.Cite{Epoch: 1, Index: 9}, TimeMS: 5000}
	next := nextCheckpoint(signed, nil, crdt.Cite{Epoch: 1, Index: 7}, time.UnixMilli(4000))
	if next.At != (crdt.Cite{Epoch: 1, Index: 10}) || next.TimeMS != 5000 {
		t.Errorf("it is at %v and %d ms", next.At, next.TimeMS)
	}
}

// proposal returns a signed checkpoint as another member would send it.
func (s *server) proposal(groupEpoch uint64, checkpoint *crdt.Checkpoint) []byte {
	body, err := wire.EncodeCheckpoint(checkpoint)
	testkit.Check(s.t, err)
	chain := &identity.Chain{Epoch: groupEpoch, Checkpoints: [][]byte{body}}
	testkit.Check(s.t, chain.Sign(s.Self.Claims.Device, s.Self.Sign))
	encoded, err := chain.Encode()
	testkit.Check(s.t, err)
	return encoded
}

func TestMemberCountersignsOnlyWhatItHoldsInItsOwnEpochs(t *testing.T) {
	s := newServer(t)
	segments := testkit.Petition(t, s.box)
	testkit.Check(t, s.Cluster.Commit(t.Context(), segments))
	heads, err := s.Unfiltered.Heads(commune)
	testkit.Check(t, err)
	hubEpoch := s.Signer.cfg.Raft().Epoch()
	expired, cancel := context.WithCancel(t.Context()) // so that a refusal doesn't wait for entries
	cancel()
	countersigns := func(groupEpoch uint64, change func(*crdt.Checkpoint)) bool {
		checkpoint := nextCheckpoint(&crdt.Authority{}, heads, crdt.Cite{Epoch: hubEpoch, Index: 1}, s.now)
		checkpoint.Scope, checkpoint.Witnesses = commune, nil
		change(checkpoint)
		signature, err := s.Signer.Countersign(expired, s.proposal(groupEpoch, checkpoint))
		return err == nil && len(signature) > 0
	}
	if !countersigns(1, func(*crdt.Checkpoint) {}) {
		t.Error("a sound checkpoint is refused")
	}
	for name, signed := range map[string]bool{
		"another group":     countersigns(2, func(*crdt.Checkpoint) {}),
		"another hub epoch": countersigns(1, func(c *crdt.Checkpoint) { c.At.Epoch++ }),
		"a missing entry":   countersigns(1, func(c *crdt.Checkpoint) { c.Heads[0].Seq++ }),
		"another history":   countersigns(1, func(c *crdt.Checkpoint) { c.Heads[0].Hash[0]++ }),
	} {
		if signed {
			t.Errorf("a checkpoint with %s is signed", name)
		}
	}
}

func TestCommittedCheckpointIsObeyedOnlyAfterItsPredecessorButAlwaysStored(t *testing.T) {
	s := newServer(t)
	for _, previous := range []crdt.Hash{{1}, {}} {
		chain := s.proposal(1, &crdt.Checkpoint{Scope: commune, At: crdt.Cite{Epoch: 1, Index: 1}, Prev: previous})
		value, err := json.Marshal(newestCheckpoint{Chain: chain})
		testkit.Check(t, err)
		stored := false
		testkit.Check(t, s.Signer.applyNewest(hub.Item{Value: value}, func() error { stored = true; return nil }))
		if obeyed := s.Unfiltered.Authority(commune) != nil; !stored || obeyed != (previous == crdt.Hash{}) {
			t.Errorf("after %x: stored %v, obeyed %v", previous[:1], stored, obeyed)
		}
	}
}

func TestNewMemberSignsNothingUntilItHoldsTheNewestCheckpoint(t *testing.T) {
	first, second := newServer(t), newServer(t)
	first.signs(due)
	testkit.Check(t, first.Signer.SeedItems())
	item, err := first.Unfiltered.Local(kindNewest, string(commune))
	testkit.Check(t, err)
	testkit.Check(t, second.Unfiltered.StoreLocal(kindNewest, string(commune), item))
	first.Self.Config.Group, second.Self.Config.Group = &datadir.Group{}, &datadir.Group{}

	if got, err := first.Signer.newestItem(commune); err != nil || got == nil {
		t.Errorf("the member that signed it can't go on: %v", err)
	}
	if err := second.Signer.Sign(t.Context(), commune); err == nil || second.Unfiltered.Authority(commune) != nil {
		t.Errorf("got %v; the new member began a second chain", err)
	}
}
