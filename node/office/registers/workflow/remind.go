package workflow

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/assignee"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Reason is why a record needs attention.
type Reason string

// The reasons for a reminder.
const (
	Overdue    Reason = "overdue"
	Nobody     Reason = "nobody"     // no person holds it
	Unaccepted Reason = "unaccepted" // its holder hasn't taken it up in time
	Approval   Reason = "approval"
	Soon       Reason = "soon"
	Undated    Reason = "undated" // without a deadline it would never be late
)

var byUrgency = []Reason{Overdue, Nobody, Unaccepted, Approval, Soon, Undated}

// Level is how far up the hierarchy a reminder has escalated.
type Level int

// The levels of escalation: the officer who holds the record, the head of the department, and the chairman.
const (
	Holder Level = iota
	Head
	Chairman
)

// Reminder is a notice to an officer that a record needs attention.
type Reminder struct {
	View    *engine.View
	Reason  Reason
	SinceMS int64 // the deadline, or the end of the term for accepting
	Level   Level
}

// maxOpen is how many open records of a register are looked at, the earliest due first.
const maxOpen = 1000

// Reminders returns the officer's current reminders, the most urgent first, or all officers' if everyone is set.
// partial reports that a register has more open records than were read.
func (o *Office) Reminders(ctx context.Context, everyone bool) (all []Reminder, partial bool, err error) {
	staff, errStaff := o.staff()
	terms, errTerms := o.terms()
	if err := errors.Join(errStaff, errTerms); err != nil {
		return nil, false, err
	}
	q, now := engine.Query{Open: true}, o.Desk.Now().UnixMilli()
	colleagues := o.colleagues(staff)
	if !everyone && !staff.leads && slices.ContainsFunc(colleagues, isLeader) {
		q.Tags = staff.concerned()
	}
	for _, c := range o.Desk.Pack().Collections {
		if c.Work == nil || c.KPI == nil {
			continue
		}
		q.Collection, q.SortField = c.ID, c.KPI.Due
		views, total, err := o.all(ctx, q, maxOpen)
		if err != nil {
			return nil, false, err
		}
		partial = partial || len(views) < total
		for _, v := range views {
			found, err := terms.reminders(c, v, now, HolderLeft(o.Desk.Pack(), c, v.Values))
			if err != nil {
				return nil, false, err
			}
			for _, r := range found {
				if r, told := staff.deliver(c, r, colleagues); told || everyone {
					all = append(all, r)
					break
				}
			}
		}
	}
	slices.SortStableFunc(all, func(a, b Reminder) int {
		return cmp.Or(cmp.Compare(o.rank(a), o.rank(b)), cmp.Compare(a.SinceMS, b.SinceMS))
	})
	return all, partial, nil
}

// rank orders reminders by their reasons, those of urgent records before all others.
func (o *Office) rank(r Reminder) int {
	rank := slices.Index(byUrgency, r.Reason)
	if o.collection(r.View).IsUrgent(r.View.Values) {
		rank -= len(byUrgency)
	}
	return rank
}

// reminders returns every reason for which an open record needs attention, the gravest first.
func (t terms) reminders(c *schema.Collection, v *engine.View, now int64, holderLeft bool) (all []Reminder, err error) {
	state := facts.Now(c, v.Values, now)
	received, due := state.Began(), state.Due
	if state.Phase == facts.Waiting {
		return nil, nil
	}
	received = cmp.Or(received, &v.CreatedMS) // Without a date of receipt, it has waited at least since it was entered.
	term, status := t.of(c, v.Values, *received), fields.Text(c.StatusField).Get(v.Values)
	after := func(ms int64, hours int) int64 {
		at, failed := t.after(ms, hours)
		err = cmp.Or(err, failed)
		return at
	}
	escalate := func(reason Reason, since int64) {
		r := Reminder{v, reason, since, Holder}
		if now >= after(since, term.chairman) {
			r.Level = Chairman
		} else if now >= after(since, term.head) {
			r.Level = Head
		}
		all = append(all, r)
	}
	if state.Overdue {
		escalate(Overdue, *due)
	}
	switch accept := after(*received, term.accept); {
	case holderLeft, isHeldByNobody(c, v.Values):
		escalate(Nobody, accept)
	case term.accept > 0 && status == c.Starts && now > accept:
		escalate(Unaccepted, accept)
	}
	if slices.Contains(c.Work.Approval, status) || len(c.Pending(v.Values)) > 0 {
		all = append(all, Reminder{v, Approval, *cmp.Or(due, received), Holder})
	} else if due != nil && !state.Overdue && (after(now, term.soon) >= *due || c.IsUrgent(v.Values)) {
		all = append(all, Reminder{v, Soon, *due, Holder})
	} else if due == nil && c.Clock == nil {
		all = append(all, Reminder{v, Undated, *received, Holder})
	}
	return all, err
}

