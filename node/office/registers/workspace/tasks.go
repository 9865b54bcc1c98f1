package workspace

import (
	"context"
	"strings"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Task is a record in the list of what has to be done.
type Task struct {
	Collection string                            `json:"collection" doc:"The id of its register."`
	ID         string                            `json:"id" doc:"The record's id."`
	Version    string                            `json:"version" doc:"The record's version, to send back with a step."`
	Who        string                            `json:"who" doc:"Its person, such as a dossier's applicant; empty: unknown."`
	Code       string                            `json:"code" doc:"The record's number, if it has one."`
	About      string                            `json:"about" doc:"What was asked for, or how it begins."`
	Status     jsontype.Optional[jsontype.Label] `json:"status" doc:"The status that it shows, which may be a derived one, or null."`
	Missing    jsontype.List[string]             `json:"missing" doc:"Papers that the citizen still has to bring."`
	Holder     string                            `json:"holder,omitempty" doc:"The name of who holds it."`
	HolderLeft string                            `json:"holder_left,omitempty" doc:"Instead of holder: the name of an officer who has left it open."`
	Department string                            `json:"department,omitempty" doc:"The department that holds it."`
	Secret     bool                              `json:"secret,omitempty" doc:"Only a few may see it."`
	Urgent     bool                              `json:"urgent,omitempty" doc:"An officer has marked it as urgent."`
	Phone      string                            `json:"phone" doc:"The telephone number of the person whom it is about, if it is known."`
	DueMS      *int64                            `json:"due_ms,omitempty" doc:"Its deadline, in Unix milliseconds."`
	Due        jsontype.Optional[Mark]           `json:"due" doc:"null: nothing is due."`
	Next       jsontype.Optional[PossibleMove]   `json:"next" doc:"The step that is most likely next; null: there is none, or the officer may take none. With an empty id, the fields that it asks for are saved as any."`
	Submission *Submission                       `json:"submission,omitempty" doc:"Its way to the authority; only in the heap official."`

	Subject  string `json:"subject,omitempty" doc:"Whom a dossier is about: a child, the dead, or the applicant."`
	Unnamed  bool   `json:"unnamed,omitempty" doc:"It is a dossier whose procedure asks whom it is about, and that name is missing."`
	Extended bool   `json:"extended,omitempty" doc:"It is open, and its deadline has been extended."`
	Short    string `json:"short,omitempty" doc:"The everyday name of a dossier's procedure."`
	Sender   string `json:"sender,omitempty" doc:"Who issued an incoming document, unless it is restricted."`
	Hamlet   string `json:"hamlet,omitempty" doc:"The name of its hamlet, unless it is restricted."`

	Approver *TaskApprover `json:"approver,omitempty" doc:"Who answers for it in the holder's place."`

	Back *PossibleMove `json:"back,omitempty" doc:"The step that sends the work back, if the next step approves it."`

	Outstanding jsontype.List[jsontype.Label] `json:"outstanding,omitempty" doc:"A leader's objection, unanswered questions, and an extension that the row's step doesn't decide. With these or missing papers, a list should open the record instead of taking a step."`
}

// Mark says how a task stands to its deadline.
type Mark struct {
	VI     string `json:"vi" doc:"In Vietnamese."`
	EN     string `json:"en" doc:"In English."`
	Late   bool   `json:"late" doc:"The deadline has been missed."`
	Urgent bool   `json:"urgent" doc:"It is due today."`
	Done   bool   `json:"done" doc:"The work is finished."`
}

// Submission is the status of a dossier's submission to the authority. Sendable means an officer may request it now.
type Submission struct {
	State    string                        `json:"state" enum:"unsent,prepared,held,handed,taken,confirmed,refused,unknown,undecided" doc:"held: it wasn't ready when its turn came; taken: accepted, without a number yet; unknown: the answer was lost, and the authority is being asked; undecided: that settles nothing, and a person decides."`
	On       bool                          `json:"on" doc:"The province takes submissions, as far as this machine has heard."`
	Sendable bool                          `json:"sendable" doc:"An officer can ask now for it to be submitted."`
	Code     string                        `json:"code" doc:"Ours, by which the authority is asked."`
	Number   string                        `json:"number,omitempty" doc:"The authority's."`
	Reason   string                        `json:"reason,omitempty" doc:"In the authority's words."`
	Adapter  string                        `json:"adapter,omitempty" doc:"The id of the adapter through which it went."`
	AtMS     int64                         `json:"at_ms,omitempty" doc:"Of the last handover."`
	Lacks    jsontype.List[jsontype.Label] `json:"lacks" doc:"Why it can't go as it is."`
}

// TaskOf returns a record as a task, with its next step if the officer may take one.
func (w *Workspace) TaskOf(ctx context.Context, v *engine.View) (Task, error) {
	c, _ := w.Pack().Collection(v.Collection)
	t := w.NamedTask(ctx, c, v)
	if !w.MayStepOn(ctx, v) {
		return t, nil
	}
	steps, next, err := w.Registers(ctx).Steps(v)
	if next == nil {
		return t, err
	}
	t.Next.Value = new(w.moveTo(c, v, *next))
	if next.Decides != "" {
		t.NoteOutstanding(c, v, next.Move)
	}
	for _, step := range steps {
		if sendsBackInsteadOf(step.Move, next.Move) {
			t.Back = new(w.moveTo(c, v, step))
		}
	}
	return t, err
}

// sendsBackInsteadOf reports whether a move returns to its author the work that another one would approve.
func sendsBackInsteadOf(m, approval *schema.Move) bool {
	sameDecision := m.Approves && approval.Approves || m.Decides != "" && m.Decides == approval.Decides
	return sameDecision && m.ID != approval.ID && (m.ID == "send-back" || m.ID == "return")
}

// NamedTask is like TaskWords, but a server also looks up the names of the commune's officers.
func (w *Workspace) NamedTask(ctx context.Context, c *schema.Collection, v *engine.View) Task {
	t := w.TaskWords(c, v)
	if w.Communes != nil {
		t.Holder = w.communeOfficer(ctx, v.Scope, t.Holder)
		if t.Approver != nil {
			t.Approver.Name = w.communeOfficer(ctx, v.Scope, t.Approver.Name)
		}
	}
	return t
}

// MayStepOn reports whether the caller may take steps, and this machine can read the record well enough to save one.
func (w *Workspace) MayStepOn(ctx context.Context, v *engine.View) bool {
	return !v.Damaged && !v.Locked && w.MayStep(ctx)
}

// TaskWords returns a record as a task, without its next step.
func (w *Workspace) TaskWords(c *schema.Collection, v *engine.View) Task {
	said := func(field string) string { return fields.Text(field).Get(v.Values) }
	t := Task{
		Collection: c.ID, ID: v.ID.String(), Version: v.Version, Code: c.ShownCode(v.Values),
		About: Beginning(w.About(v)),
	}
	t.Holder = w.NameIn(c, c.AssignedField, map[string]any{c.AssignedField: facts.Holder(c, v.Values)})
	t.Department, t.Secret = w.NameIn(c, c.Working().Department, v.Values), c.IsSecret(v.Values)
	if workflow.HolderLeft(w.Pack(), c, v.Values) {
		t.Holder, t.HolderLeft = "", t.Holder
	}
	t.Approver = w.approverOf(c, v.Values)
	state := facts.Stored(c, v.Values)
	t.DueMS, t.Extended = state.RunningDue(), state.Extended != nil && state.Ended == nil
	t.Urgent = c.IsUrgent(v.Values)
	if c.Person != nil {
		t.Who, t.Phone = said(c.Person.Name), said(c.Person.Phone)
	}
	if c.Answers != nil {
		t.Subject, t.Unnamed = facts.Subject(w.Pack(), c, v.Values)
		t.Short = w.shortName(said(c.Clock.Procedure), w.About(v))
	}
	if c.ID == incoming.Name() && !t.Secret {
		t.Sender = Beginning(incoming.Issuer.Get(v.Values))
	}
	// A server knows only the codes of a commune's hamlets.
	if !t.Secret && w.Communes == nil {
		t.Hamlet = w.NameIn(c, c.Working().Hamlet, v.Values)
	}
	if status, ok := facts.StatusOf(w.Pack(), c, v.Values); ok {
		t.Status.Value = new(jsontype.Label(status.Label))
	}
	t.NoteOutstanding(c, v, nil)
	if m := w.Desk().Mark(c, v.Values); m != nil {
		t.Due.Value = &Mark{m.Says.VI, m.Says.EN, m.Late, m.Urgent, m.Done}
	}
	return t
}

// NoteOutstanding sets what the row says against going on. step is the one that it offers, or nil.
func (t *Task) NoteOutstanding(c *schema.Collection, v *engine.View, step *schema.Move) {
	t.Missing, t.Outstanding = nil, nil
	for _, warning := range facts.Outstanding(c, v.Values, step) {
		t.Missing = append(t.Missing, warning.Papers...)
		if note := warning.Note; note.VI != "" {
			t.Outstanding = append(t.Outstanding, jsontype.Label{VI: Beginning(note.VI), EN: Beginning(note.EN)})
		}
	}
}

// Beginning shortens a text to one line that fits into a row.
func Beginning(text string) string {
	const most = 160
	runes := []rune(strings.Join(strings.Fields(text), " "))
	if len(runes) <= most {
		return string(runes)
	}
	return string(runes[:most-1]) + "…"
}
