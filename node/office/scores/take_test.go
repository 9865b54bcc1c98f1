package scores

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) markFirst(officer string, found ScoreMark) {
	m.t.Helper()
	m.take("head", officer, ScoreRequest{Kind: mark, Line: m.sheet(officer).Lines[0].Key, Mark: &found, Reason: "Đã xem"})
}

func stating(product string, quantity int64) ScoreRequest {
	return ScoreRequest{Kind: stateWork, Statement: &ScoreStatement{Text: "Đi thôn", Product: product, Quantity: quantity}}
}

func TestTheFiveWorkedCases(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	for i := range 5 {
		m.task("head", "DC.01", 1, 5, 4)
		m.task("hoa", "DC.01", 1, 5, 4*count(i == 0))
	}
	m.wantResult("five of five", "head", 70)
	m.wantResult("one of five", "hoa", 14)
	m.task("lan", "DC.01", 1, 5, 6)
	m.wantResult("late once", "lan", 64.17)
	m.task("son", "DC.01", 1, 5, 4)
	m.markFirst("son", ScoreMark{Errors: 1})
	m.wantResult("one major error", "son", 64.17)
	m.markFirst("lan", ScoreMark{Errors: 1})
	m.wantResult("both", "lan", 58.33)
	m.markFirst("lan", ScoreMark{Errors: 1, ErrorsExcused: true, DelaysExcused: true})
	m.wantResult("both, excused", "lan", 70)
}

func TestAHeadLosesATermWhenSomebodyUnderHerFails(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	m.task("head", "DC.05", 1, 5, 6)
	m.task("lan", "DC.01", 1, 5, 0)
	m.task("hoa", "DC.01", 1, 5, 0)
	m.settle(december, "hoa")
	m.wantResult("a failure elsewhere, and one that isn't confirmed", "head", 67.08)
	m.settle(december, "lan")
	m.wantResult("a confirmed failure in her department", "head", 61.25)
	request := m.submission(december, "head")
	request.Assessment.Met = []bool{true, true, false}
	m.take("head", "head", request)
	m.wantResult("with a lack of unity too", "head", 55.42)
	m.take("chair", "lan", ScoreRequest{Kind: reopen, Reason: "Chấm nhầm"})
	m.wantResult("after the failure was taken back", "head", 61.25)
}

func TestAStatementCountsAsHerOwnUntilSheOrHerHeadTakesItOut(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	undone := stating("DC.01", 4)
	undone.Statement.Undone = true
	m.take("lan", "lan", stating("DC.05", 1))
	m.take("lan", "lan", undone)
	lines := m.sheet("lan").Lines
	testkit.Equal(t, "the line", fmt.Sprint(lines[0].Stated, lines[0].Title), "trueĐi thôn")
	m.wantResult("12 of 16", "lan", 52.5)
	m.markFirst("lan", ScoreMark{Omitted: true})
	m.wantResult("after the head left one out", "lan", 0)
	testkit.Refused(t, "removing what was marked",
		m.try("lan", december, "lan", ScoreRequest{Kind: retract, Line: lines[0].Key}), node.Invalid)
	m.take("lan", "lan", ScoreRequest{Kind: retract, Line: lines[1].Key})
	m.wantResult("a month without work", "lan", "-")
}

func TestAHeadSplitsLongAndSharedWorkWithinItsTotal(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	id := m.task("lan", "DC.05", 1, 50, 0, values{"SoSanPham": int64(10)})
	give := func(to string, percent int) error {
		request := ScoreRequest{Kind: split, Line: keyOf("tasks", id), To: to, Percent: percent, Reason: "Giai đoạn 1"}
		return m.try("head", december, "lan", request)
	}
	m.wantResult("before the split", "lan", "-")
	testkit.Check(t, errors.Join(give("lan", 90), give("lan", 25), give("son", 15)))
	testkit.Refused(t, "more than is left", give("son", 76), node.Invalid)
	testkit.Refused(t, "a part for herself", give("head", 5), node.Invalid)
	testkit.Refused(t, "a part outside her department", give("hoa", 5), node.Invalid)
	m.goTo(45)
	m.finish(id)
	testkit.Equal(t, "the holder", describe(m.sheet("lan").Lines), "[DC.05 30 finished]")
	testkit.Equal(t, "the helper", describe(m.sheet("son").Lines), "[DC.05 18 finished]")
	testkit.Equal(t, "the rest", describe(m.sheetIn("2027-01", "lan").Lines), "[DC.05 72 finished]")
}

