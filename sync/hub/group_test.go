package hub

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"log/slog"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/link"
)

// someItems are in memory.
type someItems struct {
	sync.Map
	later atomic.Bool // the program knows a further kind
}

func (s *someItems) Knows(kind string) bool { return kind == "k" || s.later.Load() }

func (s *someItems) Item(kind, name string) ([]byte, error) {
	v, _ := s.Load([2]string{kind, name})
	b, _ := v.([]byte)
	return b, nil
}

func (s *someItems) PutItem(i Item) error {
	s.Store([2]string{i.Kind, i.Name}, i.Value)
	return nil
}

func (s *someItems) Items(yield func(Item) error) (err error) {
	for k, v := range s.Range {
		err = errors.Join(err, yield(Item{Kind: k.([2]string)[0], Name: k.([2]string)[1], Value: v.([]byte)}))
	}
	return err
}

// A second member, with keys of its own, is filled with what the first held when it was alone, has no vote
// before that, and passes proposals on. Of two that swap one item, one is told. At what only a later program
// knows it stops, and goes on there once it is that program.
func TestASecondMember(t *testing.T) {
	t.Parallel()
	var hosts [2]*link.Host
	var configs [2]Config
	for i := range hosts {
		key, dir := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{byte(i)}, 32)), t.TempDir()
		hosts[i] = must(link.New(link.Config{Key: key, Listen: "127.0.0.1:0", Allow: func(ed25519.PublicKey) bool { return true }}))
		store := must(openFileStore(filepath.Join(dir, "store")))
		t.Cleanup(func() { _ = errors.Join(hosts[i].Close(), store.file.Close()) })
		configs[i] = Config{
			Dir: filepath.Join(dir, "raft"), Member: string(must(link.RaftAddress(key.Public().(ed25519.PublicKey)))),
			Store: store, Items: &someItems{}, Sealer: testSealer(byte(i)), Log: slog.New(slog.DiscardHandler),
		}
	}
	together := func(i int) *Hub {
		c, other := configs[i], func(ed25519.PublicKey) (string, bool) { return hosts[1-i].Addr(), true }
		c.Layer, c.Group = hosts[i].RaftLayer(other), &Group{Calls: hosts[i].CallLayer(other), Admits: func(string, string) bool { return true }}
		h := must(Open(c))
		t.Cleanup(func() { _ = h.Close() })
		return h
	}
	ctx, log, item := t.Context(), newTestLog(1), func(v string) Item { return Item{Kind: "k", Name: "n", Value: []byte(v)} }
	propose := func(h *Hub) error { _, err := h.Propose(ctx, []*wire.Segment{log.next(t)}); return err }
	alone := must(Open(configs[0]))
	if err := errors.Join(alone.Ready(ctx), propose(alone), alone.Share(ctx, item("first")), alone.Close()); err != nil {
		t.Fatal(err)
	}

	first, second := together(0), together(1)
	ask := &raft.RequestVoteRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}}
	if err := first.transport.RequestVote("", raft.ServerAddress(configs[1].Member), ask, &raft.RequestVoteResponse{}); err == nil || err.Error() != errAbstains.Error() {
		t.Fatalf("an empty member is asked for its vote: %v", err)
	}
	if err := first.WhileLeading(ctx, func(ctx context.Context) error { return first.Admit(ctx, configs[1].Member) }); err != nil {
		t.Fatal(err)
	}
	for changed := second.Changed(); second.Standing().Filling; changed = second.Changed() {
		<-changed
	}
	if err := errors.Join(first.Promote(ctx, configs[1].Member), propose(second), second.Swap(ctx, item("second"), []byte("first"))); err != nil {
		t.Fatal(err)
	}
	if err := first.Swap(ctx, item("third"), []byte("first")); !errors.Is(err, ErrChanged) {
		t.Errorf("a swap of what is no more: %v", err)
	}
	for i, c := range configs {
		store := c.Store.(*fileStore)
		store.set(func() {
			if value := must(c.Items.Item("k", "n")); len(store.kept) != 2 || string(value) != "second" {
				t.Errorf("member %d has %d segments, and %q", i, len(store.kept), value)
			}
		})
	}

	// Both go on, and the second starts again below, with a scrubbed log.
	for _, h := range []*Hub{first, second} {
		err := h.Scrub(ctx)
		for tries := 0; errors.Is(err, ErrLogInUse) && tries < 500; tries++ { // The leader's barrier isn't applied yet.
			err = h.Scrub(ctx)
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	older, later := configs[1].Items.(*someItems), Item{Kind: "later", Name: "n", Value: []byte("v")}
	configs[0].Items.(*someItems).later.Store(true)
	before := first.Index()
	if err := first.Share(ctx, later); err != nil {
		t.Fatal(err)
	}
	if err := <-second.Fatal(); !errors.Is(err, ErrCommand) || second.Index() != before || must(older.Item("later", "n")) != nil {
		t.Errorf("an older member at index %d, after %d: %v", second.Index(), before, err)
	}
	older.later.Store(true)
	if err := errors.Join(second.Close(), together(1).Ready(ctx)); err != nil || string(must(older.Item("later", "n"))) != "v" {
		t.Errorf("it doesn't go on after its update: %v", err)
	}
}

func TestWhatASnapshotCoversIsNotSentFromTheLog(t *testing.T) {
	h := &Hub{}
	if err := h.openWAL(Config{Dir: t.TempDir()}, &raft.Config{Logger: newLogger(slog.New(slog.DiscardHandler))}); err != nil {
		t.Fatal(err)
	}
	logs := sealedLog{guardedLog{h.wal, &h.disk}, testSealer(1)}
	err := errors.Join(logs.StoreLogs([]*raft.Log{{Index: 1}, {Index: 2}}), logs.DeleteRange(1, 1), logs.GetLog(2, &raft.Log{}))
	gone := logs.GetLog(1, &raft.Log{})
	if err := errors.Join(err, h.closeWAL()); err != nil || !errors.Is(gone, raft.ErrLogNotFound) {
		t.Error(err, gone)
	}
}

// A leader that was cut off has logged what was never committed, and the next one has it take that back.
func TestALogThatWasTakenBackOpensAgain(t *testing.T) {
	h, c, config := &Hub{}, Config{Dir: t.TempDir()}, &raft.Config{Logger: newLogger(slog.New(slog.DiscardHandler))}
	if err := h.openWAL(c, config); err != nil {
		t.Fatal(err)
	}
	err := errors.Join(h.wal.StoreLogs([]*raft.Log{{Index: 1}, {Index: 2}}), h.wal.DeleteRange(2, 2), h.wal.StoreLog(&raft.Log{Index: 2, Term: 2}), h.closeWAL())
	if err := errors.Join(err, h.openWAL(c, config)); err != nil {
		t.Fatal(err)
	}
	var l raft.Log
	if err := errors.Join(h.wal.GetLog(1, &l), h.wal.GetLog(2, &l), h.closeWAL()); err != nil || l.Term != 2 {
		t.Error(l.Term, err)
	}
}
