package fleet

import (
	"fmt"
	"testing"
	"time"
)

// hoursOf marks the hours from a day of November up to another that keep accepts.
func hoursOf(fromDay, untilDay int, keep func(time.Time) bool) (h Hours) {
	for now := at(fromDay, 0); now.Before(at(untilDay, 0)); now = now.Add(time.Hour) {
		if keep(now) {
			h.Mark(now)
		}
	}
	return h
}

func always(time.Time) bool { return true }

func marked(times ...time.Time) (h Hours) {
	for _, t := range times {
		h.Mark(t)
	}
	return h
}

func listed(h Hours) (all []time.Time) {
	h.Each(func(t time.Time) { all = append(all, t.In(hanoi)) })
	return all
}

func TestAnHourIsNewOnlyOnceAndNotBeforeWhatIsKept(t *testing.T) {
	var h Hours
	equal(t, "the first mark", h.Mark(at(2, 9)), true)
	equal(t, "the same hour", h.Mark(at(2, 9).Add(59*time.Minute)), false)
	equal(t, "a clock that went back", h.Mark(at(1, 9)), false)
	equal(t, "the next hour", h.Mark(at(2, 10)), true)
	equal(t, "the hours", listed(h), []time.Time{at(2, 9), at(2, 10)})
}

func TestHoursAreKeptFor90Days(t *testing.T) {
	for day, want := range map[int]int{90: 3, 92: 2, 400: 1} {
		h := marked(at(1, 9), at(3, 9), at(day, 9))
		equal(t, fmt.Sprint("hours left on day ", day), len(listed(h)), want)
		equal(t, "the newest is among them", h.Has(at(day, 9)), true)
	}
}

func TestAUnionOfHoursIsTheSameInEitherOrder(t *testing.T) {
	a := marked(at(1, 9), at(5, 9))
	for _, c := range []struct {
		b    Hours
		want []time.Time
	}{
		{Hours{}, listed(a)},
		{marked(at(1, 10)), []time.Time{at(1, 9), at(1, 10), at(5, 9)}},
		{marked(at(3, 9), at(93, 9)), []time.Time{at(5, 9), at(93, 9)}},
	} {
		equal(t, "a with b", listed(a.With(c.b)), c.want)
		equal(t, "b with a", c.b.With(a), a.With(c.b))
	}
}

func TestSpansAgreeWithASetOfNumbers(t *testing.T) {
	var s Spans
	held := map[uint64]bool{}
	for _, add := range [][2]uint64{{5, 6}, {9, 9}, {5, 5}, {1, 2}, {7, 8}, {6, 9}, {12, 14}, {3, 13}} {
		var fresh, wantFresh bool
		s, fresh = s.Add(add[0], add[1])
		for n := add[0]; n <= add[1]; n++ {
			wantFresh, held[n] = wantFresh || !held[n], true
		}
		equal(t, fmt.Sprint(add, " is new"), fresh, wantFresh)
		for n := range uint64(16) {
			equal(t, fmt.Sprint(s, " has ", n), s.has(n), held[n])
		}
	}
	equal(t, "the spans at the end", s, Spans{{First: 1, Last: 14}})
}

func TestTheOldestGapIsGivenUpWhenThereAreTooMany(t *testing.T) {
	var s Spans
	for n := range uint64(65) {
		s, _ = s.Add(2*n+1, 2*n+1)
	}
	first, last := s.Gap()
	equal(t, "the spans, the lowest gap and the end", []any{len(s), first, last, s.To()}, []any{64, 4, 4, 129})
}

func TestTheLastHourIgnoresMarksInTheFuture(t *testing.T) {
	h := marked(at(2, 8), at(2, 12), at(9, 9))
	last, ok := h.last(hourOf(at(3, 9)))
	equal(t, "the last hour", []any{last, ok}, []any{hourOf(at(2, 12)), true})
}

func TestTheFirstHourThatIsKeptCanBeMarked(t *testing.T) {
	h := marked(at(2, 9))
	first := time.Unix(h.First*3600, 0)
	equal(t, "new, and then marked", []any{h.Mark(first), h.Has(first)}, []any{true, true})
}

func TestAnOfficeIsSteadyIfBothFollowingHoursWereMarkedInMostWeeks(t *testing.T) {
	for name, c := range map[string]struct {
		weeks int
		hours []int
		want  bool
	}{
		"three weeks of four": {3, []int{10, 11}, true},
		"two weeks of four":   {2, []int{10, 11}, false},
		"only the next hour":  {4, []int{10}, false},
		"only the one after":  {4, []int{11}, false},
	} {
		h := marked(at(1, 9))
		for week := range c.weeks {
			for _, hour := range c.hours {
				h.Mark(at(2+7*week, hour))
			}
		}
		equal(t, name, h.steadyAfter(at(30, 9)), c.want)
	}
}

func TestAGapAtTheStartEndsBeforeTheFirstNumberHeld(t *testing.T) {
	s := Spans{{First: 4, Last: 6}, {First: 9, Last: 9}}
	first, last := s.Gap()
	equal(t, "the gap, and how many are held", []any{first, last, s.count()}, []any{1, 3, 4})
}
