package steplog

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/schema"
)

// Is reports whether two lines are the same step, even if its time was corrected in one.
func (s Step) Is(other Step) bool { return s.original() == other.original() }

func (s Step) original() Step {
	s.AtMS, s.WasMS = cmp.Or(s.WasMS, s.AtMS), 0
	return s
}

// Current returns a step as the record has it now, and whether it still has it.
func Current(c *schema.Collection, v *engine.View, step Step) (Step, bool) {
	if f, ok := c.Kept(schema.KeeperSteps); ok {
		all := Parse(lines(f, v))
		if i := slices.IndexFunc(all, step.Is); i >= 0 {
			return all[i], true
		}
	}
	return Step{}, false
}

// Redate adds to a change the record's steps, with other times for some that [Current] has returned.
func Redate(c *schema.Collection, v *engine.View, change map[string]any, times map[Step]int64) error {
	f, ok := c.Kept(schema.KeeperSteps)
	if !ok || len(times) == 0 {
		return nil
	}
	all := lines(f, v)
	for i := range all {
		step, _ := parse(all[i])
		if atMS, moves := times[step]; moves {
			step.AtMS, step.WasMS = atMS, step.original().AtMS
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

// withoutOutdated keeps one line of each corrected step. A machine that was apart still has the old line in its list.
func withoutOutdated(all []string) []string {
	corrected := map[Step]Step{}
	for _, step := range Parse(all) {
		if step.WasMS != 0 {
			corrected[step.original()] = step
		}
	}
	if len(corrected) == 0 {
		return all
	}
	return slices.DeleteFunc(all, func(line string) bool {
		step, _ := parse(line)
		kept, ok := corrected[step.original()]
		return ok && kept != step
	})
}

// onlyRedates reports whether a write corrects the times of a record's steps, and adds none.
func onlyRedates(c *schema.Collection, w engine.Wrote) bool {
	if f, ok := c.Kept(schema.KeeperSteps); !ok || w.Field != f.Name {
		return false
	}
	list, _ := w.Value.([]string)
	steps := Parse(list)
	hasLast := func(past engine.Past) bool {
		list, _ := past.Value.([]string)
		return slices.ContainsFunc(Parse(list), steps[len(steps)-1].Is)
	}
	return slices.ContainsFunc(steps, func(s Step) bool { return s.WasMS != 0 }) &&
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
