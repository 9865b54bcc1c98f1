package tally

import (
	"testing"

	"github.com/vungxa/vungxa/kpi/formula"
)

func fixedAt(ms int64) formula.Formula {
	return func([]formula.Value) formula.Value { return formula.Exactly(float64(ms)) }
}

func TestADeadlineThatEndsADayIsMissedOnThatDayOnceItHasPassed(t *testing.T) {
	const due = 10*dayMS - 1
	for ended, wantLater := range map[int64]int64{due: 0, due + 1: 1, due + dayMS: 1} {
		register := &Register{ID: "boats"}
		overdue := &Measure{Register: register, Stock: true, Date: fixedAt(0), After: fixedAt(due), Until: fixedAt(ended)}
		register.Measures = []*Measure{overdue}
		row, stored := &Row{Register: register, Scope: "here"}, New(Clock{NowMS: due}, true)
		stored.Apply(nil, row)
		table := New(Clock{}, true)
		if err := table.Resume(stored.State(), []*Register{register}); err != nil {
			t.Fatal(err)
		}
		replayed := New(Clock{NowMS: due + 2*dayMS}, false)
		if err := replayed.Replay(AppendChange(nil, nil, row), []*Register{register}); err != nil {
			t.Fatal(err)
		}
		if today := replayed.clock.Today(); replayed.Sum(overdue, Range{today, today}, []string{"here"}) != 0 {
			t.Errorf("ended at %d: still overdue after a replay", ended)
		}
		day := Range{table.clock.Today(), table.clock.Today()}
		for later, want := range []int64{0, wantLater} {
			table.Advance(due + int64(later))
			sum, amount := table.Sum(overdue, day, []string{"here"}), overdue.Amount(row, day, table.Clock())
			if sum != want || amount != want {
				t.Errorf("ended at %d, %d ms later: sum %d, row %d, want %d", ended, later, sum, amount, want)
			}
		}
	}
}

func TestWorkIsNotOverdueBeforeItHasArrivedAndItsDeadlineHasPassed(t *testing.T) {
	const due = 10*dayMS - 1
	for received, wantFrom := range map[int64]int64{due - 1: due + 1, due: due + 1, due + 1: due + 1, due + 2: due + 2} {
		register := &Register{ID: "boats"}
		overdue := &Measure{
			Register: register, Stock: true, Date: fixedAt(received), After: fixedAt(due), Until: fixedAt(due + 3),
		}
		register.Measures = []*Measure{overdue}
		row := &Row{Register: register, Scope: "here"}
		applied, replayed := New(Clock{NowMS: due}, false), New(Clock{NowMS: due}, false)
		applied.Apply(nil, row)
		if err := replayed.Replay(AppendChange(nil, nil, row), []*Register{register}); err != nil {
			t.Fatal(err)
		}
		for now := int64(due); now <= due+3; now++ {
			var want int64
			if now >= wantFrom && now < due+3 {
				want = 1
			}
			for _, table := range []*Table{applied, replayed} {
				table.Advance(now)
				day := Range{table.clock.Today(), table.clock.Today()}
				sum, amount := table.Sum(overdue, day, []string{"here"}), overdue.Amount(row, day, table.Clock())
				if sum != want || amount != want {
					t.Errorf("received at %d, now %d: sum %d, row %d, want %d", received, now, sum, amount, want)
				}
			}
		}
	}
}
