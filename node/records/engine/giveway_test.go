package engine

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// parted is a laptop that made three records, a box that has them, and the first segment of
// another history of the laptop's log.
func parted(t *testing.T) (laptop, box *peer, other *wire.Segment) {
	t.Helper()
	others := map[crdt.Device]identity.Role{}
	laptop, box = oldIDEngine(t, "laptop", identity.RoleLaptop, others), oldIDEngine(t, "box", identity.RoleBox, others)
	twin := laptop.twin()
	twin.create(map[string]any{"subject": "Khác"})
	for i := range 3 {
		laptop.create(map[string]any{"subject": fmt.Sprint("Việc ", i)})
	}
	box.pull(laptop)
	return laptop, box, must(twin.segmentsAll())[0]
}

func TestWhatGaveWayWaitsUntilItIsSavedAgainWithItsOldTimes(t *testing.T) {
	laptop, box, other := parted(t)
	waiting := func() (ids []string) {
		for cursor := ""; ; {
			items, next, err := box.Asides(t.Context(), cursor, 2)
			if err != nil {
				t.Fatal(err)
			}
			for _, item := range items {
				ids = append(ids, item.ID)
			}
			if cursor = next; next == "" {
				return ids
			}
		}
	}
	if err := box.GiveWay(other); err != nil || len(waiting()) > 0 {
		t.Fatalf("on the first day %v wait: %v", waiting(), err)
	}
	box.now = testNow.AddDate(0, 0, 8)
	ids := waiting()
	if len(ids) != 3 {
		t.Fatalf("after a week %v wait; want three", ids)
	}
	if err := box.Dismiss(ids[0]); err != nil || !slices.Equal(waiting(), ids[1:]) {
		t.Errorf("with the first dismissed %v wait: %v", waiting(), err)
	}

	laptop.now = box.now
	if err := laptop.GiveWay(other); err != nil || laptop.Incarnation() == other.Log.Incarnation {
		t.Fatalf("the laptop goes on under its old name: %v", err)
	}
	box.pull(laptop)
	page := box.search(Query{})
	if page.Total != 3 || len(waiting()) > 0 {
		t.Errorf("saved again: %d records, and %v wait", page.Total, waiting())
	}
	for _, v := range page.Items {
		if v.CreatedMS != testNow.UnixMilli() || v.UpdatedBy != "a" {
			t.Errorf("saved again at %d by %q; want its old time and author", v.CreatedMS, v.UpdatedBy)
		}
	}
}

// Caches, such as the index of documents' numbers, would otherwise keep the records that are gone.
func TestGivingWayCountsTheRemovedRecordsAsChanged(t *testing.T) {
	_, box, other := parted(t)
	removed := box.search(Query{}).Items
	collection := removed[0].Collection
	before := box.Revision(collection)
	if err := box.GiveWay(other); err != nil {
		t.Fatal(err)
	}
	changed, _, _ := box.ChangedSince(collection, before)
	for _, v := range removed {
		if !slices.Contains(changed, v.ID) {
			t.Errorf("%v is gone, but the changed records are %v", v.ID, changed)
		}
	}
}

// A receipt for the history that gave way must not tick the one that takes its place.
func TestGivingWayAcrossACrashDropsReceipts(t *testing.T) {
	laptop, box, other := parted(t)
	p, err := laptop.ledger.Leaves(other)
	if err != nil {
		t.Fatal(err)
	}
	err = errors.Join(laptop.StoreReceipt(box.receipt()), laptop.Store.Update(func(tx *store.Tx) error {
		return errors.Join(laptop.newIncarnation(tx), ledger.PutParting(tx, other.Log, *p))
	}))
	if err != nil {
		t.Fatal(err)
	}
	laptop.close()
	laptop.open()
	laptop.take(other)
	page := laptop.search(Query{})
	if page.Total != 4 {
		t.Errorf("%d records; want those of both histories", page.Total)
	}
	for _, v := range page.Items {
		if v.Tick != Here {
			t.Errorf("%v has the tick %v, and nobody has signed for it", v.Values["subject"], v.Tick)
		}
	}
}

