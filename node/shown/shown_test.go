package shown_test

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/shown"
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
		want shown.Said
	}{
		"a text": {crdt.Op{Field: textField, Value: text}, shown.Said{Field: "NoiDung", Value: "hoa"}},
		"an element of a set": {
			crdt.Op{Field: helpersField, Kind: crdt.Set, Elem: text, Value: yes},
			shown.Said{Field: "PhoiHop", Elem: "hoa", Value: true},
		},
		"a restore": {
			crdt.Op{Field: crdt.FieldExistence, Value: yes, Over: []crdt.Pos{{}}}, shown.Said{Value: true, Again: true},
		},
		"an erased text": {crdt.Op{Field: textField, Erased: crdt.Hash{1}},
			shown.Said{Field: "NoiDung", Erased: true}},
		"a value of another type": {crdt.Op{Field: textField, Value: yes}, shown.Said{Field: "NoiDung", Unread: true}},
		"a newer pack's field":    {crdt.Op{Field: unknownField, Value: text}, shown.Said{Unread: true}},
	} {
		c.want.FieldID = c.op.Field
		testkit.Equal(t, name, shown.SaidBy(petitions(t), &c.op), c.want)
	}
}

func TestAnErasedWriteStillNamesItsField(t *testing.T) {
	said := shown.SaidIn(petitions(t), textField, "", crdt.Write{})
	testkit.Equal(t, "the write", said, shown.Said{Field: "NoiDung", FieldID: textField, Erased: true})
}

func TestTheNewestOfSeveralDeletionsIsShown(t *testing.T) {
	record := &crdt.Record{Cells: map[uint32]crdt.Cell{crdt.FieldExistence: {Writes: []crdt.Write{
		{Officer: "lan", Stamp: 1}, {Officer: "hoa", Stamp: 3}, {Officer: "minh", Stamp: 2},
	}}}}
	testkit.Equal(t, "deleted by", shown.DeletionOf(record).Officer, "hoa")
}
