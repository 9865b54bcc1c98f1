package recovery_test

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/testkit"
)

// eraseForGood erases all fields of a petition by a rule, as an administrator's order does.
func (o *office) eraseForGood(id crdt.RecordID) {
	o.t.Helper()
	rule := erasure.Rule{Number: "12/QĐ", Scope: testkit.CommuneScope, Collection: "petitions", Record: id}
	petitions, _ := testkit.Pack(o.t).Collection("petitions")
	for _, f := range petitions.Fields {
		rule.Fields = append(rule.Fields, f.ID)
	}
	if err := o.Engine.EraseFields(rule); err != nil {
		o.t.Errorf("the erasure fails: %v", err)
	}
	if err := o.Engine.Obey(); err != nil {
		o.t.Errorf("the erasure isn't finished: %v", err)
	}
}

func (o *office) wantNowhere(when, text string) {
	o.t.Helper()
	check(o.t, o.Store.Loaded(func(key, value []byte) error {
		if bytes.Contains(value, []byte(text)) {
			o.t.Errorf("%s, the item %q has the erased text", when, key)
		}
		return nil
	}))
}

func TestAnErasureRemovesWhatLostEntriesWrote(t *testing.T) {
	const text = "to be erased"
	for name, last := range map[string]string{"a hole": entryKey(2), "the log's end": "n\xff"} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			id := o.save(text)
			o.save("last")
			atPeer := o.segments()
			o.lose(entryKey(2), last)
			o.mustRepair("")
			o.backUp(0)

			if _, err := o.Engine.EverWritten("petitions", id); err != nil {
				t.Errorf("the erasure can't be planned: %v", err)
			}
			if _, err := o.Engine.ErasureOf(t.Context(), "11/QĐ", "petitions", id); node.CodeOf(err) != node.Unavailable {
				t.Errorf("an order that names operations would miss those that peers have, but the error is %v", err)
			}
			o.eraseForGood(id)
			testkit.Must(o.Store.Purge())
			o.wantNowhere("after the erasure", text)
			o.wantPetitions("first", "last")
			if _, err := os.Stat(o.scanFile(text)); !os.IsNotExist(err) {
				t.Errorf("the scan is left: %v", err)
			}

			o.mustRepair(o.set)
			o.wantNowhere("after a repair with an earlier backup", text)
			check(t, o.Engine.Ingest(t.Context(), atPeer))
			o.wantNowhere("after a sync", text)
			o.wantPetitions("first", "last")
		})
	}
}

func TestRepairDoesNotBringBackTheDraftOfAnErasedRecord(t *testing.T) {
	o := newOffice(t)
	id := o.write("to be erased")[0]
	check(t, o.Engine.PutDraft("hoa", "petitions/"+id.String(), []byte(`{"NoiDung":"to be erased, and more"}`)))
	o.backUp(0)
	o.eraseForGood(id)
	o.wantNowhere("after the erasure", "to be erased")
	o.mustRepair(o.set)
	o.wantNowhere("after a repair", "to be erased")
}

// An erasure gives each operation of an entry a key of its own, so the entries between two seals can outgrow a segment.
func TestEntriesThatAnErasureHasEnlargedAreNoDamage(t *testing.T) {
	o, peer := newOffice(t), newOffice(t)
	var ids []crdt.RecordID
	for i := range 3 {
		ids = append(ids, peer.write(fmt.Sprint("petition ", i))[0])
	}
	long := peer.segments()[0]
	last := testkit.Must(wire.DecodeEntry(long.Entries[len(long.Entries)-1]))
	for range 4 {
		next := *last
		next.Seq, next.Stamp, next.Prev = last.Seq+1, last.Stamp+1, wire.ChainHash(long.Entries[len(long.Entries)-1])
		op := last.Ops[slices.IndexFunc(last.Ops, func(op crdt.Op) bool { return op.Field != crdt.FieldExistence })]
		next.Ops = nil
		for i := range 3000 {
			op.Field, op.Value = uint32(1000+i), []byte{1}
			next.Ops = append(next.Ops, op)
		}
		long.Entries, last = append(long.Entries, testkit.Must(wire.EncodeEntry(&next))), &next
	}
	head := crdt.Head{Seq: long.Last(), Hash: wire.ChainHash(long.Entries[len(long.Entries)-1])}
	long.Seal, long.Salts = testkit.Must(wire.Sign(long.Log, head, peer.Self.Sign)), nil
	testkit.Must(wire.EncodeSegmentQuickly(long))
	check(t, o.Engine.Ingest(t.Context(), []*wire.Segment{long}))
	rule := erasure.Rule{
		Number: "12/QĐ", Scope: testkit.CommuneScope, Collection: "petitions", Record: ids[2], Fields: []uint32{1000},
	}
	check(t, o.Engine.EraseFields(rule))
	check(t, o.Engine.Obey())
	o.wantSound("after the erasure")
	if r := o.mustRepair(""); len(r.Lost) > 0 {
		t.Errorf("the repair loses %+v", r.Lost)
	}
}