func isHeldByNobody(c *schema.Collection, values map[string]any) bool {
	atCounter := c.Clock != nil && values[c.Work.Department] == nil // A dossier needs no holder there.
	return c.AssignedField != "" && facts.Holder(c, values) == "" && !atCounter
}

func isLeader(s staff) bool { return s.leads }

// colleagues returns the office as each officer who may read records sees it.
func (o *Office) colleagues(s staff) (all []staff) {
	pack := o.Desk.Pack()
	for _, officer := range o.Officers {
		if slices.Contains(pack.Rights(officer.Roles), schema.Read) {
			s.me, s.leads = ViewerOf(officer, o.Officers), pack.Oversees(officer.Roles)
			all = append(all, s)
		}
	}
	return all
}

// deliver returns a reminder with the level that it has really reached, and reports whether the officer gets it. It
// passes over a head of department whom the office doesn't have. If it would reach nobody who may see the record, it
// goes to the leaders, and without such a leader to everybody who sees the record.
func (s staff) deliver(c *schema.Collection, r Reminder, colleagues []staff) (Reminder, bool) {
	somebody := func(is func(staff) bool) bool {
		return slices.ContainsFunc(colleagues, func(other staff) bool { return is(other) && other.me.Sees(c, r.View.Values) })
	}
	department := fields.Text(c.Work.Department).Get(r.View.Values)
	hasLeader := somebody(isLeader)
	if r.Level == Chairman && !hasLeader {
		r.Level = Head
	}
	if r.Level == Head && (department == "" || !somebody(func(other staff) bool { return other.heads(department) })) {
		r.Level = Holder
	}
	if told := s.told(c, r); told || somebody(func(other staff) bool { return other.told(c, r) }) {
		return r, told
	}
	return r, s.leads || !hasLeader
}

// told reports whether a reminder has reached the officer. What waits for approval is with its approver. What no
// present officer holds is with its department, or with whoever entered it if there is none that may see it. If there
// is no such officer either, as in an imported list, the leaders hear at once that it is late or unassigned.
func (s staff) told(c *schema.Collection, r Reminder) bool {
	values := r.View.Values
	holder, department := facts.Holder(c, values), fields.Text(c.Work.Department).Get(values)
	by := fields.Text(c.Work.By).Get(values)
	turn, awaited := assignee.Awaited(c, values)
	switch {
	case r.Level >= Chairman && s.leads, r.Level >= Head && s.heads(department):
		return true
	case values[schema.EncryptedComplaint] == true && !s.present[fold.Text(holder)] && (s.leads || s.isMe(by)):
		return true // Leaders see it only at a marked machine, so it doesn't wait to be escalated.
	case (r.Reason == Approval || awaited) && len(c.Pending(values)) > 0:
		return s.leads
	case awaited:
		return s.isMe(turn.Approver) || !s.present[fold.Text(turn.Approver)] && s.approves(c, values)
	case s.present[fold.Text(holder)]:
		return s.isMe(holder)
	case s.department(department).code != "" && !c.IsSecret(values):
		return s.worksIn(department)
	case !s.present[fold.Text(by)] && (r.Reason == Overdue || r.Reason == Nobody):
		return s.leads || s.isMe(by)
	}
	return s.isMe(by)
}
