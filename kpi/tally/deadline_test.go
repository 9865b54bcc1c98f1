package tally

import (
	"testing"

	"github.com/vungxa/vungxa/kpi/formula"
)

func TestADeadlineThatEndsADayIsMissedOnThatDayOnceItHasPassed(t *testing.T) {
	const due = 10*dayMS - 1
	at := func(ms int64) formula.Formula {
		return func([]formula.Value) formula.Value { return formula.Exactly(float64(ms)) }
	}
	for ended, wantLater := range map[int64]int64{due: 0, due + 1: 1, due + dayMS: 1} {
		register := &Register{ID: "boats"}
		overdue := &Measure{Register: register, Stock: true, Date: at(0), After: at(due), Until: at(ended)}
		register.Measures = []*Measure{overdue}
		row, stored := &Row{Register: register, Scope: "here"}, New(Clock{NowMS: due}, true)
		stored.Apply(nil, row)
		table := New(Clock{}, true)
		if err := table.Resume(stored.State(), []*Register{register}); err != nil {
			t.Fatal(err)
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
