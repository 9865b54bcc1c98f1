package scores

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/testkit"
)

// handOver writes what the bulk action and the dialog for an absent or leaving officer write.
func (m *machine) handOver(by string, id crdt.RecordID, from, to string, why steps.Handover) {
	step := steps.Step{Move: undo.Assign, To: m.as(to).Officer.Name, From: from, Handover: why}
	m.step(by, "tasks", id, values{"NguoiLam": to}, step)
}

// withOpenTask returns an office on a day on which Lan has finished a quarter of her work. The rest is due on the 5th.
func withOpenTask(t *testing.T, today int) (*machine, crdt.RecordID) {
	m := newScoringOffice(t)
	m.goTo(1)
	m.task("lan", "DC.01", 0, 5, 1)
	id := m.task("lan", "DC.01", 1, 5, 0, values{"SoSanPham": int64(3)})
	m.goTo(today)
	return m, id
}

func (m *machine) wantTotal(what, officer string, want any) {
	m.t.Helper()
	testkit.Equal(m.t, what, show(m.sheet(officer).Score.Total), want)
}

func TestHandingOverOverdueWorkKeepsTheScore(t *testing.T) {
	m, id := withOpenTask(t, 8)
	m.wantTotal("before", "lan", 47.5)
	m.handOver("lan", id, "lan", "son", steps.Away)
	m.wantTotal("after", "lan", 47.5)
	m.wantTotal("the receiver", "son", "-")
	m.handOver("son", id, "son", "lan", "")
	m.wantTotal("there and back", "lan", 47.5)
	m.wantTotal("who returned it at once", "son", "-")
	m.handOver("lan", id, "lan", "son", "")
	m.wantTotal("and there again", "lan", 47.5)
	m.goTo(40)
	m.finish(id)
	m.wantTotal("once it is finished", "lan", 47.5)
	testkit.Equal(t, "her next month", describe(m.sheetIn("2027-01", "lan").Lines), "")
	testkit.Equal(t, "the receiver's", show(m.sheetIn("2027-01", "son").Score.Total), 100)
}

func marking(id crdt.RecordID, found ScoreMark) ScoreRequest {
	return ScoreRequest{Kind: mark, Line: keyOf("tasks", id), Mark: &found, Reason: "Đã xem"}
}

func TestOnlyHerHeadExcusesADelayBeforeAHandover(t *testing.T) {
	m, id := withOpenTask(t, 8)
	m.handOver("head", id, "lan", "son", steps.Away)
	m.wantTotal("a head's handover is no excuse", "lan", 47.5)
	excuse := marking(id, ScoreMark{DelaysExcused: true})
	testkit.Refused(t, "her own excuse", m.try("lan", december, "lan", excuse), node.Conflict)
	m.take("head", "lan", excuse)
	m.wantTotal("excused", "lan", 100)
}

func TestHerOwnHandoverIsShownAndHerHeadCanRefuseIt(t *testing.T) {
	m, id := withOpenTask(t, 3)
	m.edit("lan", "tasks", id, values{"NguoiLam": "hoa"})
	m.handOver("head", id, "hoa", "lan", "")
	m.goTo(4)
	m.handOver("lan", id, "lan", "son", steps.Away)
	m.goTo(8)
	testkit.Equal(t, "hers", m.sheet("lan").Lines[1].Handovers,
		[]ScoreHandover{{AtMS: day(3), To: "Cà Thị Hoa", Own: true}, {AtMS: day(4), To: "Quàng Văn Sơn", Own: true}})
	testkit.Equal(t, "one by a head", m.sheet("hoa").Lines[0].Handovers[0].Own, false)
	m.wantTotal("in time", "lan", 100)
	m.take("head", "lan", marking(id, ScoreMark{HandoverRefused: true}))
	m.wantTotal("refused", "lan", 47.5)
}

func TestAHandoverForLeavingCountsOnlyIfSheLeaves(t *testing.T) {
	m, id := withOpenTask(t, 4)
	m.handOver("lan", id, "lan", "son", steps.Left)
	for left, want := range map[string]float64{"": 47.5, "2028-01-01": 47.5, "2026-12-04": 100, "2027-01-01": 100} {
		m.people[2].Left = left
		m.wantTotal("leaving on "+left, "lan", want)
		testkit.Equal(t, "pointed out", m.sheet("lan").Lines[1].Handovers[0].Untrue, want != 100)
	}
}

