package engine

import (
	"maps"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
)

var errHolderDisputed = node.Errorf(node.Conflict,
	"hai máy đã xử lý mục này khác nhau; hãy chọn trong hộp thư trước khi đổi người giữ",
	"two machines have taken different steps with this record; choose in the inbox before you change its holder")

// withHolderStep adds its step to an imported row that takes work from an officer, as the form does. Without it her
// past months and her delays would count for the next one. For finished work, the step corrects who did it. The error
// is the reason for refusing the row.
func (w *writer) withHolderStep(c *schema.Collection, t *touched, given map[string]any) (map[string]any, error) {
	stored := t.before.Values
	next, isGiven := given[c.AssignedField]
	if !isGiven || next == stored[c.AssignedField] || facts.Holder(c, stored) == "" {
		return given, nil
	}
	f, hasSteps := c.Kept(schema.KeeperSteps)
	if !hasSteps || given[f.Name] != nil {
		return given, nil
	}
	if len(t.before.Conflicts) > 0 && len(w.visible(t, f)) > 1 { // A new line would join the sides.
		return nil, errHolderDisputed
	}
	step := steps.Step{AtMS: w.engine.nowMS(), Move: steps.Assign, Officer: w.entry.Officer, Edit: true}
	step.From, _ = stored[c.AssignedField].(string)
	step.To, _ = next.(string)
	if c.Done(stored) && c.Done(t.valuesWith(given)) {
		step.Move = steps.CorrectHolder
	}
	lines, _ := stored[f.Name].([]string)
	lines = steps.Appended(lines, step)
	values := maps.Clone(given)
	values[f.Name] = lines[max(0, len(lines)-schema.MaxItems):]
	return values, nil
}
