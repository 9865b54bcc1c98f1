package clock

import (
	"slices"
	"time"
)

// Whoever sets the time back could record late work as on time. The rules in this file mark the periods after such an
// answer, so that a leader is shown their saves.

// setback returns how much later than t it is by the node's own time, the system's or a peer's.
func (c *Clock) setback(t time.Time) time.Duration {
	s := &c.state
	behind, systemAgrees := s.Time.Sub(t), t.Equal(s.System)
	switch mistake := lastStep(s.Periods, s.Time); {
	case systemAgrees && s.Held == "": // While the time is held, she may just have set that clock too.
		behind = 0
	case mistake > MaxDowntime, mistake > 0 && systemAgrees:
		behind -= mistake
	}
	if knowsTime := s.Held != "" && s.Downtime == 0; !knowsTime {
		behind = max(behind, s.System.Sub(t))
	}
	if peer := c.bestPeer(); peer != nil && peer.Time.Sub(t) > Tolerance {
		behind = max(behind, peer.Time.Sub(t))
	}
	return behind
}

// noteSetback marks the period that a person's answer has just begun.
func (c *Clock) noteSetback(behind time.Duration) {
	if p := c.state.current(); behind > max(typingError, p.Behind) {
		p.Behind, p.CaughtUp = behind, p.From.Add(min(behind, MaxDowntime))
	}
	c.clearSetback()
}

// carrySetback passes the current period's mark on to the next, so that a restart or a second answer doesn't end it.
func (s *state) carrySetback(next *Period) {
	last := s.current()
	contradicted := s.Offset < -typingError
	for _, ahead := range s.Overruled {
		contradicted = contradicted || ahead > 0
	}
	left := last.Behind - last.Error
	if last.Behind > 0 && left > typingError && (contradicted || next.From.Before(last.CaughtUp)) {
		next.Behind, next.CaughtUp = left, last.CaughtUp
	}
}

// clearSetback removes the mark, back to the answer that brought it, if the peers bear the node's time out.
func (c *Clock) clearSetback() {
	s := &c.state
	if s.current().Behind == 0 {
		return
	}
	agreeing, later := 0, 0
	for _, r := range c.peers {
		p, counts := c.recent(r)
		if ahead := p.Time.Sub(s.Time); counts && ahead.Abs() < min(Tolerance, s.current().Behind/2) {
			agreeing++
		} else if counts && ahead > 0 {
			later++
		}
	}
	if agreeing == 0 || agreeing < later {
		return
	}
	for i, p := range slices.Backward(s.Periods) {
		if p.Behind == 0 || p.Error.Abs() > typingError {
			break
		}
		s.Periods[i].Behind = 0
		// The system's clock may have been put forward again while the node was off.
		if p.Restart && i > 0 && p.From.Sub(s.Periods[i-1].Until) >= p.Behind-Tolerance {
			break
		}
	}
	c.announce()
}
