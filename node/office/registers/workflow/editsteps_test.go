package workflow_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAHolderWhoIsSetInTheFormCountsFromThenOn(t *testing.T) {
	r := heldDossier(t)
	testkit.Check(t, r.after(12*day).edit(chairman, values{"GiaoCho": clerk.ID}))
	testkit.Check(t, r.after(45*day).edit(chairman, values{"GiaoCho": nil}))
	testkit.Check(t, r.after(75*day).edit(chairman, values{"GiaoCho": specialist.ID}))
	r.wantOfficers("overdue", map[string]string{"2026-11": "son", "2026-12": "hoa", "2027-01": nobody, "2027-02": "son"})
}

func TestEveryRegisterOfWorkLogsAHolderWhoIsSetInTheForm(t *testing.T) {
	for register, said := range map[string]values{
		"dossiers":  {"MaTTHC": birth, "ChuHoSo": "Thử", "TrangThaiHoSo": "2"},
		"petitions": {"NoiDung": "Thử", "TrangThai": "received"},
		"tasks":     {"NoiDung": "Thử", "TrangThai": "new"},
		"letters":   {"NoiDung": "Thử", "NguoiGui": "Thử", "Loai": "request", "TrangThai": "new"},
		"documents": {"TrichYeu": "Thử", "TrangThai": "new"},
		"outgoing":  {"TrichYeu": "Thử", "Loai": "TB", "TrangThai": "draft"},
	} {
		t.Run(register, func(t *testing.T) {
			r := newRecord(t, register, said, clerk, specialist, chairman)
			holder, title := r.c.AssignedField, r.c.TitleField
			r.node.Edit(register, r.id, values{holder: specialist.Name}) // as an import writes it
			testkit.Check(t, r.edit(chairman, values{holder: specialist.ID}))
			testkit.Check(t, r.edit(chairman, values{holder: clerk.ID, title: "Đã sửa"}))
			r.wantSteps(steps.Step{Move: undo.Assign, Officer: "Páo", To: "Hoa", From: "son", Edit: true})
			r.undo(chairman)
			r.has(values{holder: specialist.ID, title: "Đã sửa"})
		})
	}
}

func TestStartingATaskInTheFormTakesItByAStep(t *testing.T) {
	r := newRecord(t, "tasks", values{"NoiDung": "Thử", "TrangThai": "new", "NgayGiao": in(0), "Han": in(day)}, clerk)
	testkit.Check(t, r.after(12*day).edit(clerk, values{"TrangThai": "accepted"}))
	r.wantSteps(steps.Step{Move: "accept", Officer: "Hoa", Taker: "hoa", Edit: true})
	r.wantOfficers("overdue", map[string]string{"2026-11": nobody, "2026-12": "hoa"})
}

func TestMakingATaskGivesItsDocumentAHolderByAStep(t *testing.T) {
	said := values{"TrichYeu": "Thử", "TrangThai": "new", "NgayDen": in(0), "Han": in(day)}
	r := newRecord(t, "documents", said, clerk, specialist, chairman).after(12 * day)
	tasks, _ := testkit.Pack(t).Collection("tasks")
	task := engine.Change{Collection: tasks.ID, Values: values{"TuVanBan": r.id.String(), "NguoiLam": specialist.ID}}
	testkit.Check(t, r.store(chairman, testkit.Must(r.office(chairman).Complete(t.Context(), tasks, task))...))
	r.wantSteps(steps.Step{Move: undo.Assign, Officer: "Páo", To: "Sơn", Edit: true})
	r.wantOfficers("overdue", map[string]string{"2026-11": nobody, "2026-12": "son"})
}

func TestWorkThatEndsWithAnotherHolderIsHers(t *testing.T) {
	r := heldDossier(t).after(12 * day)
	said := values{"GiaoCho": clerk.ID, "TrangThaiHoSo": "9", "NgayKetThucXuLy": in(11 * day)}
	testkit.Check(t, r.edit(chairman, said))
	r.wantOfficers("overdue", map[string]string{"2026-11": "son"})
	r.wantOfficers("late", map[string]string{"2026-12": "hoa"})
}

// relayHolder names a holder through an officer's program, which isn't refused what she would be.
func (r *record) relayHolder(by, to auth.Officer) {
	program := r.office(by)
	program.Relays = true
	change := engine.Change{Collection: r.c.ID, Record: &r.id, Seen: r.view().Version, Values: values{"GiaoCho": to.ID}}
	testkit.Check(r.t, r.store(by, testkit.Must(program.Complete(r.t.Context(), r.c, change))...))
}

