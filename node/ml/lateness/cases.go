package lateness

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Past is a snapshot of an office's records with deadlines, from which the model is trained.
type Past struct {
	now   time.Time
	zone  *time.Location
	ruler deadline.Ruler
	cases []job
	// By register, sorted: when each case began, when it ended, and when those were due that
	// are past it and those that missed it.
	began, ended, cameDue, missed map[string][]int
}

// job is a record with a deadline. Its moments are in working minutes.
type job struct {
	register, kind, department string
	weekday                    time.Weekday
	received, due              int
	resolved, papers           int // never: not yet. papers: when the citizen was asked for more
	late                       bool
}

const never = math.MaxInt

// NewPast returns an empty training set that covers the last two years.
func NewPast(calendar *deadline.Calendar, now time.Time) *Past {
	return &Past{
		now: now, zone: calendar.Zone, ruler: calendar.Ruler(now.AddDate(-2, 0, 0), now.AddDate(1, 0, 0)),
		began: map[string][]int{}, ended: map[string][]int{}, cameDue: map[string][]int{}, missed: map[string][]int{},
	}
}

// Add adds a record. It is judged by its first deadline, so an extension counts as late.
func (p *Past) Add(c *schema.Collection, values map[string]any) {
	state := facts.Now(c, values, p.now.UnixMilli())
	deadline := state.FirstDue
	if deadline == nil || state.Phase != facts.Working && state.Ended == nil {
		return
	}
	j, ok := p.job(c, values, *deadline)
	if !ok {
		return
	}
	p.began[c.ID], p.ended[c.ID] = append(p.began[c.ID], j.received), append(p.ended[c.ID], j.resolved)
	if *deadline >= p.now.UnixMilli() {
		return // of these, only the quick ones have an outcome yet
	}
	j.late = state.Late
	p.cases, p.cameDue[c.ID] = append(p.cases, j), append(p.cameDue[c.ID], j.due)
	if j.late {
		p.missed[c.ID] = append(p.missed[c.ID], j.due)
	}
}

func (p *Past) job(c *schema.Collection, values map[string]any, deadline int64) (job, bool) {
	at := func(ms *int64) int {
		if ms != nil {
			if minutes, ok := p.ruler.At(time.UnixMilli(*ms)); ok {
				return minutes
			}
		}
		return never
	}
	values = facts.LastRound(c, values)
	received, resolved, _ := c.Fact(values)
	j := job{register: c.ID, received: at(received), due: at(&deadline), resolved: at(resolved), papers: at(c.Moment(c.KPI.Waits, values))}
	if j.due == never || j.due <= j.received {
		return j, false
	}
	kind := c.Working().Kind
	if c.Clock != nil {
		kind = c.Clock.Procedure
	}
	j.kind = fields.Text(kind).Get(values)
	j.department = fields.Text(c.Working().Department).Get(values)
	j.weekday = time.UnixMilli(*received).In(p.zone).Weekday()
	return j, true
}

func (p *Past) sort() {
	slices.SortStableFunc(p.cases, func(a, b job) int { return cmp.Or(a.due-b.due, a.received-b.received) })
	for _, byRegister := range []map[string][]int{p.began, p.ended, p.cameDue, p.missed} {
		for _, moments := range byRegister {
			slices.Sort(moments)
		}
	}
}

// before counts the sorted moments before one.
func before(moments []int, t int) int { return sort.SearchInts(moments, t) }

// backlog is how many records of a register were open at a moment.
func (p *Past) backlog(register string, t int) int {
	return max(0, before(p.began[register], t)-before(p.ended[register], t))
}

// lately counts what came due in the working week before a moment, and what of it was late.
func (p *Past) lately(register string, t int) (late, all int) {
	const week = 5 * 8 * 60
	count := func(moments []int) int { return before(moments, t) - before(moments, t-week) }
	return count(p.missed[register]), count(p.cameDue[register])
}
