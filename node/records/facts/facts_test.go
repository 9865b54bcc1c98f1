package facts_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

// day returns ten o'clock on a day of March 2027, which may lie beyond its end.
func day(n int) int64 { return time.Date(2027, 3, n, 3, 0, 0, 0, time.UTC).UnixMilli() }

func register(t *testing.T, id string) *schema.Collection {
	c, _ := testkit.Pack(t).Collection(id)
	return c
}

// dossier was received on the 1st, and is due on the 5th.
func dossier(changes ...values) values {
	all := values{"TrangThaiHoSo": "4", "NgayTiepNhan": day(1), "NgayHenTra": day(5)}
	for _, change := range changes {
		maps.Copy(all, change)
	}
	return all
}

func ended(ms int64) values { return values{"TrangThaiHoSo": "9", "NgayKetThucXuLy": ms} }
func asked(n int) values    { return values{"TrangThaiHoSo": "5", "NgayYeuCauBoSung": day(n)} }

func describe(s facts.State) string {
	text := []string{"not received", "working", "waiting", "ended"}[s.Phase]
	for i, holds := range []bool{s.OnTime(), s.Late, s.Overdue, s.Reopened != nil} {
		if holds {
			text += ", " + []string{"on time", "late", "overdue", "reopened"}[i]
		}
	}
	return text
}

func TestAtJudgesARecordWithoutWhatCameLater(t *testing.T) {
	line := func(move string, at int, dueMS int64) string {
		return fmt.Sprintf(`{"at":%d,"move":%q,"due":%d}`, day(at), move, dueMS)
	}
	extended := values{"HenTraLanDau": day(5), "NgayHenTra": day(20), "GiaHanLuc": day(7)}
	twice := values{"CacBuoc": []string{line("extend", 7, day(5)), line("extend", 12, day(9))}}
	earlierWait := values{"CacBuoc": []string{line("papers-missing", 2, 0), line("papers-came", 4, 0)}}
	withoutHour := values{"NgayHenTra": day(5) - 10*time.Hour.Milliseconds()}
	for name, c := range map[string]struct {
		record values
		at     int64
		want   string
	}{
		"before its receipt":           {dossier(), day(0), "not received"},
		"at its deadline":              {dossier(), day(5), "working"},
		"just after it":                {dossier(), day(5) + 1, "working, late, overdue"},
		"a deadline without an hour":   {dossier(withoutHour), day(5), "working"},
		"ended at the deadline":        {dossier(ended(day(5))), day(9), "ended, on time"},
		"ended later on that day":      {dossier(ended(day(5) + 1)), day(9), "ended, late"},
		"before it ended":              {dossier(ended(day(9))), day(6), "working, late, overdue"},
		"ended on an unknown day":      {dossier(values{"TrangThaiHoSo": "9"}), day(9), "ended"},
		"ended without a deadline":     {dossier(ended(day(9)), values{"NgayHenTra": nil}), day(9), "ended"},
		"before an extension":          {dossier(extended), day(6), "working, late, overdue"},
		"after it":                     {dossier(extended), day(10), "working, late"},
		"before a second extension":    {dossier(extended, twice), day(10), "working, late, overdue"},
		"papers asked for in time":     {dossier(asked(3)), day(9), "waiting"},
		"papers asked for too late":    {dossier(asked(8)), day(9), "waiting, late"},
		"before they were asked for":   {dossier(asked(8)), day(7), "working, late, overdue"},
		"during an earlier wait":       {dossier(asked(8), earlierWait), day(3), "waiting"},
		"between two waits":            {dossier(asked(8), earlierWait), day(5), "working"},
		"waiting since an unknown day": {dossier(values{"TrangThaiHoSo": "5"}), day(9), "waiting"},
		"ended during a timely wait":   {dossier(asked(3), ended(day(9))), day(9), "ended, on time"},
		"ended during a belated wait":  {dossier(asked(8), ended(day(9))), day(9), "ended, late"},
	} {
		testkit.Equal(t, name, describe(facts.At(register(t, "dossiers"), c.record, c.at)), c.want)
	}
}

