package delivery_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/delivery"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// The engine feeds the tracker, so these tests reach it through the engine.

const scope = "c/00001"

func newLaptop(t *testing.T) (*testkit.World, *testkit.Node) {
	t.Parallel()
	w := testkit.NewWorld(t)
	return w, w.Laptop("00001")
}

func save(n *testkit.Node) crdt.RecordID {
	return n.Create("petitions", map[string]any{"NoiDung": "Đèn hỏng"})
}

func status(t *testing.T, n *testkit.Node, id crdt.RecordID) node.Tick {
	return testkit.Must(n.Get(t.Context(), "petitions", id)).Tick
}

func TestOnlyAReceiptOrACheckpointAdvancesTheDeliveryStatus(t *testing.T) {
	w, laptop := newLaptop(t)
	box, province := w.Box("00001"), w.Province("00001")
	id := save(laptop)
	w.Push(laptop, province)
	testkit.Equal(t, "sent without a receipt", status(t, laptop, id), node.Here)
	w.Sync(laptop, box)
	testkit.Equal(t, "with the box's receipt", status(t, laptop, id), node.Office)
	w.Sync(laptop, province)
	laptop.Restart()
	testkit.Equal(t, "with the province's, after a restart", status(t, laptop, id), node.Province)
	head := testkit.Must(laptop.Heads(scope))[laptop.Log()]
	laptop.Obey(crdt.Checkpoint{Heads: []crdt.Pin{{Log: laptop.Log(), Seq: head.Seq, Hash: head.Hash}}})
	testkit.Equal(t, "with a checkpoint", status(t, laptop, id), node.Covered)
	laptop.Edit("petitions", id, map[string]any{"DiaDiem": "Chợ"})
	testkit.Equal(t, "after an edit of one field", status(t, laptop, id), node.Here)
}

func TestUnsentCountsFromTheNewestReceiptEvenIfAnOlderOneComesLater(t *testing.T) {
	w, laptop := newLaptop(t)
	province := w.Province("00001")
	save(laptop)
	w.Push(laptop, province)
	older := province.Receipt(scope)
	save(laptop)
	w.Sync(laptop, province)
	w.Advance(time.Hour)
	oldestMS := w.Now().UnixMilli()
	save(laptop)
	w.Advance(time.Hour)
	save(laptop)
	testkit.Check(t, laptop.StoreReceipt(older))
	laptop.Restart()

	n, sinceMS, err := laptop.Unsent()
	testkit.Check(t, err)
	testkit.Equal(t, "unsent", n, 2)
	testkit.Equal(t, "since", *sinceMS, oldestMS)
}

func TestACarrierIsListedUntilTheProvinceSignsAndAdvancesNothing(t *testing.T) {
	w, laptop := newLaptop(t)
	colleague := w.Laptop("00001")
	id := save(laptop)
	w.Sync(laptop, colleague)
	save(laptop)
	testkit.Check(t, laptop.Carry("USB", map[crdt.LogID]uint64{laptop.Log(): 2}))
	testkit.Check(t, laptop.Carry("USB", map[crdt.LogID]uint64{laptop.Log(): 1})) // It still has the second save.
	laptop.Restart()
	testkit.Equal(t, "carriers", testkit.Must(laptop.Loads()), []delivery.Load{
		{Courier: "USB", Count: 2, SinceMS: w.Now().UnixMilli()}, {Device: colleague.ID, Count: 1},
	})
	testkit.Equal(t, "the status", status(t, laptop, id), node.Here)
	w.Sync(laptop, w.Province("00001"))
	testkit.Equal(t, "carriers after the receipt", len(testkit.Must(laptop.Loads())), 0)
}

func TestTheTimeOfTheLastContactNeverGoesBack(t *testing.T) {
	_, laptop := newLaptop(t)
	laptop.Heard(crdt.Device{1}, 2000)
	laptop.Heard(crdt.Device{1}, 1000)
	laptop.Restart()
	testkit.Equal(t, "last heard", *testkit.Must(laptop.Devices())[0].LastHeardMS, 2000)
}

func TestUnsentSavesAreSingleUntilOneChangesTwoCountedRecords(t *testing.T) {
	w, laptop := newLaptop(t)
	save(laptop)
	testkit.Equal(t, "one record a save", testkit.Must(laptop.UnsentAreSingle()), true)
	change := engine.Change{Collection: "petitions", Values: map[string]any{"NoiDung": "Rác"}}
	testkit.Must(laptop.Save(t.Context(),
		engine.Save{Class: crdt.ClassRecords, Changes: []engine.Change{change, change}}))
	testkit.Equal(t, "two records in a save", testkit.Must(laptop.UnsentAreSingle()), false)
	w.Sync(laptop, w.Province("00001"))
	testkit.Equal(t, "once that is sent", testkit.Must(laptop.UnsentAreSingle()), true)
}
