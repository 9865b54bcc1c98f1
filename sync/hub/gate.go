package hub

import (
	"errors"
	"io"
	"sync"

	"github.com/hashicorp/raft"
)

var errAbstains = errors.New("this member takes no part in that now: it is being filled, or its disk is full")

// gate is raft's transport for a member that must hold back at times.
//
// One whose log was wiped has forgotten what it acknowledged: with its vote a member that lacks
// a committed command could win. So it neither votes nor stands until it has caught up. One whose
// disk takes nothing would lead for ever and commit nothing: it falls silent, and another is elected.
type gate struct {
	*raft.NetworkTransport
	fsm    *fsm
	passed chan raft.RPC
	closed chan struct{}
	once   sync.Once
}

func newGate(t *raft.NetworkTransport, f *fsm) *gate {
	g := &gate{NetworkTransport: t, fsm: f, passed: make(chan raft.RPC), closed: make(chan struct{})}
	go func() {
		for {
			select {
			case rpc := <-t.Consumer():
				g.pass(rpc)
			case <-g.closed:
				return
			}
		}
	}()
	return g
}

func (g *gate) pass(rpc raft.RPC) {
	switch rpc.Command.(type) {
	case *raft.RequestVoteRequest, *raft.RequestPreVoteRequest:
		if g.fsm.filling.Load() {
			rpc.Respond(&raft.RequestVoteResponse{}, errAbstains)
			return
		}
	}
	select {
	case g.passed <- rpc:
	case <-g.closed:
	}
}

func (g *gate) Consumer() <-chan raft.RPC { return g.passed }

func (g *gate) Close() error {
	g.once.Do(func() { close(g.closed) })
	return g.NetworkTransport.Close()
}

func (g *gate) silent() bool { return g.fsm.filling.Load() || g.fsm.stuck.Load() > 0 }

func (g *gate) AppendEntries(id raft.ServerID, to raft.ServerAddress, q *raft.AppendEntriesRequest, a *raft.AppendEntriesResponse) error {
	if g.silent() {
		return errAbstains
	}
	return g.NetworkTransport.AppendEntries(id, to, q, a)
}

func (g *gate) InstallSnapshot(id raft.ServerID, to raft.ServerAddress, q *raft.InstallSnapshotRequest, a *raft.InstallSnapshotResponse, data io.Reader) error {
	if g.silent() {
		return errAbstains
	}
	return g.NetworkTransport.InstallSnapshot(id, to, q, a, data)
}

func (g *gate) RequestVote(id raft.ServerID, to raft.ServerAddress, q *raft.RequestVoteRequest, a *raft.RequestVoteResponse) error {
	if g.silent() {
		return errAbstains
	}
	return g.NetworkTransport.RequestVote(id, to, q, a)
}

func (g *gate) RequestPreVote(id raft.ServerID, to raft.ServerAddress, q *raft.RequestPreVoteRequest, a *raft.RequestPreVoteResponse) error {
	if g.silent() {
		return errAbstains
	}
	return g.NetworkTransport.RequestPreVote(id, to, q, a)
}
