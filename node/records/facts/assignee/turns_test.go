package assignee_test

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node/records/facts/assignee"
	"github.com/vungxa/vungxa/node/testkit"
)

// stopwatch finds the holder's deadline by ticking, with a clock that stands still in the marked ticks.
func stopwatch(waiting uint, due, set int64) int64 {
	for now, left := set, due-set; ; now++ {
		if waiting>>now&1 == 1 {
			continue
		}
		if left--; left < 0 {
			return now
		}
	}
}

func TestDeadlineAgreesWithAStopwatchForEveryPatternOfWaits(t *testing.T) {
	const ticks = 10
	for waiting := range uint(1 << ticks) {
		var waits assignee.Waits
		for now := range int64(ticks) {
			switch last := len(waits) - 1; {
			case waiting>>now&1 == 0:
			case last >= 0 && waits[last].ToMS == now:
				waits[last].ToMS++
			default:
				waits = append(waits, assignee.Wait{FromMS: now, ToMS: now + 1})
			}
		}
		for due := range int64(ticks) {
			for set := range due + 1 {
				if got, want := waits.Deadline(due, set), stopwatch(waiting, due, set); got != want {
					t.Fatalf("waits %v, due at %d, set at %d: got %d, want %d", waits, due, set, got, want)
				}
			}
		}
	}
}

func TestWaitsFollowFromATasksSteps(t *testing.T) {
	c, _ := testkit.Pack(t).Collection("tasks")
	step := func(n, at int, move string) string { return fmt.Sprintf(`{"n":%d,"at":%d,"move":%q}`, n, at, move) }
	submit := step(1, 20, "submit")
	for _, test := range []struct {
		name, want string
		steps      []string
	}{
		{"approved", "[{20 90}]", []string{submit, step(2, 90, "approve")}},
		{"approved on paper before it was entered", "[{20 90}]", []string{submit, step(2, 200, "approve")}},
		{"submitted on two machines", "[{20 90}]", []string{submit, step(1, 30, "submit")}},
		{"withdrawn in the form and submitted again", "[{50 90}]", []string{submit, step(2, 50, "submit")}},
		{"sent back", "[{20 30} {40 90}]", []string{submit, step(2, 30, "return"), step(3, 40, "submit")}},
		{"approved and sent back", "[{20 40}]", []string{submit, step(2, 30, "approve"), step(3, 40, "return")}},
		{"a slow clock sends it back", "[]", []string{submit, step(2, 15, "return")}},
		{"a slow clock submits", "[{20 30} {30 90}]", []string{submit, step(2, 30, "return"), step(3, 5, "submit")}},
		{"a fast clock submits", "[]", []string{step(1, 500, "submit")}},
		{"unknown and unreadable steps", "[{20 90}]", []string{submit, step(2, 30, "newer"), "{"}},
	} {
		values := map[string]any{"NgayGiao": int64(10), "NgayXong": int64(90), "CacBuoc": test.steps}
		testkit.Equal(t, test.name, assignee.WaitsOf(c, values), test.want)
	}
}

func TestASubmittedDocumentWaitsForTheLeadersAndNotForItsDrafter(t *testing.T) {
	c, _ := testkit.Pack(t).Collection("outgoing")
	for status, want := range map[string]string{"draft": "", "submitted": assignee.Leaders, "signed": ""} {
		turn, _ := assignee.Awaited(c, map[string]any{"TrangThai": status, "NguoiSoan": "lan"})
		testkit.Equal(t, status, turn.Approver, want)
	}
}