// A machine whose disk was put back may get an edit before the entries that show its own history to be the losing one.
func TestGivingWayMergesEditsMadeOnTheWinningHistory(t *testing.T) {
	for _, c := range []struct {
		name                  string
		madeBefore, dismissed bool
	}{
		{name: "a record made after the fork"},
		{name: "a record made before the fork", madeBefore: true},
		{name: "an edit dismissed in the inbox", dismissed: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			others := map[crdt.Device]identity.Role{}
			box := oldIDEngine(t, "box", identity.RoleBox, others)
			laptop := oldIDEngine(t, "laptop", identity.RoleLaptop, others)
			id, unrelated := box.create(map[string]any{"subject": "Cũ"}), box.create(map[string]any{"subject": "Khác"})
			putBack := box.twin()
			if c.madeBefore {
				box.edit(id, "", map[string]any{"note": "một"})
			} else {
				id = box.create(map[string]any{"subject": "Mới", "note": "một"})
			}
			laptop.pull(box)
			laptop.edit(id, "", map[string]any{"note": "hai"})
			putBack.edit(unrelated, "", map[string]any{"note": "ba"})

			putBack.pull(laptop) // Both histories have the same length, so only the laptop's log comes.
			items := putBack.inbox()
			if len(items) != 1 || items[0].Kind != InboxLate {
				t.Fatalf("inbox %+v; want the laptop's edit", items)
			}
			if c.dismissed {
				if err := putBack.Dismiss(items[0].ID); err != nil {
					t.Fatal(err)
				}
			}
			winning, err := box.Segment(box.ownLog(crdt.ClassRecords), 2, 0)
			if err != nil {
				t.Fatal(err)
			}
			if err := putBack.GiveWay(winning); err != nil {
				t.Fatal(err)
			}
			putBack.sound()
			putBack.pull(laptop)
			laptop.pull(putBack)
			if note := putBack.get(id).Values["note"]; note != "hai" || putBack.stateHash() != laptop.stateHash() {
				t.Errorf("the note is %v; want the laptop's, and the same records on both", note)
			}
			if items := putBack.inbox(); len(items) > 0 {
				t.Errorf("inbox %+v; want it empty", items)
			}
			putBack.sound()
		})
	}
}

// An edit made on top of a history that doesn't stand reads the same whether it arrives before
// or after the entries that show this.
func TestAnEditOnAnotherHistoryReadsTheSameInAnyOrder(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	at := func(name string) *peer { return oldIDEngine(t, name, identity.RoleLaptop, others) }
	maker, editor, before, after := at("maker"), at("editor"), at("before"), at("after")
	id := maker.create(map[string]any{"subject": "Chung", "note": "không"})
	before.pull(maker)
	twin := maker.twin()
	maker.edit(id, "", map[string]any{"note": "một"})
	twin.edit(id, "", map[string]any{"note": "hai"})
	editor.pull(twin)
	editor.edit(id, "", map[string]any{"note": "ba"})
	edit := slices.DeleteFunc(must(editor.segmentsAll()), func(s *wire.Segment) bool { return s.Log.Device != editor.device })

	before.take(edit...)
	before.pull(maker)
	after.pull(maker)
	after.take(edit...)
	if before.stateHash() != after.stateHash() {
		t.Error("the order of arrival decides what is shown")
	}
	for _, p := range []*peer{before, after} {
		if items := p.inbox(); len(items) != 1 || items[0].Device != editor.device {
			t.Errorf("%+v waits for a person; want the edit", items)
		}
		if note := p.get(id).Cells["note"]; len(note.Siblings) != 1 {
			t.Errorf("the record's page shows %+v; want what lists show", note.Siblings)
		}
		p.sound()
	}
}
