package formula

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

var decree = Rules{General: []float64{5, 5, 2.5, 2.5, 2.5, 2.5, 2.5, 2.5, 2.5, 2.5}, Fault: 25, Unmet: 50, Pass: 50}

func TestResultsOfWorkedCases(t *testing.T) {
	done, undone := Item{Weight: 1, Done: true}, Item{Weight: 1}
	for name, c := range map[string]struct {
		items []Item
		met   []bool
		want  float64
	}{
		"five of five":    {items: slices.Repeat([]Item{done}, 5), want: 70},
		"one of five":     {items: append(slices.Repeat([]Item{undone}, 4), done), want: 14},
		"late once":       {items: []Item{{Weight: 1, Done: true, Delays: 1}}, want: 64.17},
		"one major error": {items: []Item{{Weight: 1, Done: true, Errors: 1}}, want: 64.17},

		// a = 10/20, b = (7 + 1.5)/20, c = (5.25 + 3)/20
		"unequal weights": {want: 31.21, items: []Item{
			{Weight: 7, Done: true, Delays: 1}, {Weight: 3, Done: true, Errors: 2}, {Weight: 10},
		}},
		"a mark never falls below zero": {items: []Item{{Weight: 2, Done: true, Errors: 9}}, want: 46.67},
		"faults of unfinished work":     {items: []Item{done, {Weight: 1, Delays: 2, Errors: 2}}, want: 35},
		"extra work makes up for a loss": {want: 52.5, items: []Item{
			{Weight: 2, Done: true}, {Weight: 2}, {Weight: 1, Done: true, Extra: true},
		}},
		"extra work lifts no share above all": {items: []Item{done, {Weight: 9, Done: true, Extra: true}}, want: 70},
		"unfinished extra work costs nothing": {items: []Item{done, {Weight: 9, Extra: true}}, want: 70},
		"only extra work": {want: 17.5, items: []Item{
			{Weight: 1, Done: true, Extra: true}, {Weight: 3, Extra: true},
		}},

		"a head who meets all terms": {items: []Item{done, undone}, met: []bool{true, true, true}, want: 52.5},
		// (100 + 100 + 75 + 50 + 100 + 50) / 6
		"a head who meets one": {
			items: []Item{{Weight: 14, Done: true, Delays: 1}}, met: []bool{false, true, false}, want: 55.42,
		},
	} {
		got := decree.Month(c.items, []float64{5, 4.5, 2}, c.met)
		if *got.Result != c.want || *got.Total != Round(c.want+11.5) {
			t.Errorf("%s: got %v and a total of %v, want %v", name, *got.Result, *got.Total, c.want)
		}
	}
}

func TestAMonthWithoutWorkHasNoScoreAndLeavesTheMeanAlone(t *testing.T) {
	empty := decree.Month(nil, decree.General, []bool{true, true, true})
	if empty.Result != nil || empty.Total != nil || empty.General != 30 {
		t.Errorf("got %+v", empty)
	}
	if got := *Mean([]*float64{new(90.01), empty.Total, new(80.0)}); got != 85.01 {
		t.Errorf("the mean is %v", got)
	}
	if Mean([]*float64{nil}) != nil {
		t.Error("months without a score have a mean")
	}
}

func TestOtherRulesGiveOtherScores(t *testing.T) {
	amended := Rules{General: []float64{20, 20}, Fault: 50, Unmet: 0}
	got := amended.Month([]Item{{Weight: 1, Done: true, Delays: 1}}, nil, []bool{true, true, false})
	if *got.Result != 45 {
		t.Errorf("got %v", *got.Result)
	}
}

func TestFinishingWorkNeverLowersAScore(t *testing.T) {
	item := rapid.Custom(func(t *rapid.T) Item {
		return Item{
			Weight: float64(rapid.IntRange(3, 160).Draw(t, "points")) / 5, Done: rapid.Bool().Draw(t, "done"),
			Extra: rapid.Bool().Draw(t, "extra"), Delays: rapid.IntRange(0, 5).Draw(t, "delays"),
		}
	})
	rapid.Check(t, func(t *rapid.T) {
		items := rapid.SliceOfN(item, 1, 20).Draw(t, "items")
		before := *decree.Month(items, nil, nil).Result
		items[0].Done = true
		if after := *decree.Month(items, nil, nil).Result; after < before || before < 0 || after > 70 {
			t.Fatalf("%v became %v", before, after)
		}
	})
}

const day = 24 * 60 * 60 * 1000

// The tests' months have 30 days, and the first begins on day 1.
func month(n int64) Month { return Month{From: (30*n - 29) * day, To: (30*n+1)*day - 1} }

func describe(shares []Share) (text string) {
	for _, s := range shares {
		text += fmt.Sprintf("[%s %s", s.Officer, s.Outcome)
		if s.Percent != 100 {
			text += fmt.Sprintf(" %d%%", s.Percent)
		}
		if s.Delays > 0 {
			text += fmt.Sprintf(" late:%d", s.Delays)
		}
		if s.Extra {
			text += " extra"
		}
		text += "]"
	}
	return text
}

