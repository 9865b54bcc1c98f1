package fleet

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
)

func minuteOf(t time.Time) uint64 { return uint64(t.Unix() / 60) }

// hear lets a machine deliver its next heartbeat. Its clock is right unless the heartbeat has a time.
func hear(t *testing.T, m Machine, now time.Time, b Beat) Machine {
	t.Helper()
	if b.AtMin == 0 {
		b.AtMin = minuteOf(now)
	}
	m.Touch(now)
	m, _ = m.Take(run(t, m.Held.To()+1, b), now, true)
	return m
}

func needs(m Machine, now time.Time) []Trouble { return slices.Sorted(maps.Keys(m.Needs(now))) }

func TestAHeartbeatCountsOnceAndAnOldOneDoesNotReplaceTheNewest(t *testing.T) {
	full := Beat{AtMin: minuteOf(at(2, 8)), Full: 99}
	m, _ := Machine{}.Take(run(t, 2, Beat{AtMin: minuteOf(at(2, 9))}), at(2, 9), true)
	m, news := m.Take(run(t, 1, full, full), at(2, 9), true)
	equal(t, "new heartbeats", len(news), 1)
	equal(t, "the newest and its troubles", []any{m.Last.Number, needs(m, at(2, 9))}, "[2 []]")
	again, news := m.Take(run(t, 1, full, full), at(2, 10), true)
	equal(t, "after a repeat", []any{again, len(news)}, []any{m, 0})
}

func TestGoneClosesOnlyWhatWasAskedFor(t *testing.T) {
	m, _ := Machine{}.Take(run(t, 5, Beat{}), at(2, 9), true)
	equal(t, "gone past the gap", m.Gone(Gone{1, 900}).Held, m.Held)
	equal(t, "gone within the gap", m.Gone(Gone{1, 4}).Held, Spans{{First: 1, Last: 5}})
}

func TestAClockIsMeasuredOnlyOnADirectOrImpossibleHeartbeat(t *testing.T) {
	now := at(2, 9)
	for name, c := range map[string]struct {
		atMin, agoMin uint64
		direct, wrong bool
	}{
		"14 minutes ahead":               {minuteOf(now) + 14, 0, true, false},
		"15 minutes ahead":               {minuteOf(now) + 15, 0, true, true},
		"15 minutes behind":              {minuteOf(now) - 15, 0, true, true},
		"measured an hour before":        {minuteOf(now) - 60, 60, true, false},
		"relayed a day later":            {minuteOf(at(1, 9)), 0, false, false},
		"relayed from tomorrow":          {minuteOf(at(3, 9)), 0, false, true},
		"relayed from a clock from 1970": {5, 0, false, true},
	} {
		m, _ := Machine{}.Take(must(Sign(device, 1, c.agoMin, []Beat{{AtMin: c.atMin}}, sign)), now, c.direct)
		equal(t, name, slices.Contains(needs(m, now), TroubleClock), c.wrong)
	}
}

func TestARelayedHeartbeatClearsOnlyAnImpossibleClock(t *testing.T) {
	for atMin, want := range map[uint64]string{minuteOf(at(2, 10)): "[clock]", 5: "[]"} {
		m := hear(t, Machine{}, at(2, 9), Beat{AtMin: atMin})
		equal(t, "the heartbeat's day", m.Days[0].Day, minuteOf(at(2, 9))/dayMin)
		m, _ = m.Take(run(t, 2, Beat{AtMin: minuteOf(at(3, 9))}), at(3, 9), false)
		equal(t, fmt.Sprint("the troubles after the time ", atMin), needs(m, at(3, 9)), want)
	}
}

func TestATroubleKeepsItsBeginningAndEndsWithItsCause(t *testing.T) {
	for trouble, b := range map[Trouble]Beat{
		TroubleDisk: {Full: 90}, TroubleDamage: {Damaged: 1}, TroubleRefused: {Refused: 1},
		TroubleFiles: {LostFiles: 1}, TroubleClock: {TimeHeld: 1},
	} {
		m := hear(t, hear(t, Machine{}, at(2, 9), b), at(3, 9), b)
		equal(t, "while it lasts", m.Needs(at(3, 9)), Troubles{trouble: at(2, 9).UnixMilli()})
		equal(t, "after "+string(trouble), needs(hear(t, m, at(4, 9), Beat{}), at(4, 9)), "[]")
	}
	equal(t, "an earlier release's trouble", needs(Machine{Troubles: Troubles{TroubleBackup: 1}}, at(2, 9)), "[]")
}