func TestAnOfficerAnswersForHerWorkUntilSheLeft(t *testing.T) {
	m, id := withOpenTask(t, 35)
	m.edit("head", "tasks", id, values{"NguoiLam": "son"})
	for left, want := range map[string]float64{"2026-12-04": 100, "2026-12-20": 47.5, "2027-01-01": 47.5} {
		m.people[2].Left = left
		m.wantTotal("leaving on "+left, "lan", want)
		testkit.Equal(t, "her next month", describe(m.sheetIn("2027-01", "lan").Lines), "")
		testkit.Equal(t, "the receiver", describe(m.sheetIn("2027-01", "son").Lines), "[DC.01 3 running extra]")
	}
}

func TestAReceiverCannotHandOverWhatHeHasLeftOverdue(t *testing.T) {
	m, id := withOpenTask(t, 8)
	m.handOver("head", id, "lan", "son", steps.Away)
	m.goTo(50)
	for _, way := range [][2]string{{"son", "hoa"}, {"hoa", "son"}, {"son", "hoa"}} {
		m.handOver("son", id, way[0], way[1], steps.Away)
		testkit.Equal(t, "with "+way[1], show(m.sheetIn("2027-01", "son").Score.Result), 0)
	}
}

func TestHandoversOnMachinesApartLeaveTheDelayWithHer(t *testing.T) {
	for want, onBox := range map[float64]func(*machine, crdt.RecordID){
		47.5:  func(m *machine, id crdt.RecordID) { m.handOver("head", id, "lan", "hoa", steps.Away) },
		95.63: (*machine).finish,
	} {
		box, id := withOpenTask(t, 8)
		onLaptop := func(m *machine) { m.handOver("chair", id, "lan", "son", steps.Away) }
		for _, m := range box.apart(func(m *machine) { onBox(m, id) }, onLaptop) {
			m.wantTotal("hers", "lan", want)
			m.wantTotal("one receiver", "son", "-")
			m.wantTotal("the other", "hoa", "-")
		}
	}
}

func TestAHandoverThatMetAStartInTheFormIsListedOnce(t *testing.T) {
	for _, startIsFirst := range []bool{true, false} {
		box := newScoringOffice(t)
		box.goTo(1)
		id := box.task("lan", "DC.01", 1, 20, 0, values{"TrangThai": "new"})
		box.goTo(3)
		first := func(m *machine) { m.node.Edit("tasks", id, values{"TrangThai": "accepted"}) }
		second := func(m *machine) { m.handOver("head", id, "lan", "son", steps.Away) }
		if !startIsFirst {
			first, second = second, first
		}
		box.apart(first, second)
		box.goTo(8)
		box.finish(id)
		if lines := box.sheet("lan").Lines; len(lines) != 1 || len(lines[0].Handovers) != 1 {
			t.Errorf("with the start first (%t), her lines are %+v, want one with one handover", startIsFirst, lines)
		}
	}
}

func TestAHandoverUnderAWrongClockMovesNoDelay(t *testing.T) {
	const year = 365 * 24 * time.Hour
	for _, shift := range []time.Duration{-year, year} {
		box, id := withOpenTask(t, 8)
		box.apart(func(*machine) {}, func(m *machine) {
			m.node.Clock.Shift(shift)
			m.Now = m.node.Clock.Now
			m.handOver("lan", id, "lan", "son", steps.Away)
		})
		box.wantTotal("while it is open, "+shift.String(), "lan", 47.5)
		box.goTo(12)
		box.finish(id)
		box.wantTotal("once it is finished, "+shift.String(), "lan", 47.5)
		box.wantTotal("the receiver, "+shift.String(), "son", 100)
	}
}

func TestADocumentThatIsHandedOverWithItsTaskCountsOnce(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(1)
	document := m.node.Create("documents", values{"TrichYeu": "Thử", "NguoiLam": "lan", "NgayDen": day(1), "Han": day(5)})
	task := m.task("lan", "DC.05", 1, 5, 0, values{"TuVanBan": document.String()})
	m.goTo(8)
	m.handOver("head", task, "lan", "son", steps.Away)
	m.edit("head", "documents", document, values{"NguoiLam": "son"})
	testkit.Equal(t, "her assigned weight", m.sheet("lan").Score.Assigned, 12)
}

