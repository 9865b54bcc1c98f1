package overview_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAProvinceDatesThePortalsListsByTheCommuneFurthestBehind(t *testing.T) {
	r := newRegion(t, 3, lateNovember)
	daysAgo := func(n int) int64 { return lateNovember.AddDate(0, 0, -n).UnixMilli() }
	for i, machines := range []map[string]int{{"box": 1, "laptop": 9}, {"box": 4}} {
		box := r.world.Box(codeOf(i))
		for machine, age := range machines {
			testkit.Check(t, portallists.Note(t.Context(), box, "Lan", machine, daysAgo(age)))
		}
		r.world.Push(box, r.Node)
	}
	for commune, want := range map[string]int64{"": daysAgo(4), codeOf(0): daysAgo(1), codeOf(2): 0} {
		testkit.Equal(t, "commune "+commune, r.onTime(overview.Question{Commune: commune}).Reach.PortalListMS, want)
	}
}
