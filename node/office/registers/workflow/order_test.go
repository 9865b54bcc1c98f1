package workflow_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/facts/assignee"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/server/citizens/lookup"
	"github.com/vungxa/vungxa/node/testkit"
)

// These tests take steps on machines that are apart, where one machine would have accepted them all.

var (
	received   = dossierAfter(func(*record, auth.Officer) {})
	finished   = dossierAfter(finish)
	waiting    = dossierAfter(askPapers)
	process    = step("process", nil)
	submit     = step("submit", nil)
	handOver   = step("hand-over", nil)
	askPapers  = step("papers-missing", values{"GiayToConThieu": []string{"Ảnh"}, "LyDo": "Thiếu ảnh"})
	accept     = step("accept", nil)
	approve    = step("approve", nil)
	report     = step("submit", values{"KetQua": "Đã xong"})
	papersCame = step("papers-came", nil)
)

func workIn(collection, status string) func(*testing.T) *record {
	return func(t *testing.T) *record {
		said := values{"NoiDung": "Sửa cầu", "TrangThai": status}
		if collection != "tasks" {
			said["NguoiGui"] = "Vàng Thị Thử"
		}
		if collection == "letters" {
			said["Loai"] = "request"
		}
		return newRecord(t, collection, said, clerk, specialist, chairman, deputy)
	}
}

func after(d time.Duration, then action) action {
	return func(r *record, me auth.Officer) { r.world.Advance(d); then(r, me) }
}

// inBothOrders runs a check after two actions apart, once with each as the earlier one.
func inBothOrders(t *testing.T, name string, start func(*testing.T) *record, x, y action, check func(*record)) {
	for i, pair := range [][2]action{{x, y}, {y, x}} {
		t.Run(fmt.Sprint(name, "/", i), func(t *testing.T) {
			r := start(t)
			apart(r, pair[0], pair[1])
			check(r)
			r.checkIndex()
		})
	}
}

// marksAre compares the saves that the history marks, oldest first.
func (r *record) marksAre(want string) {
	r.t.Helper()
	var got []string
	for _, save := range slices.Backward(r.saves()) {
		step, _ := undo.OfSave(r.c, save)
		if save.Repeated {
			got = append(got, save.Officer+" repeated "+step.Move)
		}
		if save.Overruled {
			got = append(got, save.Officer+" lost "+step.Move)
		}
	}
	testkit.Equal(r.t, "the marks in the history", strings.Join(got, ", "), want)
}

func (r *record) citizenReads(want lookup.State) {
	r.t.Helper()
	testkit.Equal(r.t, "the look-up", lookup.ProgressOf(r.c, r.view(), r.world.Now()).State, want)
}

func TestCompatibleStepsAreAllKeptInTheWorkflowsOrder(t *testing.T) {
	resolve := step("resolve", values{"TraLoi": "Đã sửa"})
	for name, c := range map[string]struct {
		start         func(*testing.T) *record
		x, y          action
		status, steps string
	}{
		"start and finish":          {received, process, finish, "9", "process finish"},
		"both start, one finishes":  {received, process, both(process, finish), "9", "process finish"},
		"start and withdraw":        {received, process, withdraw, "7", "process withdraw"},
		"submit and finish":         {received, submit, finish, "9", "submit finish"},
		"sign and hand over":        {submitted, sign, handOver, "10", "submit sign hand-over"},
		"both sign, one hands over": {submitted, sign, both(sign, handOver), "10", "submit sign hand-over"},
		"extend and withdraw":       {held, extend, withdraw, "7", "process extend withdraw"},
		"ask for papers and start":  {received, askPapers, process, "5", "process papers-missing"},
		"papers come and withdraw":  {waiting, papersCame, withdraw, "7", "papers-missing papers-came withdraw"},
		"both ask, one gets papers": {received, askPapers, both(askPapers, papersCame), "4", "papers-missing papers-came"},
		"a mistake that was undone": {received, both(withdraw, (*record).undo), finish, "9", "finish"},
		"one takes her own back":    {submitted, both(sign, (*record).undo), sign, "9", "submit sign"},
		"start in the form":         {received, form(values{"TrangThaiHoSo": "4"}), finish, "9", "finish"},
		"a petition":                {workIn("petitions", "received"), accept, resolve, "resolved", "accept resolve"},
		"a task":                    {workIn("tasks", "new"), accept, approve, "done", "accept approve"},
		"a task's result":           {workIn("tasks", "doing"), report, approve, "done", "submit approve"},
		"both sign, one issues":     {draft, sign, both(sign, issue), "issued", "sign record"},
	} {
		inBothOrders(t, name, c.start, c.x, c.y, func(r *record) {
			r.asks(false)
			r.has(values{r.c.StatusField: c.status})
			r.stepsAre(c.steps)
		})
	}
}

