package scores

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node/feature/part/parttest"
	"github.com/vungxa/vungxa/node/testkit"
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
	parttest.WantWaiting(t, m.Part(), 3)
	want("head", "[{2026-12 2}]")
	want("chair", "[{2026-12 1}]")
	want("lan", "[]")
	testkit.Equal(t, "with heads", testkit.Must(m.Waiting(t.Context(), m.as("chair"), nil)).WithHeads, "[{2026-12 2}]")
	m.people[1].Left = "2027-01-01"
	want("chair", "[{2026-12 3}]")
	m.people[1].Left = ""
	m.take("head", "lan", m.confirmation(december, "lan"))
	want("head", "[{2026-12 1}]")
	m.take("son", "son", ScoreRequest{Kind: reopen, Reason: "Bổ sung"})
	want("head", "[]")
	parttest.WantWaiting(t, m.Part(), 1)
}

func TestAnOfficerIsToldOfEachChangeByHerHead(t *testing.T) {
	m, _ := withOpenTask(t, 20)
	seen := "[]"
	want := func(what string, told bool) {
		t.Helper()
		changed := fmt.Sprint(testkit.Must(m.Waiting(t.Context(), m.as("lan"), nil)).Changed)
		testkit.Equal(t, what, changed != seen, told)
		seen = changed
	}
	reopening := ScoreRequest{Kind: reopen, Reason: "Xem lại"}
	m.take("lan", "lan", m.submission(december, "lan"))
	m.take("lan", "lan", reopening)
	m.settle(december, "lan")
	want("her own steps, and a head who agrees", false)
	m.take("head", "lan", reopening)
	want("reopened", true)
	m.markFirst("lan", ScoreMark{Errors: 1})
	want("marked", true)
	m.take("lan", "lan", m.submission(december, "lan"))
	m.take("head", "lan", reopening)
	want("sent back", true)
	m.take("lan", "lan", m.submission(december, "lan"))
	lower := m.confirmation(december, "lan")
	lower.Assessment.General[0], lower.Reason = 3, "Đi muộn"
	m.take("head", "lan", lower)
	want("fewer points", true)
	testkit.Equal(t, "a colleague", testkit.Must(m.Waiting(t.Context(), m.as("son"), nil)).Changed, "[]")
}
