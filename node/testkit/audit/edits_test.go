//go:build integration

package audit

import (
	"slices"
	"time"
)

// This file has the holders and first deadlines that change in a form or by making a task, and not by a button.

// planEdits plans such changes to work that was overdue in March.
func (o *office) planEdits() {
	day := func(n int) time.Time { return march.first.AddDate(0, 0, n-1).Add(11 * time.Hour) }
	type steps map[int]func(*record)
	play := func(register, holder string, due time.Time, planned steps) {
		o.plan(day(1), func() {
			r := o.receive(register, holder, due)
			r.clerks, r.wanders = false, true
			for n, step := range planned {
				o.plan(day(n), func() { step(r) })
			}
		})
	}
	setTo := func(holder string) func(*record) { return func(r *record) { o.setHolder(r, holder) } }
	for _, register := range workRegisters {
		play(register, o.clerk, day(10), steps{40: setTo(o.colleague)})
		play(register, "", day(10), steps{40: setTo(o.clerk)})
		play(register, o.clerk, day(10), steps{40: setTo(""), 70: setTo(o.colleague)})
	}
	play("dossiers", o.colleague, day(10), steps{40: setTo(o.clerk), 70: o.takeBack})
	play("documents", "", day(10), steps{40: o.makeTask})

	finish := func(r *record) { o.move(r, "finish") }
	tries := func(r *record) { o.tryToPutOff(r, day(60)) }
	play("dossiers", o.clerk, day(10), steps{27: tries, 28: finish, 40: tries})
	play("dossiers", o.clerk, day(10), steps{27: func(r *record) { o.putOff(r, day(45)) }, 40: finish})
	play("dossiers", o.clerk, day(10), steps{40: func(r *record) { o.putOff(r, day(45)) }})
	play("dossiers", o.clerk, day(1), steps{2: o.moveReceipt, 3: finish})
	play("dossiers", o.clerk, day(1), steps{
		2: func(r *record) { o.changeProcedure(r, o.clerk, nil) }, 3: finish, 20: o.acceptTerm,
	})
}

// correctFirst is a correction: the work has always had this first deadline.
func (r *record) correctFirst(first time.Time) {
	for i, s := range r.states {
		r.states[i].firstDue, r.states[i].due = first, slices.MaxFunc([]time.Time{first, s.due}, time.Time.Compare)
	}
	r.corrections++
}

func (o *office) setHolder(r *record, holder string) {
	var value any
	if holder != "" {
		value = holder
	}
	o.send(r, o.leader, "PATCH", "", object{"values": object{r.c.AssignedField: value}})
	s := r.latest()
	s.since, s.holder = o.now(), holder
	r.states = append(r.states, s)
	o.note(r, "set to "+holder+" in the form")
}

// makeTask makes a colleague's task of a document that nobody has, which gives her the document too.
func (o *office) makeTask(document *record) {
	o.open(document)
	task, due := o.newRecord("tasks"), o.someDeadline(o.now())
	task.machine = document.machine
	o.create(task, object{"TuVanBan": document.id, "NguoiLam": o.colleague, "Han": due})
	task.receive(o.now(), task.c.Starts, endOf(due))
	task.states[0].holder = o.colleague
	o.note(task, "made of a document")
	document.hand(o.now(), o.colleague)
	o.note(document, "made a task")
}

// tryToPutOff checks that a later first deadline is refused to the clerk, and to the leader without a reason.
func (o *office) tryToPutOff(r *record, until time.Time) {
	for officer, reason := range map[string]string{o.clerk: "Ghi nhầm", o.leader: ""} {
		body := object{"version": o.open(r).text("version"), "values": object{"HenTraLanDau": until}, "reason": reason}
		if _, err := r.machine.try(officer, "PATCH", r.path(), body); err == nil {
			o.t.Errorf("%v: %s has put off its first deadline, with the reason %q", r, officer, reason)
		}
	}
}

func (o *office) putOff(r *record, until time.Time) {
	o.send(r, o.leader, "PATCH", "", object{"values": object{"HenTraLanDau": until}, "reason": "Ghi nhầm ngày hẹn"})
	r.correctFirst(until)
	o.note(r, "first deadline corrected")
}

// moveReceipt has the clerk give an overdue dossier a longer procedure, and say that it arrived only now.
func (o *office) moveReceipt(r *record) {
	values := object{"MaTTHC": longProcedure, "NgayDenCoQuanGiaiQuyet": o.now()}
	o.send(r, o.clerk, "PATCH", "", object{"values": values})
	r.questions = questions{unanswered: true, isOther: true} // The new procedure has questions of its own.
	o.note(r, "another procedure and day of arrival")
}

// acceptTerm has the leader take the first deadline that the dossier's page offers her.
func (o *office) acceptTerm(r *record) {
	offered := o.open(r).number("first_due_by_term_ms")
	if offered == 0 {
		o.t.Fatalf("%v: the leader is offered no deadline", r)
	}
	o.putOff(r, time.UnixMilli(int64(offered)).In(vietnam))
}