func TestContradictingStepsAreAskedAbout(t *testing.T) {
	rename := form(values{"ChuHoSo": "Vàng Thị Khác"})
	issueOther := step("record", values{"SoDi": "8/TB", "NgayBanHanh": "2026-11-23"})
	giveTo := func(name string) action { return step("hand-over", values{"NguoiNhan": name}) }
	for name, c := range map[string]struct {
		start func(*testing.T) *record
		x, y  action
	}{
		"two endings":                 {held, finish, withdraw},
		"finish without the papers":   {held, finish, askPapers},
		"sign without the new papers": {submitted, sign, both(askPapers, papersCame)},
		"two recipients":              {finished, giveTo("Con trai"), giveTo("Hàng xóm")},
		"signatures of two texts":     {submitted, sign, both(rename, sign)},
		"two signed documents":        {draft, sign, both(reword, sign)},
		"two numbers":                 {signedDocument, issue, issueOther},
		"hand over what is reopened":  {dossierAfter(both(submit, by(chairman, sign))), rename, handOver},
		"approve and return": {
			workIn("tasks", "approval"), step("approve", nil), step("return", values{"LyDo": "Chưa đạt"}),
		},
		"a typed hour before the signature": {
			submitted, after(time.Hour, sign), after(time.Hour, step("finish", values{"NgayKetThucXuLy": in(0)})),
		},
		"a typed day against another": {
			held, after(2*day, finish), after(2*day, step("finish", values{"NgayKetThucXuLy": in(day)})),
		},
	} {
		inBothOrders(t, name, c.start, c.x, c.y, func(r *record) {
			testkit.Check(r.t, r.choose(chairman, chairman))
		})
	}
}

func by(officer auth.Officer, do action) action {
	return func(r *record, _ auth.Officer) { do(r, officer) }
}

func TestASignatureInTimeStaysInTimeAfterALateHandOver(t *testing.T) {
	r := submitted(t)
	_, signed, handed := apart(r, sign, after(5*day, handOver))
	r.asks(false)
	r.has(values{"NgayKetThucXuLy": in(time.Minute), "NgayTra": handed["NgayTra"], "DaKyDuyet": signed["DaKyDuyet"]})
	r.citizenReads(lookup.HandedOver)
	r.marksAre("")
}

func TestTheSameStepCountsOnceAtItsEarlierTime(t *testing.T) {
	r := finished(t)
	apart(r, handOver, after(day, handOver))
	r.asks(false)
	r.has(values{"NgayTra": in(time.Minute), "NguoiTra": chairman.Name})
	r.stepsAre("finish hand-over")
	r.marksAre("Lan repeated hand-over")
	r.citizenReads(lookup.HandedOver)
}

func TestPapersThatCameTwiceRestartTheTermOnce(t *testing.T) {
	r := waiting(t)
	_, first, _ := apart(r, after(day, papersCame), after(day, papersCame))
	r.asks(false)
	testkit.Equal(t, "the dossier", r.decided(), first)
}

func TestADueDateThatWasTypedWhenPapersCameTwiceIsAskedAbout(t *testing.T) {
	typed := func(r *record, me auth.Officer) {
		r.take(me, "papers-came", values{"NgayHenTra": r.world.Now().Add(10 * day).UnixMilli()})
	}
	inBothOrders(t, "typed and computed", waiting, after(day, papersCame), typed, func(r *record) { r.asks(true) })
}

func TestAWrongClockDoesNotDateARepeatedStep(t *testing.T) {
	for name, c := range map[string]struct {
		ahead   time.Duration
		doubted bool
	}{"doubted": {-2 * day, true}, "before the receipt": {-400 * day, false}, "fast": {400 * day, false}} {
		t.Run(name, func(t *testing.T) {
			r := held(t)
			r.world.Advance(3 * day)
			_, right, _ := apart(r, finish, func(other *record, me auth.Officer) {
				other.node.Clock.Shift(c.ahead)
				other.node.Clock.Doubt(c.doubted)
				finish(other, me)
			})
			r.asks(false)
			r.has(values{"NgayKetThucXuLy": right["NgayKetThucXuLy"]})
			r.marksAre("Lan repeated finish")
		})
	}
}

