package clock

import (
	"slices"
	"time"
)

const maxPeriods = 64

// Period is a stretch in which the node's time ran evenly, so that all its dates have the same error.
// A start, a jump and a correction each begin one.
type Period struct {
	Number int `json:"number"` // counts from 1, and starts again if the clock's file is lost
	// From and Until are by the node's time as it was then. They overlap another period's if the time was set back.
	From  time.Time `json:"from"`
	Until time.Time `json:"until"`
	Held  bool      `json:"held,omitempty"`
	// Error is what to add to the period's dates, as far as is known now. A later correction may revise it.
	Error time.Duration `json:"error_ns,omitempty"`
	// Estimated is set if the node was off between the period and the correction that gave its Error.
	Estimated bool `json:"estimated,omitempty"`
	// Step is how far a person moved the time at the period's beginning. It is negative if she set it back.
	Step time.Duration `json:"step_ns,omitempty"`
	// PeerAhead is how far a peer was ahead, if that had put an office's clock in doubt when it was last heard.
	PeerAhead time.Duration `json:"peer_ahead_ns,omitempty"`
	// Behind is how much later it would be but for a person's word that nothing has borne out.
	Behind time.Duration `json:"behind_ns,omitempty"`

	Restart   bool          `json:"restart,omitempty"`   // it began with a start of the node
	Lag       time.Duration `json:"lag_ns,omitempty"`    // how far it began behind the system's corrected time
	Witnessed bool          `json:"witnessed,omitempty"` // the peers agreed with it
	Inherits  bool          `json:"inherits,omitempty"`  // the run before it is taken to have had the same error
	CaughtUp  time.Time     `json:"caught_up,omitzero"`  // with Behind: when the time that was taken back has passed again
}

// Periods returns the latest periods, oldest first. The last one is going on.
func (c *Clock) Periods() []Period {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.cfg.Uptime != nil {
		c.read()
		c.state.current().Until = c.state.Time
	}
	return slices.Clone(c.state.Periods)
}

func (s *state) current() *Period { return &s.Periods[len(s.Periods)-1] }

func (s *state) beginRun() { s.add(Period{From: s.Time, Restart: true}) }

func (s *state) beginPeriod(from time.Time, byPerson bool) {
	s.current().Until = s.Time
	next := Period{From: from}
	if byPerson {
		next.Step = from.Sub(s.Time)
	}
	s.add(next)
}

func (s *state) add(p Period) {
	p.Number, p.Until, p.Held, p.Lag = 1, p.From, s.Held != "", s.claimed().Sub(p.From)
	if len(s.Periods) > 0 {
		p.Number = s.current().Number + 1
		s.carrySetback(&p)
	}
	if len(s.Periods) >= maxPeriods {
		s.Periods = slices.Delete(s.Periods, 0, 1)
	}
	s.Periods = append(s.Periods, p)
}

// revisePeriods works out the errors of the earlier periods, now that the time is known to be now.
// It goes back one run of the node at a time, for as long as the error must have been there.
func (s *state) revisePeriods(now time.Time) {
	s.current().Until = s.Time
	shift := now.Sub(s.Time)
	if shift.Abs() <= typingError {
		return
	}
	systemWasRight := now.Sub(s.claimed()).Abs() <= Tolerance
	earlier, run := cutLastRun(s.Periods)
	revise(run, shift, false)
	for len(earlier) > 0 && !slices.ContainsFunc(run, func(p Period) bool { return p.Witnessed }) {
		next, answer := &run[0], lastStep(earlier, s.Time)
		earlier, run = cutLastRun(earlier)
		last := run[len(run)-1]
		wasAhead := last.Until.Add(last.Error).Sub(next.From.Add(next.Error)) > Tolerance
		switch {
		case !wasAhead && !next.Inherits && (last.Witnessed || last.Held && !run[0].Held):
			return // The peers agreed with that run, or it held a time that it knew.
		case last.Held && systemWasRight && (last.Lag-next.Error).Abs() <= MaxDowntime:
			revise(run, last.Lag-last.Error, false)
		case wasAhead && answer != 0 && (answer+shift).Abs() < min(MaxDowntime, answer.Abs()/2):
			revise(run, -answer, false) // The correction undoes a wrong answer, and the rest is downtime.
		case wasAhead, next.Inherits, last.Held, answer != 0 && !next.Held:
			if next.Inherits && next.Held && !last.Held && last.Error < 0 {
				shift = min(shift, -last.Error) // That run only seemed ahead, and the rest is downtime.
			}
			next.Inherits = true
			revise(run, shift, true)
		default:
			return
		}
	}
}

func cutLastRun(all []Period) (earlier, run []Period) {
	first := len(all) - 1
	for first > 0 && !all[first].Restart {
		first--
	}
	return all[:first], all[first:]
}

// lastStep returns how far a person last moved the time, or zero if that was long ago or has been undone.
func lastStep(all []Period, now time.Time) time.Duration {
	for _, p := range slices.Backward(all) {
		if p.Step.Abs() <= Tolerance {
			continue
		}
		if isUndone := (p.Step + p.Error).Abs() < p.Step.Abs()/2; isUndone || now.Sub(p.From) > MaxDowntime {
			return 0 // An earlier step is older still, even if it went to a date in the future.
		}
		return p.Step
	}
	return 0
}

// revise adds shift to the errors of one run, back to a period that the peers agreed with. A paused virtual machine
// loses time in the middle of a run, and what it dated before is right.
func revise(run []Period, shift time.Duration, estimated bool) {
	for i := len(run) - 1; i >= 0; i-- {
		p := &run[i]
		if p.Witnessed && i < len(run)-1 {
			return
		}
		p.Error, p.Estimated, p.Witnessed = p.Error+shift, p.Estimated || estimated, false
	}
}
