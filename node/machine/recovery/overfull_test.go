package recovery_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestRepairKeepsEveryVersionOfAnOverfullRecord(t *testing.T) {
	o := newOffice(t)
	minutes := engine.Change{Collection: "meetings", Values: map[string]any{"Ten": "Giao ban", "Ngay": "2026-11-23"}}
	save := func() engine.Save { return engine.Save{Officer: "Hoa", Changes: []engine.Change{minutes}} }
	id := testkit.Must(o.Engine.Save(t.Context(), save()))[0]
	view := func() *engine.View { return testkit.Must(o.Engine.Get(t.Context(), "meetings", id)) }
	minutes.Record, minutes.Seen = &id, view().Version
	const saved = 24
	for i := range saved {
		minutes.Values = map[string]any{"BienBan": fmt.Sprint(i, strings.Repeat("ế", 7900))}
		testkit.Must(o.Engine.Save(t.Context(), save()))
		if i == saved-2 { // The backup's copy of the record has stubs too.
			o.backUp(0)
		}
	}
	versions := func() (all []any) {
		for _, s := range view().Cells["BienBan"].Siblings {
			all = append(all, s.Value)
		}
		return all
	}
	before := versions()

	testkit.Must(o.repair(t.Context(), recovery.RepairOrder{From: o.set}))
	o.start()
	if after := versions(); len(after) != saved || !reflect.DeepEqual(after, before) {
		t.Errorf("%d versions after the repair; want the same %d", len(after), saved)
	}
	items, _, err := o.Engine.Inbox(t.Context(), engine.InboxOverfull, "", 10)
	if err != nil || len(items) != 1 || !view().Overfull {
		t.Errorf("%d overfull records in the inbox, %v; want this one", len(items), err)
	}
	if found := o.findings(); len(found) > 0 {
		t.Errorf("verify finds %v", found)
	}
}

// writeRivals saves the minutes of a meeting, and then long versions of them that don't know of each other.
func (o *office) writeRivals(versions int) crdt.RecordID {
	minutes := engine.Change{Collection: "meetings", Values: values{"Ten": "Giao ban", "Ngay": "2026-11-23"}}
	id := change(o.t, o.Engine, "Hoa", minutes)
	minutes.Record, minutes.Seen = &id, testkit.Must(o.Engine.Get(o.t.Context(), "meetings", id)).Version
	for i := range versions {
		minutes.Values = values{"BienBan": fmt.Sprint(i, strings.Repeat("ế", 7900))}
		change(o.t, o.Engine, "Hoa", minutes)
	}
	return id
}

// wantVersions checks how many different versions the minutes have, each with its text.
func wantVersions(t *testing.T, e *engine.Engine, id crdt.RecordID, want int) {
	t.Helper()
	var texts []string
	for _, s := range testkit.Must(e.Get(t.Context(), "meetings", id)).Cells["BienBan"].Siblings {
		text, _ := s.Value.(string)
		texts = append(texts, text)
	}
	if slices.Sort(texts); len(slices.Compact(slices.Clone(texts))) != want || len(texts) != want || texts[0] == "" {
		t.Errorf("the versions are %.2q, want %d with their texts", texts, want)
	}
}

// compact puts the floor at the head of the office's log and drops the log's oldest n entries. The peers get the
// checkpoint too.
func (o *office) compact(n uint64, peers ...*engine.Engine) {
	c := &crdt.Checkpoint{
		Scope: testkit.CommuneScope, At: crdt.Cite{Epoch: 1, Index: 1}, TimeMS: testkit.Start.UnixMilli(),
	}
	for _, s := range o.segments() {
		c.Floor = []crdt.Pos{{Log: s.Log, Seq: s.Last()}}
	}
	for _, e := range append(peers, o.Engine) {
		check(o.t, e.ApplyCheckpoint(c, wire.CheckpointHash(testkit.Must(wire.EncodeCheckpoint(c)))))
	}
	check(o.t, o.Store.Update(func(tx *store.Tx) error {
		l := testkit.Must(tx.Log(c.Floor[0].Log))
		return testkit.DropEntries(tx, &l, n)
	}))
}

func TestALargeRecordLosesOnlyTheVersionWhoseEntryIsLost(t *testing.T) {
	const saved = 46 // Together they exceed wire.MaxRecord.
	whole := newOffice(t)
	id := whole.writeRivals(saved)
	whole.backUp(0)
	wantVersions(t, whole.restored(0).Engine, id, saved)
	whole.stop()
	for _, c := range []struct{ compacted, accepted bool }{{false, false}, {false, true}, {true, false}, {true, true}} {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) {
			o := whole.copy(t)
			if c.compacted {
				o.compact(1) // The entry before the meeting's.
			}
			o.loseEntries(o.device(), 14, 14) // The record has only a stub of its value.
			if !c.accepted {
				o.mustRepair("")
			} else {
				o.acceptLoss()
				o.wantSound("after accepting the loss")
			}
			wantVersions(t, o.Engine, id, saved-1)
			if c.accepted && !c.compacted {
				peer := newPeer(t, "fresh")
				syncAll(t, o.Engine, peer)
				wantVersions(t, peer, id, saved-1)
			}
			change(t, o.Engine, "Hoa", engine.Change{Collection: "meetings", Record: &id, Values: values{"BienBan": "Chốt"}})
			wantVersions(t, o.Engine, id, 1)
		})
	}
}

func TestRepairNamesARecordThatCannotHoldAllThatWasSalvaged(t *testing.T) {
	const saved = 30
	o, peer := newOffice(t), newOffice(t)
	id := peer.writeRivals(saved)
	atPeer := peer.segments()
	check(t, o.Engine.Ingest(t.Context(), atPeer))
	o.lose("r", "t") // Without their seals, the entries can't hold the record's long values.
	r := o.mustRepair("")
	kept := len(testkit.Must(o.Engine.Get(t.Context(), "meetings", id)).Cells["BienBan"].Siblings)
	if want := []string{"meetings/" + id.String()}; kept == saved || !slices.Equal(r.TooLarge, want) {
		t.Errorf("the repair keeps %d of %d versions, and names %v; want %v", kept, saved, r.TooLarge, want)
	}
	check(t, o.Engine.Ingest(t.Context(), atPeer))
	wantVersions(t, o.Engine, id, saved)
}
