package erasures_test

import (
	"maps"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// fork has two petitions with one id: the box holds the forgotten one, and the laptop, whose image was put back, the
// new one.
type fork struct {
	*office
	id crdt.RecordID
}

func newFork(t *testing.T) fork {
	o := newOffice(t)
	o.laptop.RestartWithPositionalIDs(true)
	putBack := o.laptop.Image()
	id := o.laptop.Create("petitions", map[string]any{"NoiDung": "forgotten", "NguoiGui": "Lò Văn Cũ"})
	o.Push(o.laptop, o.box)
	o.Advance(time.Hour)
	o.laptop = putBack()
	if o.laptop.Create("petitions", map[string]any{"NoiDung": "new"}) != id {
		t.Fatal("the two petitions have different ids, so this test proves nothing")
	}
	o.Advance(time.Minute)
	o.laptop.Edit("petitions", id, map[string]any{"NguoiGui": "Lò Thị Mới"})
	return fork{o, id}
}

func (f fork) eraseAt(n *testkit.Node) {
	target := erasures.Target{Collection: "petitions", Record: f.id, Fields: []string{"NguoiGui"}}
	testkit.Must(f.service(n).Order(f.t.Context(), erasures.Request{Officer: "minh", Targets: []erasures.Target{target}}))
}

// giveWay makes a node drop its history of a log for the box's.
func (f fork) giveWay(n *testkit.Node, log crdt.LogID) {
	check(f.t, n.GiveWay(testkit.Must(f.box.Segment(log, 0, 0))))
}

// settle syncs and obeys until all nodes have everything, and checks the sender of each petition.
func (f fork) settle(forgotten, later any, nodes ...*testkit.Node) {
	f.t.Helper()
	for range 3 {
		for _, n := range nodes {
			f.Sync(n, f.box)
			check(f.t, f.service(n).Apply(f.t.Context()))
			check(f.t, f.service(f.box).Apply(f.t.Context()))
		}
	}
	for _, n := range append(nodes, f.box) {
		n.Restart()
		check(f.t, f.service(n).Apply(f.t.Context()))
		senders := map[any]any{}
		for _, petition := range n.All("petitions") {
			senders[petition.Values["NoiDung"]] = petition.Values["NguoiGui"]
		}
		want := map[any]any{"Rác thải": marker + " Mới", "forgotten": forgotten, "new": later}
		if !maps.Equal(senders, want) {
			f.t.Errorf("the senders are %v, want %v", senders, want)
		}
	}
}

func TestOrderOnAMachineThatWasPutBackSparesTheForgottenRecord(t *testing.T) {
	f := newFork(t)
	f.eraseAt(f.laptop)
	f.giveWay(f.laptop, f.laptop.Log())
	f.settle("Lò Văn Cũ", nil, f.laptop)
	equal(t, "orders, with the one for the new id", len(testkit.Must(f.service(f.box).Orders())), 2)

	for _, petition := range f.laptop.All("petitions") {
		_, err := f.laptop.Save(t.Context(), engine.Save{Officer: "minh", Class: crdt.ClassRecords, Changes: []engine.Change{
			{Collection: "petitions", Record: &petition.ID, Values: map[string]any{"NguoiGui": "Ai đó"}},
		}})
		if erased := petition.Values["NoiDung"] == "new"; erased != (err != nil) {
			t.Errorf("naming the sender of %q again: %v", petition.Values["NoiDung"], err)
		}
	}
}

func TestOrderAboutTheForgottenRecordSparesTheNewOne(t *testing.T) {
	f := newFork(t)
	log := f.laptop.Log()
	f.eraseAt(f.box)
	testkit.Must(f.box.Heads(log.Scope)) // seals
	order := testkit.Must(f.box.Segment(f.box.Log(), 0, 0))
	check(t, f.laptop.Ingest(t.Context(), []*wire.Segment{order}))
	check(t, f.service(f.laptop).Apply(t.Context()))
	f.giveWay(f.laptop, log)
	f.settle(nil, "Lò Thị Mới", f.laptop)
}

func TestOrderOfAThirdMachineFollowsTheRecordToItsNewID(t *testing.T) {
	f := newFork(t)
	log, pc := f.laptop.Log(), f.Laptop("00001")
	f.Push(f.laptop, pc)
	f.eraseAt(pc)
	f.giveWay(f.laptop, log)
	f.giveWay(pc, log)
	f.settle("Lò Văn Cũ", nil, pc, f.laptop)
}

func TestOrderAboutARandomIDCoversTheRecordWhenItIsSavedAgain(t *testing.T) {
	o := newOffice(t)
	putBack := o.laptop.Image()
	o.laptop.Create("petitions", map[string]any{"NoiDung": "forgotten", "NguoiGui": "Lò Văn Cũ"})
	o.Push(o.laptop, o.box)
	o.laptop = putBack()
	f := fork{o, o.laptop.Create("petitions", map[string]any{"NoiDung": "new", "NguoiGui": "Lò Thị Mới"})}
	log, pc := f.laptop.Log(), f.Laptop("00001")
	f.Push(f.laptop, pc)
	f.eraseAt(pc)
	f.giveWay(f.laptop, log)
	f.giveWay(pc, log)
	f.settle("Lò Văn Cũ", nil, pc, f.laptop)
	equal(t, "orders", len(testkit.Must(f.service(f.box).Orders())), 1)
}
