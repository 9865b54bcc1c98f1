package hub

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/link"
)

// threeMembers is a group whose members all vote. Each holds one segment of log at first.
type threeMembers struct {
	t         *testing.T
	hosts     [3]*link.Host
	configs   [3]Config
	hubs      [3]*Hub
	addresses map[string]string
	log       *testLog
	outdated  [3]atomic.Bool // which members aren't known to read long segments
}

// newThreeMembers starts a group that its first member leads. change, unless it is nil, adapts each configuration.
func newThreeMembers(t *testing.T, change func(i int, c *Config)) *threeMembers {
	g := &threeMembers{t: t, addresses: map[string]string{}, log: newTestLog(1)}
	for i := range g.hosts {
		key := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{byte(i)}, 32))
		public := key.Public().(ed25519.PublicKey)
		g.hosts[i] = must(link.New(link.Config{
			Key: key, Listen: "127.0.0.1:0", Allow: func(ed25519.PublicKey) bool { return true }, Streams: 128,
		}))
		t.Cleanup(func() { _ = g.hosts[i].Close() })
		g.addresses[string(public)] = g.hosts[i].Addr()
		g.configs[i] = Config{
			Dir: t.TempDir(), Member: string(must(link.RaftAddress(public))), Sealer: testSealer(byte(i)),
			Log: slog.New(slog.DiscardHandler),
		}
		if g.newStore(i); change != nil {
			change(i, &g.configs[i])
		}
	}
	ctx, alone := t.Context(), must(Open(g.configs[0]))
	g.check(alone.Ready(ctx), g.propose(alone), alone.Close())
	first, second, third := g.join(0), g.join(1), g.join(2)
	g.check(first.WhileLeading(ctx, func(ctx context.Context) error {
		return errors.Join(first.Admit(ctx, g.configs[1].Member), first.Admit(ctx, g.configs[2].Member))
	}))
	awaitFilled(second)
	awaitFilled(third)
	g.check(first.Promote(ctx, g.configs[1].Member), first.Promote(ctx, g.configs[2].Member))
	// A member refuses its vote to one of whose promotion it hasn't heard, so the leader must not fail before then.
	g.check(second.Ready(ctx), third.Ready(ctx))
	return g
}

func (g *threeMembers) newStore(i int) {
	store := must(openFileStore(filepath.Join(g.t.TempDir(), "store")))
	g.t.Cleanup(func() { _ = store.file.Close() })
	g.configs[i].Store, g.configs[i].Items = store, &someItems{}
}

func (g *threeMembers) join(i int) *Hub {
	c, find := g.configs[i], func(key ed25519.PublicKey) (string, bool) { return g.addresses[string(key)], true }
	c.Layer = g.hosts[i].RaftLayer(find)
	c.Group = &Group{Calls: g.hosts[i].CallLayer(find), Admits: func(string, string) bool { return true }}
	c.Group.AllReadLong = func() bool { return !g.outdated[0].Load() && !g.outdated[1].Load() && !g.outdated[2].Load() }
	c.Group.ReadsLong = func(member string) bool {
		for i := range g.configs {
			if g.configs[i].Member == member {
				return !g.outdated[i].Load()
			}
		}
		return false
	}
	h := must(Open(c))
	g.t.Cleanup(func() { _ = h.Close() })
	g.hubs[i] = h
	return h
}

func (g *threeMembers) check(errs ...error) {
	g.t.Helper()
	if err := errors.Join(errs...); err != nil {
		g.t.Fatal(err)
	}
}

func (g *threeMembers) propose(h *Hub) error {
	_, err := h.Propose(g.t.Context(), []*wire.Segment{g.log.next(g.t)})
	return err
}

func awaitFilled(h *Hub) {
	for changed := h.Changed(); h.Standing().Filling; changed = h.Changed() {
		<-changed
	}
}

// The third member keeps Raft's directory, in which there is only a marker. The leader has only a marker too.
func TestMemberThatLostItsStoreIsFilledByTheOthers(t *testing.T) {
	t.Parallel()
	ctx, g := t.Context(), newThreeMembers(t, nil)
	first, third := g.hubs[0], g.hubs[2]
	g.check(third.Share(ctx, Item{Kind: "k", Name: "n", Value: []byte("v")}))
	g.check(g.propose(third), third.Snapshot(), third.Close())
	g.check(first.Snapshot(), g.propose(first))

	g.newStore(2)
	third = g.join(2)
	awaitFilled(third)
	g.check(third.Ready(ctx))
	held, _ := g.configs[2].Store.(*fileStore).counted()
	if item := must(g.configs[2].Items.Item("k", "n")); held != 3 || string(item) != "v" {
		t.Errorf("it has %d of 3 segments, and the item %q", held, item)
	}
	g.check(first.Close())
	if left, _ := os.ReadDir(filepath.Join(g.configs[0].Dir, dirFilling)); len(left) > 0 {
		t.Errorf("the leader keeps %d full snapshots", len(left))
	}
}

// slowLine is a raft.StreamLayer in memory, on which the caller sends 2 Mbit/s.
type slowLine struct {
	calls  chan net.Conn
	closed <-chan struct{}
}

func (l slowLine) Addr() net.Addr { return &net.TCPAddr{} }
func (l slowLine) Close() error   { return nil }

func (l slowLine) Accept() (net.Conn, error) {
	select {
	case conn := <-l.calls:
		return conn, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l slowLine) Dial(raft.ServerAddress, time.Duration) (net.Conn, error) {
	near, far := net.Pipe()
	l.calls <- far
	return slowConn{near}, nil
}

type slowConn struct{ net.Conn }

func (c slowConn) Write(b []byte) (int, error) {
	<-time.After(time.Duration(len(b)) * 8 * time.Second / 2_000_000)
	return c.Conn.Write(b)
}

// Sixteen of the largest commands take 134 s on such a line, and an append may last 10.
func TestLargestAppendCrossesALineOfTwoMegabits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		line := slowLine{make(chan net.Conn), ctx.Done()}
		transport := must(newTransport(Config{Layer: line}, newLogger(slog.New(slog.DiscardHandler))))
		g := newGate(transport.(*raft.NetworkTransport), &fsm{}, nil) // It calls itself.
		defer func() { _ = g.Close(); cancel(); g.CloseStreams() }()
		go func() {
			for last := uint64(0); last < commandsAhead && ctx.Err() == nil; {
				select {
				case rpc := <-g.Consumer():
					q := rpc.Command.(*raft.AppendEntriesRequest)
					follows := q.PrevLogEntry == last && q.PrevLogTerm == last && q.Entries[0].Index == last+1
					last += uint64(len(q.Entries))
					follows = follows && q.LeaderCommitIndex == last // No piece commits what it doesn't bring.
					rpc.Respond(&raft.AppendEntriesResponse{Success: follows, LastLog: last}, nil)
				case <-ctx.Done():
				}
			}
		}()
		q := raft.AppendEntriesRequest{LeaderCommitIndex: commandsAhead}
		for i := range uint64(commandsAhead) {
			q.Entries = append(q.Entries, &raft.Log{Index: i + 1, Term: i + 1, Data: make([]byte, maxLongCommand)})
		}
		var a raft.AppendEntriesResponse
		if err := g.AppendEntries("other", "other", &q, &a); err != nil || !a.Success || a.LastLog != commandsAhead {
			t.Errorf("the member has %d of %d commands (accepted: %v): %v", a.LastLog, commandsAhead, a.Success, err)
		}
	})
}
