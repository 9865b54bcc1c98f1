package api

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/registers"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/submit"
)

// registerToday registers the routes of the officer's to-do page.
func (s *server) registerToday() {
	add := s.group(route.TagWork, route.Everywhere)
	add(route.New(route.Get("/today", schema.Read, "today",
		"What the officer has to do: how much of each kind, and the most urgent with their next steps."), s.today))
}

type todayInput struct {
	Heap  string `query:"heap" enum:"today,overdue,papers,ready,official,mine" doc:"Whose records are listed; absent: all that has a due date."`
	Whose string `query:"whose" enum:"mine,concerning" doc:"As in a search."`
	Order string `query:"order" enum:"risk" doc:"By the chance of being late, among the 1,000 due first. Without a heap, it lists what isn't overdue yet."`
	Limit int    `query:"limit" minimum:"1" maximum:"10000" doc:"30 if absent."`
}

type todayAnswer struct {
	AsOfMS int64      `json:"as_of_ms"`
	Heaps  list[heap] `json:"heaps" doc:"Those that the pack's registers have."`
	Tasks  list[task] `json:"tasks" doc:"The most urgent first."`
	Total  int        `json:"total" doc:"Of the list that tasks begin."`
}

type heap struct {
	ID    string `json:"id" enum:"today,overdue,papers,ready,official,mine" doc:"Due today; overdue; waiting for the citizen's papers; finished and not handed over yet; received here and without the national portal's code; given to the officer."`
	Count int    `json:"count"`
}

// task is a record in the list of what has to be done.
type task struct {
	Collection string                 `json:"collection" doc:"The id of its register."`
	ID         string                 `json:"id" doc:"The record's id."`
	Version    string                 `json:"version" doc:"The record's version, to send back with a step."`
	Who        string                 `json:"who" doc:"Whom it is about; empty: unknown."`
	Code       string                 `json:"code" doc:"The record's number, if it has one."`
	About      string                 `json:"about" doc:"What was asked for, or how it begins."`
	Status     optional[label]        `json:"status" doc:"The record's status, or null."`
	Missing    list[string]           `json:"missing" doc:"Papers that the citizen still has to bring."`
	Holder     string                 `json:"holder,omitempty" doc:"The name of who holds it."`
	HolderLeft string                 `json:"holder_left,omitempty" doc:"Instead of holder: the name of an officer who has left it open."`
	Department string                 `json:"department,omitempty" doc:"The department that holds it."`
	Secret     bool                   `json:"secret,omitempty" doc:"Only a few may see it."`
	Urgent     bool                   `json:"urgent,omitempty" doc:"An officer has marked it as urgent."`
	Phone      string                 `json:"phone" doc:"The telephone number of the person whom it is about, if it is known."`
	DueMS      *int64                 `json:"due_ms,omitempty" doc:"Its deadline, in Unix milliseconds."`
	Due        optional[mark]         `json:"due" doc:"null: nothing is due."`
	Next       optional[possibleMove] `json:"next" doc:"The step that is most likely next; null: there is none, or the officer may take none. With an empty id, the fields that it asks for are saved as any."`
	Submission *submission            `json:"submission,omitempty" doc:"Its way to the authority; only in the heap official."`
}

type mark struct {
	VI     string `json:"vi" doc:"In Vietnamese."`
	EN     string `json:"en" doc:"In English."`
	Late   bool   `json:"late" doc:"The deadline has been missed."`
	Urgent bool   `json:"urgent" doc:"It is due today."`
	Done   bool   `json:"done" doc:"The work is finished."`
}

