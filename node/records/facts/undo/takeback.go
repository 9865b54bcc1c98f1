package undo

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/constraints/corrections"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Reversal is what taking back a record's last step would do.
type Reversal struct {
	ID     string         // names the save that made the step
	Step   steps.Step     // only its officer and time are set for a change of status without a move
	Values map[string]any // restores what the step replaced
}

// Last returns the reversal of the newest step that still stands, from a record's saves, newest first. It returns nil
// if there is none, if its status is in conflict, or if this machine no longer holds what the step replaced. Only moves
// lead into a frozen status and out of it.
func Last(c *schema.Collection, v *engine.View, saves []engine.Saved) *Reversal {
	if _, ok := c.Kept(schema.KeeperSteps); !ok || v.Cells[c.StatusField].Conflict || c.IsFrozen(v.Values) {
		return nil
	}
	var takenBack []steps.Step
	settled, standing, now := false, Standing(c, v), maps.Clone(v.Values)
	for _, save := range saves {
		step, logged := OfSave(c, save)
		switch {
		case v.Timeline.Before != nil && save.At != v.Timeline.Last:
			continue
		case writes(save, func(w engine.Wrote) bool { return onlyRedates(c, w) }):
			undoRedating(now, save)
			continue
		case step.Settles, settled && logged && !slices.ContainsFunc(standing, step.Is): // A choice has dropped it.
			settled = true
			continue
		case step.Back:
			takenBack = append(takenBack, step)
			continue
		case writes(save, func(w engine.Wrote) bool { return w.FieldID == crdt.FieldExistence && !w.Again }):
			return nil // the record began here
		case !logged && !writes(save, func(w engine.Wrote) bool { return w.Field == c.StatusField }):
			continue
		}
		if i := slices.IndexFunc(takenBack, func(back steps.Step) bool { return back.TakesBack(step) }); i >= 0 {
			takenBack = slices.Delete(takenBack, i, i+1)
			continue
		}
		if !logged {
			step = steps.Step{Officer: save.Officer, AtMS: save.AtMS}
		}
		belongs := func(f *schema.Field) bool { return belongsToStep(c, f, logged) }
		if step.Edit {
			belongs = func(f *schema.Field) bool { return belongsToEdit(c, f, step, save) }
		}
		values, ok := restore(c, now, save, belongs)
		if v.Timeline.Before != nil {
			values, ok = withMerged(c, values, v.Timeline.Before, belongs), true
		}
		if ok {
			clearCorrectedDates(c, save, values)
		}
		if dispute := conflicts.Of(v.Disputes, conflicts.Steps); dispute != nil {
			values, ok = concede(dispute.Sides, step)
		}
		if !ok || c.IsFrozen(values) {
			return nil
		}
		return &Reversal{ID: fmt.Sprintf("%v/%d", save.At.Log, save.At.Seq), Step: step, Values: values}
	}
	return nil
}

// clearCorrectedDates adds to a reversal the step's dates that were corrected since, or else they would date the next
// ending. Work that stays ended keeps the date of that.
func clearCorrectedDates(c *schema.Collection, save engine.Saved, values map[string]any) {
	for _, name := range corrections.Dates(c) {
		_, restored := values[name]
		dated := writes(save, func(w engine.Wrote) bool { return w.Field == name && w.Value != nil })
		if dated && !restored && (name != c.KPI.Resolved || !c.Closed(values)) {
			values[name] = nil
		}
	}
}

// withMerged corrects the values that a save replaced by those that other machines' steps have left meanwhile.
func withMerged(c *schema.Collection, replaced, merged map[string]any, belongs func(*schema.Field) bool) map[string]any {
	values := map[string]any{}
	maps.Copy(values, replaced)
	for name, value := range merged {
		if f, _ := c.Field(name); belongs(f) {
			values[name] = value
		}
	}
	return values
}

// concede returns the values of the opposing side, if a step is all that stands against it.
func concede(sides []conflicts.Side, step steps.Step) (map[string]any, bool) {
	i := slices.IndexFunc(sides, func(s conflicts.Side) bool { return slices.Equal(steps.Parse(s.Steps), []steps.Step{step}) })
	if len(sides) != 2 || i < 0 {
		return nil, false
	}
	return maps.Clone(sides[1-i].Values), true
}

func writes(save engine.Saved, matches func(engine.Wrote) bool) bool {
	return slices.ContainsFunc(save.Wrote, matches)
}

// restore returns the values that a save replaced. A field that somebody has changed since keeps its newer value.
func restore(
	c *schema.Collection, now map[string]any, save engine.Saved, belongs func(*schema.Field) bool,
) (map[string]any, bool) {
	values := map[string]any{}
	_, reopened := c.ReopeningFields()
	newTerm := reopened != "" && writes(save, func(w engine.Wrote) bool { return w.Field == reopened })
	for _, w := range save.Wrote {
		f, known := c.Field(w.Field)
		if !known || !belongs(f) && !(newTerm && c.IsDeadline(f.Name)) {
			continue
		}
		unchanged := reflect.DeepEqual(now[f.Name], w.Value)
		switch {
		case !unchanged && f.Name == c.StatusField, unchanged && w.Lost > 0:
			return nil, false
		case unchanged && len(w.Replaced) > 0:
			values[f.Name] = w.Replaced[0].Value
		case unchanged:
			values[f.Name] = nil
		}
	}
	return values, len(values) > 0
}

// belongsToStep reports whether a field is restored with a step. Slips stay printed. A form may have corrected a name
// together with the status, so of a save without a line only the status and its dates are restored.
func belongsToStep(c *schema.Collection, f *schema.Field, logged bool) bool {
	switch endings, reopened := c.ReopeningFields(); {
	case f.Name == endings, f.Name == reopened:
		return true
	case f.KeptBy != "":
		return slices.Contains([]string{schema.KeeperRequests, schema.KeeperExtensions, schema.KeeperSignature}, f.KeptBy)
	case logged:
		return !f.IsSet()
	}
	names := []string{c.StatusField}
	for _, m := range c.Moves {
		names = append(names, m.Sets...)
	}
	if c.KPI != nil {
		names = append(names, c.KPI.Resolved, c.KPI.Waits, c.KPI.Complete)
	}
	if c.KPI != nil && c.Clock != nil {
		names = append(names, c.KPI.Due, c.Clock.First, c.Clock.Steps, c.Slips["missing"], c.Slips["papers"])
	}
	return slices.Contains(names, f.Name)
}

// belongsToEdit is like belongsToStep for a step that was written for a form. What else the officer corrected there
// stays, but a deadline goes back with what it followed from, and a procedure with its answers, papers and fee.
func belongsToEdit(c *schema.Collection, f *schema.Field, step steps.Step, save engine.Saved) bool {
	work := c.Working()
	names := []string{c.AssignedField, work.Department}
	if step.FirstMS != step.WasFirstMS {
		names = append(names, c.KPI.Due, c.FirstDueField(), c.KPI.Received, work.Kind, work.Urgent)
	}
	if step.FirstMS != step.WasFirstMS && c.Clock != nil {
		if writes(save, func(w engine.Wrote) bool { return w.Field == c.Clock.Procedure }) {
			return belongsToStep(c, f, true)
		}
		names = append(names, c.Clock.Elsewhere, c.Clock.Term)
	}
	return slices.Contains(names, f.Name) || belongsToStep(c, f, false)
}
