package schedule

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/testkit"
)

func numberOf(t *testing.T, n *testkit.Node, id crdt.RecordID) string {
	number, _ := testkit.Must(n.Get(t.Context(), Collection, id)).Values["So"].(string)
	return number
}

func TestAPlannedItemTakesNoNumberUntilItHasMinutes(t *testing.T) {
	box := testkit.NewWorld(t).Box("01279")
	box.RestartWithDigit(1)
	planned := box.Create(Collection, values{"Ten": "Tiếp công dân", "Ngay": "2025-12-29"})
	box.Edit(Collection, planned, values{"Gio": "8h"})
	held := box.Create(Collection, values{"Ten": "Giao ban", "Ngay": "2025-12-30", "BienBan": "Đã họp."})
	if planned, held := numberOf(t, box, planned), numberOf(t, box, held); planned != "" || held != "1-1/2025" {
		t.Errorf("the planned item has the number %q, and the one with minutes %q", planned, held)
	}

	register, _ := testkit.Pack(t).Collection(Collection)
	testkit.Must(box.CloseBook(t.Context(), register, 2025))
	box.Edit(Collection, planned, values{"BienBan": "Đã tiếp hai công dân."})
	if got := numberOf(t, box, planned); got != "2-1/2025" {
		t.Errorf("minutes that are typed after the year's closing get the number %q", got)
	}
}

func TestAMeetingKeepsItsNumber(t *testing.T) {
	box := testkit.NewWorld(t).Box("01279")
	box.RestartWithDigit(1)
	// Release 1.3.0 numbers a meeting at once.
	id := box.Create(Collection, values{"Ten": "Giao ban", "Ngay": "2025-12-30", "So": "7-1/2025"})
	for _, minutes := range []any{"Đã họp.", nil, "Đã họp lại."} {
		box.Edit(Collection, id, values{"BienBan": minutes})
		if got := numberOf(t, box, id); got != "7-1/2025" {
			t.Errorf("with the minutes %q, the number is %q", minutes, got)
		}
	}
}

func TestMinutesThatTwoMachinesTypeApartAreOneQuestionAboutTheNumber(t *testing.T) {
	world := testkit.NewWorld(t)
	box, laptop := world.Box("01279"), world.Box("01279")
	box.RestartWithDigit(1)
	laptop.RestartWithDigit(2)
	id := box.Create(Collection, values{"Ten": "Giao ban", "Ngay": "2025-12-30"})
	world.Sync(box, laptop)
	box.Edit(Collection, id, values{"BienBan": "Đã họp."})
	laptop.Edit(Collection, id, values{"BienBan": "Đã họp."})
	world.Sync(box, laptop)
	conflicts := testkit.Must(box.Get(t.Context(), Collection, id)).Conflicts
	if here, there := numberOf(t, box, id), numberOf(t, laptop, id); here != there ||
		!slices.Equal(conflicts, []string{"So"}) {
		t.Errorf("the machines show %q and %q, and ask about %q", here, there, conflicts)
	}
}
