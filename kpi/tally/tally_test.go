package tally

import (
	"testing"

	"github.com/vungxa/vungxa/kpi/formula"
)

func TestRangesAndThoseBefore(t *testing.T) {
	for text, want := range map[string]string{
		"2024-03-01":             "2024-03-01..2024-03-01 2024-02-29..2024-02-29",
		"2026-W01":               "2025-12-29..2026-01-04 2025-12-22..2025-12-28",
		"2027-W01":               "2027-01-04..2027-01-10 2026-12-28..2027-01-03",
		"2026-03":                "2026-03-01..2026-03-31 2026-02-01..2026-02-28",
		"2026-Q1":                "2026-01-01..2026-03-31 2025-10-01..2025-12-31",
		"2026-H2":                "2026-07-01..2026-12-31 2026-01-01..2026-06-30",
		"2025..2026":             "2025-01-01..2026-12-31 2023-01-01..2024-12-31",
		"2026-11-15..2026-11-24": "2026-11-15..2026-11-24 2026-11-05..2026-11-14",
	} {
		if r, err := ParseRange(text); err != nil || r.String()+" "+r.Shift(-1).String() != want {
			t.Errorf("%s: %v %v, %v", text, r, r.Shift(-1), err)
		}
	}
	for _, text := range []string{"", "0000", "2026-13", "2026-02-30", "2026-Q5", "2025-W53", "2026..2025", "2026..", "..2026"} {
		if r, err := ParseRange(text); err == nil {
			t.Errorf("%q is read as %v", text, r)
		}
	}
}

// Whatever Resume accepts can be counted on, and what it refuses doesn't panic.
func FuzzResume(f *testing.F) {
	register := &Register{ID: "boats"}
	register.Measures = []*Measure{{Register: register, Stock: true, Until: func([]formula.Value) formula.Value { return formula.Exactly(dayMS) }}}
	row := &Row{Register: register, Scope: "here", Keys: [len(Dimensions)]string{"east"}}
	whole := New(Clock{}, true)
	whole.Apply(nil, row)
	for n := range len(whole.State()) + 1 {
		f.Add(whole.State()[:n])
	}
	f.Fuzz(func(t *testing.T, state []byte) {
		table := New(Clock{}, true)
		if table.Resume(state, []*Register{register}) != nil {
			return
		}
		table.Apply(nil, row)
		if err := New(Clock{}, true).Resume(table.State(), []*Register{register}); err != nil {
			t.Error(err)
		}
	})
}