func TestWorkGoesOnAfterAMergeAndCanBeTakenBackStepByStep(t *testing.T) {
	inBothOrders(t, "start and finish", received, process, finish, func(r *record) {
		handOver(r, clerk)
		r.stepsAre("process finish hand-over")
		for _, status := range []string{"9", "4", "2"} {
			r.undo(chairman)
			r.asks(false)
			r.has(values{"TrangThaiHoSo": status})
		}
		r.has(values{"NgayKetThucXuLy": nil, "NgayTra": nil, "GiaoCho": nil})
		r.stepsAre("")
	})
}

func TestTakingBackAHandOverLeavesTheOtherMachinesSignature(t *testing.T) {
	r := submitted(t)
	_, signed, _ := apart(r, sign, handOver)
	r.undo(deputy)
	testkit.Equal(t, "the dossier", r.decided(), signed)
	r.stepsAre("submit sign")
}

func TestTakingBackARepeatedStepRemovesBoth(t *testing.T) {
	r := held(t)
	apart(r, finish, both(extend, finish))
	r.undo(chairman)
	r.asks(false)
	r.has(values{"TrangThaiHoSo": "4", "NgayKetThucXuLy": nil, "NgayHenTra": in(5 * day)})
	r.stepsAre("process extend")
}

func TestAMergedDateOutlastsALaterStep(t *testing.T) {
	r := held(t)
	apart(r, finish, finish)
	handOver(r, clerk)
	r.asks(false)
	r.has(values{"NgayKetThucXuLy": in(time.Minute)})
	r.stepsAre("process finish hand-over")
}

func TestAChosenHolderOverridesOneThatAStepFilledIn(t *testing.T) {
	for name, assign := range map[string]action{"by a step": reassign, "in the form": form(values{"GiaoCho": "son"})} {
		inBothOrders(t, name, received, process, assign, func(r *record) {
			r.asks(false)
			r.has(values{"GiaoCho": "son", "TrangThaiHoSo": "4"})
		})
	}
	inBothOrders(t, "she has finished already", received, reassign, by(specialist, finish), func(r *record) {
		r.asks(false)
		r.has(values{"GiaoCho": "son", "TrangThaiHoSo": "9"})
	})
}

func TestAskingForPapersEndsAnotherMachinesRequest(t *testing.T) {
	inBothOrders(t, "submit", held, submit, askPapers, func(r *record) {
		testkit.Equal(r.t, "requests while it waits", r.awaitingApproval(), 0)
		papersCame(r, clerk)
		testkit.Equal(r.t, "requests afterwards", r.awaitingApproval(), 0)
	})
}

func TestThreeMachinesStepsFormOneOrder(t *testing.T) {
	r := received(t)
	third := r.elsewhere()
	handOver(third, clerk)
	apart(r, finish, process)
	r.meet(third)
	r.asks(false)
	r.stepsAre("process finish hand-over")
	testkit.Equal(t, "flags", len(r.view().Flags), 0)
}

func TestMergedStepsStayMergedWhenTheRecordIsEncrypted(t *testing.T) {
	r := workIn("letters", "assigned")(t)
	apart(r, step("resolve", values{"TraLoi": "Đã sửa"}), step("start", nil))
	r.sweep()
	r.asks(false)
	r.has(values{"TrangThai": "resolved"})
	r.checkIndex()
}

func TestTheHistoryMarksTheStepThatLost(t *testing.T) {
	r := held(t)
	apart(r, withdraw, finish)
	r.marksAre("")
	r.citizenReads(lookup.InProgress)
	testkit.Check(t, r.choose(chairman, deputy))
	handOver(r, clerk)
	r.marksAre("Páo lost withdraw")

	r = held(t)
	apart(r, form(values{"TrangThaiHoSo": "6"}), finish)
	testkit.Check(t, r.choose(chairman, deputy))
	r.marksAre("Páo lost ")
}

func TestTheCitizenReadsAStatusOnWhichBothSidesAgree(t *testing.T) {
	r := finished(t)
	apart(r, step("hand-over", values{"NguoiNhan": "Con trai"}), step("hand-over", values{"NguoiNhan": "Hàng xóm"}))
	r.asks(true)
	r.citizenReads(lookup.HandedOver)

	r = submitted(t)
	apart(r, sign, both(sendBack, both(submit, sign)))
	r.citizenReads(lookup.Ready)

	r = submitted(t)
	apart(r, sign, sendBack)
	r.citizenReads(lookup.InProgress)
}

