package scores

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
)

func TestSubmittedSheetWaitsForTheHeadOrElseTheLeaders(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	want := func(who, periods string) {
		t.Helper()
		m.logged = 0
		waiting := testkit.Must(m.Waiting(t.Context(), m.as(who), nil))
		testkit.Equal(t, "waiting for "+who, fmt.Sprint(waiting.Periods), periods)
		testkit.Equal(t, "lines in the access log", m.logged, 0)
	}
	m.take("lan", "lan", stating("DC.01", 1))
	want("head", "[]")
	for _, officer := range []string{"lan", "son", "hoa"} {
		m.take(officer, officer, m.submission(december, officer))
	}
	m.goTo(40)
	want("head", "[{2026-12 2}]")
	want("chair", "[{2026-12 1}]")
	want("lan", "[]")
	m.take("head", "lan", m.confirmation(december, "lan"))
	want("head", "[{2026-12 1}]")
	m.take("son", "son", ScoreRequest{Kind: reopen, Reason: "Bổ sung"})
	want("head", "[]")
}
