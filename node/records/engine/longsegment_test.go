package engine

import (
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
)

// grownImport returns a writer and a machine that has received its import. Erasures have since made that import too
// long for ordinary segments on both.
func grownImport(t *testing.T, roles map[crdt.Device]identity.Role) (writer, relay *peer) {
	writer, relay = wideEngine(t, "writer", identity.RoleLaptop, roles), wideEngine(t, "relay", identity.RoleBox, roles)
	ids := writer.importWide("a", 160, wideFields)
	relay.pull(writer)
	var erased []crdt.RecordID
	for some := range slices.Chunk(ids, 16) {
		erased = append(erased, some[0])
	}
	eraseAt(t, erased, nil, writer, relay)
	return writer, relay
}

func TestOnlyAnotherDevicesLogNeedsLongSegments(t *testing.T) {
	t.Parallel()
	writer, relay := grownImport(t, map[crdt.Device]identity.Role{})
	before := writer.transactions()
	for _, s := range must(writer.segmentsAll()) {
		array, err := wire.Marshal(s.Entries)
		if _, openErr := s.Open(); err != nil || openErr != nil || len(array) > 229_376 { // the limit of release 1.3.0
			t.Errorf("the writer's segment from %d has %d bytes: %v, %v", s.First, len(array), err, openErr)
		}
		if !s.Seal.Verify(s.Log, identity.Public(writer.key)) {
			t.Errorf("the seal at %d isn't the writer's", s.Last())
		}
	}
	if after := writer.transactions(); after != before {
		t.Errorf("sealing again took %d transactions, so it would fail on a full disk", after-before)
	}
	if !slices.ContainsFunc(must(relay.segmentsAll()), (*wire.Segment).IsLong) {
		t.Error("the relay has no long segment")
	}
}

// Wherever the disk stops in a long segment, the next start has all of it or nothing, and no piece is left.
func TestACrashLeavesNoPartOfALongSegment(t *testing.T) {
	t.Parallel()
	roles := map[crdt.Device]identity.Role{}
	_, relay := grownImport(t, roles)
	long := must(relay.segmentsAll())[0]
	outcomes := map[uint64]bool{}
	for cut := range 5 {
		fresh, disk := wideEngine(t, fmt.Sprint("fresh ", cut), identity.RoleLaptop, roles), &filling{}
		disk.looks.Store(never)
		fresh.openOn(disk)
		disk.looks.Store(int64(cut))
		if err := fresh.Ingest(t.Context(), []*wire.Segment{long}); err == nil {
			t.Fatalf("it was taken in within %d transactions", cut)
		}
		fresh.close()
		fresh.openWith(widePack())
		heads, err := fresh.Heads(testScope)
		held, pieces := heads[long.Log].Seq, fresh.locals("staged-piece")
		if err != nil || uint64(len(fresh.storedEntries())) != held || pieces != 0 {
			t.Errorf("after %d transactions: %d entries, sealed up to %d, %d pieces, %v",
				cut, len(fresh.storedEntries()), held, pieces, err)
		}
		outcomes[held] = true
	}
	if len(outcomes) != 2 || !outcomes[0] || !outcomes[long.Last()] {
		t.Errorf("the log ended at %v; want at 0 or at %d, and each at least once", outcomes, long.Last())
	}
}
