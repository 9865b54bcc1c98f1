package hub

import (
	"errors"
	"io"
	"testing"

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

func TestLongSegmentsEnterRaftAndSnapshotsOnlyWhenAllMembersReadThem(t *testing.T) {
	t.Parallel()
	ctx, g := t.Context(), newThreeMembers(t, nil)
	first, third := g.hubs[0], g.hubs[2]
	long := []*wire.Segment{newTestLog(2).longest(t)}
	g.outdated.Store(true)
	if _, err := third.Propose(ctx, long); !errors.Is(err, ErrLong) {
		t.Fatalf("proposing beside an older member: %v", err)
	}
	g.check(g.propose(third))

	g.outdated.Store(false)
	_, err := third.Propose(ctx, long)
	g.check(err, first.Snapshot())

	g.outdated.Store(true)
	full := &snapshot{
		fsm: first.fsm, sealer: unsealed{}, items: first.fsm.eachItem, header: snapshotHeader{Domain: snapshotDomain},
	}
	if err := full.write(io.Discard); !errors.Is(err, ErrLong) || first.fsm.failure() != nil {
		t.Fatalf("a snapshot beside an older member: %v; the leader's failure: %v", err, first.fsm.failure())
	}

	g.outdated.Store(false)
	g.check(third.Snapshot(), third.Close(), g.propose(first), first.snapshotWithoutTrail())
	g.newStore(2)
	third = g.join(2)
	awaitFilled(third)
	g.check(third.Ready(ctx))
	if held, _ := g.configs[2].Store.(*fileStore).counted(); held != 4 {
		t.Errorf("the filled member has %d of 4 segments", held)
	}
}