func (s *server) today(ctx context.Context, caller route.Caller, in *todayInput) (todayAnswer, error) {
	d, who := s.desk(), caller.Officer
	out := todayAnswer{AsOfMS: s.Now().UnixMilli()}
	tags, err := s.registers(ctx).Tags(registers.Whose(in.Whose))
	if err != nil {
		return todayAnswer{}, err
	}
	officer := reception.Officer{ID: who.ID, Name: who.Name, Tags: tags}
	figures, err := d.Figures(ctx, officer)
	if err != nil {
		return todayAnswer{}, err
	}
	for _, f := range figures {
		out.Heaps = append(out.Heaps, heap(f))
	}
	page, err := s.work(ctx, officer, in)
	if err != nil {
		return todayAnswer{}, err
	}
	out.Total = page.Total
	for _, v := range page.Items {
		t, err := s.taskOf(ctx, v)
		if err != nil {
			return todayAnswer{}, err
		}
		if in.Heap == reception.OfficialFigure {
			if t.Submission, err = s.submissionOf(ctx, v); err != nil {
				return todayAnswer{}, err
			}
			t.Next.Value = nil // a submission is looked at on its dossier's page
			if s.mayStep(ctx) && (t.Submission == nil || t.Submission.State == string(submit.Unsent)) {
				t.Next.Value = s.official(v.Collection)
			}
		}
		out.Tasks = append(out.Tasks, t)
	}
	return out, nil
}

func (s *server) work(ctx context.Context, officer reception.Officer, in *todayInput) (engine.Page, error) {
	limit := cmp.Or(in.Limit, 30)
	if in.Order == "" {
		return s.desk().Work(ctx, officer, in.Heap, limit)
	}
	page, err := s.desk().Work(ctx, officer, cmp.Or(in.Heap, reception.Coming), max(limit, 1000))
	if err == nil {
		err = s.byRisk(ctx, page.Items)
	}
	page.Items = page.Items[:min(limit, len(page.Items))]
	return page, err
}

// official returns the to-do list's step that asks for a record's code on the national portal.
func (s *server) official(collection string) *possibleMove {
	c, _ := s.Pack().Collection(collection)
	return &possibleMove{
		Label: label{VI: "Ghi mã trên Cổng", EN: "Enter the official code"},
		Asks:  list[string]{c.OfficialField}, Values: map[string]any{},
	}
}

// taskOf returns a record as a task, with its next step if the officer may take one.
func (s *server) taskOf(ctx context.Context, v *engine.View) (task, error) {
	c, _ := s.Pack().Collection(v.Collection)
	t := s.taskWords(c, v)
	if v.Damaged || !s.mayStep(ctx) {
		return t, nil
	}
	_, next, err := s.registers(ctx).Steps(v)
	if next != nil {
		move := moveTo(c, *next)
		t.Next.Value = &move
	}
	return t, err
}

// mayStep reports whether the officer may take workflow steps on this node.
func (s *server) mayStep(ctx context.Context) bool {
	return !s.basicInfo().ReadOnly && slices.Contains(s.rightsOf(ctx), schema.Write)
}

func (s *server) taskWords(c *schema.Collection, v *engine.View) task {
	said := func(field string) string { return fields.Text(field).Get(v.Values) }
	t := task{
		Collection: c.ID, ID: v.ID.String(), Version: v.Version, Code: c.ShownCode(v.Values),
		About: beginning(s.about(v)),
	}
	t.Holder, t.Department, t.Secret = s.nameIn(c, c.AssignedField, v.Values), s.nameIn(c, c.Working().Department, v.Values), c.IsSecret(v.Values)
	if registers.HolderLeft(s.Pack(), c, v.Values) {
		t.Holder, t.HolderLeft = "", t.Holder
	}
	_, _, t.DueMS = c.Fact(v.Values)
	t.Urgent = c.IsUrgent(v.Values)
	if c.Person != nil {
		t.Who, t.Phone = said(c.Person.Name), said(c.Person.Phone)
	}
	if f, ok := c.Field(c.StatusField); ok {
		if item, ok := s.Pack().CodeLists[f.List].Item(said(f.Name)); ok {
			words := labelOf(item.Label)
			t.Status.Value = &words
		}
	}
	if pending := c.Pending(v.Values); len(pending) > 0 {
		t.Status.Value = new(labelOf(pending[0].Label))
	}
	if c.Waiting(v.Values) {
		t.Missing = fields.List(c.Slips["missing"]).Get(v.Values)
	}
	if m := s.desk().Mark(c, v.Values); m != nil {
		t.Due.Value = &mark{m.Says.VI, m.Says.EN, m.Late, m.Urgent, m.Done}
	}
	return t
}

// beginning shortens a text to one line that fits into a row.
func beginning(text string) string {
	const most = 160
	runes := []rune(strings.Join(strings.Fields(text), " "))
	if len(runes) <= most {
		return string(runes)
	}
	return string(runes[:most-1]) + "…"
}
