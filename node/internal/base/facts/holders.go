package facts

import (
	"cmp"
	"math"
	"slices"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/internal/base/facts/steps"
	"github.com/vungxa/vungxa/node/schema"
)

// Holders returns who has held a record before, oldest first, and who holds it now. It reads the steps, so the present
// holder counts wherever they say nothing. Work that ended while nobody held it is its [Finisher]'s from then on.
//
// An officer is named by her sign-in name, or by her full name where an import or an older step has only that.
func Holders(c *schema.Collection, values map[string]any) (earlier []tally.Holding, present string) {
	present, _ = values[c.AssignedField].(string)
	taken := Steps(c, values)
	if c.KPI == nil || len(taken) == 0 {
		return nil, present
	}
	all := append(assignments(c, taken), tally.Holding{Officer: present, UntilMS: math.MaxInt64})
	for i := len(all) - 2; i >= 0; i-- { // Whatever a clock said, no step came after the next one.
		all[i].UntilMS = min(all[i].UntilMS, all[i+1].UntilMS)
	}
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
		finished := tally.Holding{Officer: Finisher(c, round, c.KPI.Resolved), UntilMS: all[i].UntilMS}
		if n+1 < len(rounds) {
			finished.UntilMS = min(finished.UntilMS, *Stored(c, rounds[n+1]).Began())
		}
		if finished.Officer != "" {
			all = slices.Insert(all, i, tally.Holding{UntilMS: *ended}, finished)
			all = slices.CompactFunc(all, func(a, b tally.Holding) bool { return a.UntilMS == b.UntilMS })
		}
	}
	return all[:len(all)-1], all[len(all)-1].Officer
}

// assignments returns whom each step took the record from. Releases up to 1.1.0 note that only for a handover, so
// otherwise it is whoever the step before gave it to.
func assignments(c *schema.Collection, taken []steps.Step) (all []tally.Holding) {
	givenTo := ""
	for _, step := range taken {
		m, known := c.Move(step.Move)
		switch takes := known && m.Takes && step.Taker != ""; {
		case step.To != "" || step.From != "":
			all = append(all, tally.Holding{Officer: cmp.Or(step.From, givenTo), UntilMS: step.AtMS})
			givenTo = cmp.Or(step.To, step.Officer)
		case takes:
			all, givenTo = append(all, tally.Holding{UntilMS: step.AtMS}), step.Taker
		}
	}
	return all
}

// Finisher returns who did the work of one of a record's [Rounds], or "". That is the first officer whose step set the
// field with its end, unless she only signed or approved it.
func Finisher(c *schema.Collection, round map[string]any, endField string) string {
	reopened := Stored(c, round).Reopened
	for _, step := range Steps(c, round) {
		m, known := c.Move(step.Move)
		if known && Finishes(m, endField) && (reopened == nil || step.AtMS >= *reopened) {
			return cmp.Or(step.Taker, step.Officer)
		}
	}
	return ""
}

// Finishes reports whether a move ends work as the officer's own.
func Finishes(m *schema.Move, endField string) bool {
	return slices.Contains(m.Sets, endField) && !m.Approves && !m.ForLeader()
}
