package waves

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"
)

var (
	policy = Policy{Shares: []int{7, 20, 35}, WorkDays: 3, Well: 75, LeastWell: 3, Faults: 2, FaultShare: 10, SilentDays: 8}
	began  = time.Date(2026, 11, 2, 9, 0, 0, 0, time.UTC)
)

func TestEveryWaveHasEasyAndHardCommunes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 168).Draw(t, "communes")
		hard := rapid.IntRange(0, n).Draw(t, "hard")
		var all []Candidate
		for i := range n {
			all = append(all, Candidate{Code: fmt.Sprint(i), Hard: i < hard})
		}
		r := &Rollout{}
		r.Apply(Plan(policy, rapid.String().Draw(t, "seed"), all)...)
		if codes := slices.Compact(slices.Sorted(slices.Values(r.Communes(func(Recipient) bool { return true })))); len(codes) != n || len(r.Recipients) != n {
			t.Fatalf("%d of %d communes are placed", len(codes), n)
		}
		for wave := 1; wave <= r.Waves(); wave++ {
			w := r.Count(wave)
			if w.Size == 0 || hard >= 6 && w.Hard == 0 || n-hard >= 6 && w.Hard == w.Size || wave == 1 && w.Hard == 0 && hard > 0 {
				t.Fatalf("wave %d: %+v", wave, w)
			}
		}
	})
}

func TestTheFirstWaveIsNotWastedOnTheSilent(t *testing.T) {
	for seed := range 20 {
		all := []Candidate{{Code: "a", Silent: true}, {Code: "b"}, {Code: "c", Silent: true}}
		if first := Plan(policy, fmt.Sprint(seed), all)[0]; first.Commune != "b" {
			t.Errorf("seed %d: %+v", seed, first)
		}
	}
}

// hearing returns a rollout whose first wave has said something, a letter for each office.
func hearing(said string) *Rollout {
	now := began.AddDate(0, 0, 10)
	took, heard := began.Add(25*time.Hour).UnixMilli(), now.UnixMilli()
	words := map[rune]Evidence{
		'w': {HeardMS: heard, TookMS: took, WorkDays: 3},
		't': {HeardMS: heard, TookMS: took, WorkDays: 2},
		'h': {HeardMS: heard},
		'q': {HeardMS: took, TookMS: took},
		'.': {},
		'F': {HeardMS: heard, Fault: "start"},
		'M': {HeardMS: heard, Fault: "start", Traits: []string{"memory:1", "region:3"}},
	}
	r, evidence := &Rollout{}, map[string]Evidence{}
	r.Apply(RolloutEvent{What: Planned, Policy: &policy, AtMS: began.UnixMilli()}, RolloutEvent{What: Placed, Commune: "later", Wave: 2})
	for i, letter := range said {
		r.Apply(RolloutEvent{What: Placed, Commune: fmt.Sprint(i), Wave: 1, Hard: i == 0, Traits: []string{"region:3"}})
		evidence[fmt.Sprint(i)] = words[letter]
	}
	r.Apply(RolloutEvent{What: Opened, Wave: 1, AtMS: began.UnixMilli()})
	r.Apply(r.Hear(evidence, now)...)
	return r
}

func next(r *Rollout) string {
	if e, due := r.Next(began); due {
		return fmt.Sprint(e.What, e.Traits)
	}
	return "waits"
}

func TestEvidenceOpensAndStops(t *testing.T) {
	const many = "wwwwwwwwwwwwwwwwwwwwwwwwwwwwww"
	for said, want := range map[string]string{
		"wwwh":       "opened[]",
		"wwtt":       "waits", // not enough days of work
		"wwwhh":      "waits", // those in touch are waited for
		"www.......": "opened[]",
		"wwwqqqqqqq": "opened[]",
		"ww........": "waits", // but silence proves nothing
		"....":       "waits",
		"wwwF":       "opened[]",
		"wF":         "stopped[]",
		"wwwwwwFF":   "stopped[]",
		many + "FF":  "opened[]",
		many + "MM":  "stopped[memory:1]",
		many + "MF":  "opened[]",
	} {
		if got := next(hearing(said)); got != want {
			t.Errorf("%s: %s, want %s", said, got, want)
		}
	}
}

func TestAcceptedFaultsStopNothingAgain(t *testing.T) {
	r := hearing("wwwFF")
	r.Apply(RolloutEvent{What: Stopped})
	if got := next(r); got != "waits" {
		t.Errorf("while stopped: %s", got)
	}
	r.Apply(RolloutEvent{What: Resumed})
	if got := next(r); got != "opened[]" {
		t.Errorf("after going on: %s", got)
	}
}

func TestAPauseHidesNoFaults(t *testing.T) {
	r := hearing("wwwFF")
	for _, what := range []string{Paused, Resumed} {
		if r.Apply(RolloutEvent{What: what}); next(r) != "stopped[]" {
			t.Errorf("%s: %s", what, next(r))
		}
	}
}

func TestReachedByDay(t *testing.T) {
	if got := fmt.Sprint(hearing("wtF.").ByDay(began.AddDate(0, 0, 2))); got != "[{0 0} {2 1} {2 1}]" {
		t.Error(got)
	}
}

// An office may take it between the last round and the button, or before it hears of the button.
func TestGoingBackShowsWhoStillHasIt(t *testing.T) {
	r := hearing("whhh")
	r.Apply(RolloutEvent{What: Back})
	r.Apply(r.Hear(map[string]Evidence{"0": {Returned: true}, "1": {Returned: true}, "2": {TookMS: began.UnixMilli()}}, began)...)
	for code, want := range map[string]string{"0": Returned, "1": Returned, "2": Took, "3": Waiting} {
		if got := r.Communes(func(c Recipient) bool { return c.Code == code && c.State == want }); len(got) != 1 {
			t.Errorf("%s isn't %s: %+v", code, want, r.Recipients)
		}
	}
}
