// Package facts is the one judge of how a record stood at a given moment: open, waiting or ended, its first and its
// present deadline, and whether it was late. Its subpackage steps parses a record's steps, and feebook says what was
// paid. Lists, figures, reports, scores and the citizen's page all ask here, and compare no dates themselves.
//
// It reads only the pack and a record's values. The manual defines the words in docs/leader/counting.md, and the
// reasons are in DESIGN.md.
package facts

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Phase is where a record stands in its work.
type Phase int

// The phases.
const (
	NotReceived Phase = iota // It is only prepared, came later, or is no work at all.
	Working
	Waiting // for the citizen's papers
	Ended
)

// State is how a record stood at a moment. Times are Unix milliseconds, and nil if there is none or it isn't known.
type State struct {
	Phase Phase

	Received     *int64
	Reopened     *int64 // when the work began again, after an ending in an earlier month
	Ended        *int64
	WaitingSince *int64
	Extended     *int64

	// FirstDue is the deadline by which the work is judged, and Due the one that was last promised. An extension moves
	// only Due. A wait that began in time moves both, and they are nil while it lasts.
	FirstDue, Due *int64

	Late     bool // It ended after its first deadline, or is open past it.
	Overdue  bool // It is being worked on past its present deadline.
	Dropped  bool // It ended without a result.
	EverOpen bool // It counts as open until it ends. Work that ended on an unknown day doesn't.

	atMS int64
}

// Open reports whether the work was received and hasn't ended. Waiting work is open.
func (s State) Open() bool { return s.Phase == Working || s.Phase == Waiting }

// Began returns when the present term began.
func (s State) Began() *int64 { return cmp.Or(s.Reopened, s.Received) }

// OnTime reports whether the work is known to have ended by its first deadline.
func (s State) OnTime() bool { return s.Ended != nil && s.FirstDue != nil && !s.Late }

// RunningDue returns the present deadline, or nil while the office waits for the citizen.
func (s State) RunningDue() *int64 {
	if s.Phase == Waiting {
		return nil
	}
	return s.Due
}

// Timing is how official forms grade a moment against the first deadline.
type Timing string

// The timings. Early means on an earlier day than the deadline's.
const (
	Early  Timing = "early"
	InTime Timing = "on_time"
	Late   Timing = "late"
)

// Timing grades the work's ending, or else the moment that the state describes. It is empty if that isn't known.
func (s State) Timing(zone *time.Location) Timing {
	due := cmp.Or(s.FirstDue, s.Due)
	day := func(ms int64) string { return time.UnixMilli(ms).In(zone).Format(time.DateOnly) }
	switch {
	case s.Late:
		return Late
	case due == nil || s.Ended == nil && !s.Open():
		return ""
	case day(*cmp.Or(s.Ended, &s.atMS)) < day(*due):
		return Early
	}
	return InTime
}

// At returns how a record stood at a moment, without what is dated later. See [Missed] for a period's end.
func At(c *schema.Collection, values map[string]any, ms int64) State {
	s := judge(c, values, ms, passed(ms))
	s.atMS = ms
	return s
}

// Now returns how a record stands. All that it holds has happened, even if a fast clock has dated it after nowMS.
func Now(c *schema.Collection, values map[string]any, nowMS int64) State {
	return judge(c, values, math.MaxInt64, nowMS)
}

// Stored is like [Now] for callers that have no clock, so open work is neither late nor overdue.
func Stored(c *schema.Collection, values map[string]any) State { return Now(c, values, math.MinInt64) }