func TestNowBelievesAnEndingThatAFastClockDated(t *testing.T) {
	state := facts.Now(register(t, "dossiers"), dossier(ended(day(4))), day(3))
	testkit.Equal(t, "the dossier", describe(state), "ended, on time")
}

func TestAnEarlierEndingCountsOnlyIfTheWorkWentOnInALaterMonth(t *testing.T) {
	dossiers := register(t, "dossiers")
	reopening := values{"NgayHenTra": day(45)}
	testkit.Check(t, facts.Reopen(dossiers, dossier(ended(day(6))), reopening, day(40)))
	const march, april = 31, 61
	for name, c := range map[string]struct {
		then         values
		march, april string
	}{
		"left open":                   {nil, "ended, late", "working, late, overdue, reopened"},
		"ended again":                 {ended(day(41)), "ended, late", "ended, on time, reopened"},
		"ended by a slower clock":     {ended(day(39)), "ended, late", "ended, on time, reopened"},
		"taken back by release 1.0.0": {ended(day(6)), "ended, late", "ended, late"},
		"ended with a day of March":   {ended(day(20)), "ended, late", "ended, late"},
		"reopened in March after all": {values{"MoLaiLuc": day(20)}, "working, late", "working, late, overdue"},
		"with unreadable lines": {
			values{"CacLanKetThuc": []string{"{", "null", `{"NgayKetThucXuLy":"x"}`}},
			"working", "working, late, overdue",
		},
	} {
		record := dossier(reopening, c.then)
		testkit.Equal(t, name+", in March", describe(facts.At(dossiers, record, day(march))), c.march)
		testkit.Equal(t, name+", in April", describe(facts.At(dossiers, record, day(april))), c.april)
	}
}

func TestAMonthEndsAtTheOfficesMidnight(t *testing.T) {
	c, midnight := register(t, "dossiers"), day(32)-10*time.Hour.Milliseconds()
	testkit.Equal(t, "before", facts.KeepsEnding(c, dossier(ended(day(4))), midnight-1), false)
	testkit.Equal(t, "after", facts.KeepsEnding(c, dossier(ended(day(4))), midnight), true)
}

func TestAPoorRatingCountsOnlyForTheAnswerThatGotIt(t *testing.T) {
	c, record := register(t, "petitions"), values{"HaiLong": "poor"}
	testkit.Check(t, facts.Reopen(c, values{"TrangThai": "resolved", "NgayGiaiQuyet": day(4)}, record, day(40)))
	ratings := func() (all []any) {
		for _, round := range facts.Rounds(c, record) {
			all = append(all, round["HaiLong"])
		}
		return all
	}
	testkit.Equal(t, "the ratings", ratings(), []any{"poor", nil})
	record["HaiLong"] = "good"
	testkit.Equal(t, "after a better answer", ratings(), []any{"poor", "good"})
}

func TestEveryRegisterWithDeadlinesKeepsItsEndingsReadable(t *testing.T) {
	for _, c := range testkit.Pack(t).Collections {
		if c.KPI == nil || c.KPI.Due == "" {
			continue
		}
		endings, _ := c.ReopeningFields()
		if f, ok := c.Field(endings); !ok || c.Encrypts(f) || slices.Contains(c.PersonalFields(), f) {
			t.Errorf("not every machine can count the earlier endings of %s", c.ID)
		}
	}
}

func TestTimingGradesByTheFirstDeadlinesDay(t *testing.T) {
	c, extended := register(t, "dossiers"), values{"HenTraLanDau": day(5), "NgayHenTra": day(20)}
	for ms, want := range map[int64]facts.Timing{day(4): facts.Early, day(5) - 1: facts.InTime, day(5) + 1: facts.Late} {
		testkit.Equal(t, "a step", facts.At(c, dossier(extended), ms).Timing(c.Zone()), want)
		testkit.Equal(t, "an ending", facts.Stored(c, dossier(extended, ended(ms))).Timing(c.Zone()), want)
	}
}