func TestTooManyStepsApartAreLeftToAPerson(t *testing.T) {
	r := held(t)
	apart(r, extend, func(other *record, me auth.Officer) {
		for range 33 {
			both(submit, sendBack)(other, me)
		}
	})
	testkit.Check(t, r.choose(chairman, deputy))
	r.asks(false)
}

func TestAStepAfterAWithdrawnChoiceIsTakenBackToTheStatusBeforeIt(t *testing.T) {
	r := held(t)
	apart(r, finish, withdraw)
	testkit.Check(t, r.choose(chairman, chairman))
	r.undo(chairman)
	askPapers(r, clerk)
	r.undo(clerk)
	r.has(values{"TrangThaiHoSo": "4"})
}

func TestOneChoiceSettlesThreeMachinesSteps(t *testing.T) {
	r := received(t)
	third := r.elsewhere()
	process(third, clerk)
	apart(r, finish, withdraw)
	r.meet(third)
	testkit.Check(t, r.choose(chairman, chairman))
	r.asks(false)
	r.has(values{"TrangThaiHoSo": "9"})
}

func TestErasingTheStepsDoesNotReopenMergedWork(t *testing.T) {
	for _, other := range []action{process, finish, both(withdraw, (*record).undo)} {
		r := received(t)
		apart(r, finish, other)
		r.erase("", "CacBuoc", "LyDo")
		r.asks(false)
		r.has(values{"TrangThaiHoSo": "9", "NgayKetThucXuLy": in(time.Minute)})
	}
}

func TestCorrectingAnEarlierStepsTimeAddsNoStep(t *testing.T) {
	r := received(t)
	apart(r, process, finish)
	change, first := values{}, undo.Standing(r.c, r.view())[0]
	testkit.Check(t, undo.Redate(r.c, r.view(), change, map[steps.Step]int64{first: in(time.Second)}))
	r.node.Edit(r.c.ID, r.id, change)
	r.undo(chairman)
	r.stepsAre("process")
	r.has(values{"TrangThaiHoSo": "4"})
}

func TestATimelySubmissionCountsWhateverAnotherMachineDid(t *testing.T) {
	inTime := by(specialist, submit)
	for name, c := range map[string]struct{ first, second, then action }{
		"a late hand-over":  {both(inTime, after(5*day, sign)), handOver, func(*record, auth.Officer) {}},
		"a late submission": {inTime, after(5*day, both(by(specialist, process), inTime)), sign},
	} {
		r := received(t)
		apart(r, c.first, c.second)
		c.then(r, chairman)
		testkit.Equal(t, name, assignee.DelayedBy(r.c, r.view().Values), assignee.Leaders)
	}
}

func TestAHandOverNeitherMovesNorRetypesASignaturesDate(t *testing.T) {
	onPaper := values{"NgayKetThucXuLy": in(day)}
	for _, pair := range [][2]action{{step("sign", onPaper), handOver}, {sign, step("hand-over", onPaper)}} {
		r := submitted(t)
		_, signed, _ := apart(r, after(5*day, pair[0]), pair[1])
		r.asks(false)
		r.has(values{"TrangThaiHoSo": "10", "NgayKetThucXuLy": signed["NgayKetThucXuLy"]})
	}
}

func TestAStepOutlastsTheSameOneThatWasTakenBackElsewhere(t *testing.T) {
	r := finished(t)
	_, _, handed := apart(r, both(handOver, (*record).undo), handOver)
	testkit.Equal(t, "the dossier", r.decided(), handed)
	r.undo(deputy)
	r.asks(false)
	r.has(values{"TrangThaiHoSo": "9", "NgayTra": nil})
	r.stepsAre("finish")
}

func TestStoppedWorkStaysWithWhoeverStartedItWhileAnotherSubmittedIt(t *testing.T) {
	as := func(officer auth.Officer, then action) action {
		return func(r *record, _ auth.Officer) { then(r, officer) }
	}
	start := func(t *testing.T) *record { return newDossier(t, clerk, specialist, chairman, deputy) }
	stops := as(clerk, both(process, step("stop", values{"LyDo": "Trùng hồ sơ"})))
	inBothOrders(t, "stopped", start, stops, as(specialist, submit), func(r *record) {
		r.asks(false)
		r.has(values{"GiaoCho": clerk.ID, "TrangThaiHoSo": "8"})
	})
}
