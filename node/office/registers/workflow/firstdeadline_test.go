package workflow_test

import (
	"errors"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/constraints/corrections"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/testkit"
)

const mistake, noReason = "Ghi nhầm", "the reason"

// byParentage is when a registration of parentage is due that was received at the start.
var byParentage = time.Date(2026, 11, 27, 10, 0, 0, 0, time.UTC).UnixMilli()

// saveAs saves a form, with the dates that a change of status brings.
func (r *record) saveAs(o *workflow.Office, said values) error {
	v := r.view()
	change := engine.Change{Collection: r.c.ID, Record: &r.id, Seen: v.Version}
	change.Values = testkit.Must(o.Desk.Follow(r.c, v.Values, said))
	changes, err := o.Complete(r.t.Context(), r.c, change)
	if err != nil {
		return err
	}
	return r.store(o.Me, changes...)
}

func (r *record) correct(me auth.Officer, reason string, said values) error {
	o := r.office(me)
	o.Reason = reason
	return r.saveAs(o, said)
}

// refusal returns the field that an error is about, noReason, or "" without an error.
func refusal(t *testing.T, err error) string {
	t.Helper()
	if errors.Is(err, corrections.ErrNoReason) {
		return noReason
	}
	if problem, ok := errors.AsType[*node.Error](err); ok && len(problem.Fields) == 1 {
		return problem.Fields[0].Field
	}
	testkit.Check(t, err)
	return ""
}

func (r *record) wantDeadlines(first, due int64) {
	r.t.Helper()
	state := facts.Stored(r.c, r.view().Values)
	if *state.FirstDue != first || *state.Due != due || (state.Extended != nil) != (due > first) {
		r.t.Errorf("first due %v, due %v, extended: %t; want %v and %v", time.UnixMilli(*state.FirstDue),
			time.UnixMilli(*state.Due), state.Extended != nil, time.UnixMilli(first), time.UnixMilli(due))
	}
}

// wantSteps compares the record's steps, without their numbers and times.
func (r *record) wantSteps(want ...steps.Step) {
	r.t.Helper()
	got := facts.Steps(r.c, r.view().Values)
	same := len(got) == len(want)
	for i := range got {
		got[i].N, got[i].AtMS = 0, 0
		same = same && got[i] == want[i]
	}
	if !same {
		r.t.Errorf("the steps are %+v, want %+v", got, want)
	}
}

func deadlineStep(by auth.Officer, reason string, was, first int64) steps.Step {
	return steps.Step{
		Move: steps.CorrectDeadline, Officer: by.Name, Note: reason, Edit: true, WasFirstMS: was, FirstMS: first,
	}
}

func TestOnlyALeaderWithAReasonPutsOffAFirstDeadline(t *testing.T) {
	later := in(30 * day)
	extended := step("extend", values{"NgayHenTra": later, "LyDo": "Mưa lũ"})
	for name, c := range map[string]struct {
		before action
		said   values
		field  string
	}{
		"a first due date":        {nil, values{"HenTraLanDau": later}, "HenTraLanDau"},
		"while finishing":         {nil, values{"HenTraLanDau": later, "TrangThaiHoSo": "9"}, "HenTraLanDau"},
		"after an extension":      {extended, values{"HenTraLanDau": later}, "HenTraLanDau"},
		"an emptied one":          {extended, values{"HenTraLanDau": nil}, "HenTraLanDau"},
		"a finished dossier":      {finish, values{"NgayHenTra": later}, "NgayHenTra"},
		"with the receipt":        {nil, values{"NgayHenTra": later, "NgayTiepNhan": in(19 * day)}, "NgayHenTra"},
		"with the day of arrival": {nil, values{"NgayHenTra": later, "NgayDenCoQuanGiaiQuyet": in(19 * day)}, "NgayHenTra"},
		"after moving the receipt to today": {
			form(values{"NgayTiepNhan": in(20 * day)}), values{"NgayHenTra": later}, "NgayHenTra",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := overdueDossier(t)
			if c.before != nil {
				c.before(r, chairman)
			}
			if got := refusal(t, r.correct(clerk, mistake, c.said)); got != c.field {
				t.Errorf("a clerk is refused at %q, want %q", got, c.field)
			}
			if got := refusal(t, r.correct(chairman, " ", c.said)); got != noReason {
				t.Errorf("a leader is refused at %q, want the question for a reason", got)
			}
			testkit.Check(t, r.correct(chairman, mistake, c.said))
			r.wantDeadlines(later, later)
			if last := r.last().Step; last.Note != mistake || last.WasFirstMS != in(day) || last.FirstMS != later {
				t.Errorf("the step is %+v", last)
			}
			testkit.Refused(t, "the clerk takes it back", r.takeBack(clerk, r.last().ID, mistake), node.Forbidden)
			r.undo(chairman)
			if first := facts.Stored(r.c, r.view().Values).FirstDue; *first != in(day) {
				t.Errorf("taking it back leaves the first deadline at %v", time.UnixMilli(*first))
			}
		})
	}
}