func TestThreePowerCutsWithinAWeekAreATrouble(t *testing.T) {
	m := hear(t, Machine{}, at(1, 9), Beat{Cuts: 40}) // Cuts before the first heartbeat have no date.
	for n, want := range []string{"[]", "[]", "[power]", "[power]"} {
		m = hear(t, m, at(2+n, 9), Beat{Cuts: 41 + uint64(n)})
		equal(t, fmt.Sprint("after cut ", n+1), needs(m, at(2+n, 9)), want)
	}
	equal(t, "within a week of the third last", needs(m, at(10, 8)), "[power]")
	equal(t, "a week after it", needs(m, at(10, 9)), "[]")
}

func TestAnUpdateIsDatedByTheFirstHeartbeatOfTheNewVersion(t *testing.T) {
	m := hear(t, Machine{}, at(2, 9), Beat{Version: "v1"})
	equal(t, "the first version", m.UpdatedMS, 0)
	m = hear(t, hear(t, m, at(3, 9), Beat{Version: "v2"}), at(4, 9), Beat{Version: "v2"})
	equal(t, "the second", m.UpdatedMS, at(3, 9).UnixMilli())
}

func TestAGoodbyeIsRoutineFromTheFourthAtThatTimeOfDay(t *testing.T) {
	var m Machine
	for n, hour := range []int{6, 7, 6, 7} { // These lie on both sides of midnight by UTC.
		m = hear(t, m, at(2+n, hour), Beat{Bye: 1})
		equal(t, fmt.Sprint("goodbye ", n+1, " is routine"), m.RoutineBye(), n == 3)
	}
	equal(t, "one at noon is routine", hear(t, m, at(6, 12), Beat{Bye: 1}).RoutineBye(), false)
}

func TestAGoodbyeHoldsUntilTheMachineConnectsAgain(t *testing.T) {
	m := hear(t, Machine{}, at(2, 16), Beat{})
	equal(t, "without a goodbye", m.FarewellMS(), 0)
	m = hear(t, m, at(2, 17), Beat{Bye: 1})
	m.Touch(at(2, 17).Add(time.Minute))
	equal(t, "as the connection closes", m.FarewellMS(), at(2, 17).UnixMilli())
	m.Touch(at(2, 18))
	equal(t, "after another contact", m.FarewellMS(), 0)
}

func TestADayKeepsItsMostUnsentSavesUntilTheNextHeartbeat(t *testing.T) {
	m := hear(t, hear(t, Machine{}, at(2, 9), Beat{Unsent: 8}), at(2, 15), Beat{Unsent: 3})
	m = hear(t, m, at(4, 9), Beat{Unsent: 1})
	for day, want := range map[int]int{1: 0, 2: 8, 3: 8, 4: 1, 5: 1} {
		equal(t, fmt.Sprint("unsent on day ", day), m.UnsentOn(minuteOf(at(day, 9))/dayMin), want)
	}
	for day := range 100 {
		m = hear(t, m, at(5+day, 9), Beat{})
	}
	equal(t, "the days kept", []any{len(m.Days), m.Days[0].AtMin}, []any{90, minuteOf(at(15, 9))})
}

func TestAFullDiskIsForecastFromThreeDaysAndAtMost60Ahead(t *testing.T) {
	for name, c := range map[string]struct {
		days           int
		before, now    uint64
		forecastInDays int
	}{
		"filling":         {3, 1300, 1000, 10},
		"too few days":    {2, 1300, 1000, 0},
		"steady":          {3, 1000, 1000, 0},
		"full in 60 days": {3, 6300, 6000, 60},
		"full in 61 days": {3, 6400, 6100, 0},
	} {
		m := hear(t, hear(t, Machine{}, at(2, 9), Beat{FreeMiB: c.before}), at(2+c.days, 9), Beat{FreeMiB: c.now})
		if days, ok := m.DiskDays(); ok != (c.forecastInDays > 0) || ok && days != c.forecastInDays {
			t.Errorf("%s: got %d days, %v; want %d", name, days, ok, c.forecastInDays)
		}
	}
}

