package workspace

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
)

// PossibleMove is a workflow step that is available for a record in its current state.
type PossibleMove struct {
	ID     string                `json:"id" doc:"The step's id, for the path of /moves/{move}."`
	Label  jsontype.Label        `json:"label" doc:"Its name for people."`
	Asks   jsontype.List[string] `json:"asks" doc:"The fields that the step needs values for."`
	Offers jsontype.List[string] `json:"offers" doc:"The fields that it may be given values for."`
	Values map[string]any        `json:"values" doc:"What it writes into the fields that it offers, unless something else is said; null: nothing."`
	Slip   string                `json:"slip" doc:"The form to print with it; empty: none."`
	Next   bool                  `json:"next,omitempty" doc:"It is the record's next step. No step has this while the next is somebody else's."`

	Concludes bool                       `json:"concludes,omitempty" doc:"It signs or finishes."`
	Warnings  jsontype.List[StepWarning] `json:"warnings,omitempty" doc:"What is outstanding, if it concludes. A page shows it before it takes the step."`

	Reopening *jsontype.Label `json:"reopening,omitempty" doc:"How the record counts if the step reopens it."`
}

// StepWarning is something that speaks against taking a step.
type StepWarning struct {
	Title  jsontype.Label        `json:"title" doc:"What is outstanding."`
	Text   *jsontype.Label       `json:"text,omitempty" doc:"Its details."`
	Papers jsontype.List[string] `json:"papers,omitempty" doc:"Instead of text: the papers that are missing."`
}

func warningsBefore(c *schema.Collection, v *engine.View, step *schema.Move) (all []StepWarning) {
	for _, found := range facts.Outstanding(c, v.Values, step) {
		warning := StepWarning{Title: jsontype.Label(found.Title), Papers: found.Papers}
		if found.Text.VI != "" {
			warning.Text = new(jsontype.Label(found.Text))
		}
		all = append(all, warning)
	}
	return all
}

// MovesOf returns the workflow steps that are available for a record, or none if it can't be changed here.
func (w *Workspace) MovesOf(ctx context.Context, c *schema.Collection, v *engine.View) (*jsontype.List[PossibleMove], error) {
	out := &jsontype.List[PossibleMove]{}
	if v.Edited || w.ReadOnly() {
		return out, nil
	}
	steps, next, err := w.Registers(ctx).Steps(v)
	for _, step := range steps {
		move := w.moveTo(c, v, step)
		move.Next = next != nil && next.ID == step.ID
		*out = append(*out, move)
	}
	return out, err
}

func (w *Workspace) moveTo(c *schema.Collection, v *engine.View, step reception.Step) PossibleMove {
	m := PossibleMove{ID: step.ID, Label: jsontype.Label(step.Label), Asks: step.Asks, Offers: step.May, Values: map[string]any{}, Slip: step.Slip}
	for name, value := range step.Values {
		f, _ := c.Field(name)
		m.Values[name] = f.Present(value)
	}
	after := map[string]any{c.StatusField: step.To}
	_, drops := c.Dropped(after)
	m.Concludes = c.Closed(after) && !drops || step.Approves && len(step.Asks) == 0
	if m.Concludes {
		m.Warnings = warningsBefore(c, v, step.Move)
	}
	triggers := func(other *schema.Move) bool {
		return other.When != nil && slices.Contains(step.Asks, other.When.Field)
	}
	if step.To != "" && !c.Closed(after) || slices.ContainsFunc(c.Moves, triggers) {
		if says, ok := facts.DescribeReopening(c, v.Values, w.Desk().Now().UnixMilli()); ok {
			m.Reopening = new(jsontype.Label(says))
		}
	}
	return m
}