func TestACorrectedProcedureClearsOnlyItsOwnLatenessAndOnlyForALeader(t *testing.T) {
	missed, later, recently := in(day), in(30*day), in(19*day)
	for name, c := range map[string]struct {
		by         auth.Officer
		reason     string
		said       values
		refused    string
		first, due int64
	}{
		"a clerk":                       {clerk, mistake, values{}, "", missed, missed},
		"a clerk who moves the receipt": {clerk, mistake, values{"NgayTiepNhan": recently}, "", missed, missed},
		"a clerk who moves the arrival": {clerk, "", values{"NgayDenCoQuanGiaiQuyet": recently}, "", missed, missed},
		"a clerk's date":                {clerk, mistake, values{"NgayHenTra": later}, "NgayHenTra", missed, missed},
		"a clerk's date, as she ends it": {
			clerk, "", values{"NgayHenTra": later, "TrangThaiHoSo": "9"}, "NgayHenTra", missed, missed,
		},
		"a leader without a reason":  {chairman, "", values{}, "", missed, missed},
		"a leader with a reason":     {chairman, mistake, values{}, "", byParentage, byParentage},
		"the dossier's own reason":   {chairman, "", values{"LyDo": mistake}, "", byParentage, byParentage},
		"a leader's date":            {chairman, "", values{"NgayHenTra": later}, noReason, missed, missed},
		"a leader's date and reason": {chairman, mistake, values{"NgayHenTra": later}, "", byParentage, later},
	} {
		t.Run(name, func(t *testing.T) {
			r := overdueDossier(t)
			c.said["MaTTHC"] = parentage
			got := refusal(t, r.correct(c.by, c.reason, c.said))
			if procedure := r.view().Values["MaTTHC"]; got != c.refused || (procedure == parentage) != (got == "") {
				t.Errorf("refused at %q, want %q; the procedure is %v", got, c.refused, procedure)
			}
			r.wantDeadlines(c.first, c.due)
			if c.first == missed {
				r.wantSteps()
			} else {
				r.wantSteps(deadlineStep(chairman, mistake, missed, c.first))
			}
		})
	}
}

func TestALeaderIsOfferedTheTermOfAProcedureThatAClerkHasCorrected(t *testing.T) {
	r := overdueDossier(t)
	offer := func(to auth.Officer) *int64 { return testkit.Must(r.office(to).FirstDueByTerm(r.view())) }
	if offer(chairman) != nil {
		t.Error("the leader is offered a date although the procedure gives no more time")
	}
	testkit.Check(t, r.edit(clerk, values{"MaTTHC": parentage}))
	r.take(chairman, "extend", values{"NgayHenTra": in(30 * day), "LyDo": "Mưa lũ"})
	if offer(clerk) != nil || offer(chairman) == nil || *offer(chairman) != byParentage {
		t.Fatalf("the clerk is offered %v, and the leader %v", offer(clerk), offer(chairman))
	}
	testkit.Check(t, r.correct(chairman, mistake, values{"HenTraLanDau": byParentage}))
	r.wantDeadlines(byParentage, in(30*day))
	if offer(chairman) != nil {
		t.Error("it is offered again")
	}
}

