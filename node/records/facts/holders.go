package facts

import (
	"cmp"
	"math"
	"slices"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Holders returns who has held a record before, oldest first, and who holds it now. It reads the steps, so the present
// holder counts wherever they say nothing. Work that ended while nobody held it is its [Finisher]'s from then on. Any
// other time in which nobody here held it goes by its [Listings].
//
// An officer is named by her sign-in name, or by her full name where an import or an older step has only that.
func Holders(c *schema.Collection, values map[string]any) (earlier []tally.Holding, present string) {
	earlier, present = ownHolders(c, values)
	return withListed(earlier, present, Listings(c, values))
}

func ownHolders(c *schema.Collection, values map[string]any) (earlier []tally.Holding, present string) {
	present, _ = values[c.AssignedField].(string)
	taken := Steps(c, values)
	if c.KPI == nil || len(taken) == 0 {
		return nil, present
	}
	all := append(assignments(c, inOrder(c, values, taken)), tally.Holding{Officer: present, UntilMS: math.MaxInt64})
	rounds := Rounds(c, values)
	if rounds == nil {
		rounds = append(rounds, values)
	}
	for n, round := range rounds {
		_, ended, _ := c.Fact(round)
		if ended == nil {
			continue
		}
		i := slices.IndexFunc(all, func(h tally.Holding) bool { return h.UntilMS > *ended })
		if i < 0 || all[i].Officer != "" {
			continue
		}
		nextMS := int64(math.MaxInt64)
		if n+1 < len(rounds) {
			nextMS = *Stored(c, rounds[n+1]).Began()
		}
		finisher, _ := Finisher(c, round, c.KPI.Resolved, nextMS)
		finished := tally.Holding{Officer: finisher, UntilMS: min(all[i].UntilMS, nextMS)}
		if finished.Officer != "" {
			all = slices.Insert(all, i, tally.Holding{UntilMS: *ended}, finished)
			all = slices.CompactFunc(all, func(a, b tally.Holding) bool { return a.UntilMS == b.UntilMS })
		}
	}
	return all[:len(all)-1], all[len(all)-1].Officer
}

// inOrder corrects the times of steps that a wrong clock has dated. One before the receipt was taken with the step
// before it, and none was taken after the next one.
func inOrder(c *schema.Collection, values map[string]any, taken []steps.Step) []steps.Step {
	if received, _, _ := c.Fact(values); received != nil {
		previous := *received
		for i := range taken {
			if taken[i].AtMS < *received {
				taken[i].AtMS = previous
			}
			previous = taken[i].AtMS
		}
	}
	for i := len(taken) - 2; i >= 0; i-- {
		taken[i].AtMS = min(taken[i].AtMS, taken[i+1].AtMS)
	}
	return taken
}

// assignments returns whom each step took the record from. Releases up to 1.1.0 note that only for a handover, so
// otherwise it is whoever the step before gave it to.
func assignments(c *schema.Collection, taken []steps.Step) (all []tally.Holding) {
	givenTo, last := "", steps.Step{}
	for _, step := range taken {
		m, known := c.Move(step.Move)
		switch takes := known && m.Takes && step.Taker != ""; {
		case step.Move == steps.CorrectHolder: // She has had it since the step before.
			givenTo = step.To
		case step.To != "" && step.To == last.To && step.From == last.From: // Two machines have done the same.
		case step.To != "" || step.From != "":
			all = append(all, tally.Holding{Officer: cmp.Or(step.From, givenTo), UntilMS: step.AtMS})
			if givenTo, last = step.To, step; givenTo == "" && known && m.Takes {
				givenTo = step.Officer
			}
		case takes:
			all, givenTo, last = append(all, tally.Holding{UntilMS: step.AtMS}), step.Taker, step
		}
	}
	return all
}

// Finisher returns who did the work of one of a record's [Rounds], or "", and when. That is the first officer whose
// step set the field with its end, unless she only signed or approved it. A step in a later month than the ending counts
// only if it needs open work, and was taken before nextMS, when the next round began.
func Finisher(c *schema.Collection, round map[string]any, endField string, nextMS int64) (officer string, atMS int64) {
	state := Stored(c, round)
	for _, step := range Steps(c, round) {
		m, known := c.Move(step.Move)
		if !known || !Finishes(m, endField) || state.Reopened != nil && step.AtMS < *state.Reopened {
			continue
		}
		isLater := state.Ended != nil && monthOf(c, step.AtMS) > monthOf(c, *state.Ended)
		if !isLater || step.AtMS < nextMS && needsOpenWork(c, m) {
			return cmp.Or(step.Taker, step.Officer), step.AtMS
		}
	}
	return "", 0
}

// needsOpenWork reports whether a move can't follow an ending, as handing over a result can.
func needsOpenWork(c *schema.Collection, m *schema.Move) bool {
	return !slices.ContainsFunc(m.From, func(status string) bool {
		return c.Closed(map[string]any{c.StatusField: status})
	})
}

// Finishes reports whether a move ends work as the officer's own.
func Finishes(m *schema.Move, endField string) bool {
	return slices.Contains(m.Sets, endField) && !m.Approves && !m.ForLeader()
}
