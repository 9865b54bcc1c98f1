package overview

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/workorder"
	"github.com/vungxa/vungxa/node/internal/feature/payload"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/office/workspace"
	"github.com/vungxa/vungxa/node/registers"
	"github.com/vungxa/vungxa/node/schema"
)

type approvalsInput struct {
	Limit int  `query:"limit" minimum:"1" maximum:"200" default:"6"`
	Mine  bool `query:"mine" doc:"Only what the officer can decide. A leader gets everything."`
}

// approval is a record that waits in one of its register's queues.
type approval struct {
	workorder.Item
	register *schema.Collection
	view     *engine.View
	queue    registers.ApprovalQueue
}

// approvals lists what waits for approval in all registers, in the order of a person's queue.
func (h Handlers) approvals(ctx context.Context, caller route.Caller, in *approvalsInput) (leaderRows, error) {
	waiting, err := h.awaitingApproval(ctx)
	if err != nil {
		return leaderRows{}, err
	}
	order := workorder.At(h.Now().In(h.Pack().Zone()))
	slices.SortStableFunc(waiting, func(a, b approval) int { return order.Compare(a.Item, b.Item) })
	out := leaderRows{Total: len(waiting)}
	everything := !in.Mine || h.Pack().Oversees(caller.Officer.Roles)
	if everything {
		waiting = waiting[:min(len(waiting), in.Limit)]
	}
	for _, a := range waiting {
		row, err := h.approvalRow(ctx, a.register, a.view, a.queue)
		switch {
		case err != nil:
			return leaderRows{}, err
		case !everything && len(row.Steps) == 0:
			out.Total--
		case len(out.Rows) < in.Limit:
			out.Rows = append(out.Rows, row)
		}
	}
	out.More = out.Total > len(out.Rows)
	return out, nil
}

// awaitingApproval reads every queue to its end, because the last that was submitted may be the first that is due.
func (h Handlers) awaitingApproval(ctx context.Context) (all []approval, _ error) {
	for _, c := range h.Pack().Collections {
		for _, queue := range registers.ApprovalQueues(c) {
			q := queue.Query
			q.Limit = engine.MaxPage
			for more := true; more; more = q.Cursor != "" {
				page, err := h.Records.Search(ctx, q)
				if err != nil {
					return nil, err
				}
				for _, v := range page.Items {
					_, _, due := c.Fact(v.Values)
					all = append(all, approval{workorder.Item{Urgent: c.IsUrgent(v.Values), DueMS: due}, c, v, queue})
				}
				q.Cursor = page.Next
			}
		}
	}
	return all, nil
}

// approvalRow returns a leader's list row for a record that awaits approval, with its notes and the deciding steps.
func (h Handlers) approvalRow(
	ctx context.Context, c *schema.Collection, v *engine.View, queue registers.ApprovalQueue,
) (leaderRow, error) {
	row := h.leaderRow(ctx, c, v)
	for _, said := range queue.Says(v.Values) {
		row.Why = append(row.Why, payload.Label{VI: workspace.Beginning(said.VI), EN: workspace.Beginning(said.EN)})
	}
	if v.Damaged || !h.MayStep(ctx) {
		return row, nil
	}
	steps, err := h.MovesOf(ctx, c, v)
	if err != nil {
		return row, err
	}
	row.Steps = slices.DeleteFunc(*steps, func(step workspace.PossibleMove) bool {
		return !slices.ContainsFunc(c.Moves, func(m *schema.Move) bool { return m.ID == step.ID && queue.DecidedBy(m) })
	})
	for i := range row.Steps {
		row.Steps[i].Offers = nil // approving takes one click; the record's page offers the rest
	}
	return row, nil
}
