package facts

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Basis is why an officer holds a record.
type Basis int

// The bases, of which the earlier prevails.
const (
	Assigned Basis = iota // She was given it here, or took it.
	Finished              // She has finished work that nobody held.
	Listed                // Its [Listings] name her.
)

// Tenure is a time during which one officer held a record, or nobody did. It lasts until the next one begins.
//
// An officer is named by her sign-in name, or by her full name where an import or a step has only that.
type Tenure struct {
	Officer  string
	SinceMS  int64 // the least number for the first one
	Basis    Basis
	By       string // who made the change
	Handover steps.Handover

	corrects bool // Its step says who did work that had ended.
}

// Holder returns who holds a record now, or for whom it counts if it has ended. It is "" if there is nobody.
func Holder(c *schema.Collection, values map[string]any) string {
	if named, _ := values[c.AssignedField].(string); named != "" && values[EndField(c)] == nil || c.AssignedField == "" {
		return named // This spares reading the steps.
	}
	all := Tenures(c, values)
	return all[len(all)-1].Officer
}

// Tenures returns who has held a record, oldest first. The last is its [Holder]. It reads the steps, so the assigned
// officer counts wherever they say nothing.
func Tenures(c *schema.Collection, values map[string]any) []Tenure {
	all := assignments(c, inOrder(c, values))
	all[len(all)-1].Officer, _ = values[c.AssignedField].(string)
	rounds := Rounds(c, values)
	if rounds == nil {
		rounds = append(rounds, values)
	}
	listings := Listings(c, values)
	for n, round := range rounds {
		nextMS := int64(math.MaxInt64)
		if n+1 < len(rounds) {
			nextMS = *Stored(c, rounds[n+1]).Began()
		}
		if ended := endedBy(c, round); ended != nil {
			all = settle(c, round, all, listings, *ended, nextMS)
		}
	}
	for i := len(all) - 1; i > 0; i-- {
		if all[i].corrects { // The ending that it was about has been removed since.
			all[i-1].Officer = all[i].Officer
			all = slices.Delete(all, i, i+1)
		}
	}
	return withListed(all, listings)
}

// EndField returns the field that says when a register's work ended, or "". An outgoing document has no deadline, and
// ends on the day of its number.
func EndField(c *schema.Collection) string {
	switch {
	case c.KPI != nil:
		return c.KPI.Resolved
	case c.Numbering != nil:
		return c.Numbering.Date
	}
	return ""
}

// endedBy returns the latest time at which work may have ended, or nil. For a date, that is the end of the day.
func endedBy(c *schema.Collection, values map[string]any) *int64 {
	switch at := values[EndField(c)].(type) {
	case int64:
		return &at
	case string:
		if day, err := time.ParseInLocation(time.DateOnly, at, c.Zone()); err == nil {
			return new(day.AddDate(0, 0, 1).UnixMilli() - 1)
		}
	}
	return nil
}

// settle replaces the changes between a round's ending and the next round by their effect. Each says who did the work,
// but for two. A handover moves no finished work, since its machine hadn't heard of the end. Late work moves only by a
// correction, which whoever has tried to pass it on can't make. If nobody is left, the work is its finisher's.
func settle(
	c *schema.Collection, round map[string]any, all []Tenure, listings []Listing, endedMS, nextMS int64,
) []Tenure {
	first, end := 1, 1
	for ; end < len(all) && all[end].SinceMS < nextMS; end++ {
		if first == end && all[end].SinceMS <= endedMS && !all[end].corrects {
			first++
		}
	}
	held, last := &all[first-1], all[end-1].Officer
	finisher := ""
	if held.Officer == "" || first < end {
		finisher = finisherOf(c, round, nextMS)
	}
	var passers []string
	for _, change := range all[first:end] {
		isCorrection := change.corrects && !slices.Contains(passers, change.By)
		hasKeeper := cmp.Or(held.Officer, finisher, listedAt(listings, endedMS)) != ""
		if hasKeeper && !isCorrection && (change.Handover != "" || Stored(c, round).Late) {
			passers = append(passers, change.By)
		} else {
			held.Officer = change.Officer
		}
	}
	var effect []Tenure
	keeper := held.Officer
	if keeper == "" && finisher != "" {
		keeper, effect = finisher, append(effect, Tenure{Officer: finisher, SinceMS: endedMS, Basis: Finished, By: finisher})
	}
	if nextMS != math.MaxInt64 && keeper != last {
		effect = append(effect, Tenure{Officer: last, SinceMS: nextMS})
	}
	return slices.Replace(all, first, end, effect...)
}