func TestADossierWithACorrectedDeadlineCanStillBeExtended(t *testing.T) {
	r := overdueDossier(t)
	testkit.Check(t, r.correct(chairman, mistake, values{"HenTraLanDau": in(25 * day)}))
	r.take(chairman, "extend", values{"NgayHenTra": in(30 * day), "LyDo": "Mưa lũ"})
	r.wantDeadlines(in(25*day), in(30*day))
}

func TestAnyOtherChangeOfAFirstDeadlineSucceedsWithItsStep(t *testing.T) {
	promised := in(3 * day)
	for name, c := range map[string]struct {
		after time.Duration
		said  values
		first int64
	}{
		"on the day of receipt":           {time.Minute, values{"NgayHenTra": in(9 * day)}, in(9 * day)},
		"an earlier date":                 {2 * day, values{"NgayHenTra": in(day)}, in(day)},
		"another procedure, in good time": {2 * day, values{"MaTTHC": parentage}, byParentage},
		"and with its computed date":      {2 * day, values{"MaTTHC": parentage, "NgayHenTra": byParentage}, byParentage},
	} {
		t.Run(name, func(t *testing.T) {
			r := newDossier(t, clerk, chairman).after(c.after)
			testkit.Check(t, r.edit(clerk, c.said))
			r.wantDeadlines(c.first, c.first)
			r.wantSteps(deadlineStep(clerk, "", promised, c.first))
			r.undo(clerk)
			r.has(values{"NgayHenTra": promised, "MaTTHC": birth})
		})
	}
}

func TestAnotherProcedureIsNoPretextForMoreThanItsTerm(t *testing.T) {
	r := newDossier(t, clerk, chairman).after(2 * day)
	if got := refusal(t, r.edit(clerk, values{"MaTTHC": parentage, "NgayHenTra": in(30 * day)})); got != "NgayHenTra" {
		t.Errorf("refused at %q, want the due date", got)
	}
	testkit.Check(t, r.edit(clerk, values{"MaTTHC": parentage, "NgayTiepNhan": in(2 * day)}))
	r.wantDeadlines(in(3*day), in(3*day))
}

func TestAnOfficeWithoutALeaderNeedsOnlyTheReason(t *testing.T) {
	r := overdueDossier(t)
	r.staff = []auth.Officer{clerk}
	if got := refusal(t, r.correct(clerk, "", values{"HenTraLanDau": in(30 * day)})); got != noReason {
		t.Errorf("refused at %q, want the question for a reason", got)
	}
	testkit.Check(t, r.correct(clerk, mistake, values{"HenTraLanDau": in(30 * day)}))
}

func TestAWaitForPapersBuysNoMoreThanItsTime(t *testing.T) {
	asks := func(since int64) values {
		return values{"GiayToConThieu": []string{"Tờ khai"}, "LyDo": "Thiếu", "NgayYeuCauBoSung": since}
	}
	r := overdueDossier(t)
	if got := refusal(t, r.try(clerk, "papers-missing", asks(in(time.Hour)))); got != "NgayYeuCauBoSung" {
		t.Errorf("a wait that is dated back is refused at %q", got)
	}
	r.take(clerk, "papers-missing", asks(in(19*day)))
	if got := refusal(t, r.edit(clerk, values{"NgayYeuCauBoSung": in(time.Hour)})); got != "NgayYeuCauBoSung" {
		t.Errorf("in the form it is refused at %q", got)
	}

	computed, typed := newDossier(t, clerk, chairman), newDossier(t, clerk, chairman)
	for r, said := range map[*record]values{computed: nil, typed: {"NgayHenTra": in(60 * day)}} {
		r.after(2*day).take(clerk, "papers-missing", asks(in(2*day)))
		r.after(9*day).take(clerk, "papers-came", said)
	}
	typed.wantDeadlines(computed.view().Values["NgayHenTra"].(int64), in(60*day))
}

