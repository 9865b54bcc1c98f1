package receptionapi

import (
	"cmp"
	"context"
	"time"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/registers/schedule"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

func (h Handlers) todayRoutes() []route.Route {
	return route.Group(route.TagWork, route.Everywhere,
		route.New(route.Get("/today", schema.Read, "today",
			"What the officer has to do: how much of each kind, and the most urgent with their next steps."), h.today),
	)
}

type todayInput struct {
	Heap  string `query:"heap" enum:"today,overdue,papers,ready,official,mine" doc:"Whose records are listed; absent: all that has a due date."`
	Whose string `query:"whose" enum:"mine,concerning" doc:"As in a search."`
	Order string `query:"order" enum:"risk" doc:"By the chance of being late, among the 1,000 due first. Without a heap, it lists what isn't overdue yet."`
	Limit int    `query:"limit" minimum:"1" maximum:"10000" doc:"30 if absent."`
}

type todayAnswer struct {
	AsOfMS int64                         `json:"as_of_ms"`
	Heaps  jsontype.List[heap]           `json:"heaps" doc:"Those that the pack's registers have."`
	Tasks  jsontype.List[workspace.Task] `json:"tasks" doc:"The most urgent first."`
	Total  int                           `json:"total" doc:"Of the list that tasks begin."`

	ShortSources []portallists.ShortSource `json:"short_sources,omitempty" doc:"Their lists are over a week old."`

	Day []schedule.ScheduleItem `json:"day,omitempty" doc:"For a leader: today's meetings that she chairs or attends."`
}

type heap struct {
	ID    string `json:"id" enum:"today,overdue,papers,ready,official,mine" doc:"Due today; overdue; waiting for the citizen's papers; finished and not handed over yet; received here and without the national portal's code; given to the officer."`
	Count int    `json:"count"`
}

func (h Handlers) today(ctx context.Context, caller route.Caller, in *todayInput) (todayAnswer, error) {
	d, who := h.Desk(), caller.Officer
	out := todayAnswer{AsOfMS: h.Now().UnixMilli()}
	tags, err := h.Registers(ctx).Tags(workflow.Whose(in.Whose))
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
	reach, err := portallists.ReadReach(h.Unfiltered, h.Pack(), h.Now())
	if err != nil {
		return todayAnswer{}, err
	}
	today := h.Now().In(h.Pack().Zone()).Format(time.DateOnly)
	out.ShortSources = reach.Short(today, today)
	if h.Pack().Oversees(who.Roles) && !h.IsProvince() {
		if out.Day, err = schedule.DayOf(ctx, caller.Records, h.Pack(), who.ID, h.Now()); err != nil {
			return todayAnswer{}, err
		}
	}
	page, err := h.work(ctx, officer, in)
	if err != nil {
		return todayAnswer{}, err
	}
	out.Total = page.Total
	for _, v := range page.Items {
		t, err := h.TaskOf(ctx, v)
		if err != nil {
			return todayAnswer{}, err
		}
		if in.Heap == reception.OfficialFigure {
			if t.Submission, err = h.SubmissionOf(ctx, v); err != nil {
				return todayAnswer{}, err
			}
			t.Next.Value, t.Back = nil, nil // a submission is looked at on its dossier's page
			if h.MayStep(ctx) && (t.Submission == nil || t.Submission.State == string(submit.Unsent)) {
				t.Next.Value = h.official(v.Collection)
			}
		}
		out.Tasks = append(out.Tasks, t)
	}
	return out, nil
}

func (h Handlers) work(ctx context.Context, officer reception.Officer, in *todayInput) (engine.Page, error) {
	limit := cmp.Or(in.Limit, 30)
	if in.Order == "" {
		return h.Desk().Work(ctx, officer, in.Heap, limit)
	}
	page, err := h.Desk().Work(ctx, officer, cmp.Or(in.Heap, reception.Coming), max(limit, 1000))
	if err == nil {
		err = h.ByRisk(ctx, page.Items)
	}
	page.Items = page.Items[:min(limit, len(page.Items))]
	return page, err
}

// official returns the to-do list's step that asks for a record's code on the national portal.
func (h Handlers) official(collection string) *workspace.PossibleMove {
	c, _ := h.Pack().Collection(collection)
	return &workspace.PossibleMove{
		Label: jsontype.Label{VI: "Ghi mã trên Cổng", EN: "Enter the official code"},
		Asks:  jsontype.List[string]{c.OfficialField}, Values: map[string]any{},
	}
}
