package overview_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestStocksAreRankedOnlyWithDataOfThePreviousWorkingDay(t *testing.T) {
	morning := func(day string) time.Time { return testkit.Must(time.Parse(time.DateOnly, day)).Add(3 * time.Hour) }
	for name, c := range map[string]struct {
		complete, today, period string
		apart                   bool
	}{
		"Friday's data on Monday":     {"2026-12-04", "2026-12-07", "", false},
		"Friday's data on Tuesday":    {"2026-12-04", "2026-12-08", "", true},
		"Thursday's data on Sunday":   {"2026-12-03", "2026-12-06", "", true},
		"a month that had ended":      {"2026-12-04", "2026-12-10", "2026-11", false},
		"a month that hadn't ended":   {"2026-11-26", "2026-12-10", "2026-11", true},
		"Tet":                         {"2027-02-04", "2027-02-10", "", false},
		"Tet of a year with no dates": {"2029-02-09", "2029-02-15", "", false},
	} {
		r := newRegion(t, 2, morning(c.today))
		r.work(0, land, 1, 0)
		r.machines[0] = overview.Machine{
			Commune: codeOf(0), HeardMS: new(morning(c.today).UnixMilli()), CompleteMS: morning(c.complete).UnixMilli(),
		}
		desk, ids := r.desk(), []string{"dossiers.punctual", "dossiers.received"}
		q := testkit.Must(desk.Query(overview.Question{Period: c.period}))
		office := testkit.Must(desk.OfficesWithin(t.Context(), q, ids))[0]
		testkit.Equal(t, name, office.Standings[0].Apart == "incomplete", c.apart)
		testkit.Equal(t, name+", without a stock", office.Standings[1].Apart, "")
		testkit.Equal(t, name+", gaps", len(office.Reach.Coverage.Gaps), 0)
	}
}

func TestOldDataGiveNoVerdictOnAStock(t *testing.T) {
	for _, communes := range []int{1, 2} {
		r := newRegion(t, communes, lateNovember)
		r.work(0, land, 30, 2, 3, 2, 3, 24)
		r.machines = append(r.machines,
			overview.Machine{Commune: codeOf(0), Laptop: true, HeardMS: new(lateNovember.UnixMilli() - 72*hourMS)})
		q := testkit.Must(r.desk().Query(overview.Question{}))
		e := testkit.Must(r.desk().Explain(t.Context(), q, "dossiers.punctual"))
		testkit.Equal(t, "verdicts", e.Card.Usual.Verdict+" "+e.Change.Verdict, "incomplete incomplete")
		testkit.Equal(t, "finished work", r.onTime(overview.Question{}).Card.Usual.Verdict, "outside")
		testkit.Equal(t, "left out of findings", r.findings().Incomplete, 1)
	}
}
