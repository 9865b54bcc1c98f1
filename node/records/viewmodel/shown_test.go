package viewmodel_test

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/viewmodel"
	"github.com/vungxa/vungxa/node/testkit"
)

const textField, helpersField, unknownField = 6, 24, 999 // of petitions

func petitions(t *testing.T) *schema.Collection {
	c, _ := testkit.Pack(t).Collection("petitions")
	return c
}

func TestSaidByReadsEachKindOfOperation(t *testing.T) {
	yes, text := []byte{crdt.True}, testkit.Must(wire.Marshal("hoa"))
	for name, c := range map[string]struct {
		op   crdt.Op
		want viewmodel.Said
	}{
		"a text": {crdt.Op{Field: textField, Value: text}, viewmodel.Said{Field: "NoiDung", Value: "hoa"}},
		"an element of a set": {
			crdt.Op{Field: helpersField, Kind: crdt.Set, Elem: text, Value: yes},
			viewmodel.Said{Field: "PhoiHop", Elem: "hoa", Value: true},
		},
		"a restore": {
			crdt.Op{Field: crdt.FieldExistence, Value: yes, Over: []crdt.Pos{{}}}, viewmodel.Said{Value: true, Again: true},
		},
		"an erased text": {crdt.Op{Field: textField, Erased: crdt.Hash{1}},
			viewmodel.Said{Field: "NoiDung", Erased: true}},
		"a value of another type": {crdt.Op{Field: textField, Value: yes}, viewmodel.Said{Field: "NoiDung", Unread: true}},
		"a newer pack's field":    {crdt.Op{Field: unknownField, Value: text}, viewmodel.Said{Unread: true}},
	} {
		c.want.FieldID = c.op.Field
		testkit.Equal(t, name, viewmodel.SaidBy(petitions(t), &c.op), c.want)
	}
}

func TestAnErasedWriteStillNamesItsField(t *testing.T) {
	said := viewmodel.SaidIn(petitions(t), textField, "", crdt.Write{})
	testkit.Equal(t, "the write", said, viewmodel.Said{Field: "NoiDung", FieldID: textField, Erased: true})
}

func TestTheNewestOfSeveralDeletionsIsShown(t *testing.T) {
	record := &crdt.Record{Cells: map[uint32]crdt.Cell{crdt.FieldExistence: {Writes: []crdt.Write{
		{Officer: "lan", Stamp: 1}, {Officer: "hoa", Stamp: 3}, {Officer: "minh", Stamp: 2},
	}}}}
	testkit.Equal(t, "deleted by", viewmodel.DeletionOf(record).Officer, "hoa")
}
