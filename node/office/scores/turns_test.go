package scores

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/testkit"
)

// moveOn takes a task's step on a day of December.
func (m *machine) moveOn(n int, id crdt.RecordID, move string) {
	m.goTo(n)
	by, change := "chair", values{"TrangThai": "doing"}
	switch move {
	case "submit":
		by, change = "lan", values{"TrangThai": "approval"}
	case "approve":
		change = values{"TrangThai": "done", "NgayXong": day(n)}
	case "extend":
		change = values{"HanDau": day(10), "Han": day(20)}
	}
	m.step(by, "tasks", id, change, steps.Step{Move: move})
}

// The results are the decree's: 70 points for work in time, and a quarter of one of three marks less for each delay.
func TestWaitingForApprovalCostsNoPoints(t *testing.T) {
	type steps = map[int]string
	for name, c := range map[string]struct {
		giver  string
		steps  steps
		result string
		waited bool
	}{
		"all in time":    {"chair", steps{8: "submit", 9: "approve"}, "70", false},
		"approved late":  {"chair", steps{8: "submit", 20: "approve"}, "70", true},
		"never approved": {"chair", steps{8: "submit"}, "-", true},
		"a long wait":    {"chair", steps{8: "submit", 35: "approve"}, "-", true},
		"submitted late": {"chair", steps{11: "submit", 20: "approve"}, "64.17", false},
		"late, waiting":  {"chair", steps{11: "submit"}, "-", false},
		"in January":     {"chair", steps{33: "submit"}, "0", false},
		"mended in time": {"chair", steps{8: "submit", 15: "return", 17: "submit", 25: "approve"}, "70", true},
		"mended late":    {"chair", steps{8: "submit", 15: "return", 18: "submit", 25: "approve"}, "64.17", false},
		"never mended":   {"chair", steps{8: "submit", 15: "return"}, "0", false},
		"extended":       {"chair", steps{12: "extend", 19: "submit", 25: "approve"}, "64.17", false},
		"her own task":   {"lan", steps{8: "submit", 20: "approve"}, "64.17", false},
	} {
		t.Run(name, func(t *testing.T) {
			m := newScoringOffice(t)
			m.goTo(1)
			id := m.task("lan", "DC.01", 1, 10, 0, values{"NguoiGiao": c.giver})
			for n := range 36 {
				if c.steps[n] != "" {
					m.moveOn(n, id, c.steps[n])
				}
			}
			m.goTo(36)
			m.wantResult("December", "lan", c.result)
			testkit.Equal(t, "the line says that it waited", m.sheet("lan").Lines[0].Waited, c.waited)
		})
	}
}

func TestAConfirmedSheetKeepsItsScoreWhenASubmissionArrives(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(1)
	id := m.task("lan", "DC.01", 1, 10, 0)
	m.task("lan", "DC.01", 1, 10, 2)
	laptop := machineOf(t, m.world, m.world.Laptop(testkit.Commune))
	m.world.Sync(m.node, laptop.node)
	laptop.moveOn(8, id, "submit")
	m.goTo(33)
	laptop.wantResult("where the submission is known", "lan", "70")
	m.settle(december, "lan")
	m.world.Sync(m.node, laptop.node)
	m.wantResult("the confirmed sheet", "lan", "35")
	laptop.wantResult("the same on the laptop", "lan", "35")
}