const (
	minuteMS = 60_000
	dayMS    = 24 * 60 * minuteMS
	// SlackMS is how long before a record's receipt or entry a step can be dated without its clock being far off.
	SlackMS = 31 * dayMS
)

// inOrder returns a record's steps, and corrects the times that a wrong clock has given them. None was taken before
// the receipt, or after the next one. If a change of holder has a time that can't be true, it takes effect with the
// next step or the ending, and until then not at all. So it moves no delay.
func inOrder(c *schema.Collection, values map[string]any) []steps.Step {
	taken := Steps(c, values)
	if len(taken) == 0 {
		return nil
	}
	nextMS := int64(math.MaxInt64 - 1)
	endedMS := *cmp.Or(endedBy(c, values), &nextMS)
	if received, _, _ := c.Fact(values); received != nil {
		previous := *received
		for i, step := range taken {
			switch {
			case step.AtMS >= *received:
				previous = step.AtMS
			case step.From != "" && step.AtMS < *received-SlackMS:
				taken[i].AtMS = max(previous, endedMS)
			default:
				taken[i].AtMS = previous
			}
		}
	}
	for i, step := range slices.Backward(taken) {
		at := min(step.AtMS, nextMS)
		nextMS = at
		// The step that ends work is dated a little after the ending, and so is one that has just been given its time.
		if after := at - endedMS; after > 0 && (at < step.AtMS && after < dayMS || !step.Edit && after < minuteMS) {
			at = endedMS
		}
		taken[i].AtMS = at
	}
	return taken
}

// assignments returns whom the steps have given a record to. A step also says whom it took the record from, but up to
// release 1.1.0 only for a handover.
func assignments(c *schema.Collection, taken []steps.Step) []Tenure {
	all, last := []Tenure{{SinceMS: math.MinInt64}}, steps.Step{}
	for _, step := range taken {
		m, known := c.Move(step.Move)
		next := Tenure{
			Officer: step.To, SinceMS: step.AtMS, By: step.Officer, Handover: step.Handover,
			corrects: step.Move == steps.CorrectHolder,
		}
		switch before, takes := &all[len(all)-1], known && m.Takes; {
		case step.To != "" && step.To == last.To && step.From == last.From: // Two machines have done the same.
			continue
		case step.To != "" || step.From != "":
			if before.Officer = cmp.Or(step.From, before.Officer); step.To == "" && takes {
				next.Officer = step.Officer
			}
		case takes && step.Taker != "":
			before.Officer, next.Officer, next.By = "", step.Taker, step.Taker
		default:
			continue
		}
		all, last = append(all, next), step
	}
	return all
}

// finisherOf returns who did the work of one of a record's [Rounds], or "". That is the first officer whose
// step set the field with its end, unless she only signed or approved it. A step in a later month than the ending counts
// only if it needs open work, and was taken before nextMS, when the next round began.
func finisherOf(c *schema.Collection, round map[string]any, nextMS int64) string {
	for _, step := range Steps(c, round) {
		m, known := c.Move(step.Move)
		if !known || !Finishes(m, EndField(c)) {
			continue
		}
		state := Stored(c, round)
		if state.Reopened != nil && step.AtMS < *state.Reopened {
			continue
		}
		isLater := state.Ended != nil && monthOf(c, step.AtMS) > monthOf(c, *state.Ended)
		if !isLater || step.AtMS < nextMS && needsOpenWork(c, m) {
			return cmp.Or(step.Taker, step.Officer)
		}
	}
	return ""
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
