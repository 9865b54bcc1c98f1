package engine_test

import (
	"crypto/ed25519"
	"crypto/rand"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica/memlog"
)

func TestSavesThatCommitTogetherShareATransactionAndWakeOnlyTheirScopes(t *testing.T) {
	scopes, key := []crdt.Scope{"c/00001", "c/00002", "c/00003"}, memlog.Key("hub")
	dir := t.TempDir()
	open := func() *engine.Bare {
		return testkit.OpenEngine(t, dir, key, engine.Config{
			Role: identity.RoleHub, Scopes: scopes, Now: time.Now, Rand: rand.Reader,
			RoleOf: func(crdt.Device) (identity.Role, bool) { return identity.RoleHub, true },
		})
	}
	hub := open()
	hub.Figures().Wait() // The first count wakes every scope when it ends.
	var segments []*wire.Segment
	for _, scope := range scopes[:2] {
		office := testkit.Must(memlog.New(key, string(scope), identity.RoleBox, scope))
		saved := testkit.Must(office.Save(scope, crdt.ClassRecords, "một"))
		testkit.Must(office.Heads(scope)) // It seals the log.
		segments = append(segments, testkit.Must(office.Segment(saved.Log, 0, 0)))
	}
	woken := func(change func() error) (scopesWoken []crdt.Scope) {
		var watches []<-chan struct{}
		for _, scope := range scopes {
			watches = append(watches, hub.ChangedIn(scope))
		}
		testkit.Check(t, change())
		for i, changed := range watches {
			select {
			case <-changed:
				scopesWoken = append(scopesWoken, scopes[i])
			default:
			}
		}
		return scopesWoken
	}

	before := hub.Position()
	testkit.Equal(t, "woken by saves", woken(func() error { return hub.ApplySegments(7, segments) }), scopes[:2])
	testkit.Equal(t, "transactions", hub.Position()-before, 1)
	testkit.Equal(t, "index", testkit.Must(hub.Applied()), 7)
	receipt := &identity.Receipt{
		Signer: identity.DeviceOf(identity.Public(key)), Scope: scopes[0], HubEpoch: 1, Index: 7,
		Heads: []identity.LogHead{{Log: segments[0].Log, Head: segments[0].Seal.Head()}},
	}
	testkit.Check(t, receipt.Sign(func(message []byte) []byte { return ed25519.Sign(key, message) }))
	testkit.Equal(t, "woken by a receipt", woken(func() error { return hub.StoreReceipt(receipt) }), scopes[:1])
	checkpoint := func(index byte, c crdt.Checkpoint) func() error {
		c.Scope, c.At, c.Prev = scopes[0], crdt.Cite{Epoch: 1, Index: uint64(index)}, crdt.Hash{index - 1}
		return func() error { return hub.ApplyCheckpoint(&c, crdt.Hash{index}) }
	}
	witness := crdt.Checkpoint{Witnesses: []crdt.Witness{{Log: segments[0].Log, Seq: 1}}}
	revocation := crdt.Checkpoint{Cuts: []crdt.Cut{{Subject: crdt.Subject{Device: crdt.Device{9}}, Epoch: 1}}}
	testkit.Equal(t, "woken by a new epoch", woken(checkpoint(1, crdt.Checkpoint{})), scopes)
	testkit.Equal(t, "woken by a checkpoint", woken(checkpoint(2, witness)), scopes[:1])
	testkit.Equal(t, "woken by a revocation", woken(checkpoint(3, revocation)), scopes)
	testkit.Equal(t, "woken by a group", woken(func() error { return hub.StoreGroup([]byte("group")) }), scopes)

	testkit.Check(t, hub.Close())
	hub = open()
	testkit.Equal(t, "receipts after a restart", len(testkit.Must(hub.Receipts(scopes[0]))), 1)
	testkit.Equal(t, "the second save is held", testkit.Must(hub.Holds(segments[1])), true)
	testkit.Check(t, hub.Close())
}
