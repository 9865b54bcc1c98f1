package lists

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestCorrectionsSurviveTheSameImportOnOtherMachines(t *testing.T) {
	t.Parallel()
	world := testkit.NewWorld(t)
	a := officeOn(t, world.Box("00001"))
	before, after := officeOn(t, world.Laptop("00001")), officeOn(t, world.Laptop("00001"))
	before.take(list("2026-12-01", first))
	world.Advance(time.Hour)
	a.take(list("2026-12-01", first))
	a.Edit(households.Residents, a.resident("Lò Thị Ón").ID, map[string]any{"HoTen": "Lò Thị Én", "QuanHe": "Cháu"})
	a.Write(engine.Change{Collection: households.Residents, Record: new(a.resident("Vi Thị Lả").ID), Delete: true})
	world.Advance(time.Hour)
	after.take(list("2026-12-01", first))
	want := a.describe()

	world.Sync(a.Node, before.Node)
	world.Sync(before.Node, after.Node)
	world.Sync(a.Node, after.Node)
	for _, o := range []*office{a, before, after} {
		testkit.Equal(t, "the residents", o.describe(), want)
		testkit.Equal(t, "the inbox", testkit.Must(o.Waiting(10)), engine.Waiting{})
		testkit.Equal(t, "saves of a further import", o.look(list("2026-12-01", first)).Saves, 0)
		testkit.Check(t, o.Verify(t.Context(), func(f engine.Finding) { t.Errorf("inconsistent store: %+v", f) }))
	}
}
