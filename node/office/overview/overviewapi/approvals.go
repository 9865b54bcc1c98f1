package overviewapi

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
)

type approvalsInput struct {
	Limit int  `query:"limit" minimum:"1" maximum:"200" default:"6"`
	Mine  bool `query:"mine" doc:"Only what the officer can decide. A leader gets everything."`
}

// approval is a record that waits in one of its register's queues.
type approval struct {
	rank     int   // 0 if it is urgent, and else 1
	dueMS    int64 // the largest number if it has no deadline
	register *schema.Collection
	view     *engine.View
	queue    workflow.ApprovalQueue
}

// approvals lists what waits for approval in all registers, the urgent first and then by deadline.
func (h Handlers) approvals(ctx context.Context, caller route.Caller, in *approvalsInput) (leaderRows, error) {
	read := h.decidable
	if !in.Mine || h.Pack().Oversees(caller.Officer.Roles) {
		read = h.waitingIn
	}
	var waiting []approval
	for _, c := range h.Pack().Collections {
		for _, queue := range workflow.ApprovalQueues(c) {
			some, err := read(ctx, c, queue)
			if err != nil {
				return leaderRows{}, err
			}
			waiting = append(waiting, some...)
		}
	}
	slices.SortStableFunc(waiting, func(a, b approval) int {
		return cmp.Or(cmp.Compare(a.rank, b.rank), cmp.Compare(a.dueMS, b.dueMS))
	})
	out := leaderRows{Total: len(waiting), More: len(waiting) > in.Limit}
	for _, a := range waiting[:min(len(waiting), in.Limit)] {
		row, err := h.approvalRow(ctx, a)
		if err != nil {
			return leaderRows{}, err
		}
		out.Rows = append(out.Rows, row)
	}
	return out, nil
}

// waitingIn reads a queue to its end, because the last that was submitted may be the first that is due.
func (h Handlers) waitingIn(
	ctx context.Context, c *schema.Collection, queue workflow.ApprovalQueue,
) (all []approval, _ error) {
	q := queue.Query
	q.Limit = engine.MaxPage
	for more := true; more; more = q.Cursor != "" {
		page, err := h.Records.Search(ctx, q)
		if err != nil {
			return nil, err
		}
		for _, v := range page.Items {
			a := approval{rank: 1, dueMS: math.MaxInt64, register: c, view: v, queue: queue}
			if c.IsUrgent(v.Values) {
				a.rank = 0
			}
			if due := facts.Stored(c, v.Values).RunningDue(); due != nil {
				a.dueMS = *due
			}
			all = append(all, a)
		}
		q.Cursor = page.Next
	}
	return all, nil
}

// decidable returns what the officer can decide in a queue. It doesn't read one that is a leader's alone.
func (h Handlers) decidable(
	ctx context.Context, c *schema.Collection, queue workflow.ApprovalQueue,
) (mine []approval, _ error) {
	if !h.MayStep(ctx) || !h.Registers(ctx).MayDecideIn(queue) {
		return nil, nil
	}
	all, err := h.waitingIn(ctx, c, queue)
	if err != nil {
		return nil, err
	}
	for _, a := range all {
		steps, err := h.decisions(ctx, a)
		if err != nil {
			return nil, err
		}
		if len(steps) > 0 {
			mine = append(mine, a)
		}
	}
	return mine, nil
}

// approvalRow returns a leader's list row for a record that awaits approval, with its notes and the deciding steps.
func (h Handlers) approvalRow(ctx context.Context, a approval) (row leaderRow, err error) {
	row = h.leaderRow(ctx, a.register, a.view)
	if i := slices.IndexFunc(a.register.Moves, a.queue.DecidedBy); i >= 0 {
		row.Task.NoteOutstanding(a.register, a.view, a.register.Moves[i])
	}
	for _, said := range a.queue.Says(a.view.Values) {
		row.Why = append(row.Why, jsontype.Label{VI: workspace.Beginning(said.VI), EN: workspace.Beginning(said.EN)})
	}
	row.Steps, err = h.decisions(ctx, a)
	return row, err
}

// decisions returns the officer's steps that take a record out of its queue.
func (h Handlers) decisions(ctx context.Context, a approval) (deciding []workspace.PossibleMove, _ error) {
	if a.view.Damaged || !h.MayStep(ctx) {
		return nil, nil
	}
	steps, err := h.MovesOf(ctx, a.register, a.view)
	if err != nil {
		return nil, err
	}
	for _, step := range *steps {
		decides := func(m *schema.Move) bool { return m.ID == step.ID && a.queue.DecidedBy(m) }
		if slices.ContainsFunc(a.register.Moves, decides) {
			step.Offers = nil // Approving takes one click; the record's page offers the rest.
			deciding = append(deciding, step)
		}
	}
	return deciding, nil
}
