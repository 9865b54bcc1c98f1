// Package hubtest signs checkpoints as a province's hub group would, without Raft or a store.
// Tests of syncing give them to the devices of package memlog.
package hubtest

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica/memlog"
)

// Province is a hub group that signs checkpoints in tests. Its members' keys are derived from their names.
type Province struct {
	Group identity.Group
	at    crdt.Cite
	prev  crdt.Hash
}

// NewProvince returns a test hub group with the given epoch and number of members.
func NewProvince(epoch uint64, members int, scopes ...crdt.Scope) *Province {
	p := &Province{Group: identity.Group{Issuer: "memlog", Name: "province", ID: [16]byte{byte(epoch)}, Epoch: epoch, Scopes: scopes}, at: crdt.Cite{Epoch: 1}}
	for i := range members {
		p.Group.Members = append(p.Group.Members, identity.Public(memlog.Key(fmt.Sprint("member ", i))))
	}
	slices.SortFunc(p.Group.Members, func(a, b ed25519.PublicKey) int { return bytes.Compare(a, b) })
	return p
}

// Renew returns the group for another epoch, which continues the same chain of checkpoints.
func (p *Province) Renew(epoch uint64) *Province {
	next := NewProvince(epoch, len(p.Group.Members), p.Group.Scopes...)
	next.at, next.prev = p.at, p.prev
	return next
}

// Decide makes c the next checkpoint, and returns it signed by the given number of members.
func (p *Province) Decide(c crdt.Checkpoint, signers int) (reconcile.Believe, error) {
	p.at.Index++
	c.Scope, c.At, c.Prev, c.TimeMS = p.Group.Scopes[0], p.at, p.prev, int64(p.at.Index)
	body, err := wire.EncodeCheckpoint(&c)
	if err != nil {
		return reconcile.Believe{}, err
	}
	chain := &identity.Chain{Epoch: p.Group.Epoch, Checkpoints: [][]byte{body}}
	for i := range signers {
		key := memlog.Key(fmt.Sprint("member ", i))
		if err := chain.Sign(identity.DeviceOf(identity.Public(key)), func(b []byte) []byte { return ed25519.Sign(key, b) }); err != nil {
			return reconcile.Believe{}, err
		}
	}
	p.prev = wire.CheckpointHash(body)
	return reconcile.Believe{Chain: chain, Checkpoints: []*crdt.Checkpoint{&c}, Hashes: []crdt.Hash{p.prev}}, nil
}
