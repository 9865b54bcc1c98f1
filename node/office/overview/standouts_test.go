package overview_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestASectorIsNamedByItsOwnPast(t *testing.T) {
	for name, c := range map[string]struct {
		late    []int
		verdict string
		back    bool
	}{
		"a calm past":        {[]int{2, 3, 2, 3, 2, 28}, "named", false},
		"delays in clusters": {[]int{2, 25, 2, 20, 2, 28}, "few", false},
		"a return":           {[]int{2, 3, 2, 3, 28, 2}, "few", true},
		"no past":            {[]int{2, 28}, "short", false},
	} {
		r := newRegion(t, 1, lateNovember)
		r.work(0, births, 40, []int{4, 3, 4, 5, 4, 4}[:len(c.late)]...)
		r.work(0, land, 30, c.late...)
		e := r.onTime(overview.Question{By: "sector"})
		testkit.Equal(t, name, e.Change.Verdict, c.verdict)
		testkit.Equal(t, name+": back to usual", e.Card.Usual.Back, c.back)
		testkit.Equal(t, name+": a finding", len(r.findings().Findings) > 0, c.verdict == "named")
	}
}

func TestWhatMovesAllCommunesIsAFindingOfTheWholeProvince(t *testing.T) {
	r := newRegion(t, 3, lateNovember)
	for commune := range 3 {
		r.work(commune, births, 30, 3, 2, 4, 3, 20+2*commune)
	}
	found := r.findings()
	testkit.Equal(t, "findings", len(found.Findings), 1)
	testkit.Equal(t, "communes named", len(worsened(found)), 0)
}

func TestLeavingLateWorkOpenIsNoImprovement(t *testing.T) {
	r := newRegion(t, 1, lateNovember)
	r.work(0, births, 60, 20, 21, 19, 20, 0)
	at := lateNovember.AddDate(0, 0, -9).UnixMilli()
	for range 30 {
		r.Create("dossiers", map[string]any{
			"MaTTHC": births, "ChuHoSo": "Người Mẫu", "TrangThaiHoSo": "4",
			"NgayTiepNhan": at, "NgayHenTra": at + hourMS,
		})
	}
	if found := r.findings().Findings; len(found) != 1 || !found[0].Worse {
		t.Errorf("want only the overdue work, got %+v", found)
	}
}

func TestFindingsCardsAndGraphsShareTheirPeriods(t *testing.T) {
	for _, days := range []int{-10, 6} {
		r := newRegion(t, 1, lateNovember.AddDate(0, 0, days))
		r.work(0, births, 48, 4, 5, 3, 4, 4, 48)
		q := testkit.Must(r.desk().Query(overview.Question{Period: "recent"}))
		board, found := testkit.Must(r.desk().Board(t.Context(), q, "morning")), r.findings()
		card := board.Cards[0]
		testkit.Equal(t, "the findings' period", found.Period, board.Period)
		testkit.Equal(t, "the finding's value", *found.Findings[0].Card.Now.Value, *card.Now.Value)
		testkit.Equal(t, "the graph's last periods", board.Periods[5:], []overview.Period{board.Before, board.Period})
		testkit.Equal(t, "the graph's value before", *card.Trend[5], *card.Before.Value)
	}
}

func TestTheOnlyCommuneWithAPastIsJudgedByIt(t *testing.T) {
	r := newRegion(t, 2, lateNovember)
	r.work(0, births, 30, 3, 2, 4, 3, 24)
	r.work(1, births, 30, 3)
	testkit.Equal(t, "findings", worsened(r.findings()), []string{codeOf(0)})
}

func TestASmallCommuneWithAShortPastHidesNoFinding(t *testing.T) {
	r := newRegion(t, 2, lateNovember)
	r.work(0, births, 30, 3, 2, 4, 3, 20)
	r.work(1, births, 2, 0, 0, 0, 0)
	whole := r.onTime(overview.Question{})
	testkit.Equal(t, "the whole and its parts", whole.Card.Usual.Verdict+" "+whole.Change.Verdict, "short short")
	testkit.Equal(t, "findings", worsened(r.findings()), []string{codeOf(0)})
}
