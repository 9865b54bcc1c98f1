package crdt_test

import (
	"reflect"
	"testing"

	"github.com/vungxa/vungxa/crdt"
)

func TestAdoptingWritesEqualsApplyingTheirEntries(t *testing.T) {
	log := crdt.LogID{Device: crdt.Device{1}, Scope: "c/03646"}
	other := crdt.LogID{Device: crdt.Device{2}, Scope: "c/03646"}
	entries := []*crdt.Entry{
		{Log: log, Seq: 1, Stamp: 1, Ops: []crdt.Op{{Kind: crdt.Assign, Field: 5, Value: []byte{1}}}},
		{Log: log, Seq: 2, Stamp: 2, Ops: []crdt.Op{
			{Kind: crdt.Assign, Field: 5, Value: []byte{2}, Over: []crdt.Pos{{Log: log, Seq: 1}, {Log: other, Seq: 7}}},
			{Kind: crdt.Set, Field: 6, Elem: []byte{3}, Value: []byte{crdt.True}},
		}},
		{Log: log, Seq: 3, Stamp: 3, Ops: []crdt.Op{{Kind: crdt.Assign, Field: 7, Value: []byte{4}}}},
	}
	merged := func(entries []*crdt.Entry) *crdt.Record {
		r := crdt.NewRecord(log.Scope, "petitions", crdt.Ref{})
		for _, e := range entries {
			for i := range e.Ops {
				r.Apply(e, i, func(crdt.LogID, uint64) (crdt.Hash, bool) { return crdt.Hash{}, false })
			}
		}
		return r
	}
	got := merged(entries[:1])
	got.Adopt(merged(entries), func(w crdt.Write) bool { return w.Dot.Seq == 2 })
	if want := merged(entries[:2]); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
