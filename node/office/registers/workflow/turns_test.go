package workflow_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/facts/assignee"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

// heldDossier returns a dossier that the specialist holds, and that is due in three days.
func heldDossier(t *testing.T) *record {
	r := newDossier(t, clerk, specialist, chairman)
	r.take(specialist, "process", nil)
	return r
}

// heldTask is like heldDossier, for a task.
func heldTask(t *testing.T, giver auth.Officer) *record {
	return newRecord(t, "tasks", values{
		"NoiDung": "Báo cáo", "TrangThai": "doing", "NguoiLam": specialist.ID, "NguoiGiao": giver.ID,
		"NgayGiao": in(0), "Han": in(3 * day),
	}, clerk, specialist, chairman)
}

// after moves the clock to a time since the receipt.
func (r *record) after(d time.Duration) *record {
	r.world.Advance(testkit.Start.Add(d).Sub(r.world.Now()))
	return r
}

// countedFor checks under which officers a figure has the record, at the office and at a province.
func (r *record) countedFor(figure string, want ...string) {
	r.t.Helper()
	province := r.world.Province("03646", "01290")
	r.world.Push(r.node, province)
	q := figures.Query{Range: testkit.Must(tally.ParseRange("2026-11")), By: "officer"}
	for place, n := range map[string]*testkit.Node{"office": r.node, "province": province} {
		var got []string
		n.Figures().Wait()
		for _, part := range testkit.Must(n.Figures().Split(r.t.Context(), q, r.c.ID+"."+figure)) {
			if part.Value.N != 0 {
				got = append(got, part.Key)
			}
		}
		testkit.Equal(r.t, figure+" at the "+place, got, want)
	}
}

func (r *record) whoIsReminded() (all []string) {
	for _, officer := range r.staff {
		reminders, _, err := r.office(officer).Reminders(r.t.Context(), false)
		testkit.Check(r.t, err)
		for _, reminder := range reminders {
			all = append(all, fmt.Sprint(officer.ID, " ", reminder.Reason))
		}
	}
	return all
}

func (r *record) awaited() assignee.Turn {
	turn, _ := assignee.Awaited(r.c, r.view().Values)
	return turn
}

func TestADossierThatWasSubmittedInTimeIsLateForTheLeaders(t *testing.T) {
	r := heldDossier(t)
	r.after(day).take(specialist, "submit", nil)
	r.after(3*day + time.Minute)
	testkit.Equal(t, "turn", r.awaited(), assignee.Turn{Approver: assignee.Leaders, SinceMS: in(day)})
	testkit.Equal(t, "reminders", r.whoIsReminded(), "[pao overdue]")
	r.countedFor("overdue", assignee.Leaders)
	r.countedFor("open", "son")

	r.after(4*day).take(chairman, "sign", nil)
	testkit.Equal(t, "turn after signing", r.awaited(), assignee.Turn{})
	r.countedFor("late", assignee.Leaders)
	r.countedFor("resolved", "son")
	r.countedFor("overdue")

	r.undo(chairman)
	testkit.Equal(t, "the wait goes on", r.awaited().SinceMS, in(day))
	r.node.Restart()
	r.countedFor("overdue", assignee.Leaders)
}

func TestADossierThatWasSignedInTimeCountsForItsHolder(t *testing.T) {
	r := heldDossier(t)
	r.after(day).take(specialist, "submit", nil)
	r.after(2*day).take(chairman, "sign", nil)
	r.countedFor("in_time", "son")
}

func TestALateSubmissionStaysItsHoldersDelay(t *testing.T) {
	r := heldDossier(t)
	r.after(3*day+time.Minute).take(specialist, "submit", nil)
	testkit.Equal(t, "reminders", r.whoIsReminded(), "[pao overdue]")
	r.countedFor("overdue", "son")
	r.after(5*day).take(chairman, "sign", nil)
	r.countedFor("late", "son")
}

func TestWorkThatIsSentBackLeavesTheTimeThatWasLeft(t *testing.T) {
	for again, want := range map[time.Duration]string{5 * day: assignee.Leaders, 5*day + time.Minute: "son"} {
		r := heldDossier(t)
		r.after(2*day).take(specialist, "submit", nil)
		r.after(4*day).take(chairman, "send-back", values{"YKien": "Sửa lại"})
		testkit.Equal(t, "she is reminded", slices.Contains(r.whoIsReminded(), "son overdue"), true)
		r.after(again).take(specialist, "submit", nil)
		testkit.Equal(t, "since", r.awaited().SinceMS, in(again))
		r.after(6*day).take(chairman, "sign", nil)
		r.countedFor("late", want)
	}
}

