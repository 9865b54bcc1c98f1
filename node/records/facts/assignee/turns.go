// Package assignee says who has to act on a piece of work, and since when.
//
// It is the holder's turn, except while the work waits for a signature or an approval. That time doesn't count against
// her. Asking for an extension is no such wait, because she can go on working. Lists, reminders, figures by officer and
// scores all ask this package. It reads only the pack and a record's values, and stores nothing.
package assignee

import (
	"cmp"
	"math"
	"slices"

	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Leaders stands for whichever leader signs, where a record names no approver. It can't be a sign-in name.
const Leaders = "(leaders)"

// Never is the end of a wait that goes on, and the holder's deadline meanwhile.
const Never = math.MaxInt64

// Turn is an approver's turn to act.
type Turn struct {
	Approver string // an officer as the record names her, or Leaders
	SinceMS  int64  // 0 if it isn't known
}

// Awaited returns whose approval a record waits for. It returns false if the work is finished, or its holder's turn.
func Awaited(c *schema.Collection, values map[string]any) (Turn, bool) {
	submit := submission(c)
	if submit == nil || !isWaiting(c, submit, values) {
		return Turn{}, false
	}
	_, sinceMS := readWaits(c, values)
	turn := Turn{approver(c, submit, values), sinceMS}
	return turn, turn.Approver != ""
}

// DelayedBy returns the approver who answers for a record's first deadline, or "" if its holder does. The approver
// does while she has work that was submitted in time, and afterwards if it was late only because of the waiting.
func DelayedBy(c *schema.Collection, values map[string]any) string {
	submit := submission(c)
	if submit == nil {
		return ""
	}
	state := facts.Stored(c, values)
	ended, due := state.Ended, state.FirstDue
	if due == nil || ended != nil && !state.Late || ended == nil && !isWaiting(c, submit, values) {
		return ""
	}
	if own := WaitsOf(c, values).Deadline(*due, 0); own == Never || ended != nil && *ended <= own {
		return approver(c, submit, values)
	}
	return ""
}

// submission returns the move that passes a register's work to its approver, or nil.
func submission(c *schema.Collection) *schema.Move {
	for _, m := range c.Moves {
		advances := func(answer *schema.Move) bool { return answer.Decides == m.Requests && answer.To != "" }
		if m.Requests != "" && slices.ContainsFunc(c.Moves, advances) || slices.Contains(c.Working().Approval, m.To) {
			return m
		}
	}
	return nil
}

func isWaiting(c *schema.Collection, submit *schema.Move, values map[string]any) bool {
	status, _ := values[c.StatusField].(string)
	submitted := values[submit.Requests] != nil || slices.Contains(c.Working().Approval, status)
	return submitted && !c.Done(values) && !c.Awaits(values)
}

// approver returns "" for work that its holder gave to herself, since she can approve it too.
func approver(c *schema.Collection, submit *schema.Move, values map[string]any) string {
	needsLeader := func(m *schema.Move) bool { return m.Approves && m.ForLeader() }
	giver, _ := values[c.Working().By].(string)
	switch {
	case giver == "" || submit.Requests != "" || slices.ContainsFunc(c.Moves, needsLeader):
		return Leaders
	case giver == facts.Holder(c, values):
		return ""
	}
	return giver
}

// Wait is a time during which work was with its approver.
type Wait struct{ FromMS, ToMS int64 }

// Waits are in order, and don't overlap.
type Waits []Wait

// At reports whether the work was with its approver at a time.
func (all Waits) At(ms int64) bool {
	return slices.ContainsFunc(all, func(w Wait) bool { return w.FromMS <= ms && ms < w.ToMS })
}

// Deadline returns the holder's own deadline, for a due time that was set at setMS. Her clock stands still during each
// later wait that began in time, so work that is sent back leaves her the time that she had left.
func (all Waits) Deadline(dueMS, setMS int64) int64 {
	for _, w := range all {
		switch {
		case w.FromMS > dueMS || w.ToMS <= setMS:
		case w.ToMS == Never:
			return Never
		default:
			dueMS += w.ToMS - max(w.FromMS, setMS)
		}
	}
	return dueMS
}

// WaitsOf returns a record's waits. If the present one's beginning isn't known, it is taken to be the earliest that is
// possible.
func WaitsOf(c *schema.Collection, values map[string]any) Waits {
	all, _ := readWaits(c, values)
	return all
}

// readWaits also returns when the present wait began, or 0.
func readWaits(c *schema.Collection, values map[string]any) (all Waits, sinceMS int64) {
	submit := submission(c)
	if submit == nil || approver(c, submit, values) == "" {
		return nil, 0
	}
	received, ended, _ := c.Fact(values)
	earliest := *cmp.Or(received, new(int64)) // Whatever a clock said, no wait began before this.
	var began steps.Step
	endAt := func(ms int64) {
		if from := max(began.AtMS, earliest); began.AtMS != 0 && from < ms {
			all, earliest = append(all, Wait{from, ms}), ms
		}
		began = steps.Step{}
	}
	approved := false // The wait then lasts to the work's end, unless the work is opened again.
	taken := facts.Steps(c, values)
	for _, s := range taken {
		switch m, known := c.Move(s.Move); {
		case !known:
		case m == submit:
			if approved {
				endAt(s.AtMS)
			}
			wasApart := slices.ContainsFunc(taken, func(o steps.Step) bool { return o.N == began.N && o != began })
			if approved = false; !wasApart || s.AtMS < began.AtMS { // Of two that were taken apart, the earlier counts.
				began = s
			}
		case c.Closed(map[string]any{c.StatusField: m.To}):
			approved = true
		case m.Decides != "" && m.Decides == submit.Requests,
			m.To != "" && m.To != submit.To && slices.Contains(m.From, cmp.Or(submit.To, submit.From[0])):
			endAt(s.AtMS)
		}
	}
	if isWaiting(c, submit, values) {
		requested, _ := values[submit.Requests].(int64)
		if at := cmp.Or(began.AtMS, requested); at != 0 {
			sinceMS = max(at, earliest)
		}
		all = append(all, Wait{cmp.Or(sinceMS, earliest), Never})
	} else if ended != nil {
		endAt(*ended)
	}
	return all, sinceMS
}
