package undo

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Current returns a step as the record has it now, and whether it still has it.
func Current(c *schema.Collection, v *engine.View, step steps.Step) (steps.Step, bool) {
	if f, ok := c.Kept(schema.KeeperSteps); ok {
		all := steps.Parse(lines(f, v))
		if i := slices.IndexFunc(all, step.Is); i >= 0 {
			return all[i], true
		}
	}
	return steps.Step{}, false
}

// Redate adds to a change the record's steps, with other times for some that [Current] has returned.
func Redate(c *schema.Collection, v *engine.View, change map[string]any, times map[steps.Step]int64) error {
	f, ok := c.Kept(schema.KeeperSteps)
	if !ok || len(times) == 0 {
		return nil
	}
	all := lines(f, v)
	for i := range all {
		step, _ := steps.ParseLine(all[i])
		if atMS, moves := times[step]; moves {
			step.AtMS, step.WasMS = atMS, cmp.Or(step.WasMS, step.AtMS)
			line, err := json.Marshal(step)
			if err != nil {
				return fmt.Errorf("encode a step: %w", err)
			}
			all[i] = string(line)
		}
	}
	change[f.Name] = all[max(0, len(all)-schema.MaxItems):]
	return nil
}

// onlyRedates reports whether a write corrects the times of a record's steps, and adds none.
func onlyRedates(c *schema.Collection, w engine.Wrote) bool {
	if f, ok := c.Kept(schema.KeeperSteps); !ok || w.Field != f.Name {
		return false
	}
	list, _ := w.Value.([]string)
	taken := steps.Parse(list)
	hasLast := func(past engine.Past) bool {
		list, _ := past.Value.([]string)
		return slices.ContainsFunc(steps.Parse(list), taken[len(taken)-1].Is)
	}
	return slices.ContainsFunc(taken, func(s steps.Step) bool { return s.WasMS != 0 }) &&
		slices.ContainsFunc(w.Replaced, hasLast)
}

// undoRedating puts back the dates that a save corrected, so that they are still taken back with their step.
func undoRedating(values map[string]any, save engine.Saved) {
	for _, w := range save.Wrote {
		if len(w.Replaced) > 0 && reflect.DeepEqual(values[w.Field], w.Value) {
			values[w.Field] = w.Replaced[0].Value
		}
	}
}
