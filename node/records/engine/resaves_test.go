package engine

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/sync/identity"
)

func resaveMark(ref crdt.Ref, origin crdt.Pos, value byte) crdt.Op {
	return crdt.Op{
		Collection: "cases", Record: ref, Field: ledger.FieldResaved, Kind: crdt.Set,
		Elem: must2(wire.EncodePositions([]crdt.Pos{origin})), Value: []byte{value},
	}
}

func TestAnEditThatPassesForAResaveIsStillSeen(t *testing.T) {
	const note = 8
	for name, c := range map[string]struct {
		text string
		mark byte
	}{
		"a new value": {"Giả", crdt.True}, "a preface": {"Giả", crdt.False}, "a value that was replaced": {"Cũ", crdt.True},
	} {
		t.Run(name, func(t *testing.T) {
			box := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
			author, other, ref := newForger(t, testScope), newForger(t, testScope), crdt.RefByKey(testScope, "cases", "1")
			other.log.Incarnation[0]++
			first, second := crdt.Pos{Log: author.log, Seq: 1}, crdt.Pos{Log: author.log, Seq: 2}
			box.ingest(author.segment(1000, exist(ref), write(ref, note, "Cũ")))
			box.ingest(author.segment(2000, write(ref, note, "Mới", first)))
			other.pins = []crdt.Pin{{Log: author.log, Seq: 2, Hash: author.head.Hash}}
			box.ingest(other.segment(1000, write(ref, note, c.text, second), resaveMark(ref, first, c.mark)))

			shown := box.get(ref.ID()).Cells["note"].Siblings
			if len(shown) != 1 || shown[0].Value != c.text || shown[0].At.Log != other.log {
				t.Errorf("the note's versions are %+v; want the edit, from its own log", shown)
			}
			if saves := must2(box.History(t.Context(), "cases", ref.ID(), "", 10)).Saves; len(saves) != 3 {
				t.Errorf("the history has %d saves; want all 3", len(saves))
			}
			cases, _ := box.cfg.Pack.Collection("cases")
			field, _ := cases.FieldByID(note)
			edited := false
			err := box.EachBookEntry(cases, func(e closedbooks.Entry) { edited = e.WrittenAfter(field, []crdt.Pos{second}) })
			if err != nil || !edited {
				t.Errorf("a book that was closed before the edit doesn't notice it: %v", err)
			}
		})
	}
}

func TestAnEntryWithSeveralOriginsIsReadTheSameEveryTime(t *testing.T) {
	box := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	f, ref := newForger(t, testScope), crdt.RefByKey(testScope, "cases", "1")
	ops := []crdt.Op{exist(ref)}
	for i := range byte(20) {
		origin := crdt.Pos{Log: f.log, Seq: 1}
		origin.Log.Incarnation[1] = i + 1
		ops = append(ops, resaveMark(ref, origin, crdt.True))
	}
	box.ingest(f.segment(1000, ops...))
	first := box.get(ref.ID()).Version
	for range 20 {
		if box.get(ref.ID()).Version != first {
			t.Fatal("the record's version differs between two reads")
		}
	}
}
