package drafts

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestDraftsOutlastWrongDatesAndStillExpire(t *testing.T) {
	const month = 31 * 24 * time.Hour
	m := clocktest.New(t, testkit.Start)
	now := m.Now
	e := testkit.OpenEngine(t, t.TempDir(), testkit.Key("box"), engine.Config{
		Now: func() time.Time { return now() }, Age: m.Age,
	})
	defer func() { testkit.Check(t, e.Close()) }()
	e.Figures().Wait()
	for key, years := range map[string]int{"dead battery": -17, "today": 0, "next year": 1} {
		now = func() time.Time { return testkit.Start.AddDate(years, 0, 0) } // as an earlier release dated them
		testkit.Check(t, e.PutDraft("lan", key, []byte("{}")))
	}
	now = m.Now
	want := func(when string, n int) {
		t.Helper()
		testkit.Check(t, e.PutDraft("hoa", "other", []byte("{}"))) // This removes the expired ones.
		testkit.Equal(t, when, len(testkit.Must(e.Drafts("lan", nil))), n)
	}
	want("with a right clock", 3)
	testkit.Check(t, m.Set(testkit.Start.AddDate(2, 0, 0)))
	want("after a correction forwards", 3)
	testkit.Check(t, m.Set(testkit.Start))
	want("after a correction backwards", 3)
	m.Pass(month)
	want("a month later", 1)

	testkit.Check(t, e.PutDraft("lan", "today", []byte("{}")))
	m.SetSystem(testkit.Start.AddDate(-17, 0, 0))
	m.Pass(month)
	want("after a month in doubt", 2)
}