func TestOnlyAStandingSubmissionExcusesTheHolder(t *testing.T) {
	for name, steps := range map[string]func(*record){
		"taken back": func(r *record) {
			r.take(specialist, "submit", nil)
			r.after(2 * day).undo(specialist)
		},
		"a request for more time": func(r *record) {
			r.take(specialist, "request-extension", values{"NgayHenTra": in(9 * day), "LyDo": "Cần xác minh"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := heldDossier(t)
			steps(r)
			r.after(4*day).countedFor("overdue", "son")
			r.take(specialist, "finish", nil)
			r.countedFor("late", "son")
		})
	}
}

func TestAskingForPapersEndsAWait(t *testing.T) {
	r := heldDossier(t)
	r.after(day).take(specialist, "submit", nil)
	r.after(2*day).take(chairman, "papers-missing", values{"GiayToConThieu": []string{"Tờ khai"}, "LyDo": "Thiếu"})
	testkit.Equal(t, "waits", assignee.WaitsOf(r.c, r.view().Values), assignee.Waits{{FromMS: in(day), ToMS: in(2 * day)}})
}

func TestACorrectionAfterALateSignatureKeepsTheEarlierWait(t *testing.T) {
	r := heldDossier(t)
	r.after(day).take(specialist, "submit", nil)
	r.after(4*day).take(chairman, "sign", nil)
	testkit.Check(t, r.after(5*day).edit(specialist, values{"ChuHoSo": "Vàng Thị Mẫu"}))
	testkit.Equal(t, "since", r.awaited().SinceMS, in(5*day))
	r.countedFor("overdue", assignee.Leaders)
}

func TestATaskWaitsForWhoeverGaveIt(t *testing.T) {
	for _, giver := range []auth.Officer{clerk, chairman, specialist} {
		r := heldTask(t, giver)
		r.after(day).take(specialist, "submit", values{"KetQua": "Xong"})
		r.after(3*day + time.Minute)
		testkit.Equal(t, "reminders", r.whoIsReminded(), []string{giver.ID + " overdue"})
		r.countedFor("overdue", giver.ID)
		r.take(giver, "approve", nil)
		r.countedFor("late", giver.ID)
	}
}

func TestAWaitWithoutAStepHasNoKnownBeginning(t *testing.T) {
	r := heldTask(t, chairman)
	r.node.Edit("tasks", r.id, values{"TrangThai": "approval"})
	testkit.Equal(t, "turn", r.awaited(), assignee.Turn{Approver: "pao"})
}

func TestAWrongClockBeginsNoWaitBeforeTheReceipt(t *testing.T) {
	r := heldDossier(t)
	r.node.Edit("dossiers", r.id, values{"TrinhKyLuc": in(-400 * day)})
	testkit.Equal(t, "since", r.awaited().SinceMS, in(0))
}

func TestASubmissionThatArrivesAfterTheDeadlineCountsFromItsOwnTime(t *testing.T) {
	r := heldDossier(t)
	laptop := *r
	laptop.node = r.world.Laptop("03646")
	r.world.Sync(r.node, laptop.node)
	laptop.after(day).take(specialist, "submit", nil)
	r.after(2*day).take(chairman, "assign", values{"GiaoCho": "son", "BoPhan": "Văn phòng"})
	r.after(4*day).countedFor("overdue", "son")
	r.world.Sync(r.node, laptop.node)
	r.countedFor("overdue", assignee.Leaders)
	r.take(chairman, "sign", nil)
	r.countedFor("late", assignee.Leaders)
}

func TestATasksSubmissionCountsBesideAStepOfAnotherMachine(t *testing.T) {
	r := heldTask(t, chairman)
	laptop := *r
	laptop.node = r.world.Laptop("03646")
	r.world.Sync(r.node, laptop.node)
	laptop.after(day).take(specialist, "submit", values{"KetQua": "Xong"})
	r.after(2*day).take(chairman, "extend", values{"Han": in(3*day + time.Hour), "LyDo": "Mưa lũ"})
	r.world.Sync(r.node, laptop.node)
	testkit.Equal(t, "turn", r.awaited().Approver, "pao")
	r.after(4*day).countedFor("overdue", "pao")
	r.take(chairman, "approve", nil)
	r.countedFor("late", "pao")
}
