package api

import (
	"context"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/officers"
	"github.com/vungxa/vungxa/node/registers"
	"github.com/vungxa/vungxa/node/schema"
)

// leaderRow is a record of any register with its assignee, for a leader's lists.
type leaderRow struct {
	Task    task               `json:"task"`
	Commune string             `json:"commune" doc:"Its name, at a province."`
	DateMS  *int64             `json:"date_ms" doc:"The date by which a figure counts it."`
	Why     list[label]        `json:"why" doc:"Why it is in the list."`
	Steps   list[possibleMove] `json:"steps" doc:"What the officer can do about it here."`
}

type leaderRows struct {
	Rows  list[leaderRow] `json:"rows"`
	More  bool            `json:"more"`
	Total int             `json:"total,omitempty" doc:"Absent behind a figure, which is its own total."`
}

type leaderInput struct {
	Limit int `query:"limit" minimum:"1" maximum:"200" default:"6"`
}

func (s *server) leaderRow(ctx context.Context, c *schema.Collection, v *engine.View) leaderRow {
	row := leaderRow{Task: s.taskWords(c, v)}
	if s.Communes != nil {
		row.Commune = s.communeOf(v)
		row.Task.Holder = s.communeOfficer(ctx, v.Scope, row.Task.Holder)
	}
	return row
}

// communeOfficer returns the name of a commune's officer, or her sign-in name if that can't be found. A province's code
// list of officers is empty, because two communes can use the same sign-in name.
func (s *server) communeOfficer(ctx context.Context, commune crdt.Scope, signInName string) string {
	c, known := s.Pack().Collection(officers.Collection)
	if !known || signInName == "" {
		return signInName
	}
	// The guarded engine would log this as the viewer's reading of the list of officers.
	page, err := s.sight.Engine.Search(ctx, engine.Query{Collection: c.ID, Scope: commune, Limit: engine.MaxPage})
	if err != nil {
		s.Log.Warn("a commune's officers can't be read", "error", err)
	}
	for _, officer := range page.Items {
		if item := registers.ItemOf(c, officer.Values); item.Code == signInName {
			return item.Label.VI
		}
	}
	return signInName
}

// officerNames returns the names of the commune's officers whom a record's fields name, by their sign-in names.
func (s *server) officerNames(ctx context.Context, c *schema.Collection, v *engine.View) map[string]string {
	names, lists := map[string]string{}, s.Pack().CodeLists
	for _, f := range c.Fields {
		if list := lists[f.List]; list == nil || list.Records != officers.Collection || f.KeptBy != "" {
			continue
		}
		one, several := fields.Text(f.Name).Get(v.Values), fields.List(f.Name).Get(v.Values)
		for _, id := range append([]string{one}, several...) {
			if id != "" && names[id] == "" {
				names[id] = s.communeOfficer(ctx, v.Scope, id)
			}
		}
	}
	return names
}

// firstDeadline explains why a record that has been extended is in a list of late ones.
func (s *server) firstDeadline(c *schema.Collection, v *engine.View) list[label] {
	first := c.FirstDeadline(v.Values)
	if first == nil || c.ExtendedAt(v.Values) == nil {
		return nil
	}
	day := time.UnixMilli(*first).In(s.Pack().Zone()).Format("02/01/2006")
	return list[label]{{VI: "đã gia hạn, hạn ban đầu " + day, EN: "extended, first due on " + day}}
}

// markLateness says how far an open record is past its first deadline. In a list of late work, that replaces the
// days left after an extension and the days spent waiting for papers.
func (s *server) markLateness(t *task, c *schema.Collection, v *engine.View) {
	first := c.FirstDeadline(v.Values)
	if first == nil || t.Due.Value == nil || t.Due.Value.Done {
		return
	}
	if m := s.desk().MarkOf(*first); m.Late {
		t.Due.Value = &mark{m.Says.VI, m.Says.EN, m.Late, m.Urgent, m.Done}
	}
}

func (s *server) longestOverdue(ctx context.Context, _ route.Caller, in *leaderInput) (leaderRows, error) {
	work := engine.Work{Heap: engine.HeapFirstDue, From: math.MinInt64, To: s.Now().UnixMilli(), Limit: in.Limit}
	return s.leaderWork(ctx, work)
}

func (s *server) urgent(ctx context.Context, _ route.Caller, in *leaderInput) (leaderRows, error) {
	work := engine.Work{Heap: engine.HeapUrgent, From: math.MinInt64, To: math.MaxInt64, Limit: in.Limit}
	return s.leaderWork(ctx, work)
}

// leaderWork lists one kind of pending work across all registers, and offers to assign what is unassigned.
func (s *server) leaderWork(ctx context.Context, work engine.Work) (leaderRows, error) {
	for _, c := range s.Pack().Collections {
		if c.KPI != nil && c.KPI.Due != "" {
			work.Collections = append(work.Collections, c.ID)
		}
	}
	page, err := s.Engine.Work(ctx, work)
	out := leaderRows{Total: page.Total, More: page.Total > len(page.Items)}
	for _, v := range page.Items {
		c, _ := s.Pack().Collection(v.Collection)
		row := s.leaderRow(ctx, c, v)
		row.Why = s.firstDeadline(c, v)
		if work.Heap == engine.HeapFirstDue {
			s.markLateness(&row.Task, c, v)
		}
		if row.Task.Holder == "" && c.AssignedField != "" && !v.Damaged && s.mayStep(ctx) {
			row.Steps = list[possibleMove]{{
				Label: label{VI: "Giao người", EN: "Assign"},
				Asks:  list[string]{c.AssignedField}, Values: map[string]any{},
			}}
		}
		out.Rows = append(out.Rows, row)
	}
	return out, err
}

func (s *server) approvals(ctx context.Context, _ route.Caller, in *leaderInput) (leaderRows, error) {
	var out leaderRows
	for _, c := range s.Pack().Collections {
		for _, queue := range registers.ApprovalQueues(c) {
			queue.Query.Limit = in.Limit
			page, err := s.Engine.Search(ctx, queue.Query)
			if err != nil {
				return leaderRows{}, err
			}
			out.Total += page.Total
			for _, v := range page.Items[:min(len(page.Items), in.Limit-len(out.Rows))] {
				row, err := s.approvalRow(ctx, c, v, queue)
				if err != nil {
					return leaderRows{}, err
				}
				out.Rows = append(out.Rows, row)
			}
		}
	}
	out.More = out.Total > len(out.Rows)
	return out, nil
}

// approvalRow returns a leader's list row for a record that awaits approval, with its notes and the deciding steps.
func (s *server) approvalRow(
	ctx context.Context, c *schema.Collection, v *engine.View, queue registers.ApprovalQueue,
) (leaderRow, error) {
	row := s.leaderRow(ctx, c, v)
	for _, said := range queue.Says(v.Values) {
		row.Why = append(row.Why, label{VI: beginning(said.VI), EN: beginning(said.EN)})
	}
	if v.Damaged || !s.mayStep(ctx) {
		return row, nil
	}
	steps, err := s.movesOf(ctx, c, v)
	if err != nil {
		return row, err
	}
	row.Steps = slices.DeleteFunc(*steps, func(step possibleMove) bool {
		return !slices.ContainsFunc(c.Moves, func(m *schema.Move) bool { return m.ID == step.ID && queue.DecidedBy(m) })
	})
	for i := range row.Steps {
		row.Steps[i].Offers = nil // approving takes one click; the record's page offers the rest
	}
	return row, nil
}
