package waves

import (
	"cmp"
	"slices"
	"time"
)

// Evidence is what an office has reported about a rollout, and when it was last in contact.
type Evidence struct {
	HeardMS  int64    // the last contact
	TookMS   int64    // when it received the rollout; 0 if it hasn't confirmed that
	WorkDays int      // on how many days it has worked since
	Fault    string   // what went wrong
	Returned bool     // it has rolled back
	Traits   []string // properties that offices with faults may have in common
	Lagging  []string // the machines that it waits for, if known; HeardMS is then the last contact with any of them
}

// Hear takes the evidence by commune code, marks the silent communes, and returns events for changes of state.
func (r *Rollout) Hear(of map[string]Evidence, now time.Time) (events []RolloutEvent) {
	for i, c := range r.Recipients {
		if !r.Offered(c) {
			continue
		}
		e := of[c.Code]
		for _, next := range r.changes(c, e, now.UnixMilli()) {
			next.Commune, next.Traits = c.Code, e.Traits
			events, c.State = append(events, next), next.What
		}
		openedMS := r.openedMS[c.Wave-1]
		if openedMS > now.Add(time.Hour).UnixMilli() { // The wave was opened under a wrong date.
			openedMS = 0
		}
		unheard := e.HeardMS < max(openedMS, now.UnixMilli()-int64(r.Policy.SilentDays)*dayMS)
		r.Recipients[i].Silent = unheard && (c.State == Waiting || c.State == Took)
		r.Recipients[i].Unheard = nil
		if r.Recipients[i].Silent {
			r.Recipients[i].Unheard = e.Lagging
		}
	}
	return events
}

func (r *Rollout) changes(c Recipient, e Evidence, nowMS int64) (events []RolloutEvent) {
	has := c.State == Took || c.State == Well
	switch {
	case r.State == Back && e.Returned && (has || c.State == Waiting):
		events = append(events, RolloutEvent{What: Returned, AtMS: nowMS})
	case r.State == Back && (c.State != Waiting || e.TookMS == 0): // otherwise the rollback hasn't reached it yet
	case e.Fault != "":
		if c.State != Fault {
			events = append(events, RolloutEvent{What: Fault, AtMS: nowMS, Why: e.Fault})
		}
	case has && e.Returned:
		events = append(events, RolloutEvent{What: Waiting, AtMS: nowMS})
	case e.TookMS != 0:
		if !has { // an office's clock may be wrong
			events = append(events, RolloutEvent{What: Took, AtMS: min(nowMS, max(e.TookMS, r.openedMS[c.Wave-1]))})
		}
		if c.State != Well && e.WorkDays >= r.Policy.WorkDays {
			events = append(events, RolloutEvent{What: Well, AtMS: nowMS})
		}
	}
	return events
}

// Wave counts the offices of one wave: all (Size), those with poor conditions (Hard), those where the rollout works
// (Well), those with faults, and those not heard from (Silent).
type Wave struct {
	Size   int `json:"size"`
	Hard   int `json:"hard"`
	Well   int `json:"well"`
	Faults int `json:"faults"`
	Silent int `json:"silent"`
	Enough int `json:"enough" doc:"How many have to be well for the next wave to open."`
}

// Count returns the counts for a wave. Waves are numbered from 1.
func (r *Rollout) Count(wave int) (w Wave) {
	accepted := 0
	for _, c := range r.Recipients {
		if c.Wave == wave {
			w.Size, w.Hard, w.Silent = w.Size+1, w.Hard+one(c.Hard), w.Silent+one(c.Silent)
			w.Well, w.Faults, accepted = w.Well+one(c.State == Well), w.Faults+one(c.State == Fault), accepted+one(c.accepted)
		}
	}
	w.Enough = max(1, min(r.Policy.LeastWell, (w.Size-accepted+1)/2), ((w.Size-w.Silent-accepted)*r.Policy.Well+99)/100)
	return w
}

func one(b bool) int {
	if b {
		return 1
	}
	return 0
}

// Next returns the event that the evidence calls for, if any: opening a wave, finishing or stopping. Faults also stop a
// finished or paused rollout, so that somebody looks at them.
func (r *Rollout) Next(now time.Time) (e RolloutEvent, due bool) {
	if r.State == Stopped || r.State == Back {
		return e, false
	}
	if e, due = r.gathered(); !due && r.State == Going {
		w := r.Count(r.Open)
		e, due = r.Onward(), r.Open == 0 || w.Well >= w.Enough
	}
	e.AtMS = now.UnixMilli()
	return e, due
}

// Onward returns the event that opens the next wave or, after the last, ends the rollout.
func (r *Rollout) Onward() RolloutEvent {
	w := r.Count(r.Open)
	if r.Open == r.Waves() {
		return RolloutEvent{What: Done, Count: w.Well, Of: w.Size}
	}
	return RolloutEvent{What: Opened, Wave: r.Open + 1, Count: w.Well, Of: w.Size}
}

// gathered reports whether the unaccepted faults are enough to stop the rollout, and returns the event with the reason.
func (r *Rollout) gathered() (RolloutEvent, bool) {
	var faults, fine []Recipient
	for _, c := range r.Recipients {
		if c.State == Fault && !c.accepted {
			faults = append(faults, c)
		} else if c.State == Took || c.State == Well {
			fine = append(fine, c)
		}
	}
	if len(faults) == 0 {
		return RolloutEvent{}, false
	}
	e := RolloutEvent{What: Stopped, Wave: r.Open, Count: len(faults), Of: len(faults) + len(fine), Why: commonest(faults)}
	if len(faults) > 1 && len(fine) > 0 {
		e.Traits = telling(faults, fine)
	}
	w := r.Count(r.Open)
	hopeless := r.State == Going && w.Size-w.Faults < w.Enough // as with one fault in a wave of two
	return e, hopeless || e.Count >= r.Policy.Faults && (len(e.Traits) > 0 || e.Count*100 >= e.Of*r.Policy.FaultShare)
}

// telling returns the traits that all offices with faults have, and no other office has.
func telling(faults, others []Recipient) (traits []string) {
	for _, trait := range faults[0].traits {
		has := func(c Recipient) bool { return slices.Contains(c.traits, trait) }
		if !slices.ContainsFunc(others, has) && !slices.ContainsFunc(faults, func(c Recipient) bool { return !has(c) }) {
			traits = append(traits, trait)
		}
	}
	return traits
}

func commonest(faults []Recipient) string {
	counts := map[string]int{}
	for _, c := range faults {
		counts[c.Why]++
	}
	return slices.MaxFunc(faults, func(a, b Recipient) int { return cmp.Compare(counts[a.Why], counts[b.Why]) }).Why
}
