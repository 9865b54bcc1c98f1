package overviewapi

import (
	"context"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
)

// leaderRow is a record of any register with its assignee, for a leader's lists.
type leaderRow struct {
	Task    workspace.Task                        `json:"task"`
	Commune string                                `json:"commune" doc:"Its name, at a province."`
	DateMS  *int64                                `json:"date_ms" doc:"The date by which a figure counts it."`
	Why     jsontype.List[jsontype.Label]         `json:"why" doc:"Why it is in the list."`
	Steps   jsontype.List[workspace.PossibleMove] `json:"steps" doc:"What the officer can do about it here."`
}

type leaderRows struct {
	Rows  jsontype.List[leaderRow] `json:"rows"`
	More  bool                     `json:"more"`
	Total int                      `json:"total,omitempty" doc:"Absent behind a figure, which is its own total."`
}

type leaderInput struct {
	Limit int `query:"limit" minimum:"1" maximum:"200" default:"6"`
}

func (h Handlers) leaderRow(ctx context.Context, c *schema.Collection, v *engine.View) leaderRow {
	row := leaderRow{Task: h.NamedTask(ctx, c, v)}
	if h.Communes != nil {
		row.Commune = h.CommuneOf(v)
	}
	return row
}

// firstDeadline explains why a record that has been extended is in a list of late ones.
func (h Handlers) firstDeadline(c *schema.Collection, v *engine.View) jsontype.List[jsontype.Label] {
	state := facts.Stored(c, v.Values)
	if state.FirstDue == nil || state.Extended == nil {
		return nil
	}
	day := time.UnixMilli(*state.FirstDue).In(h.Pack().Zone()).Format("02/01/2006")
	return jsontype.List[jsontype.Label]{{VI: "đã gia hạn, hạn ban đầu " + day, EN: "extended, first due on " + day}}
}

// markLateness says how far an open record is past its first deadline. In a list of late work, that replaces the
// days left after an extension and the days spent waiting for papers.
func (h Handlers) markLateness(t *workspace.Task, c *schema.Collection, v *engine.View) {
	if state := facts.Now(c, v.Values, h.Now().UnixMilli()); state.Open() && state.Late {
		m := h.Desk().MarkOf(*state.FirstDue)
		t.Due.Value = &workspace.Mark{VI: m.Says.VI, EN: m.Says.EN, Late: m.Late, Urgent: m.Urgent, Done: m.Done}
	}
}

func (h Handlers) longestOverdue(ctx context.Context, _ route.Caller, in *leaderInput) (leaderRows, error) {
	work := engine.Work{Heap: engine.HeapFirstDue, From: math.MinInt64, To: h.Now().UnixMilli(), Limit: in.Limit}
	return h.leaderWork(ctx, work)
}

func (h Handlers) urgent(ctx context.Context, _ route.Caller, in *leaderInput) (leaderRows, error) {
	work := engine.Work{Heap: engine.HeapUrgent, From: math.MinInt64, To: math.MaxInt64, Limit: in.Limit}
	return h.leaderWork(ctx, work)
}

// leaderWork lists one kind of pending work across all registers, and offers to assign what is unassigned.
func (h Handlers) leaderWork(ctx context.Context, work engine.Work) (leaderRows, error) {
	for _, c := range h.Pack().Collections {
		if c.KPI != nil && c.KPI.Due != "" {
			work.Collections = append(work.Collections, c.ID)
		}
	}
	page, err := h.Records.Work(ctx, work)
	out := leaderRows{Total: page.Total, More: page.Total > len(page.Items)}
	for _, v := range page.Items {
		c, _ := h.Pack().Collection(v.Collection)
		row := h.leaderRow(ctx, c, v)
		row.Why = h.firstDeadline(c, v)
		if work.Heap == engine.HeapFirstDue {
			h.markLateness(&row.Task, c, v)
		}
		if row.Task.Holder == "" && c.AssignedField != "" && h.MayStepOn(ctx, v) {
			row.Steps = jsontype.List[workspace.PossibleMove]{assigning(c, v)}
		}
		out.Rows = append(out.Rows, row)
	}
	return out, err
}

// assigning returns the button that gives work a holder. Where it can, it takes the register's own step, by which
// earlier months stay with whoever held the work then.
func assigning(c *schema.Collection, v *engine.View) workspace.PossibleMove {
	button := workspace.PossibleMove{
		Label: jsontype.Label{VI: "Phân công", EN: "Assign"},
		Asks:  jsontype.List[string]{c.AssignedField}, Values: map[string]any{},
	}
	m, known := c.Move(undo.Assign)
	status, _ := v.Values[c.StatusField].(string)
	if known && slices.Contains(m.From, status) && slices.Contains(slices.Concat(m.Asks, m.Offers), c.AssignedField) {
		if button.ID = m.ID; !slices.Contains(m.Asks, c.AssignedField) {
			button.Asks = append(button.Asks, m.Asks...)
		}
	}
	return button
}
