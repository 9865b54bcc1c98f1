package workflow_test

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/testkit"
)

var (
	assignTask  = step("assign", values{"NguoiLam": specialist.ID})
	startInForm = form(values{"TrangThai": "accepted"})
	endInForm   = form(values{"TrangThai": "done"})
)

func assignedTask(t *testing.T) *record {
	r := workIn("tasks", "new")(t)
	assignTask(r, chairman)
	return r
}

// work is how far a record is, who holds it, and whether a person has to choose between its steps.
type work struct {
	status, holder string
	disputed       bool
}

func (r *record) workIs(want work) {
	r.t.Helper()
	v := r.view()
	got := work{disputed: conflicts.Of(v.Disputes, conflicts.Steps) != nil}
	got.status, _ = v.Values[r.c.StatusField].(string)
	got.holder, _ = v.Values[r.c.AssignedField].(string)
	if got != want {
		r.t.Fatalf("the work is %+v, want %+v", got, want)
	}
	r.asks(want.disputed)
}

func TestTakingBackAnAssignmentAgainstWorkInTheFormIsAsked(t *testing.T) {
	withSlowClock := func(r *record, me auth.Officer) {
		r.node.Clock.Shift(-400 * day)
		startInForm(r, me)
	}
	for name, c := range map[string]struct {
		start         func(*testing.T) *record
		edit          action
		before, after string // the statuses
	}{
		"a started task":        {assignedTask, startInForm, "new", "accepted"},
		"a slow clock":          {assignedTask, withSlowClock, "new", "accepted"},
		"a step after starting": {assignedTask, both(startInForm, step("start", nil)), "new", "doing"},
		"an ended task":         {assignedTask, endInForm, "new", "done"},
		"an ended dossier":      {dossierAfter(reassign), form(values{"TrangThaiHoSo": "9"}), "2", "9"},
	} {
		// The first action is taken on the machine that made the assignment.
		edit, undo := by(deputy, c.edit), by(chairman, (*record).undo)
		for i, pair := range [][2]action{{undo, edit}, {edit, undo}} {
			for _, choice := range []struct {
				author auth.Officer
				want   work
			}{{chairman, work{status: c.before}}, {deputy, work{status: c.after, holder: specialist.ID}}} {
				t.Run(fmt.Sprint(name, "/", i, "/", choice.author.ID), func(t *testing.T) {
					r := c.start(t)
					other, _, _ := apart(r, pair[0], pair[1])
					r.workIs(work{c.after, specialist.ID, true})
					r.checkIndex()
					testkit.Check(t, r.choose(chairman, choice.author))
					r.meet(other)
					other.workIs(choice.want)
				})
			}
		}
	}
}

func TestChoosingTheTakeBackAlsoDropsAHolderThatALaterStepWrote(t *testing.T) {
	for name, later := range map[string]action{
		"approved":      step("approve", nil),
		"handed onward": step("assign", values{"NguoiLam": clerk.ID}),
	} {
		goOn := by(deputy, both(startInForm, later))
		inBothOrders(t, name, assignedTask, by(chairman, (*record).undo), goOn, func(r *record) {
			testkit.Check(r.t, r.choose(chairman, chairman))
			r.workIs(work{status: "new"})
		})
	}
}

func TestATakenBackAssignmentIsAlsoAskedAboutWhenItsStepsAreEncrypted(t *testing.T) {
	inBothOrders(t, "start", assignedTask, by(chairman, (*record).undo), by(deputy, startInForm), func(r *record) {
		r.sweep()
		r.workIs(work{"accepted", specialist.ID, true})
		testkit.Check(r.t, r.choose(chairman, chairman))
		r.workIs(work{status: "new"})
	})
}

func TestStartingInTheFormAgreesWithOtherChangesOfHolder(t *testing.T) {
	giveToClerk := step("assign", values{"NguoiLam": clerk.ID})
	reassigned := func(t *testing.T) *record {
		r := assignedTask(t)
		giveToClerk(r, chairman)
		return r
	}
	for name, c := range map[string]struct {
		start  func(*testing.T) *record
		other  action
		holder string
	}{
		"another holder by a step":     {assignedTask, giveToClerk, clerk.ID},
		"another holder in the form":   {assignedTask, form(values{"NguoiLam": clerk.ID}), clerk.ID},
		"taken back and given again":   {assignedTask, both((*record).undo, giveToClerk), clerk.ID},
		"taken back to the one before": {reassigned, (*record).undo, specialist.ID},
		"started on both":              {assignedTask, startInForm, specialist.ID},
		"accepted by its holder":       {assignedTask, by(specialist, accept), specialist.ID},
		"an assignment that was never seen": {
			workIn("tasks", "new"), both(assignTask, (*record).undo), deputy.ID,
		},
	} {
		inBothOrders(t, name, c.start, by(deputy, startInForm), c.other, func(r *record) {
			r.workIs(work{status: "accepted", holder: c.holder})
		})
	}
}

func TestADossierStartedInItsFormNeedsNoHolder(t *testing.T) {
	start := form(values{"TrangThaiHoSo": "4"})
	alone := dossierAfter(both(reassign, both((*record).undo, start)))(t)
	alone.workIs(work{status: "4"})
	inBothOrders(t, "apart", dossierAfter(reassign), start, (*record).undo, func(r *record) {
		r.workIs(work{status: "4"})
	})
}

// Release 1.1.0 doesn't ask, so its officers go on. No choice may then undo a hand-over.
func TestALaterStepEndsTheDisputeAboutATakenBackAssignment(t *testing.T) {
	r := dossierAfter(reassign)(t)
	apart(r, (*record).undo, form(values{"TrangThaiHoSo": "9"}))
	handed := values{"TrangThaiHoSo": "10", "NgayTra": r.world.Now().UnixMilli()}
	handOver := steps.Step{AtMS: r.world.Now().UnixMilli(), Move: "hand-over", Officer: clerk.Name}
	testkit.Check(t, undo.Append(r.c, r.view(), handed, handOver))
	r.node.Edit(r.c.ID, r.id, handed)
	r.workIs(work{status: "10", holder: specialist.ID})
}

func TestAStartedTaskKeepsItsHolderWhenALaterStepEndsTheDispute(t *testing.T) {
	inBothOrders(t, "start", assignedTask, by(chairman, (*record).undo), by(deputy, startInForm), func(r *record) {
		started := values{"TrangThai": "doing"}
		start := steps.Step{AtMS: r.world.Now().UnixMilli(), Move: "start", Officer: specialist.Name}
		testkit.Check(r.t, undo.Append(r.c, r.view(), started, start))
		r.node.Edit(r.c.ID, r.id, started)
		r.workIs(work{status: "doing", holder: specialist.ID})
	})
}