func TestOnlyTheRightPersonTakesEachStep(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	m.task("lan", "DC.01", 1, 5, 4)
	refused := func(what, who string, in ScoreRequest, code node.Code) {
		t.Helper()
		before := len(m.node.All(storedSteps.Name()))
		testkit.Refused(t, what, m.try(who, december, "lan", in), code)
		testkit.Equal(t, what+": steps", len(m.node.All(storedSteps.Name())), before)
	}
	assessed := func(a ScoreAssessment) ScoreRequest { return ScoreRequest{Kind: submit, Assessment: &a} }
	line := m.sheet("lan").Lines[0].Key
	refused("submitting for her", "head", m.submission(december, "lan"), node.Conflict)
	refused("confirming before she submits", "head", m.confirmation(december, "lan"), node.Conflict)
	refused("excusing herself", "lan", ScoreRequest{Kind: mark, Line: line, Mark: &ScoreMark{}, Reason: "x"}, node.Conflict)
	refused("a mark without a reason", "head", ScoreRequest{Kind: mark, Line: line, Mark: &ScoreMark{}}, node.Invalid)
	refused("a mark on nothing", "head", ScoreRequest{Kind: mark, Mark: &ScoreMark{}, Reason: "x"}, node.Invalid)
	refused("removing a register's work", "lan", ScoreRequest{Kind: retract, Line: line}, node.Invalid)
	refused("an unknown product", "lan", stating("XX", 1), node.Invalid)
	refused("no assessment", "lan", ScoreRequest{Kind: submit}, node.Invalid)
	refused("too many points", "lan", assessed(ScoreAssessment{General: slices.Repeat([]float64{5}, 10)}), node.Invalid)
	refused("a month's grade", "lan", assessed(ScoreAssessment{General: make([]float64, 10), Grade: "good"}), node.Invalid)

	m.take("lan", "lan", m.submission(december, "lan"))
	refused("her own", "lan", m.confirmation(december, "lan"), node.Conflict)
	refused("a colleague", "son", m.confirmation(december, "lan"), node.Forbidden)
	refused("a statement after submitting", "lan", stating("DC.01", 1), node.Conflict)
	stale := m.confirmation(december, "lan")
	m.task("lan", "DC.01", 1, 5, 0)
	refused("numbers that the head hasn't seen", "head", stale, node.Conflict)
	lower := m.confirmation(december, "lan")
	lower.Assessment.General = append([]float64{3}, lower.Assessment.General[1:]...)
	refused("a change without a reason", "head", lower, node.Invalid)
	lower.Reason = "Đi muộn"
	m.take("head", "lan", lower)
	sheet := m.sheet("lan")
	testkit.Equal(t, "her points, the head's and the total",
		fmt.Sprint(sheet.Own.General[0], sheet.Decided.General[0], *sheet.Score.Total), "5 3 63")
	refused("reopening what was confirmed", "lan", ScoreRequest{Kind: reopen, Reason: "x"}, node.Conflict)
}

func TestALeaderNeverConfirmsHerOwnAndAnOutsideResultNeedsItsDocument(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	m.choose(map[string]string{"officer:chair": asHead, "officer:head": asOutsideHead})
	m.take("chair", "chair", m.submission(december, "chair"))
	testkit.Refused(t, "her own", m.try("chair", december, "chair", m.confirmation(december, "chair")), node.Conflict)
	m.take("head", "head", m.submission(december, "head"))
	result := m.confirmation(december, "head")
	testkit.Refused(t, "without the document", m.try("chair", december, "head", result), node.Invalid)
	result.Reason = "Thông báo 12/TB-SNV"
	m.take("chair", "head", result)
}

