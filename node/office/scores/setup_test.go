package scores

import (
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnOfficerIsScoredAsAHeadOnlyFromTheMonthThatWasChosen(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	choose := func(way, from string) error {
		_, err := m.Choose(t.Context(), m.as("chair"), ScoreChoices{map[string]string{"officer:lan": way}, from})
		return err
	}
	for _, c := range []struct {
		way, from string
		terms     [2]int // of a head, in November and December
	}{
		{asHead, "", [2]int{0, 3}},
		{asHead, "2026-11", [2]int{0, 3}}, // The page sends the unchanged choices too.
		{asOfficer, "2026-11", [2]int{0, 0}},
		{asHead, "2026-11", [2]int{3, 3}},
	} {
		testkit.Check(t, choose(c.way, c.from))
		got := [2]int{len(m.sheetIn("2026-11", "lan").Own.Met), len(m.sheet("lan").Own.Met)}
		if got != c.terms {
			t.Errorf("as %s from %q she has %v further terms, want %v", c.way, c.from, got, c.terms)
		}
	}
	for _, from := range []string{"2027-01", "2026", "soon"} {
		testkit.Refused(t, from, choose(asOfficer, from), node.Invalid)
	}
}
