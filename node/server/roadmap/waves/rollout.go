// Package waves plans and controls a staged rollout to a province's communes.
//
// [Plan] divides the communes into waves, each with a mix of easy and hard ones. A [Rollout] is computed from its
// events, which are also the history that users read. [Rollout.Hear] turns the offices' reports into events, and
// [Rollout.Next] decides whether to open the next wave or to halt.
//
// The package only computes. The caller supplies the time and the evidence, and stores the events.
package waves

import (
	"slices"
	"time"
)

// Policy sets the sizes of waves, and how much evidence opens or stops them.
type Policy struct {
	Shares     []int `json:"shares" yaml:"shares" nullable:"false" doc:"Percent of the communes in each wave but the last."`
	WorkDays   int   `json:"work_days" yaml:"work_days" doc:"Days of work after which an office counts as well."`
	Well       int   `json:"well" yaml:"well" doc:"Percent of a wave's offices, without the silent, that have to be well."`
	LeastWell  int   `json:"least_well" yaml:"least_well" doc:"And at least so many, or half of a small wave."`
	Faults     int   `json:"faults" yaml:"faults" doc:"So many faults stop it, if they have a trait in common or reach the share."`
	FaultShare int   `json:"fault_share" yaml:"fault_share" doc:"Percent of the offices that have answered."`
	SilentDays int   `json:"silent_days" yaml:"silent_days" doc:"An office that wasn't heard for so long is silent."`
}

// The kinds of rollout events. Those from Waiting on are also the states of a commune.
const (
	Planned = "planned"
	Opened  = "opened"
	Paused  = "paused"
	Stopped = "stopped"
	Resumed = "resumed"
	Done    = "done"
	Back    = "back"
	Placed  = "placed"

	Waiting  = "waiting"
	Took     = "took"
	Well     = "well"
	Fault    = "fault"
	Returned = "returned"
)

// Going is the state of a rollout that is neither Paused, Stopped, Done nor taken Back.
const Going = "going"

// RolloutEvent is one event in a rollout's history. Events are stored as JSON, and never changed. What is the kind of
// event, and Count is out of Of offices. Kind, Subject, Title and Policy describe the rollout, in the Planned event.
type RolloutEvent struct {
	What    string   `json:"what"`
	AtMS    int64    `json:"at_ms"`
	By      string   `json:"by,omitempty" doc:"Absent: the program."`
	Wave    int      `json:"wave,omitempty"`
	Commune string   `json:"commune,omitempty"`
	Hard    bool     `json:"hard,omitempty"`
	Why     string   `json:"why,omitempty"`
	Count   int      `json:"count,omitempty" doc:"Offices that were well when a wave opened, or had faults when it stopped."`
	Of      int      `json:"of,omitempty"`
	Traits  []string `json:"traits,omitempty" nullable:"false" doc:"Of a commune; when it stopped, what all faults had in common and no office that was well."`

	Kind    string  `json:"kind,omitempty"`
	Subject string  `json:"subject,omitempty"`
	Title   string  `json:"title,omitempty"`
	Policy  *Policy `json:"policy,omitempty"`
}

// Recipient is a commune in a rollout, with its wave and progress. Hard is as in [Candidate], Silent means that it
// hasn't been heard from lately, and TookMS is when it received the rollout.
type Recipient struct {
	Code   string `json:"code"`
	Wave   int    `json:"wave"`
	Hard   bool   `json:"hard"`
	State  string `json:"state" enum:"waiting,took,well,fault,returned"`
	Why    string `json:"why" doc:"Of a fault."`
	Silent bool   `json:"silent" doc:"It counts neither way."`

	Unheard []string `json:"unheard,omitempty" doc:"The names of the machines that make it silent, for a release."`

	TookMS   int64 `json:"-"`
	traits   []string
	accepted bool // a person has seen its fault and gone on
}

// Rollout is the state of the staged delivery of one release, rule, phase or register.
type Rollout struct {
	ID         string         `json:"id"`
	Kind       string         `json:"kind" enum:"release,rule,phase,register"`
	Subject    string         `json:"subject" doc:"The version, the rule's id or the phase's number."`
	Title      string         `json:"title"`
	State      string         `json:"state" enum:"going,paused,stopped,done,back"`
	Open       int            `json:"open" doc:"How many waves are open."`
	Policy     Policy         `json:"policy"`
	Recipients []Recipient    `json:"recipients" nullable:"false"`
	Story      []RolloutEvent `json:"story" nullable:"false" doc:"What happened to the whole, and each fault."`

	Events   int     `json:"-"` // how many were applied
	BeganMS  int64   `json:"-"`
	EndedMS  int64   `json:"-"` // when it was done or taken back
	openedMS []int64 // by wave
}

