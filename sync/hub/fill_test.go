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
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/link"
)

// The third member keeps Raft's directory, in which there is only a marker. The leader has only a marker too.
func TestMemberThatLostItsStoreIsFilledByTheOthers(t *testing.T) {
	t.Parallel()
	var hosts [3]*link.Host
	var configs [3]Config
	addresses := map[string]string{}
	newStore := func(c *Config) {
		store := must(openFileStore(filepath.Join(t.TempDir(), "store")))
		t.Cleanup(func() { _ = store.file.Close() })
		c.Store, c.Items = store, &someItems{}
	}
	for i := range hosts {
		key := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{byte(i)}, 32))
		public := key.Public().(ed25519.PublicKey)
		hosts[i] = must(link.New(link.Config{
			Key: key, Listen: "127.0.0.1:0", Allow: func(ed25519.PublicKey) bool { return true }, Streams: 128,
		}))
		t.Cleanup(func() { _ = hosts[i].Close() })
		addresses[string(public)] = hosts[i].Addr()
		configs[i] = Config{
			Dir: t.TempDir(), Member: string(must(link.RaftAddress(public))), Sealer: testSealer(byte(i)),
			Log: slog.New(slog.DiscardHandler),
		}
		newStore(&configs[i])
	}
	join := func(i int) *Hub {
		c, find := configs[i], func(key ed25519.PublicKey) (string, bool) { return addresses[string(key)], true }
		c.Layer = hosts[i].RaftLayer(find)
		c.Group = &Group{Calls: hosts[i].CallLayer(find), Admits: func(string, string) bool { return true }}
		h := must(Open(c))
		t.Cleanup(func() { _ = h.Close() })
		return h
	}
	check := func(errs ...error) {
		t.Helper()
		if err := errors.Join(errs...); err != nil {
			t.Fatal(err)
		}
	}
	awaitFilled := func(h *Hub) {
		for changed := h.Changed(); h.Standing().Filling; changed = h.Changed() {
			<-changed
		}
	}
	ctx, log := t.Context(), newTestLog(1)
	propose := func(h *Hub) error { _, err := h.Propose(ctx, []*wire.Segment{log.next(t)}); return err }
	alone := must(Open(configs[0]))
	check(alone.Ready(ctx), propose(alone), alone.Close())
	first, second, third := join(0), join(1), join(2)
	check(first.WhileLeading(ctx, func(ctx context.Context) error {
		return errors.Join(first.Admit(ctx, configs[1].Member), first.Admit(ctx, configs[2].Member))
	}))
	awaitFilled(second)
	awaitFilled(third)
	check(first.Promote(ctx, configs[1].Member), first.Promote(ctx, configs[2].Member))
	check(third.Share(ctx, Item{Kind: "k", Name: "n", Value: []byte("v")}))
	check(propose(third), third.Snapshot(), third.Close())
	check(first.Snapshot(), propose(first))

	newStore(&configs[2])
	third = join(2)
	awaitFilled(third)
	check(third.Ready(ctx))
	held, _ := configs[2].Store.(*fileStore).counted()
	if item := must(configs[2].Items.Item("k", "n")); held != 3 || string(item) != "v" {
		t.Errorf("it has %d of 3 segments, and the item %q", held, item)
	}
	check(first.Close())
	if left, _ := os.ReadDir(filepath.Join(configs[0].Dir, dirFilling)); len(left) > 0 {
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

// Sixteen of the largest commands take 67 s on such a line, and an append may last 10.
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
			q.Entries = append(q.Entries, &raft.Log{Index: i + 1, Term: i + 1, Data: make([]byte, MaxCommand)})
		}
		var a raft.AppendEntriesResponse
		if err := g.AppendEntries("other", "other", &q, &a); err != nil || !a.Success || a.LastLog != commandsAhead {
			t.Errorf("the member has %d of %d commands (accepted: %v): %v", a.LastLog, commandsAhead, a.Success, err)
		}
	})
}
