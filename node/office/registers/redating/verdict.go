package redating

import (
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
)

// Reason is why dates are listed.
//
// A machine judges each period of its clock by the first of these rules that fits. A setback is a person's answer that
// moved the time back, and that nothing has borne out. The proposal is what to add to the period's dates. Errors of up
// to 15 minutes don't count, and dates that fit no rule aren't listed.
//
//  1. The period followed a setback that a correction has undone. Set back by 2 hours, and then forward by 2 hours, it
//     is [Wrong], with the proposal +2 hours.
//  2. It followed a setback of over 21 days, and nothing has corrected it. Set back by a year, it is [SetBack], without
//     a proposal, since the earlier time is too far off to trust.
//  3. It followed a shorter setback that isn't undone. Set back by 2 hours, it is [SetBack], with the estimate
//     +2 hours.
//  4. It was wrong apart from a later setback, which the proposal leaves out. Found a day slow, and later set back by
//     2 hours, it is [Wrong], with the estimate +24 hours.
//  5. It was fast by up to 21 days, and a setback followed. If only a setback of 2 hours says so, it is [Possible],
//     with the estimate -2 hours.
//  6. Any other correction has reached it. Found a day slow, it is [Wrong], with the proposal +24 hours.
//  7. It followed any other setback. Set back by a year, and then corrected by a minute, it is [SetBack], without a
//     proposal.
//  8. No peer saw it, and the clock was slow at a later start. If that was by 3 hours, it is [Possible], with the
//     estimate +3 hours.
//  9. A peer was ahead, nobody answered, and the clock may have been put right while the node was off. With a peer 2
//     hours ahead and a start on the next day, it is [Possible], with the estimate +2 hours.
//  10. The question about its clock is still open. It is [Doubted], without a proposal.
type Reason string

// The reasons. Only with Wrong is the proposal known to be better than the recorded date.
const (
	Wrong    Reason = "wrong"    // The clock was corrected afterwards.
	SetBack  Reason = "set_back" // A person gave an earlier time, which nothing has borne out.
	Possible Reason = "possible" // The clock was corrected, and may or may not have been wrong by then.
	Doubted  Reason = "doubted"  // The clock was in doubt, and nobody has answered yet.
)

// verdict is what a machine makes of one period of its clock. It is zero if the dates are right.
type verdict struct {
	reason    Reason
	shiftMS   int64 // what to add to the dates; 0 if that is unknown
	estimated bool
}

// judge returns the verdict on a period, given the later ones, and whether a doubt about it is still open. The
// rules are those of [Reason], in that order.
func judge(p clock.Period, later []clock.Period, doubted bool) verdict {
	setback, unproven := setbackIn(p, later)
	p.Estimated = p.Estimated || unproven
	switch {
	case p.Behind > 0 && (p.Behind-p.Error).Abs() <= min(clock.Tolerance, p.Behind/2):
		return verdict{Wrong, p.Error.Milliseconds(), p.Estimated}
	case p.Behind > clock.MaxDowntime && p.Error == 0: // The other clock is too far off to propose its time.
		return verdict{reason: SetBack}
	case p.Behind > max(0, p.Error) && p.Behind <= clock.MaxDowntime:
		return verdict{SetBack, p.Behind.Milliseconds(), true}
	case setback != 0 && (p.Error-setback).Abs() > clock.Tolerance:
		return verdict{Wrong, (p.Error - setback).Milliseconds(), true}
	case p.Error < -clock.Tolerance && p.Error >= -clock.MaxDowntime && slices.ContainsFunc(later, isSetBack):
		return verdict{Possible, p.Error.Milliseconds(), true}
	case p.Error.Abs() > clock.Tolerance:
		return verdict{Wrong, p.Error.Milliseconds(), p.Estimated}
	case p.Behind > 0:
		return verdict{reason: SetBack}
	}
	if lag := unnoticedLag(p, later); lag > 0 {
		return verdict{Possible, lag.Milliseconds(), true}
	}
	// Nobody answered the question, and the clock may have been put right while the node was off.
	if p.PeerAhead > 0 && len(later) > 0 && later[0].Restart &&
		later[0].From.Sub(p.Until) >= p.PeerAhead-clock.Tolerance {
		return verdict{Possible, p.PeerAhead.Milliseconds(), true}
	}
	if doubted {
		return verdict{reason: Doubted}
	}
	return verdict{}
}

func isSetBack(p clock.Period) bool { return p.Behind > 0 && p.Behind-p.Error > clock.Tolerance }

// setbackIn reports whether a period's error rests on a later setback that nothing has borne out, and returns that
// setback's share of the error. One of over MaxDowntime has no share, since it more likely undoes a leap.
func setbackIn(p clock.Period, later []clock.Period) (share time.Duration, unproven bool) {
	for _, next := range later {
		if p.Witnessed || next.Restart && !next.Inherits {
			break // Later corrections haven't reached the period.
		}
		if isSetBack(next) {
			unproven, share = true, max(next.Step, -next.Behind)+next.Error
			if next.Step < 0 && share < 0 && share >= -clock.MaxDowntime {
				return share, true
			}
		}
		p = next
	}
	return 0, unproven
}

// isSettled reports whether a period began with the end of a doubt, or with a person's answer.
func isSettled(p clock.Period) bool { return !p.Restart && !p.Held }

// unnoticedLag returns how slow the clock was at a later start, if nothing shows that it was still right in p.
func unnoticedLag(p clock.Period, later []clock.Period) time.Duration {
	if p.Witnessed || !p.Restart || p.Held {
		return 0
	}
	for _, next := range later {
		if next.Witnessed || !next.Restart || next.Held || next.From.Sub(p.Until) > clock.MaxDowntime {
			break
		}
		if next.Error > clock.Tolerance {
			return next.Error
		}
	}
	return 0
}
