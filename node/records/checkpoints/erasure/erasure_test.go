package erasure_test

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

const senderField, helpersField = 4, 24 // NguoiGui, and the set PhoiHop

type petition struct {
	t   *testing.T
	box *testkit.Node
	id  crdt.RecordID
}

// newPetition saves a petition, and then replaces its sender and takes one helper off it.
func newPetition(t *testing.T) petition {
	t.Parallel()
	box := testkit.NewWorld(t).Box("00001")
	id := box.Create("petitions", map[string]any{"NoiDung": "Rác thải", "NguoiGui": "Tên Cũ",
		"PhoiHop": []string{"hoa"}})
	box.Edit("petitions", id, map[string]any{"NguoiGui": "Tên Mới", "PhoiHop": nil})
	return petition{t, box, id}
}

func (p petition) orderFor(field uint32) (order erasure.Order) {
	testkit.Check(p.t, p.box.Store.View(func(tx *store.Tx) error {
		name := ledger.RecordName{Collection: "petitions", ID: p.id}
		return erasure.NameAll(tx, &order, name, func(f uint32) bool { return f == field })
	}))
	return order
}

// obey returns the first entry before and after an order is applied to it.
func (p petition) obey(order erasure.Order) (before, after []byte) {
	ops := erasure.Ops{}
	ops.Add(order)
	before = testkit.Must(p.box.Entry(p.box.Log(), 1))
	_, after, err := ops.Obey(testkit.Must(wire.DecodeEntry(before)), before)
	testkit.Check(p.t, err)
	return before, after
}

func TestAnOrderErasesReplacedValuesTooAndKeepsTheChainAndOtherFields(t *testing.T) {
	p := newPetition(t)
	order := p.orderFor(senderField)
	ops := erasure.Ops{}
	ops.Add(order)
	ops.Add(order)
	testkit.Equal(t, "operations of an order that was added twice", ops.Size(), 2)
	before, after := p.obey(order)
	testkit.Equal(t, "the name was there", bytes.Contains(before, []byte("Tên Cũ")), true)
	testkit.Equal(t, "the name is there", bytes.Contains(after, []byte("Tên Cũ")), false)
	testkit.Equal(t, "the text is there", bytes.Contains(after, []byte("Rác thải")), true)
	testkit.Equal(t, "the chain hash", wire.ChainHash(after), wire.ChainHash(before))
}

func TestAnOrderSparesAnotherEntryInTheSamePlace(t *testing.T) {
	p := newPetition(t)
	for name, c := range map[string]struct {
		change func(*erasure.Op)
		erased bool
	}{
		"another history's hash":   {func(o *erasure.Op) { o.Entry = crdt.Hash{1} }, false},
		"no hash, the same record": {func(o *erasure.Op) { o.Entry = crdt.Hash{} }, true},
		"no hash, another record": {func(o *erasure.Op) { o.Entry, o.Record = crdt.Hash{}, crdt.RecordID{1} },
			false},
		"no hash, no such operation": {func(o *erasure.Op) { o.Entry, o.Index = crdt.Hash{}, 999 }, false},
	} {
		order := p.orderFor(senderField)
		for i := range order.Ops {
			c.change(&order.Ops[i])
		}
		before, after := p.obey(order)
		testkit.Equal(t, name, !bytes.Equal(before, after), c.erased)
	}
}

func TestErasingARemovalFromASetAlsoErasesWhatItRemoved(t *testing.T) {
	p := newPetition(t)
	order := p.orderFor(helpersField)
	order.Ops = slices.DeleteFunc(order.Ops, func(o erasure.Op) bool { return o.Seq == 1 })
	testkit.Equal(t, "operations named", len(order.Ops), 1)
	testkit.Equal(t, "operations once widened", len(testkit.Must(erasure.Widen(p.box.Store, nil, order)).Ops), 2)
}

func TestAnOrderIsStoredOnceWithItsLatestState(t *testing.T) {
	p := newPetition(t)
	hashed, plain := p.orderFor(senderField), p.orderFor(senderField)
	hashed.Number, plain.Number, plain.Ops = "hashed", "plain", plain.Ops[:1]
	plain.Ops[0].Entry = crdt.Hash{}
	for _, state := range []byte{erasure.Ordered, erasure.Done} {
		testkit.Check(t, errors.Join(erasure.Note(p.box.Store, hashed, state),
			erasure.Note(p.box.Store, plain, state)))
	}
	stored := 0
	testkit.Check(t, erasure.Each(p.box.Store, func(order erasure.Order, state byte) {
		stored++
		testkit.Equal(t, "the order", order,
			map[string]erasure.Order{"hashed": hashed, "plain": plain}[order.Number])
		testkit.Equal(t, "its state", state, erasure.Done)
	}))
	testkit.Equal(t, "orders", stored, 2)
}

func TestADamagedOrderIsReportedRatherThanSkipped(t *testing.T) {
	p := newPetition(t)
	testkit.Check(t, p.box.StoreLocal(erasure.Kind, "order", []byte{erasure.Done}))
	testkit.Refused(t, "reading it", erasure.Each(p.box.Store, func(erasure.Order, byte) {}), node.Damaged)
}

func TestReorderMarksACopyOfAnOrderAsNotCarriedOut(t *testing.T) {
	stored := []byte{erasure.Done, 7}
	testkit.Equal(t, "the copy", erasure.Reorder(stored), []byte{erasure.Ordered, 7})
	testkit.Equal(t, "the original", stored[0], erasure.Done)
}
