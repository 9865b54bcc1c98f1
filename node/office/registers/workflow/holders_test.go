package workflow_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/assignee"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

// nobody is the key of work that no officer held.
const nobody = ""

// wantOfficers checks for whom a figure counts the record in some periods, by the sums of the office and by the
// records at a province.
func (r *record) wantOfficers(figure string, want map[string]string) {
	r.t.Helper()
	province := r.world.Province("03646", "01290")
	r.world.Push(r.node, province)
	for place, n := range map[string]*testkit.Node{"office": r.node, "province": province} {
		n.Figures().Wait()
		got := map[string]string{}
		for period := range want {
			q := figures.Query{Range: testkit.Must(tally.ParseRange(period)), By: "officer"}
			for _, part := range testkit.Must(n.Figures().Split(r.t.Context(), q, r.c.ID+"."+figure)) {
				if _, twice := got[period]; part.Value.N != 0 && (twice || part.Value.N != 1) {
					r.t.Errorf("%s of %s at the %s has %v for %q", figure, period, place, part.Value.N, part.Key)
				} else if part.Value.N != 0 {
					got[period] = part.Key
				}
			}
		}
		if !maps.Equal(got, want) {
			r.t.Errorf("%s at the %s counts for %q, want %q", figure, place, got, want)
		}
	}
}

func (r *record) handTo(to auth.Officer) {
	testkit.Check(r.t, r.edit(chairman, testkit.Must(r.office(chairman).Assign(r.view(), to, steps.Away))))
}

// The record is received on 23 November, and is due on the 26th.
func TestFiguresCountPastWorkForWhoeverHeldItThen(t *testing.T) {
	r := heldDossier(t)
	r.after(12 * day).handTo(clerk)
	r.after(45*day).take(chairman, "assign", values{"GiaoCho": specialist.ID})
	r.after(46*day).take(specialist, "finish", nil)
	r.wantOfficers("overdue", map[string]string{"2026-11": "son", "2026-12-04": "son", "2026-12": "hoa"})
	r.wantOfficers("received", map[string]string{"2026-11": "son"})
	r.wantOfficers("late", map[string]string{"2027-01": "son"})

	r.undo(chairman)
	r.undo(chairman)
	r.wantOfficers("open", map[string]string{"2026-11": "son", "2026-12": "hoa", "2027-01": "hoa"})
}

func TestWorkThatIsAssignedInTheMonthOfItsReceiptWasReceivedForItsHolder(t *testing.T) {
	r := newDossier(t, clerk, specialist, chairman)
	r.after(2*day).take(chairman, "assign", values{"GiaoCho": specialist.ID})
	r.wantOfficers("received", map[string]string{"2026-11-23": "son"})
}

func TestUnheldWorkCountsForWhoeverTakesOrFinishesItInNoEarlierMonth(t *testing.T) {
	for _, moves := range [][]string{{"finish"}, {"process", "finish"}} {
		r := newDossier(t, clerk, specialist, chairman).after(12 * day)
		for _, move := range moves {
			r.take(clerk, move, nil)
		}
		r.wantOfficers("overdue", map[string]string{"2026-11": nobody})
		r.wantOfficers("resolved", map[string]string{"2026-12": "hoa"})
	}
}

// Release 1.2.0 writes no step for a change in the form, and neither does an import.
func TestThePresentHolderCountsWithoutAStep(t *testing.T) {
	r := newDossier(t, clerk, specialist, chairman)
	r.after(12*day).node.Edit(r.c.ID, r.id, values{"GiaoCho": clerk.ID})
	r.wantOfficers("overdue", map[string]string{"2026-11": "hoa"})
	testkit.Check(t, r.after(45*day).edit(chairman, values{"GiaoCho": specialist.ID}))
	r.wantOfficers("overdue", map[string]string{"2026-11": "hoa", "2026-12": "hoa", "2027-01": "son"})
}

