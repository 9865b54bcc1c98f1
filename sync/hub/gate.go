package hub

import (
	"errors"
	"io"
	"sync"

	"github.com/hashicorp/raft"
)

var errAbstains = errors.New("this member takes no part in that now: it is being filled, or its disk is full")

var errUnreachable = errors.New("the member doesn't answer, so it isn't filled yet")

// gate wraps Raft's transport so that a member can abstain.
//
// A member whose log was wiped has forgotten what it acknowledged, and its vote could elect a member that lacks a
// committed command. So it neither votes nor stands until it has caught up. A leader with a full disk would lead for
// ever and commit nothing, so it stops sending and another is elected.
type gate struct {
	*raft.NetworkTransport
	fsm     *fsm
	filler  *filler
	answers sync.Map // by member, whether it answered the last append or heartbeat
	passed  chan raft.RPC
	closed  chan struct{}
	once    sync.Once
}

func newGate(t *raft.NetworkTransport, f *fsm, filler *filler) *gate {
	g := &gate{NetworkTransport: t, fsm: f, filler: filler, passed: make(chan raft.RPC), closed: make(chan struct{})}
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

// appendBytes is how many bytes of commands one append carries, unless a single command is larger. At 2 Mbit/s they
// take half a second, so a heartbeat that queues behind them is still in time. The largest command takes 8.4 s of the
// 10 s that an append may last.
const appendBytes = 128 << 10

// AppendEntries sends Raft's batch as several appends if it is large, each with a deadline of its own. The answer is
// that to the last one, or to the first that is refused.
func (g *gate) AppendEntries(id raft.ServerID, to raft.ServerAddress, q *raft.AppendEntriesRequest, a *raft.AppendEntriesResponse) error {
	if g.silent() {
		return errAbstains
	}
	piece := *q
	for rest := q.Entries; ; {
		n := fitting(rest)
		piece.Entries, rest, *a = rest[:n], rest[n:], raft.AppendEntriesResponse{}
		piece.LeaderCommitIndex = q.LeaderCommitIndex
		if len(rest) > 0 { // The member may still have an earlier leader's entries after this piece.
			piece.LeaderCommitIndex = min(q.LeaderCommitIndex, piece.Entries[n-1].Index)
		}
		err := g.NetworkTransport.AppendEntries(id, to, &piece, a)
		g.answers.Store(id, err == nil)
		if err != nil || !a.Success || len(rest) == 0 {
			return err
		}
		piece.PrevLogEntry, piece.PrevLogTerm = piece.Entries[n-1].Index, piece.Entries[n-1].Term
	}
}

// fitting returns how many of the leading Raft entries fit in one append of appendBytes, but at least one if any.
func fitting(entries []*raft.Log) int {
	size := 0
	for i, l := range entries {
		if size += len(l.Data); size > appendBytes && i > 0 {
			return i
		}
	}
	return len(entries)
}

// InstallSnapshot sends a snapshot to a member that is behind. A marker, which has no log segments, is first expanded
// to a full snapshot from the store, unless that member is down.
func (g *gate) InstallSnapshot(id raft.ServerID, to raft.ServerAddress, q *raft.InstallSnapshotRequest, a *raft.InstallSnapshotResponse, data io.Reader) error {
	if g.silent() {
		return errAbstains
	}
	header, data, err := g.filler.peekHeader(data)
	if err != nil {
		return err
	}
	older := g.fsm.readsLong != nil && !g.fsm.readsLong(string(id))
	if !header.isMarker() {
		if older {
			data = &untilLong{fsm: g.fsm, from: data}
		}
		return g.NetworkTransport.InstallSnapshot(id, to, q, a, data)
	}
	if answers, _ := g.answers.Load(id); answers != true {
		return errUnreachable
	}
	return g.filler.expand(data, older, func(size int64, full io.Reader) error {
		request := *q
		request.Size = size
		return g.NetworkTransport.InstallSnapshot(id, to, &request, a, full)
	})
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
