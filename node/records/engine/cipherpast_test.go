package engine_test

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestExposedInFollowsChangesAndReadsADeletedRecordOnce(t *testing.T) {
	w := testkit.NewWorld(t)
	box, laptop := w.Box("00001"), w.Laptop("00001")
	c, _ := testkit.Pack(t).Collection("outgoing")
	remove := func(id crdt.RecordID) {
		seen := testkit.Must(box.Get(t.Context(), c.ID, id)).Version
		box.Write(engine.Change{Collection: c.ID, Record: &id, Seen: seen, Delete: true})
	}
	exposed := func() int { return len(testkit.Must(box.ExposedIn(c))) }
	remove(box.Create(c.ID, map[string]any{"Loai": "TB", "TrichYeu": "Xóa"}))
	id := box.Create(c.ID, map[string]any{"Loai": "TB", "TrichYeu": "Thử"})
	testkit.Equal(t, "at first", exposed(), 0)

	testkit.Equal(t, "reads without a change", box.Reads(func() { exposed() }), 0)

	w.Sync(box, laptop)
	laptop.Edit(c.ID, id, map[string]any{c.Secret.Flag: true})
	w.Sync(box, laptop)
	testkit.Equal(t, "restricted on another machine", exposed(), 1)
	testkit.Equal(t, "unchanged", exposed(), 1)
	remove(id)
	testkit.Equal(t, "deleted", exposed(), 1)
}