func TestMembersMergeToTheSameSummaryWithAllThatEitherKnew(t *testing.T) {
	second := Beat{AtMin: minuteOf(at(3, 9)), Full: 95}
	a := hear(t, Machine{}, at(2, 9), Beat{Full: 95})
	b, _ := Machine{}.Take(run(t, 2, second), at(3, 9), true)
	b.Touch(at(3, 9))
	a.HoldsCheckpoint("c/1", crdt.Cite{Epoch: 1, Index: 9})
	b.HoldsCheckpoint("c/1", crdt.Cite{Epoch: 2, Index: 1})
	for name, runs := range map[string][]Received{
		"with the run":          {{run(t, 2, second), minuteOf(at(3, 9)), true}},
		"after the run expired": nil,
	} {
		m := Merge(a, b, runs)
		equal(t, name+", the other order", Merge(b, a, runs), m)
		equal(t, name+", merged again", Merge(Merge(b, m, runs), a, runs), m)
		equal(t, name+", the heartbeats", []any{m.Held, m.Last.Number}, []any{Spans{{First: 1, Last: 2}}, 2})
		equal(t, name+", the troubles", m.Troubles, Troubles{TroubleDisk: at(2, 9).UnixMilli()})
		equal(t, name+", the contacts", []any{m.FirstMS, m.TouchMS, listed(m.Touched)},
			[]any{a.FirstMS, b.TouchMS, []time.Time{at(2, 9), at(3, 9)}})
		equal(t, name+", the checkpoints", m.Checkpoints, b.Checkpoints)
	}
	equal(t, "the original's checkpoint", a.Checkpoints["c/1"], crdt.Cite{Epoch: 1, Index: 9})
}

func TestMembersAgreeOnWhichCopyOfAHeartbeatCounts(t *testing.T) {
	take := func(now time.Time, direct bool) Machine {
		m, _ := Machine{}.Take(run(t, 1, Beat{AtMin: minuteOf(at(2, 9))}), now, direct)
		return m
	}
	relayed, direct, later := take(at(2, 9), false), take(at(2, 9), true), take(at(2, 10), true)
	for name, c := range map[string][2]Machine{"the earlier": {relayed, later}, "the direct one": {direct, relayed}} {
		equal(t, name, Merge(c[0], c[1], nil), c[0])
		equal(t, name+", in the other order", Merge(c[1], c[0], nil), c[0])
	}
	updated := direct
	updated.UpdatedMS = 1
	equal(t, "a tie, in either order", Merge(direct, updated, nil), Merge(updated, direct, nil))
}

func TestATimelineShowsAMachineOffFromItsGoodbye(t *testing.T) {
	bye := Heard{Beat: Beat{AtMin: 1000, UpMin: 100, Starts: 1, Bye: 1}, Number: 1}
	back := Heard{Beat: Beat{AtMin: 1600, UpMin: 100, Starts: 2, OffMin: 60}, Number: 2}
	equal(t, "until now", Timeline([]Heard{bye}, 1001, 2000), []Stretch{{On, 900, 1000}, {Off, 1000, 2000}})
	equal(t, "until its next start", Timeline([]Heard{back, bye}, 1600, 1600),
		[]Stretch{{On, 900, 1000}, {Off, 1000, 1500}, {On, 1500, 1600}})
}

func TestTakingAHeartbeatLeavesTheEarlierSummaryAsItWas(t *testing.T) {
	m := hear(t, Machine{}, at(2, 9), Beat{Full: 10})
	before := slices.Clone(m.Days)
	hear(t, m, at(2, 10), Beat{Full: 90})
	equal(t, "its days", m.Days, before)
}

func TestTheFirstContactIsTheEarliestThatEitherMemberKnows(t *testing.T) {
	for _, c := range [][3]int64{{0, 5, 5}, {5, 0, 5}, {5, 3, 3}, {3, 5, 3}} {
		equal(t, fmt.Sprint(c[:2]), Machine{FirstMS: c[0]}.WithContacts(Machine{FirstMS: c[1]}).FirstMS, c[2])
	}
}
