package checkpointsync_test

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// office is a box that follows the checkpoints of a server, and knows a laptop.
type office struct {
	*checkpointsync.Follower
	server, laptop *datadir.Self
}

func newOffice(t *testing.T) office {
	a := testkit.NewAuthority(t)
	box := a.Certify("Box", identity.RoleBox, testkit.CommuneScope)
	o := office{
		Follower: &checkpointsync.Follower{Self: box, Engine: testkit.EngineOf(t, box).Engine},
		server:   a.Certify("Server", identity.RoleHub, testkit.CommuneScope),
		laptop:   a.Certify("Laptop", identity.RoleLaptop, testkit.CommuneScope),
	}
	testkit.Check(t, box.Directory.Learn(a.Group(1, o.server)))
	return o
}

// revocation returns a checkpoint that revokes the laptop.
func (o office) revocation(t *testing.T, after crdt.Hash) reconcile.Believe {
	checkpoint := &crdt.Checkpoint{
		Scope: testkit.CommuneScope, At: crdt.Cite{Epoch: 1, Index: 1}, Prev: after, TimeMS: 1234,
		Cuts: []crdt.Cut{{Subject: crdt.Subject{Kind: crdt.SubjectDevice, Device: o.laptop.Claims.Device}, Epoch: 1}},
	}
	body, err := wire.EncodeCheckpoint(checkpoint)
	testkit.Check(t, err)
	chain := &identity.Chain{Epoch: 1, Checkpoints: [][]byte{body}}
	testkit.Check(t, chain.Sign(o.server.Claims.Device, o.server.Sign))
	return reconcile.Believe{
		Chain: chain, Checkpoints: []*crdt.Checkpoint{checkpoint}, Hashes: []crdt.Hash{wire.CheckpointHash(body)},
	}
}

func TestRevocationAppliesToItsDeviceOnlyAndIsPassedOn(t *testing.T) {
	o := newOffice(t)
	o.Disconnect = func(identity.Claims) {}
	if o.IsRevoked(o.laptop.Claims.Device) || o.RevokedAtMS(o.laptop.Claims) != 0 {
		t.Fatal("the laptop is revoked before any checkpoint")
	}
	testkit.Check(t, o.Believe(t.Context(), o.revocation(t, crdt.Hash{})))
	if at := o.RevokedAtMS(o.laptop.Claims); !o.IsRevoked(o.laptop.Claims.Device) || at != 1234 {
		t.Errorf("the laptop is revoked at %d, want 1234", at)
	}
	if o.IsRevoked(o.Self.Claims.Device) {
		t.Error("the box is revoked too")
	}
	chain, err := o.Chain(testkit.CommuneScope, reconcile.Named{}, identity.MaxChain)
	if err != nil || chain == nil || len(chain.Checkpoints) != 1 {
		t.Errorf("passed on: %+v, %v", chain, err)
	}
}

func TestCheckpointWithoutItsPredecessorRevokesNobody(t *testing.T) {
	o := newOffice(t)
	err := o.Believe(t.Context(), o.revocation(t, crdt.Hash{1}))
	if !errors.As(err, new(*reconcile.Refusal)) || o.IsRevoked(o.laptop.Claims.Device) {
		t.Errorf("got %v, want a refusal and no revocation", err)
	}
}

func TestRevokedDeviceIsDisconnectedAfterASecondUnlessTheNodeCloses(t *testing.T) {
	for _, closes := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			o := newOffice(t)
			closing, disconnected := make(chan struct{}), make(chan crdt.Device, 1)
			o.Closing, o.Disconnect = closing, func(c identity.Claims) { disconnected <- c.Device }
			testkit.Check(t, o.Believe(t.Context(), o.revocation(t, crdt.Hash{})))
			began := time.Now()
			if closes {
				close(closing)
			}
			select {
			case device := <-disconnected:
				if closes || device != o.laptop.Claims.Device || time.Since(began) != time.Second {
					t.Errorf("closing %v: %v was disconnected after %v", closes, device, time.Since(began))
				}
			case <-time.After(2 * time.Second):
				if !closes {
					t.Error("the laptop stays connected")
				}
			}
		})
	}
}
