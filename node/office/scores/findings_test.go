package scores

import (
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/testkit"
)

func confirmWith(who string, points float64) func(*machine) {
	return func(m *machine) {
		request := m.confirmation(december, "lan")
		request.Assessment, request.Reason = new(m.sheet("lan").Own), "Đã xem"
		request.Assessment.General[0] = points
		m.take(who, "lan", request)
	}
}

func TestALeaderDecidesAboutASheetThatWasConfirmedApart(t *testing.T) {
	withdraws := func(m *machine) { m.take("lan", "lan", ScoreRequest{Kind: reopen, Reason: "Ghi thêm"}) }
	for name, c := range map[string]struct {
		meanwhile        func(*machine)
		findings, choice int
		want             any // the first criterion's points, or the status
	}{
		"the same confirmation":  {confirmWith("chair", 1), 0, 0, 1},
		"the first one is kept":  {confirmWith("chair", 2), 1, 0, 1},
		"the second one is kept": {confirmWith("chair", 2), 1, 1, 2},
		"it is reopened":         {withdraws, 1, 1, open},
	} {
		t.Run(name, func(t *testing.T) {
			box := newScoringOffice(t)
			box.goTo(20)
			box.take("lan", "lan", box.submission(december, "lan"))
			laptop := box.apart(confirmWith("head", 1), c.meanwhile)[1]
			found := testkit.Must(findings.All(t.Context(), box.Part().Findings))
			testkit.Equal(t, "findings", len(found), c.findings)
			for _, f := range testkit.Must(laptop.contested(t.Context())) {
				settle := func(who string) error {
					return findings.Settle(t.Context(), box.as(who), found, f.ID(), f.Choices[c.choice].ID)
				}
				testkit.Refused(t, "her own choice", settle("lan"), node.Conflict)
				testkit.Check(t, settle("chair"))
			}
			box.world.Sync(box.node, laptop.node)
			testkit.Equal(t, "findings afterwards", len(testkit.Must(laptop.contested(t.Context()))), 0)
			if sheet := laptop.sheet("lan"); sheet.Decided == nil {
				testkit.Equal(t, "the status", sheet.Status, c.want)
			} else {
				testkit.Equal(t, "the points", sheet.Decided.General[0], c.want)
			}
		})
	}
}
