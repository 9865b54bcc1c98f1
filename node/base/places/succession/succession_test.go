package succession

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func original(code string) string { return "Xã " + code }

var chain = []Change{
	{ID: "2", From: "2027-07-01", Merged: []string{"B"}, Into: "C"},
	{ID: "1", From: "2027-01-01", Merged: []string{"A"}, Into: "B", Name: "Xã Mới"},
}

func TestChangesHoldFromTheirDays(t *testing.T) {
	for day, want := range map[string]string{
		"2026-12-31": "A [A] Xã A",
		"2027-01-01": "B [B A] Xã Mới (Xã A cũ)",
		"2027-07-01": "C [C B A] Xã C (Xã A cũ)",
	} {
		m := On(day, chain, original)
		if got := fmt.Sprint(m.Successor("A"), " ", m.Members(m.Successor("A")), " ",
			m.PartName("A", "Xã A")); got != want {
			t.Errorf("on %s: %s, want %s", day, got, want)
		}
	}
}

func TestCheckRefusesCyclesAndSecondMergers(t *testing.T) {
	for name, c := range map[string]struct {
		next    Change
		skipped string
	}{
		"a cycle":               {Change{From: "2028-01-01", Merged: []string{"C"}, Into: "A"}, "new"},
		"into itself":           {Change{From: "2028-01-01", Merged: []string{"D"}, Into: "D"}, "new"},
		"merged twice":          {Change{From: "2027-02-01", Merged: []string{"A"}, Into: "D"}, "new"},
		"renaming a merged one": {Change{From: "2027-02-01", Into: "A", Name: "Xã Khác"}, "new"},
		"before a later change": {Change{From: "2027-02-01", Merged: []string{"C"}, Into: "D"}, "2"},
		"into a chain's middle": {Change{From: "2027-02-01", Merged: []string{"D"}, Into: "B"}, ""},
	} {
		c.next.ID = "new"
		if step, ok := Check(chain, c.next, original); step.ID != c.skipped || ok != (c.skipped == "") {
			t.Errorf("%s: skips %q, want %q", name, step.ID, c.skipped)
		}
	}
}

func TestDescribeUsesTheNamesOfThatDay(t *testing.T) {
	got := On(Forever, chain, original).Steps()[1].Describe().VI
	if want := "Từ 01/07/2027, Xã Mới sáp nhập vào Xã C."; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

// Unchecked changes stand for those of machines that were out of touch.
func TestEveryUnitBelongsToExactlyOneSuccessor(t *testing.T) {
	units := []string{"A", "B", "C", "D", "E"}
	unit := rapid.SampledFrom(units)
	change := rapid.Custom(func(t *rapid.T) Change {
		return Change{
			From:   rapid.SampledFrom([]string{"2027-01-01", "2027-02-01"}).Draw(t, "day"),
			Merged: rapid.SliceOfN(unit, 0, 3).Draw(t, "merged"), Into: unit.Draw(t, "into"),
		}
	})
	rapid.Check(t, func(t *rapid.T) {
		m := On(Forever, rapid.SliceOfN(change, 0, 8).Draw(t, "changes"), original)
		var counted []string
		for _, code := range units {
			if !m.IsMerged(code) {
				counted = append(counted, m.Members(code)...)
			}
			if !slices.Contains(m.Members(m.Successor(code)), code) {
				t.Fatalf("%s is no member of its successor", code)
			}
		}
		if slices.Sort(counted); !slices.Equal(counted, units) {
			t.Fatalf("the existing units are made of %v", counted)
		}
	})
}
