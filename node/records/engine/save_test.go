package engine

import (
	"bytes"
	"context"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestSaveIsThereAfterReopening(t *testing.T) {
	p := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	id := p.create(map[string]any{"subject": "Khai sinh", "received": testNow.UnixMilli()})
	before := p.get(id)
	p.close()
	p.open()
	after := p.get(id)
	if after.Values["subject"] != "Khai sinh" || after.Version != before.Version || after.CreatedMS != testNow.UnixMilli() {
		t.Errorf("after reopening: %+v; before: %+v", after, before)
	}
	if code, _ := after.Values["code"].(string); !strings.HasPrefix(code, "TẠM-") || code != before.Values["code"] {
		t.Errorf("code %q; want the temporary %q", code, before.Values["code"])
	}
	p.now = testNow.Add(-time.Hour) // the clock was set back
	p.edit(id, "", map[string]any{"subject": "Khai tử"})
	if v := p.get(id); v.Values["subject"] != "Khai tử" || len(v.Cells["subject"].Siblings) != 1 {
		t.Errorf("an edit under a clock that was set back: %+v", v.Cells["subject"])
	}
}

// A copied disk gives its next record the id that the other gives it: what a person is told
// as its code must differ. An import at two offices makes one record, with one code.
func TestTemporaryCodes(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	box := oldIDEngine(t, "box", identity.RoleBox, others)
	twin, laptop := box.twin(), oldIDEngine(t, "laptop", identity.RoleLaptop, others)
	code := func(p *peer, key string) any {
		change := Change{Collection: "cases", Key: key, Values: map[string]any{"subject": "Khai sinh"}}
		ids, err := p.Save(t.Context(), Save{Officer: "a", Class: crdt.ClassRecords, Changes: []Change{change}})
		if err != nil {
			t.Fatal(err)
		}
		return p.get(ids[0]).Values["code"]
	}
	if a, b := code(box, ""), code(twin, ""); a == b {
		t.Errorf("two people are given the code %v", a)
	}
	if a, b := code(box, "57"), code(laptop, "57"); a != b {
		t.Errorf("one record of a source has the codes %v and %v", a, b)
	}
}

func TestBothValuesSurvive(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	box, laptop := testEngine(t, "box", identity.RoleBox, others), testEngine(t, "laptop", identity.RoleLaptop, others)
	id := box.create(map[string]any{"subject": "Chung", "state": "open"})
	laptop.pull(box)
	box.now = testNow.Add(time.Minute)
	box.edit(id, "", map[string]any{"subject": "Của hộp"})
	laptop.edit(id, "", map[string]any{"subject": "Của máy tính", "state": "done"})
	laptop.pull(box)
	box.pull(laptop)
	for name, p := range map[string]*peer{"box": box, "laptop": laptop} {
		v := p.get(id)
		cell := v.Cells["subject"]
		if len(cell.Siblings) != 2 || !cell.Conflict || v.Values["subject"] != "Của hộp" {
			t.Errorf("%s: siblings %+v; want both, the box's later one shown", name, cell.Siblings)
		}
		if v.Values["state"] != "done" || len(v.Conflicts) != 1 {
			t.Errorf("%s: state %v, conflicts %v; want done and the subject's", name, v.Values["state"], v.Conflicts)
		}
		if n := p.search(Query{Conflicted: true}).Total; n != 1 {
			t.Errorf("%s: %d records to settle; want 1", name, n)
		}
	}
	laptop.edit(id, laptop.get(id).Version, map[string]any{"subject": "Của máy tính"})
	box.pull(laptop)
	if v := box.get(id); len(v.Conflicts) != 0 || v.Values["subject"] != "Của máy tính" {
		t.Errorf("after settling: %v, conflicts %v", v.Values["subject"], v.Conflicts)
	}
	if n := box.search(Query{Conflicted: true}).Total; n != 0 {
		t.Errorf("%d records to settle after settling; want 0", n)
	}
}

// An officer supersedes what the form showed, and nothing that arrived since.
func TestWhatWasNotSeenIsNotOverwritten(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	box, laptop := testEngine(t, "box", identity.RoleBox, others), testEngine(t, "laptop", identity.RoleLaptop, others)
	id := box.create(map[string]any{"subject": "Đầu"})
	laptop.pull(box)
	form := box.get(id).Version
	laptop.edit(id, "", map[string]any{"subject": "Từ xa"})
	box.pull(laptop)
	box.edit(id, form, map[string]any{"subject": "Từ biểu mẫu cũ"})
	if cell := box.get(id).Cells["subject"]; len(cell.Siblings) != 2 || !cell.Conflict {
		t.Errorf("siblings %+v; want both values", cell.Siblings)
	}
}

// Where the pack lets a rule choose, nobody is asked to: not by the record, nor by the list.
func TestWhatARuleChoosesWaitsForNobody(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	box, laptop := testEngine(t, "box", identity.RoleBox, others), testEngine(t, "laptop", identity.RoleLaptop, others)
	id := box.create(map[string]any{"subject": "Việc"})
	laptop.pull(box)
	box.edit(id, "", map[string]any{"note": "0902"})
	laptop.edit(id, "", map[string]any{"note": "0903"})
	box.pull(laptop)
	v := box.get(id)
	if cell := v.Cells["note"]; !cell.Conflict || len(cell.Siblings) != 2 {
		t.Errorf("the note is %+v; want both values", cell)
	}
	if len(v.Conflicts) > 0 || box.search(Query{Conflicted: true}).Total > 0 {
		t.Errorf("a person is asked to settle %v", v.Conflicts)
	}
}

// What isn't shown may stand in the record all the same: who saves the same value has said
// something new. That goes for an edit, and for a source's row.
func TestWhatIsHiddenIsSavedAgain(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	box, laptop := testEngine(t, "box", identity.RoleBox, others), testEngine(t, "laptop", identity.RoleLaptop, others)
	row := []Row{{Key: "17", Values: map[string]any{"subject": "Nhập"}}}
	put := func(p *peer) Outcome {
		t.Helper()
		o, err := p.Upsert(t.Context(), "nhập", "cases", row, false)
		if err != nil {
			t.Fatal(err)
		}
		return o[0]
	}
	id := box.create(map[string]any{"subject": "Cũ", "note": "Gọi lại"})
	laptop.pull(box)
	laptop.edit(id, "", map[string]any{"subject": "Mới", "note": nil})
	put(laptop)
	box.pull(laptop)
	box.checkpoint((&province{}).checkpoint(crdt.Checkpoint{Cuts: []crdt.Cut{cutDevice(laptop)}}))
	if v := box.get(id); v.Values["subject"] != "Cũ" || v.Values["note"] != "Gọi lại" || box.search(Query{}).Total != 1 {
		t.Fatalf("after the cut %v: the test shows nothing", v.Values)
	}
	box.edit(id, box.get(id).Version, map[string]any{"subject": "Mới", "note": nil})
	if v := box.get(id); v.Values["subject"] != "Mới" || v.Values["note"] != nil {
		t.Errorf("saved Mới and no note, and shown %v", v.Values)
	}
	if o := put(box); !o.Created || box.get(o.Record).Values["subject"] != "Nhập" {
		t.Errorf("imported again: %+v; want it made", o)
	}
	before := box.get(id).Version
	if box.edit(id, "", map[string]any{"subject": "Mới"}); put(box).Changed || box.get(id).Version != before {
		t.Error("what stands and is shown was written once more")
	}
}

func TestRefusedSavesLeaveNothing(t *testing.T) {
	p := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	for name, c := range map[string]struct {
		change Change
		code   node.Code
	}{
		"no such collection":  {Change{Collection: "none"}, node.NotFound},
		"no required field":   {Change{Collection: "cases", Values: map[string]any{"state": "open"}}, node.Invalid},
		"no such field":       {Change{Collection: "cases", Values: map[string]any{"subject": "x", "none": "y"}}, node.Invalid},
		"no such record":      {Change{Collection: "cases", Record: &crdt.RecordID{1}, Values: map[string]any{"state": "open"}}, node.NotFound},
		"an unread version":   {Change{Collection: "cases", Seen: "!", Values: map[string]any{"subject": "x"}}, node.Invalid},
		"more than one entry": {Change{Collection: "cases", Values: map[string]any{"subject": string(bytes.Repeat([]byte("x"), 70<<10))}}, node.TooLarge},
	} {
		t.Run(name, func(t *testing.T) {
			good := Change{Collection: "cases", Values: map[string]any{"subject": "Tốt"}}
			_, err := p.Save(context.Background(), Save{Officer: "a", Class: crdt.ClassRecords, Changes: []Change{good, c.change}})
			if node.CodeOf(err) != c.code {
				t.Errorf("got %v; want %s", err, c.code)
			}
			if n := p.search(Query{}).Total; n != 0 {
				t.Errorf("%d records after a refused save; want 0", n)
			}
		})
	}
	hub := testEngine(t, "hub", identity.RoleHub, map[crdt.Device]identity.Role{})
	if _, err := hub.Save(context.Background(), Save{Changes: []Change{{Collection: "cases"}}}); node.CodeOf(err) != node.ReadOnly {
		t.Errorf("a save on a hub: %v; want read_only", err)
	}
}
