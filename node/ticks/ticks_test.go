package ticks_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
	"github.com/vungxa/vungxa/node/ticks"
)

// The engine feeds the tracker, so these tests reach it through the engine.

const scope = "c/00001"

func newLaptop(t *testing.T) (*enginetest.World, *enginetest.Node) {
	t.Parallel()
	w := enginetest.New(t)
	return w, w.Laptop("00001")
}

func save(n *enginetest.Node) crdt.RecordID {
	return n.Create("petitions", map[string]any{"NoiDung": "Đèn hỏng"})
}

func status(t *testing.T, n *enginetest.Node, id crdt.RecordID) node.Tick {
	return enginetest.Must(n.Get(t.Context(), "petitions", id)).Tick
}

func TestOnlyAReceiptOrACheckpointAdvancesTheDeliveryStatus(t *testing.T) {
	w, laptop := newLaptop(t)
	box, province := w.Box("00001"), w.Province("00001")
	id := save(laptop)
	w.Push(laptop, province)
	enginetest.Equal(t, "sent without a receipt", status(t, laptop, id), node.Here)
	w.Sync(laptop, box)
	enginetest.Equal(t, "with the box's receipt", status(t, laptop, id), node.Office)
	w.Sync(laptop, province)
	laptop.Restart()
	enginetest.Equal(t, "with the province's, after a restart", status(t, laptop, id), node.Province)
	head := enginetest.Must(laptop.Heads(scope))[laptop.Log()]
	laptop.Obey(crdt.Checkpoint{Heads: []crdt.Pin{{Log: laptop.Log(), Seq: head.Seq, Hash: head.Hash}}})
	enginetest.Equal(t, "with a checkpoint", status(t, laptop, id), node.Covered)
	laptop.Edit("petitions", id, map[string]any{"DiaDiem": "Chợ"})
	enginetest.Equal(t, "after an edit of one field", status(t, laptop, id), node.Here)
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
	enginetest.Check(t, laptop.StoreReceipt(older))
	laptop.Restart()

	n, sinceMS, err := laptop.Unsent()
	enginetest.Check(t, err)
	enginetest.Equal(t, "unsent", n, 2)
	enginetest.Equal(t, "since", *sinceMS, oldestMS)
}

func TestACarrierIsListedUntilTheProvinceSignsAndAdvancesNothing(t *testing.T) {
	w, laptop := newLaptop(t)
	colleague := w.Laptop("00001")
	id := save(laptop)
	w.Sync(laptop, colleague)
	save(laptop)
	enginetest.Check(t, laptop.Carry("USB", map[crdt.LogID]uint64{laptop.Log(): 2}))
	enginetest.Check(t, laptop.Carry("USB", map[crdt.LogID]uint64{laptop.Log(): 1})) // It still has the second save.
	laptop.Restart()
	enginetest.Equal(t, "carriers", enginetest.Must(laptop.Loads()), []ticks.Load{
		{Courier: "USB", Count: 2, SinceMS: w.Now().UnixMilli()}, {Device: colleague.ID, Count: 1},
	})
	enginetest.Equal(t, "the status", status(t, laptop, id), node.Here)
	w.Sync(laptop, w.Province("00001"))
	enginetest.Equal(t, "carriers after the receipt", len(enginetest.Must(laptop.Loads())), 0)
}

func TestTheTimeOfTheLastContactNeverGoesBack(t *testing.T) {
	_, laptop := newLaptop(t)
	laptop.Heard(crdt.Device{1}, 2000)
	laptop.Heard(crdt.Device{1}, 1000)
	laptop.Restart()
	enginetest.Equal(t, "last heard", *enginetest.Must(laptop.Devices())[0].LastHeardMS, 2000)
}

func TestUnsentSavesAreSingleUntilOneChangesTwoCountedRecords(t *testing.T) {
	w, laptop := newLaptop(t)
	save(laptop)
	enginetest.Equal(t, "one record a save", enginetest.Must(laptop.UnsentAreSingle()), true)
	change := engine.Change{Collection: "petitions", Values: map[string]any{"NoiDung": "Rác"}}
	enginetest.Must(laptop.Save(t.Context(),
		engine.Save{Class: crdt.ClassRecords, Changes: []engine.Change{change, change}}))
	enginetest.Equal(t, "two records in a save", enginetest.Must(laptop.UnsentAreSingle()), false)
	w.Sync(laptop, w.Province("00001"))
	enginetest.Equal(t, "once that is sent", enginetest.Must(laptop.UnsentAreSingle()), true)
}
