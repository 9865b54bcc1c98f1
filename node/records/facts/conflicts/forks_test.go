package conflicts_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestEditDuringAForkIsShownOrMarkedInADossiersListsAndDates(t *testing.T) {
	world := testkit.NewWorld(t)
	main, pc, province := world.Box("00001"), world.Laptop("00001"), world.Laptop("00001")
	putBack := main.Image()
	main.Create("petitions", map[string]any{"NoiDung": "forgotten"})
	log := main.Log()
	world.Push(main, province)
	main = putBack()
	main.Clock.Shift(20 * time.Minute)

	dossiers, _ := testkit.Pack(t).Collection("dossiers")
	now := world.Now().UnixMilli()
	ids, edits := map[string]crdt.RecordID{}, map[string]any{}
	for _, f := range dossiers.Fields {
		var first any
		switch {
		case f.Name == dossiers.Slips["papers"] || f.Name == dossiers.Slips["missing"]:
			first, edits[f.Name] = []string{"Tờ khai", "Căn cước"}, []string{"Tờ khai"}
		case f.Type == schema.Datetime && f.KeptBy == "":
			first, edits[f.Name] = now, now+1000
		default:
			continue
		}
		ids[f.Name] = main.Create("dossiers", map[string]any{"MaTTHC": "2.000635", "ChuHoSo": "Mai", f.Name: first})
		world.Push(main, pc)
		pc.Edit("dossiers", ids[f.Name], map[string]any{f.Name: edits[f.Name]})
	}
	for _, n := range []*testkit.Node{main, pc} {
		testkit.Check(t, n.GiveWay(testkit.Must(province.Segment(log, 0, 0))))
		world.Push(n, province)
	}
	for name, id := range ids {
		v := testkit.Must(province.Get(t.Context(), "dossiers", id))
		if fmt.Sprint(v.Values[name]) != fmt.Sprint(edits[name]) && !slices.Contains(v.Conflicts, name) {
			t.Errorf("%s shows %v without a conflict; want %v", name, v.Values[name], edits[name])
		}
	}
}