func TestSharesInThreeMonths(t *testing.T) {
	lan := Holder{Officer: "lan", Since: 2 * day}
	then := func(at int64, handover bool) []Holder { return []Holder{lan, {"son", at, handover}} }
	work := func(holders []Holder, firstDue, due, ended int64, parts ...Part) Work {
		return Work{Holders: holders, FirstDue: firstDue * day, Due: due * day, Ended: ended * day, Parts: parts}
	}
	alone := []Holder{lan}
	for name, c := range map[string]struct {
		work Work
		want [3]string
	}{
		"finished at its deadline": {work(alone, 10, 10, 10), [3]string{"[lan finished]"}},
		"finished late":            {work(alone, 10, 10, 25), [3]string{"[lan finished late:1]"}},
		"an extension is a delay":  {work(alone, 10, 20, 15), [3]string{"[lan finished late:1]"}},
		"two missed deadlines":     {work(alone, 10, 20, 25), [3]string{"[lan finished late:2]"}},
		"extended, but not needed": {work(alone, 10, 20, 9), [3]string{"[lan finished]"}},
		"due in the next month":    {work(alone, 40, 40, 35), [3]string{"[lan running]", "[lan finished]"}},
		"no deadline":              {work(alone, 0, 0, 0), [3]string{"[lan running]", "[lan running]", "[lan running]"}},
		"overdue until it is done": {
			work(alone, 10, 10, 65), [3]string{"[lan overdue late:1]", "[lan overdue late:1]", "[lan finished late:1]"},
		},
		"given back": {
			work(then(5*day, false), 10, 10, 9), [3]string{"[lan given_back][son finished extra]"},
		},
		"the delay stays with the first holder": {
			work(then(12*day, false), 10, 10, 15), [3]string{"[lan given_back late:1][son finished extra]"},
		},
		"the next holder misses the deadline herself": {
			work(then(5*day, false), 10, 10, 15), [3]string{"[lan given_back][son finished late:1 extra]"},
		},
		"taken over when it was already overdue": {
			work(then(30*day, false), 10, 10, 65),
			[3]string{"[lan given_back late:1][son running extra]", "[son overdue extra]", "[son finished extra]"},
		},
		"a deadline that was brought forward": {
			work(alone, 40, 20, 35), [3]string{"[lan overdue]", "[lan finished]"},
		},
		"given when its deadline had passed": {
			work(alone, 1, 1, 65), [3]string{"[lan running]", "[lan overdue]", "[lan finished]"},
		},
		"handed over for leave": {
			work(then(5*day, true), 10, 10, 9), [3]string{"[lan handed_over][son finished extra]"},
		},
		"a later handover doesn't erase an earlier month": {
			work(then(35*day, true), 10, 10, 36),
			[3]string{"[lan overdue late:1]", "[lan handed_over late:1][son finished extra]"},
		},
		"an assignment that is corrected at once": {
			work(then(2*day+1, false), 10, 10, 9), [3]string{"[lan handed_over][son finished]"},
		},
		"it comes back to her": {
			work(append(then(12*day, false), Holder{"lan", 14 * day, false}), 10, 10, 15),
			[3]string{"[son given_back extra][lan finished late:1]"},
		},
		"nobody had it when it fell due": {
			work([]Holder{{Since: day}, {"son", 12 * day, false}}, 10, 10, 15), [3]string{"[son finished]"},
		},
		"shared": {
			work(alone, 10, 10, 15, Part{"son", month(1).From, 40}),
			[3]string{"[lan finished 60% late:1][son finished 40% late:1]"},
		},
		"long": {
			work(alone, 70, 70, 69, Part{"lan", month(1).From, 20}, Part{"lan", month(2).From, 30}),
			[3]string{"[lan finished 20%]", "[lan finished 30%]", "[lan finished 50%]"},
		},
		"a part for the holder in its last month": {
			work(alone, 10, 10, 9, Part{"lan", month(1).From, 20}), [3]string{"[lan finished]"},
		},
		"unplanned": {Work{Holders: alone, Ended: 3 * day, Unplanned: true}, [3]string{"[lan finished extra]"}},
		"withdrawn": {Work{Holders: alone, Ended: 3 * day, Dropped: true}, [3]string{"[lan dropped]"}},
	} {
		for i, want := range c.want {
			if got := describe(c.work.Shares(month(int64(i + 1)))); got != want {
				t.Errorf("%s, month %d: got %q, want %q", name, i+1, got, want)
			}
		}
	}
}

func TestWorkIsNotOverdueBeforeItsDeadlineInARunningMonth(t *testing.T) {
	w := Work{Holders: []Holder{{Officer: "lan", Since: 2 * day}}, FirstDue: 10 * day, Due: 10 * day}
	for now, want := range map[int64]string{10 * day: "[lan running]", 10*day + 1: "[lan overdue late:1]"} {
		if got := describe(w.Shares(Month{From: day, To: now})); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
