package scores

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestPreviewGivesTheTotalThatConfirmingKeeps(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(35)
	m.task("lan", "DC.01", 1, 5, 4)
	testkit.Check(t, m.try("lan", december, "lan", m.submission(december, "lan")))
	decision := m.confirmation(december, "lan")
	decision.Assessment.General = slices.Clone(decision.Assessment.General)
	decision.Assessment.General[0] -= 1.5
	decision.Reason = "Đi muộn"
	asked := &previewInput{*path(december, "lan"), *decision.Assessment}
	score := testkit.Must(m.preview(t.Context(), m.as("head"), asked))
	testkit.Equal(t, "the previewed total", *score.Total, 98.5)
	testkit.Equal(t, "the total before confirming", *m.sheetIn(december, "lan").Score.Total, 100)
	testkit.Check(t, m.try("head", december, "lan", decision))
	testkit.Equal(t, "the confirmed total", *m.sheetIn(december, "lan").Score.Total, 98.5)

	_, err := m.preview(t.Context(), m.as("lan"), &previewInput{SheetPath: *path(december, "head")})
	testkit.Refused(t, "another's sheet", err, node.CodeOf(errNoSheet))
}
