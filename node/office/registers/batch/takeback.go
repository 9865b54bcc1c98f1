package batch

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
)

// reason stands in the history of each record. Like all that officers write there, it is in Vietnamese.
const reason = "Hoàn tác việc làm nhiều dòng một lúc"

// savesRead is how far back in a record's history its last step is looked for.
const savesRead = 100

// TakeBack takes back the last step of each row that is still at the version that its batch left.
func (r Runner) TakeBack(ctx context.Context, rows []BatchRow) ([]BatchOutcome, error) {
	if err := needVersions(rows); err != nil {
		return nil, err
	}
	return r.each(ctx, rows, r.takeBack)
}

func (r Runner) takeBack(ctx context.Context, c *schema.Collection, v *engine.View) (*engine.View, error) {
	office := r.Saver.Office
	history, err := office.History(ctx, c.ID, v.ID, "", savesRead)
	if err != nil {
		return nil, err
	}
	last := undo.Last(c, v, history.Saves)
	if last == nil || !isBatchStep(c, last.Step) {
		return nil, node.Errorf(node.Conflict, "Bước cuối của dòng này không hoàn tác được ở đây. Hãy mở ra xem.",
			"its last step can't be taken back here; look at it")
	}
	change, err := office.TakeBack(ctx, v, history.Saves, last.ID, reason)
	if err != nil {
		return nil, err
	}
	save := engine.Save{Officer: r.Saver.Author, Class: crdt.ClassRecords, Changes: []engine.Change{change}}
	if _, err := r.Saver.SaveUnfiltered(ctx, save); err != nil {
		return nil, err
	}
	return office.Whole.Get(ctx, c.ID, v.ID)
}

// isBatchStep reports whether a batch can take a step. Any other is taken back one at a time, with its own reason.
func isBatchStep(c *schema.Collection, step steps.Step) bool {
	m, known := c.Move(step.Move)
	return step.Move == undo.Assign || known && (m == SubmitMove(c) || workflow.AssignsByName(c, m))
}