func TestAConfirmedSheetKeepsItsNumbersAndPointsOutLaterRecords(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(33)
	m.task("lan", "DC.05", 1, 5, 4)
	deleted := m.task("lan", "DC.01", 2, 5, 4)
	m.settle(december, "lan")
	m.task("lan", "DC.01", 3, 60, 0)
	testkit.Equal(t, "after work that isn't due", m.sheet("lan").Outdated, false)
	m.task("lan", "DC.15", 3, 5, 0)
	m.node.Write(engine.Change{Collection: "tasks", Record: &deleted, Delete: true})
	m.take("lan", "lan", ScoreRequest{Kind: object, Reason: "Thiếu một việc"})
	m.node.Restart()
	m.Unfiltered = m.node.Engine
	sheet := m.sheet("lan")
	m.wantResult("kept", "lan", 70)
	testkit.Equal(t, "its lines", describe(sheet.Lines), "[DC.05 12 finished][DC.01 1 finished]")
	testkit.Equal(t, "later", describe(sheet.Later), "[DC.15 6 overdue late][DC.01 1 dropped]")
	testkit.Equal(t, "outdated and objected", []bool{sheet.Outdated, sheet.Objected}, "[true true]")

	testkit.Refused(t, "no reason", m.try("head", december, "lan", ScoreRequest{Kind: reopen}), node.Invalid)
	m.take("head", "lan", ScoreRequest{Kind: reopen, Reason: "Có hồ sơ về muộn"})
	m.wantResult("reopened", "lan", 46.67)
	var history []string
	for _, e := range m.sheet("lan").Events {
		history = append(history, e.Kind+" "+e.By+" "+e.Reason)
	}
	testkit.Equal(t, "its history", history, []string{
		"submit Lò Thị Lan ", "confirm Lò Văn Chủ ", "object Lò Thị Lan Thiếu một việc",
		"reopen Vàng Thị Trưởng Có hồ sơ về muộn",
	})
}

func TestAYearIsTheMeanOfItsConfirmedMonthsAndOnlyAPersonGradesIt(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	m.task("lan", "DC.01", -100, -99, -98) // in August
	m.task("lan", "DC.01", -20, -15, -16)
	m.task("lan", "DC.01", 1, 5, 0)
	for _, month := range []string{"2026-08", "2026-10", "2026-11", december} {
		m.settle(month, "lan")
	}
	year := m.sheetIn("2026", "lan")
	testkit.Equal(t, "months", show(year.Months...), "- - - - - - - 94.17 - - 100 30")
	testkit.Equal(t, "quarters", show(year.Quarters...), "- - 94.17 65")
	testkit.Equal(t, "the mean and the grade", show(year.Score.Total)+year.Grade+year.Own.Grade, 74.72)
	testkit.Refused(t, "no grade", m.try("lan", "2026", "lan", m.submission("2026", "lan")), node.Invalid)
	testkit.Refused(t, "a statement", m.try("lan", "2026", "lan", stating("DC.01", 1)), node.Conflict)
	testkit.Check(t, m.try("lan", "2026", "lan", ScoreRequest{Kind: submit, Assessment: &ScoreAssessment{Grade: "good"}}))
	lower := m.confirmation("2026", "lan")
	lower.Assessment.Grade, lower.Reason = "complete", "Bị nhắc nhở"
	testkit.Check(t, m.try("head", "2026", "lan", lower))
	m.take("head", "lan", ScoreRequest{Kind: reopen, Reason: "Xem lại"})
	row := m.table("head", "2026").Rows[1]
	testkit.Equal(t, "after a month was reopened", fmt.Sprint(*row.Score.Total, row.Grade, row.Outdated),
		"74.72completetrue")
}

func TestAHeadConfirmsAnEndedMonthThatWasNeverSubmitted(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(33)
	m.task("lan", "DC.01", 1, 5, 0)
	request := m.confirmation(december, "lan")
	testkit.Refused(t, "without a reason", m.try("head", december, "lan", request), node.Invalid)
	request.Reason = "Đã nhắc mà không gửi"
	testkit.Refused(t, "her own", m.try("lan", december, "lan", request), node.Conflict)
	m.take("head", "lan", request)
	testkit.Equal(t, "her year", show(m.sheetIn("2026", "lan").Score.Total), 30)
}

func TestAnOfficerWritesNoCommentForHerHead(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	request := m.submission(december, "lan")
	request.Assessment.Comment = "Rất tốt"
	m.take("lan", "lan", request)
	m.take("head", "lan", m.confirmation(december, "lan"))
	testkit.Equal(t, "the comment", m.sheet("lan").Decided.Comment, "")
}

func TestAHeadDoesNotSplitHerOwnWorkFromAHelpersSheet(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	line := keyOf("tasks", m.task("head", "DC.05", 1, 5, 0))
	request := ScoreRequest{Kind: split, Line: line, To: "lan", Percent: 10, Reason: "Làm chung"}
	m.take("chair", "head", request)
	request.Percent = 100
	testkit.Refused(t, "passing on her overdue work", m.try("head", december, "lan", request), node.Invalid)
}
