package engine

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/sync/identity"
)

const testPackWords = testPack + `
  - id: words
    label: {vi: Lời nhắn, en: Words}
    from: province
    title: text
    columns: [text]
    sort: {field: text}
    sections: [{label: {vi: Chung, en: General}, fields: [text, answer]}]
    fields:
      - {id: 1, name: text, label: {vi: Lời, en: Text}, type: text, required: true, sortable: true}
      - {id: 2, name: answer, label: {vi: Trả lời, en: Answer}, type: text, from: office}
`

// What a province saves for a commune reaches the office by a session, is answered there, and
// neither side writes what is the other's. Its hub may be killed before it has committed a
// save: the next takes its place, and what comes late is dropped.
func TestAProvinceSavesForACommune(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	begin := func(name string, role identity.Role) *peer {
		p := newPeer(t, name, role, t.TempDir(), others)
		p.openWith(testPackWords)
		t.Cleanup(p.close)
		return p
	}
	w := newTown(t)
	box, hub := w.join("box", begin("box", identity.RoleBox)), w.join("hub", begin("hub", identity.RoleHub))
	say := func(c Change) (*wire.Segment, []crdt.RecordID, error) {
		return hub.Compose(t.Context(), Save{Officer: "tinh", Scope: testScope, Class: crdt.ClassRecords, Changes: []Change{c}})
	}
	lost, _, err := say(Change{Collection: "words", Values: map[string]any{"text": "chưa ghi xong"}})
	if err != nil {
		t.Fatal(err)
	}
	hub.close()
	hub.openWith(testPackWords)
	s, ids, err := say(Change{Collection: "words", Values: map[string]any{"text": "Xã có cần gì không?"}})
	if err != nil || s.First != lost.First || s.Log != lost.Log {
		t.Fatalf("%v from %d after one from %d that was lost, %v", s.Log, s.First, lost.First, err)
	}
	for i, s := range []*wire.Segment{s, lost} {
		if err := hub.ApplySegments(uint64(i+1), []*wire.Segment{s}); err != nil {
			t.Fatal(err)
		}
	}
	if held, err := hub.Holds(lost); held || err != nil || hub.Incarnation() != s.Log.Incarnation {
		t.Errorf("what came late is held: %v, %v", held, err)
	}
	arrived := func() (all []bool) {
		if err := hub.EachPlaced("words", func(p Placed) error { all = append(all, p.Arrived && p.Scope == testScope); return nil }); err != nil {
			t.Fatal(err)
		}
		return all
	}
	if got := arrived(); len(got) != 1 || got[0] {
		t.Errorf("before it was sent: arrived %v", got)
	}
	w.meet(hub, box, toTheEnd)
	v, err := box.Get(t.Context(), "words", ids[0])
	if err != nil || v.Values["text"] != "Xã có cần gì không?" || v.Tick < Province {
		t.Fatalf("%+v, %v", v, err)
	}
	if n, _, err := box.Unsent(); n != 0 || err != nil {
		t.Errorf("the office has %d saves to send, %v", n, err)
	}
	if got := arrived(); len(got) != 1 || !got[0] {
		t.Errorf("after it was sent: arrived %v", got)
	}
	answer := func(c Change) error {
		c.Collection = "words"
		_, err := box.Save(t.Context(), Save{Officer: "a", Class: crdt.ClassRecords, Changes: []Change{c}})
		return err
	}
	if err := answer(Change{Record: &ids[0], Values: map[string]any{"answer": "Không"}}); err != nil {
		t.Fatal(err)
	}
	for what, err := range map[string]error{
		"makes":   answer(Change{Values: map[string]any{"answer": "Không"}}),
		"changes": answer(Change{Record: &ids[0], Values: map[string]any{"text": "khác"}}),
		"deletes": answer(Change{Record: &ids[0], Delete: true}),
	} {
		if node.CodeOf(err) != node.Forbidden {
			t.Errorf("an office that %s what the province writes: %v", what, err)
		}
	}
	w.meet(box, hub, toTheEnd)
	if v, err := hub.Get(t.Context(), "words", ids[0]); err != nil || v.Values["answer"] != "Không" {
		t.Errorf("the province reads %+v, %v", v, err)
	}
	for _, c := range []Change{
		{Collection: "words", Record: &ids[0], Values: map[string]any{"answer": "Có"}},
		{Collection: "cases", Values: map[string]any{"subject": "của xã"}},
	} {
		if _, _, err := say(c); node.CodeOf(err) != node.ReadOnly {
			t.Errorf("the province writes what is the office's: %v", err)
		}
	}
}
