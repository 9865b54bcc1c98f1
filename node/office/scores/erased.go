package scores

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file reads the steps of work whose personal data were erased, so that an erasure changes no score.

// standingSteps is [undo.Standing], or what an erasure has kept of that.
func standingSteps(c *schema.Collection, v *engine.View) []steps.Step {
	if standing := undo.Standing(c, v); len(standing) > 0 || v.Values[schema.StillCounted] == nil {
		return standing
	}
	return facts.Steps(c, v.Values)
}

// stepAndSaveMS is how far apart the times of a step and of its save can be. Both are read from one clock.
const stepAndSaveMS = 60_000

// restoreSteps gives each save whose step was erased the line that was kept of it. The saves come newest first.
func restoreSteps(c *schema.Collection, v *engine.View, saves []engine.Saved) {
	f, hasSteps := c.Kept(schema.KeeperSteps)
	kept := steps.Join(slices.Clone(fields.List(schema.StillCounted).Get(v.Values)))
	slices.Reverse(kept)
	for _, save := range saves {
		at := slices.IndexFunc(save.Wrote, func(w engine.Wrote) bool { return hasSteps && w.Erased && w.FieldID == f.ID })
		i := slices.IndexFunc(kept, func(line string) bool {
			step, _ := steps.ParseLine(line)
			apart := save.AtMS - cmp.Or(step.WasMS, step.AtMS)
			return max(apart, -apart) <= stepAndSaveMS
		})
		if at >= 0 && i >= 0 {
			save.Wrote[at].Value = []string{kept[i]}
			kept = slices.Delete(kept, i, i+1)
		}
	}
}