// Score sheets have the same rule.
func TestAnotherHolderOfFinishedWorkCorrectsWhoDidItUnlessSheShedsHerOwnDelay(t *testing.T) {
	for want, by := range map[string]auth.Officer{"hoa": chairman, "son": specialist} {
		r := heldDossier(t)
		r.after(5*day).take(specialist, "finish", nil)
		r.after(12*day).relayHolder(by, clerk)
		r.wantOfficers("late", map[string]string{"2026-11": want})
		if step := r.last().Step; step.To != clerk.Name || step.From != specialist.ID {
			t.Errorf("the step is %+v", step)
		}
	}
}

func TestAHolderInTheFormAnswersOnlyAQuestionAboutTheHolder(t *testing.T) {
	for name, c := range map[string]struct {
		other action
		stays bool
	}{
		"another holder": {form(values{"GiaoCho": chairman.ID}), false},
		"finishing":      {finish, true},
	} {
		t.Run(name, func(t *testing.T) {
			a := newDossier(t, clerk, specialist, chairman, deputy)
			a.take(deputy, "process", nil)
			b, _, _ := apart(a, reassign, c.other)
			a.asks(true)
			testkit.Check(t, a.edit(chairman, values{"GiaoCho": clerk.ID}))
			a.meet(b)
			if b.asks(c.stays); !c.stays && b.last().Step.To != clerk.Name {
				t.Errorf("the answer's step is %+v", b.last().Step)
			}
		})
	}
}

func TestTheSameHolderInTheFormAndByTheButtonIsOneStep(t *testing.T) {
	a := newDossier(t, clerk, specialist, chairman, deputy).after(12 * day)
	apart(a, form(values{"GiaoCho": specialist.ID}), reassign)
	a.asks(false)
	if standing := undo.Standing(a.c, a.view()); len(standing) != 1 {
		t.Errorf("the steps are %+v, want one", standing)
	}
	a.wantOfficers("overdue", map[string]string{"2026-11": nobody, "2026-12": "son"})
}

func TestAHolderWhoIsSetUnderAWrongClockCountsBetweenTheStepsAroundIt(t *testing.T) {
	for _, shift := range []time.Duration{-400 * day, 400 * day} {
		a := heldDossier(t)
		b := a.after(12 * day).elsewhere()
		a.handTo(chairman)
		a.world.Sync(a.node, b.node)
		b.node.Clock.Shift(shift)
		testkit.Check(t, b.edit(chairman, values{"GiaoCho": clerk.ID}))
		a.world.Sync(a.node, b.node)
		a.after(20*day).take(clerk, "finish", nil)
		a.wantOfficers("overdue", map[string]string{"2026-11": "son"})
		a.wantOfficers("late", map[string]string{"2026-12": "hoa"})
	}
}

func TestWorkThatIsTakenInTheFormAndGivenToAnotherIsAskedAbout(t *testing.T) {
	a := newRecord(t, "tasks", values{"NoiDung": "Thử", "TrangThai": "new"}, specialist, chairman, deputy)
	apart(a, form(values{"TrangThai": "accepted"}), step("assign", values{"NguoiLam": specialist.ID}))
	a.asks(true)
	testkit.Check(t, a.edit(chairman, values{"NguoiLam": deputy.ID}))
	a.asks(false)
}

func TestAHolderWhoWasNamedBeforeTheStartDoesNotGiveWayToWorkTakenElsewhere(t *testing.T) {
	a := newRecord(t, "tasks", values{"NoiDung": "Thử", "TrangThai": "new"}, specialist, chairman, deputy)
	start := form(values{"TrangThai": "accepted"})
	apart(a, both(form(values{"NguoiLam": specialist.ID}), start), start)
	a.asks(true)
}

func TestAnOfficerKeepsTheDelayOfUnassignedWorkThatSheFinished(t *testing.T) {
	for want, by := range map[string]auth.Officer{"hoa": chairman, "son": specialist} {
		r := newDossier(t, clerk, specialist, chairman)
		r.after(5*day).take(specialist, "finish", nil)
		r.after(12*day).relayHolder(by, clerk)
		r.wantOfficers("late", map[string]string{"2026-11": want})
	}
}