func TestASheetConfirmedBeforeLateHandoversCountedKeepsItsScore(t *testing.T) {
	m, id := withOpenTask(t, 8)
	m.handOver("lan", id, "lan", "son", steps.Away)
	released := values{"kind": confirm, "by": "head", "assessment": values{}, "kept": values{
		"score": values{"total": 100},
		"entries": []values{
			{"key": m.sheet("lan").Lines[0].Key, "weight": 1, "percent": 100, "outcome": "finished"},
			{"key": keyOf("tasks", id), "weight": 3, "percent": 100, "outcome": "handed_over", "delays": 1},
		},
	}}
	c := storedSteps
	testkit.Check(t, c.Save(t.Context(), m.Unfiltered, "head", c.Create(c.Period.Set(202612), c.Officer.Set("lan"),
		c.Position.Set(1), c.Kind.Set(confirm), c.Content.Set(testkit.Must(pack(released))))))
	m.wantTotal("her month", "lan", 100)
	testkit.Equal(t, "her year", show(m.sheetIn("2026", "lan").Score.Total), 100)
	testkit.Equal(t, "the line counts", m.sheet("lan").Lines[1].Counts, false)
	testkit.Equal(t, "what would differ", describe(m.sheet("lan").Later), "[DC.01 3 handed_over late]")
}

func TestATaskWithADistantDeadlineHidesNoLateDocument(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(1)
	document := m.node.Create("documents", values{"TrichYeu": "Thử", "NguoiLam": "lan", "NgayDen": day(1), "Han": day(5)})
	m.goTo(8)
	m.task("lan", "DC.05", 8, 90, 0, values{"TuVanBan": document.String()})
	m.wantResult("while she has it", "lan", 0)
	m.step("lan", "documents", document, values{"NguoiLam": "son"},
		steps.Step{Move: undo.Assign, From: "lan", To: "son", Handover: steps.Away})
	m.wantResult("handed over", "lan", 0)
}

func TestARefusedHandoverOfWorkThatCameBackIsADelay(t *testing.T) {
	m, id := withOpenTask(t, 4)
	m.handOver("lan", id, "lan", "son", steps.Away)
	m.goTo(6)
	m.handOver("lan", id, "son", "lan", "")
	m.goTo(12)
	m.finish(id)
	m.wantTotal("unmarked", "lan", 100)
	m.take("head", "lan", marking(id, ScoreMark{HandoverRefused: true}))
	m.wantTotal("refused", "lan", 95.63)
}

func TestAHandoverStaysBetweenTheSavesAroundIt(t *testing.T) {
	for days, want := range map[time.Duration]int64{10: day(12), -6: day(8)} {
		box := newScoringOffice(t)
		box.goTo(8)
		box.task("lan", "DC.01", 0, 5, 1)
		id := box.task("lan", "DC.01", 1, 5, 0, values{"SoSanPham": int64(3)})
		box.apart(func(*machine) {}, func(m *machine) {
			m.node.Clock.Shift(days * 24 * time.Hour)
			m.Now = m.node.Clock.Now
			m.handOver("lan", id, "lan", "son", steps.Away)
		})
		box.goTo(12)
		box.finish(id)
		box.goTo(25)
		testkit.Equal(t, "its time", box.sheet("lan").Lines[1].Handovers[0].AtMS, want)
		box.wantTotal("hers", "lan", 47.5)
		box.wantTotal("the receiver", "son", 100)
	}
}

func TestADraftThatIsHandedOverOnTheDayOfItsIssueIsTheReceivers(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(1)
	id := m.node.Create("outgoing", values{
		"Loai": m.Pack().CodeLists["LoaiVanBanDi"].Items[0].Code, "TrichYeu": "Lịch trực", "NguoiSoan": "lan",
	})
	m.goTo(4)
	m.step("head", "outgoing", id, values{"NguoiSoan": "son"},
		steps.Step{Move: undo.Assign, From: "lan", To: "son", Handover: steps.Away})
	m.node.Edit("outgoing", id, values{"TrangThai": "issued", "SoDi": "05/TB-UBND", "NgayBanHanh": "2026-12-04"})
	testkit.Equal(t, "hers", m.sheet("lan").Lines[0].Outcome, "handed_over")
	testkit.Equal(t, "his", m.sheet("son").Lines[0].Outcome, "finished")
}
