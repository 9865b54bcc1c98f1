package engine

import (
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/views/changes"
	"github.com/vungxa/vungxa/sync/identity"
)

// mirror is another program's copy of the records.
type mirror struct {
	position string
	rows     map[crdt.RecordID]map[string]any
	anew     bool // since it was last compared
	told     int  // likewise
}

func (m *mirror) page(p *peer) (more bool) {
	p.t.Helper()
	page, err := p.Changes(p.t.Context(), changes.Query{Since: m.position, Collections: p.cfg.Pack.Collections, Limit: 2})
	if err != nil {
		p.t.Fatal(err)
	}
	if page.Anew {
		m.rows, m.anew = map[crdt.RecordID]map[string]any{}, true
	}
	for _, c := range page.Changes {
		if m.rows[c.ID] = c.Values; c.Values == nil {
			delete(m.rows, c.ID)
		}
	}
	m.position, m.told = page.Position, m.told+len(page.Changes)
	return page.More
}

// follows catches up, and must then equal the records, having been told so many changes; -1: all anew.
func (m *mirror) follows(p *peer, after string, told int) {
	p.t.Helper()
	for m.page(p) {
	}
	for m.page(p) { // asking again tells nothing twice
	}
	want := map[crdt.RecordID]map[string]any{}
	err := p.EachRecord("cases", func(id crdt.RecordID, _ int64, values map[string]any) error {
		want[id] = values
		return nil
	})
	if err != nil || !reflect.DeepEqual(m.rows, want) {
		p.t.Fatalf("after %s the copy is %v; want %v (%v)", after, m.rows, want, err)
	}
	if m.anew != (told < 0) || told >= 0 && m.told != told {
		p.t.Errorf("after %s: %d changes, anew %v; want %d", after, m.told, m.anew, told)
	}
	m.anew, m.told = false, 0
}

func TestChangesKeepACopyInStep(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	box, laptop := testEngine(t, "box", identity.RoleBox, others), testEngine(t, "laptop", identity.RoleLaptop, others)
	var ids []crdt.RecordID
	for i := range 5 {
		ids = append(ids, box.create(map[string]any{"subject": fmt.Sprint("Việc ", i), "note": idNumber}))
	}
	m := &mirror{}
	m.page(box)
	for _, id := range ids {
		box.edit(id, "", map[string]any{"state": "done"})
	}
	m.follows(box, "edits amid the first listing", -1)
	box.change(Change{Collection: "cases", Record: &ids[0], Delete: true})
	m.follows(box, "a deletion", 1)
	box.change(Change{Collection: "cases", Record: &ids[0], Restore: true})
	box.close()
	box.open()
	m.follows(box, "a restoration and a restart", 1)
	box.eraseNote(ids[1])
	m.follows(box, "an erasure", 1)

	laptop.pull(box)
	laptop.edit(ids[2], "", map[string]any{"subject": "Giả mạo"})
	laptop.create(map[string]any{"subject": "Bịa"})
	box.pull(laptop)
	m.follows(box, "a contact", 2)
	box.checkpoint((&province{}).checkpoint(crdt.Checkpoint{Cuts: []crdt.Cut{cutDevice(laptop)}}))
	m.follows(box, "a cut", 2)

	box.close()
	box.openWith(strings.Replace(testPack, "max: 8000, kind: assign, policy: lww", "max: 8000, kind: assign, policy: review", 1))
	m.follows(box, "another pack", -1)
	if _, err := box.Changes(t.Context(), changes.Query{Since: m.position[1:]}); node.CodeOf(err) != node.Invalid {
		t.Errorf("half a position: %v", err)
	}
}

// Each of these stores has come as far, by number, as the one that gave the position.
func TestAPositionIsOfOneStoreAndOneHistory(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	box, other := testEngine(t, "box", identity.RoleBox, others), testEngine(t, "other", identity.RoleBox, others)
	id := box.create(map[string]any{"subject": "Một"})
	other.pull(box)
	m := &mirror{}
	m.follows(other, "the beginning", -1)
	m.follows(box, "a change of stores", -1)

	box.close()
	image := t.TempDir()
	if err := os.CopyFS(image, os.DirFS(box.dir)); err != nil {
		t.Fatal(err)
	}
	box.open()
	box.edit(id, "", map[string]any{"subject": "Hai"})
	m.follows(box, "an edit", 1)
	box.close()
	box.dir, box.now = image, testNow.Add(time.Hour)
	box.open()
	box.edit(id, "", map[string]any{"subject": "Ba"})
	m.follows(box, "a disk that was rolled back", -1)

	m.follows(other, "a change of stores", -1)
	records, floor := box.snapshotOf()
	if err := other.InstallSnapshot(t.Context(), each(records), floor); err != nil {
		t.Fatal(err)
	}
	m.follows(other, "a snapshot", -1)
	other.edit(id, "", map[string]any{"subject": "Bốn"})
	m.follows(other, "an edit of it", 1)
}
