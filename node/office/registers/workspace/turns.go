package workspace

import (
	"slices"

	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/facts/assignee"
	"github.com/vungxa/vungxa/node/records/schema"
)

// TaskApprover is who answers for a task in its holder's place.
type TaskApprover struct {
	Name    string `json:"name,omitempty" doc:"Absent if it is any of the leaders."`
	Waiting bool   `json:"waiting" doc:"It waits for her now. Otherwise it ended late only because it had to wait."`
	SinceMS int64  `json:"since_ms,omitempty" doc:"Since when it has waited, if that is known."`
}

// approverOf returns nil if the holder answers for a record.
func (w *Workspace) approverOf(c *schema.Collection, values map[string]any) *TaskApprover {
	turn, waiting := assignee.Awaited(c, values)
	if !waiting {
		turn.Approver = assignee.DelayedBy(c, values)
	}
	if turn.Approver == "" {
		return nil
	}
	approver := &TaskApprover{Waiting: waiting, SinceMS: turn.SinceMS}
	hasLeft := waiting && slices.Contains(workflow.FormerOfficers(w.Pack(), c), turn.Approver)
	if turn.Approver != assignee.Leaders && !hasLeft {
		approver.Name = w.NameIn(c, c.Working().By, values)
	}
	return approver
}
