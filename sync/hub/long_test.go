package hub

import (
	"bytes"
	"errors"
	"io"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/vungxa/vungxa/crdt/wire"
)

// longest returns a log's next entries as one long segment of nearly the largest size, which doesn't compress.
func (l *testLog) longest(t testing.TB) *wire.Segment {
	l.size = 60_000
	all := l.take(t, wire.MaxLongBody/(l.size+500))
	long := all[0]
	for _, s := range all[1:] {
		long.Entries, long.Seal = append(long.Entries, s.Entries...), s.Seal
	}
	return long
}

func TestLongSegmentsEnterRaftOnlyWhenAllMembersReadThem(t *testing.T) {
	t.Parallel()
	ctx, g := t.Context(), newThreeMembers(t, nil)
	third := g.hubs[2]
	long := []*wire.Segment{newTestLog(2).longest(t)}
	g.outdated[1].Store(true)
	if _, err := third.Propose(ctx, long); !errors.Is(err, ErrLong) {
		t.Fatalf("proposing beside an older member: %v", err)
	}
	g.check(g.propose(third))

	g.outdated[1].Store(false)
	_, err := third.Propose(ctx, long)
	g.check(err)
}

// A member that has failed reports nothing after the leader's restart. The majority then depends on the other one.
func TestASnapshotWithALongSegmentGoesToExactlyTheMembersThatReadIt(t *testing.T) {
	t.Parallel()
	ctx, g := t.Context(), newThreeMembers(t, nil)
	first, third := g.hubs[0], g.hubs[2]
	_, err := third.Propose(ctx, []*wire.Segment{newTestLog(2).longest(t)})
	g.check(err, third.Snapshot(), third.Close(), g.propose(first), first.snapshotWithoutTrail())

	g.outdated[1].Store(true)
	older := g.configs[1].Member
	for _, domain := range []string{markerDomain, snapshotDomain} { // A member keeps the full one that has filled it.
		var kept bytes.Buffer
		header := snapshotHeader{Domain: domain, Format: wire.Format, Epoch: first.fsm.epoch}
		g.check((&snapshot{fsm: first.fsm, sealer: unsealed{}, items: first.fsm.eachItem, header: header}).write(&kept))
		err := first.transport.InstallSnapshot(raft.ServerID(older), raft.ServerAddress(older),
			&raft.InstallSnapshotRequest{Size: int64(kept.Len())}, &raft.InstallSnapshotResponse{}, &kept)
		if !errors.Is(err, ErrLong) || first.fsm.failure() != nil {
			t.Errorf("%s for an older member: %v; the leader's failure: %v", domain, err, first.fsm.failure())
		}
	}

	g.newStore(2)
	third = g.join(2)
	awaitFilled(third)
	g.check(third.Ready(ctx))
	if held, _ := g.configs[2].Store.(*fileStore).counted(); held != 3 {
		t.Errorf("the filled member has %d of 3 segments", held)
	}
}

func TestAnOrdinarySnapshotIsPassedOnUnchanged(t *testing.T) {
	t.Parallel()
	g := newThreeMembers(t, nil)
	f, kept := g.hubs[0].fsm, bytes.Buffer{}
	g.check(g.hubs[0].Share(t.Context(), Item{Kind: "k", Name: "n", Value: []byte("v")}))
	header := snapshotHeader{Domain: snapshotDomain, Format: wire.Format, Epoch: f.epoch}
	g.check((&snapshot{fsm: f, sealer: unsealed{}, items: f.eachItem, header: header}).write(&kept))
	got, err := io.ReadAll(&untilLong{fsm: f, from: bytes.NewReader(kept.Bytes())})
	if err != nil || !bytes.Equal(got, kept.Bytes()) {
		t.Errorf("%d of %d bytes: %v", len(got), kept.Len(), err)
	}
}