func TestMovingThePetitionsReceiptClearsItsLatenessOnlyForALeader(t *testing.T) {
	for _, by := range []auth.Officer{clerk, chairman} {
		r := newRecord(t, "petitions", values{"NoiDung": "Rác", "TrangThai": "received"}, clerk, chairman)
		testkit.Check(t, r.edit(clerk, values{r.c.KPI.Received: in(0)}))
		first := r.view().Values[r.c.KPI.Due].(int64)
		testkit.Check(t, r.after(60*day).correct(by, mistake, values{r.c.KPI.Received: in(59 * day)}))
		due := r.view().Values[r.c.KPI.Due].(int64)
		if due < in(59*day) {
			t.Errorf("%s: the deadline hasn't followed the receipt", by.Name)
		}
		if by.ID == chairman.ID {
			first = due
		}
		r.wantDeadlines(first, due)
	}
}

func TestAProgramsDeadlineGetsAStepAndAListsGetsNone(t *testing.T) {
	for _, listed := range []bool{false, true} {
		a := overdueDossier(t)
		b := a.elsewhere()
		for _, r := range []*record{a, b} {
			o := r.office(clerk)
			o.Relays, o.Listed = true, listed
			r.world.Advance(time.Minute)
			testkit.Check(t, r.saveAs(o, values{"NgayHenTra": in(30 * day), "NgayTiepNhan": in(time.Hour)}))
		}
		a.meet(b)
		a.asks(false)
		a.wantDeadlines(in(30*day), in(30*day))
		if listed {
			a.wantSteps()
		} else if step := a.last().Step; step.Move != steps.CorrectDeadline {
			t.Errorf("the program's step is %+v", step)
		}
	}
}

func TestAFirstDeadlineThatIsCorrectedApart(t *testing.T) {
	correctTo := func(ms int64) action {
		return func(r *record, me auth.Officer) {
			testkit.Check(r.t, r.correct(me, mistake, values{"HenTraLanDau": ms}))
		}
	}
	typedIn120 := func(r *record, _ auth.Officer) { r.node.Edit(r.c.ID, r.id, values{"NgayHenTra": in(28 * day)}) }
	for name, c := range map[string]struct {
		other action
		asks  bool
	}{
		"and finished":               {finish, false},
		"and given to another":       {form(values{"GiaoCho": "son"}), false},
		"to the same date":           {correctTo(in(25 * day)), false},
		"to another date":            {correctTo(in(26 * day)), true},
		"and extended":               {step("extend", values{"NgayHenTra": in(30 * day), "LyDo": "Mưa lũ"}), true},
		"and changed without a step": {typedIn120, true},
	} {
		t.Run(name, func(t *testing.T) {
			a := overdueDossier(t)
			a.staff = append(a.staff, deputy, specialist)
			apart(a, correctTo(in(25*day)), c.other)
			if a.asks(c.asks); len(a.view().Disputes) > 0 {
				testkit.Check(t, a.choose(chairman, chairman))
			} else if c.asks {
				testkit.Check(t, a.edit(clerk, values{"NgayHenTra": in(25 * day)}))
			}
			a.asks(false)
			a.wantDeadlines(in(25*day), in(25*day))
		})
	}
}

func TestAWrongClockLetsNoClerkPutOffAFirstDeadline(t *testing.T) {
	for _, shift := range []time.Duration{-400 * day, -18 * day, 400 * day} {
		r := overdueDossier(t)
		r.node.Clock.Shift(shift)
		if got := refusal(t, r.edit(clerk, values{"HenTraLanDau": in(500 * day)})); got != "HenTraLanDau" {
			t.Errorf("with a clock that is %v off, refused at %q", shift, got)
		}
	}
}

func TestAFirstDeadlineThatWasTypedWithRelease120Stands(t *testing.T) {
	r := overdueDossier(t)
	r.node.Edit(r.c.ID, r.id, values{"HenTraLanDau": in(30 * day), "GiaHanLuc": in(20 * day)})
	testkit.Check(t, r.edit(clerk, values{"SoDienThoai": "0000 123 456"}))
	r.wantSteps()
	r.take(clerk, "finish", nil)
	if state := facts.Stored(r.c, r.view().Values); !state.OnTime() || *state.FirstDue != in(30*day) {
		t.Errorf("it stands as %+v, want on time by the typed date", state)
	}
}