func TestADeadlineThatEndsAMonthIsMissedInIt(t *testing.T) {
	r := newRecord(t, "tasks", values{
		"NoiDung": "Báo cáo", "TrangThai": "doing", "NguoiLam": "son", "NgayGiao": in(0),
		"Han": time.Date(2026, 11, 30, 0, 0, 0, 0, testkit.Pack(t).Zone()).UnixMilli(),
	})
	r.after(12*day).wantOfficers("overdue", map[string]string{"2026-11": "son"})
}

func TestWorkOfAnOfficerWhoMayNoLongerOpenItIsUnheld(t *testing.T) {
	r := heldDossier(t)
	administrator := auth.Officer{ID: specialist.ID, Name: specialist.Name, Roles: []string{"quan-tri"}}
	r.staff = []auth.Officer{clerk, administrator, chairman}
	testkit.Must(r.node.Save(t.Context(), engine.Save{
		Officer: "admin", Class: crdt.ClassRecords, Keeper: "officers", Changes: []engine.Change{{
			Collection: "officers", Values: values{"TenDangNhap": "son", "HoTen": "Sơn", "VaiTro": administrator.Roles},
		}},
	}))
	pack := testkit.Pack(t).WithItems(testkit.Must(workflow.Items(r.node, testkit.Pack(t), "2026-11-23")))
	office := func(me auth.Officer) *workflow.Office {
		o := r.office(me)
		o.Desk.Pack = func() *schema.Pack { return pack }
		return o
	}
	reminders, _, err := office(chairman).Reminders(t.Context(), false)
	if err != nil || len(reminders) != 1 || reminders[0].Reason != workflow.Nobody {
		t.Errorf("the leader's reminders are %v, %v, want one that nobody has it", reminders, err)
	}
	writes := testkit.Must(office(clerk).Move(r.view(), r.view().Version, "submit", nil))
	lines, _ := writes["CacBuoc"].([]string)
	isHandover := func(s steps.Step) bool { return s.Handover == steps.Away && s.From == "son" }
	if writes["GiaoCho"] != clerk.ID || !slices.ContainsFunc(steps.Parse(lines), isHandover) {
		t.Errorf("a colleague's step writes %v, want a handover to her", writes)
	}
}

func TestSendingWorkBackLeavesLastMonthsDelayWithItsApprover(t *testing.T) {
	r := heldDossier(t)
	r.after(day).take(specialist, "submit", nil)
	r.after(12*day).take(chairman, "send-back", values{"YKien": "Sửa lại"})
	r.after(45*day).wantOfficers("overdue", map[string]string{"2026-11": assignee.Leaders, "2026-12": "son"})
}

func TestHandingOverAResultMakesNobodyTheFinisherOfAnEarlierMonth(t *testing.T) {
	r := newDossier(t, clerk, specialist, chairman)
	testkit.Check(t, r.after(5*day).edit(chairman, values{"TrangThaiHoSo": "9", "NgayKetThucXuLy": in(5 * day)}))
	r.after(12*day).take(clerk, "hand-over", nil)
	r.wantOfficers("late", map[string]string{"2026-11": nobody})
}

func TestUnheldWorkWhoseEndingIsEnteredNextMonthCountsForWhoFinishesIt(t *testing.T) {
	r := newDossier(t, clerk, specialist, chairman)
	r.after(12*day).take(specialist, "finish", values{"NgayKetThucXuLy": in(day)})
	r.wantOfficers("resolved", map[string]string{"2026-11": "son"})
	r.after(13*day).take(clerk, "hand-over", nil)
	r.wantOfficers("resolved", map[string]string{"2026-11": "son"})
}

func TestAnOfficerCannotNameAColleagueForHerOwnLateWork(t *testing.T) {
	r := heldDossier(t)
	r.after(12*day).take(specialist, "finish", nil)
	testkit.Refused(t, "naming a colleague", r.after(13*day).edit(specialist, values{"GiaoCho": clerk.ID}), node.Invalid)
	testkit.Check(t, r.edit(chairman, values{"GiaoCho": clerk.ID}))
	r.wantOfficers("late", map[string]string{"2026-12": "hoa"})
}