// judge takes into account what is dated up to knownMS, and compares the deadlines of open work with nowMS.
func judge(c *schema.Collection, record map[string]any, knownMS, nowMS int64) (s State) {
	if s.atMS = nowMS; c.KPI == nil {
		return s
	}
	known := func(ms *int64) *int64 {
		if ms != nil && *ms > knownMS {
			return nil
		}
		return ms
	}
	values := RoundAt(c, record, knownMS)
	_, reopened := c.ReopeningFields()
	received, _, _ := c.Fact(record)
	_, ended, _ := c.Fact(values)
	s.Received, s.Reopened, s.Ended = known(received), c.Moment(reopened, values), known(ended)
	s.FirstDue, s.Due, s.EverOpen = c.FirstDeadline(values), c.Moment(c.KPI.Due, values), c.EverOpen(values)
	if extended := c.ExtendedAt(values); known(extended) != nil {
		s.Extended, s.Due = extended, cmp.Or(replacedAfter(c, values, knownMS), s.Due)
	} else if extended != nil {
		s.Due = s.FirstDue
	}

	if s.Ended != nil || ended == nil && c.Closed(values) {
		s.Phase, s.Late = Ended, s.Ended != nil && isPast(s.FirstDue, *s.Ended)
		_, s.Dropped = c.Dropped(values)
		return s
	}
	if !s.EverOpen || received != s.Received {
		return s
	}
	s.Phase, s.Late = Working, isPast(s.FirstDue, nowMS)
	since, waiting := waitAt(c, values, knownMS)
	if !waiting {
		s.Overdue = isPast(s.Due, nowMS)
		return s
	}
	s.Phase, s.WaitingSince = Waiting, since
	if since == nil || !isPast(s.Due, *since) {
		s.Due = nil
	}
	return s
}

// Missed reports whether work that is still open at a past moment has missed a deadline. A deadline on a period's last
// millisecond is missed within that period.
func Missed(deadlineMS, ms int64) bool { return isPast(&deadlineMS, passed(ms)) }

// passed returns the time with which deadlines are compared at a past moment. If that can end a period, as the last
// millisecond of a minute can in some zone, it has passed too.
func passed(ms int64) int64 {
	if ms%60_000 == 59_999 {
		return ms + 1
	}
	return ms
}

// isPast reports whether something happened after a deadline. Its own millisecond is still in time.
func isPast(deadline *int64, ms int64) bool { return deadline != nil && ms > *deadline }

// replacedAfter returns the deadline that the first extension after a moment replaced, or nil.
func replacedAfter(c *schema.Collection, values map[string]any, ms int64) *int64 {
	if ms == math.MaxInt64 {
		return nil
	}
	for _, step := range Steps(c, values) {
		if step.AtMS > ms && step.DueMS != 0 {
			return &step.DueMS
		}
	}
	return nil
}

// waitAt reports whether open work was waiting for papers at a moment, and since when. The fields hold the last wait,
// and the steps the earlier ones.
func waitAt(c *schema.Collection, values map[string]any, ms int64) (since *int64, waiting bool) {
	switch asked, came := c.Moment(c.KPI.Waits, values), c.Moment(c.KPI.Complete, values); {
	case asked == nil:
		return nil, c.Awaits(values)
	case *asked <= ms && (c.Waiting(values) || ms < *came):
		return asked, true
	case *asked <= ms:
		return nil, c.Awaits(values)
	}
	for _, step := range Steps(c, values) {
		if m, ok := c.Move(step.Move); ok && step.AtMS <= ms && m.To != "" {
			if since = nil; m.Clock == schema.ClockPause {
				since = &step.AtMS
			}
		}
	}
	return since, since != nil
}

// Steps returns the steps in a record's values that weren't taken back, oldest first.
func Steps(c *schema.Collection, values map[string]any) []steps.Step {
	f, ok := c.Kept(schema.KeeperSteps)
	if !ok {
		return nil
	}
	return steps.Standing(stepLines(f, values), nil)
}

// stepLines returns the lines of a record's steps, or else what an erasure has kept of them.
func stepLines(f *schema.Field, values map[string]any) []string {
	lines, written := values[f.Name].([]string)
	if kept, has := values[schema.StillCounted].([]string); has && !written {
		return steps.Join(slices.Clone(kept))
	}
	return lines
}