// Clone returns a rollout to which events can be applied without changing r.
func (r *Rollout) Clone() *Rollout {
	c := *r
	c.Recipients, c.Story, c.openedMS = slices.Clone(r.Recipients), slices.Clone(r.Story), slices.Clone(r.openedMS)
	return &c
}

// Apply updates the rollout with events. It ignores kinds that only a later program knows.
func (r *Rollout) Apply(events ...RolloutEvent) {
	for _, e := range events {
		r.Events++
		if e.Commune == "" {
			r.turn(e)
		} else {
			r.move(e)
		}
	}
}

func (r *Rollout) turn(e RolloutEvent) {
	if r.State == Back && e.What != Opened {
		return // Another member of the province's cluster hadn't heard of the rollback, which is final.
	}
	switch e.What {
	case Planned:
		r.Kind, r.Subject, r.Title, r.State, r.BeganMS = e.Kind, e.Subject, e.Title, Going, e.AtMS
		if e.Policy != nil {
			r.Policy, e.Policy = *e.Policy, nil
		}
	case Opened:
		if e.Wave != r.Open+1 {
			return // two members of a province's cluster have opened it at once
		}
		r.Open, r.openedMS = r.Open+1, append(r.openedMS, e.AtMS)
	case Resumed:
		for i, c := range r.Recipients {
			r.Recipients[i].accepted = c.accepted || r.State == Stopped && c.State == Fault
		}
		r.State, r.EndedMS = Going, 0
	case Paused, Stopped:
		r.State, r.EndedMS = e.What, 0
	case Done, Back:
		r.State, r.EndedMS = e.What, e.AtMS
	default:
		return
	}
	r.Story = append(r.Story, e)
}

func (r *Rollout) move(e RolloutEvent) {
	if e.What == Placed {
		r.Recipients = append(r.Recipients, Recipient{Code: e.Commune, Wave: e.Wave, Hard: e.Hard, State: Waiting, traits: e.Traits})
		return
	}
	at := slices.IndexFunc(r.Recipients, func(c Recipient) bool { return c.Code == e.Commune })
	if at < 0 || !slices.Contains([]string{Waiting, Took, Well, Fault, Returned}, e.What) {
		return
	}
	c := &r.Recipients[at]
	c.State, c.Why, c.accepted = e.What, e.Why, false
	if e.Traits != nil {
		c.traits = e.Traits
	}
	switch e.What {
	case Took:
		c.TookMS = e.AtMS
	case Waiting:
		c.TookMS = 0
	case Fault:
		c.TookMS, r.Story = 0, append(r.Story, e)
	}
}

// Waves returns the number of waves.
func (r *Rollout) Waves() (n int) {
	for _, c := range r.Recipients {
		n = max(n, c.Wave)
	}
	return n
}

// Communes lists the codes of the recipients that a function accepts.
func (r *Rollout) Communes(accept func(Recipient) bool) (codes []string) {
	for _, c := range r.Recipients {
		if accept(c) {
			codes = append(codes, c.Code)
		}
	}
	return codes
}

// Offered reports whether a commune's wave is open.
func (r *Rollout) Offered(c Recipient) bool { return c.Wave <= r.Open }

// Reached counts the communes that had received a rollout by the end of a day, and have had no fault since.
type Reached struct {
	All  int `json:"all"`
	Hard int `json:"hard"` // those with a poor region, connection, power supply or machines
}

const dayMS = 24 * 60 * 60 * 1000

// ByDay returns the counts of reached communes for each day since the rollout began, for at most 90 days. For a rollout
// that has ended, the list stops at the last day on which a commune was reached.
func (r *Rollout) ByDay(now time.Time) []Reached {
	last := r.EndedMS
	if last == 0 {
		last = now.UnixMilli()
	}
	for _, c := range r.Recipients {
		last = max(last, min(c.TookMS, now.UnixMilli()))
	}
	days := make([]Reached, min(90, max(0, last-r.BeganMS)/dayMS+1))
	for _, c := range r.Recipients {
		for d := max(0, c.TookMS-r.BeganMS) / dayMS; c.TookMS != 0 && d < int64(len(days)); d++ {
			if days[d].All++; c.Hard {
				days[d].Hard++
			}
		}
	}
	return days
}
