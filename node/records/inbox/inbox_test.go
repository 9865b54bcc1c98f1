package inbox_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/inbox"
	"github.com/vungxa/vungxa/node/testkit"
)

// The engine gives the inbox its view of the records, so these tests reach the inbox through the engine.

func newOffice(t *testing.T) (w *testkit.World, box, laptop *testkit.Node) {
	t.Parallel()
	w = testkit.NewWorld(t)
	return w, w.Box("00001"), w.Laptop("00001")
}

func petition(text string) map[string]any { return map[string]any{"NoiDung": text} }

// items reads all items of a kind in pages of two.
func items(t *testing.T, n *testkit.Node, kind inbox.Kind) (all []inbox.Item) {
	for cursor := ""; ; {
		page, next, err := n.Inbox(t.Context(), kind, cursor, 2)
		testkit.Check(t, err)
		if all, cursor = append(all, page...), next; next == "" {
			return all
		}
	}
}

func TestEditsOfDeletedRecordsWaitUntilTheyAreRestoredOrDeletedAgain(t *testing.T) {
	w, box, laptop := newOffice(t)
	var ids []crdt.RecordID
	for range 5 {
		ids = append(ids, box.Create("petitions", petition("Đèn hỏng")))
	}
	w.Sync(box, laptop)
	for _, id := range ids {
		box.Write(engine.Change{Collection: "petitions", Record: &id, Delete: true})
		laptop.Edit("petitions", id, petition("Hai đèn hỏng"))
	}
	w.Sync(box, laptop)

	waiting := items(t, box, inbox.Edited)
	testkit.Equal(t, "items over three pages", len(waiting), 5)
	testkit.Equal(t, "who edited and who deleted", []crdt.Device{waiting[0].Device, waiting[0].Deletion.Device},
		[]crdt.Device{laptop.ID, box.ID})
	testkit.Equal(t, "counted up to a limit", testkit.Must(box.Waiting(3)), inbox.Waiting{Edited: 3})
	box.Write(engine.Change{Collection: "petitions", Record: &ids[0], Restore: true})
	box.Write(engine.Change{Collection: "petitions", Record: &ids[1], Delete: true})
	testkit.Equal(t, "items left", len(items(t, box, inbox.Edited)), 3)
}

func TestRecordsWithOneNumberWaitUntilOnlyOneHasIt(t *testing.T) {
	w, box, laptop := newOffice(t)
	var ids []crdt.RecordID
	for _, n := range []*testkit.Node{box, laptop, laptop} {
		ids = append(ids, n.Create("dossiers",
			map[string]any{"MaHoSo": "12/2026", "MaTTHC": "1.001193", "ChuHoSo": "Mẫu"}))
	}
	w.Sync(box, laptop)
	testkit.Equal(t, "with three", len(items(t, box, inbox.Number)), 3)
	box.Edit("dossiers", ids[0], map[string]any{"MaHoSo": "13/2026"})
	testkit.Equal(t, "with two", len(items(t, box, inbox.Number)), 2)
	box.Write(engine.Change{Collection: "dossiers", Record: &ids[1], Delete: true})
	testkit.Equal(t, "with one", len(items(t, box, inbox.Number)), 0)
}

func TestADismissedRefusalReturnsWithTheNextEditAndEndsWithAReceipt(t *testing.T) {
	w, box, _ := newOffice(t)
	box.Create("petitions", petition("Đã nhận"))
	id := box.Create("petitions", petition("Kẹt"))
	stuck := []inbox.Stuck{{Log: box.Log(), UpTo: 1}}
	list, _, err := box.Refused(t.Context(), stuck, "", 10)
	if err != nil || len(list) != 1 || list[0].Title != "Kẹt" {
		t.Fatalf("got %+v, %v; want only the save that the peer didn't take", list, err)
	}
	testkit.Check(t, box.Dismiss(list[0].ID))
	box.Restart()
	testkit.Equal(t, "once dismissed", testkit.Must(box.WaitingRefused(stuck, 10)), 0)
	box.Edit("petitions", id, petition("Vẫn kẹt"))
	testkit.Equal(t, "after an edit", testkit.Must(box.WaitingRefused(stuck, 10)), 1)
	w.Sync(box, w.Province("00001"))
	testkit.Equal(t, "after the province's receipt", testkit.Must(box.WaitingRefused(stuck, 10)), 0)
}

func TestWhatARevokedMachineWroteWaitsWithItsValues(t *testing.T) {
	w, box, laptop := newOffice(t)
	box.Create("petitions", petition("Của máy khác"))
	laptop.Create("petitions", petition("Của máy bị mất"))
	w.Sync(box, laptop)
	box.Obey(laptop.Revocation())
	hidden := items(t, box, inbox.Hidden)
	if len(hidden) != 1 || !hidden[0].Gone || !strings.Contains(fmt.Sprint(hidden[0].Wrote), "Của máy bị mất") {
		t.Errorf("got %+v, want the revoked machine's record", hidden)
	}
}

func TestAnUnknownKindCursorOrItemIsRefused(t *testing.T) {
	_, box, _ := newOffice(t)
	_, _, err := box.Inbox(t.Context(), "none", "", 1)
	testkit.Refused(t, "an unknown kind", err, node.NotFound)
	for _, kind := range []inbox.Kind{inbox.Edited, inbox.Late, inbox.Number, inbox.Hidden} {
		_, _, err := box.Inbox(t.Context(), kind, "?", 1)
		testkit.Refused(t, "a bad cursor for "+string(kind), err, node.Invalid)
	}
	testkit.Refused(t, "dismissing an unknown item", box.Dismiss("none"), node.NotFound)
}
