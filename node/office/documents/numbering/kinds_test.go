package numbering

import (
	"testing"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestKindsThatTwoMachinesPutIntoDifferentSeriesAreAskedAbout(t *testing.T) {
	o := newOffice(t)
	pc, laptop := o.add("PC"), o.add("Laptop")
	check(t, pc.SetKinds(t.Context(), "minh", outgoing, []string{"QĐ", "NQ"}))
	check(t, laptop.SetKinds(t.Context(), "lan", outgoing, []string{"TB", "QĐ", "NQ"}))
	pc.meet(laptop)
	admin := route.Caller{Officer: auth.Officer{Name: "Minh", Roles: []string{"quan-tri"}}}
	for _, left := range []int{2, 1} {
		open := testkit.Must(findings.All(t.Context(), pc.Part().Findings))
		equal(t, "findings", len(open), left)
		check(t, findings.Settle(t.Context(), admin, open, open[0].ID(), "outgoing-QĐ"))
	}
	pc.meet(laptop)
	equal(t, "findings afterwards", len(testkit.Must(laptop.sharedKinds(t.Context()))), 0)
	equal(t, "the series that stays", laptop.series("outgoing-TB").Kinds, "[TB QĐ NQ]")
}
