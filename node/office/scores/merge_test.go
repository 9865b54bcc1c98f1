package scores

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

// apart lets the box act, and a day later a laptop that hasn't heard of it. It returns both after they have synced.
func (m *machine) apart(onBox, onLaptop func(*machine)) []*machine {
	laptop := machineOf(m.t, m.world, m.world.Laptop(testkit.Commune))
	m.world.Sync(m.node, laptop.node)
	onBox(m)
	m.world.Advance(24 * time.Hour)
	onLaptop(laptop)
	m.world.Sync(m.node, laptop.node)
	return []*machine{m, laptop}
}

func TestTakingASheetBackUndoesNoConfirmationMadeElsewhere(t *testing.T) {
	box := newScoringOffice(t)
	box.goTo(20)
	takeBack := func(m *machine) { m.take("lan", "lan", ScoreRequest{Kind: reopen, Reason: "Ghi thêm"}) }
	box.take("lan", "lan", box.submission(december, "lan"))
	takeBack(box)
	testkit.Equal(t, "its status and history", box.sheet("lan").Status+" "+box.sheet("lan").Events[1].Kind, "open reopen")
	box.take("lan", "lan", box.submission(december, "lan"))
	for _, m := range box.apart(func(m *machine) { m.take("head", "lan", m.confirmation(december, "lan")) }, takeBack) {
		testkit.Equal(t, "its status", m.sheet("lan").Status, confirmed)
	}
}

func TestAStatementThatWasMarkedElsewhereIsNotRemoved(t *testing.T) {
	box := newScoringOffice(t)
	box.goTo(20)
	box.take("lan", "lan", stating("DC.01", 1))
	remove := func(m *machine) { m.take("lan", "lan", ScoreRequest{Kind: retract, Line: m.sheet("lan").Lines[0].Key}) }
	for _, m := range box.apart(remove, func(m *machine) { m.markFirst("lan", ScoreMark{Errors: 1}) }) {
		m.wantResult("with its error", "lan", 64.17)
	}
}

func TestPartsGivenApartStayWithinTheWhole(t *testing.T) {
	box := newScoringOffice(t)
	box.goTo(20)
	line := keyOf("tasks", box.task("lan", "DC.01", 1, 5, 4, values{"SoSanPham": int64(100)}))
	give := func(to string, percent int) func(*machine) {
		request := ScoreRequest{Kind: split, Line: line, To: to, Percent: percent, Reason: "Làm chung"}
		return func(m *machine) { m.take("chair", "lan", request) }
	}
	for _, m := range box.apart(give("son", 90), give("hoa", 60)) {
		for officer, want := range map[string]int{"lan": 0, "son": 60, "hoa": 40} {
			testkit.Equal(t, officer, m.sheet(officer).Score.Assigned, want)
		}
	}
}

func TestReopeningASheetEndsOnlyTheSubmissionsThatItsAuthorSaw(t *testing.T) {
	submits := func(m *machine) { m.take("lan", "lan", m.submission(december, "lan")) }
	returns := func(m *machine) { m.take("head", "lan", ScoreRequest{Kind: reopen, Reason: "Ghi thêm"}) }
	for _, confirms := range []bool{false, true} {
		reopens := func(m *machine) {
			if submits(m); confirms {
				m.take("head", "lan", m.confirmation(december, "lan"))
			}
			returns(m)
		}
		for _, acts := range [][2]func(*machine){{reopens, submits}, {submits, reopens}} {
			box := newScoringOffice(t)
			box.goTo(20)
			for _, m := range box.apart(acts[0], acts[1]) {
				if got := m.sheet("lan").Status; got != submitted {
					t.Fatalf("after the sync it is %s, want it submitted", got)
				}
				if returns(m); m.sheet("lan").Status != open {
					t.Errorf("it is %s after a reopening that has seen everything", m.sheet("lan").Status)
				}
			}
		}
	}
}

func TestAReopeningOfAnEarlierReleaseEndsEverySubmission(t *testing.T) {
	steps := []step{{position: 1}, {position: 1}, {position: 2}}
	steps[0].Kind, steps[1].Kind, steps[2].Kind = submit, submit, withdraw
	if got := replay(steps).status(); got != open {
		t.Errorf("the sheet is %s, want it open", got)
	}
}

func TestReopeningASheetLeavesAConfirmationThatItsAuthorDidNotSee(t *testing.T) {
	confirms := func(m *machine) { m.take("head", "lan", m.confirmation(december, "lan")) }
	returns := func(m *machine) { m.take("head", "lan", ScoreRequest{Kind: reopen, Reason: "Ghi thêm"}) }
	reopens := func(m *machine) { confirms(m); returns(m) }
	for _, acts := range [][2]func(*machine){{reopens, confirms}, {confirms, reopens}} {
		box := newScoringOffice(t)
		box.goTo(20)
		box.take("lan", "lan", box.submission(december, "lan"))
		for _, m := range box.apart(acts[0], acts[1]) {
			if got := m.sheet("lan").Status; got != confirmed {
				t.Fatalf("after the sync it is %s, want it confirmed", got)
			}
			if returns(m); m.sheet("lan").Status != open {
				t.Errorf("after a further reopening it is %s", m.sheet("lan").Status)
			}
		}
	}
}
