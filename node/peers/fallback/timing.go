package fallback

import "time"

// Delay is how long a PC waits for its main machine before it calls the province itself.
const Delay = 15 * time.Minute

// grace is how long a disaster report waits for a main machine that seems to be connected, or was until a moment ago.
// After a power cut, a dead connection looks alive for minutes.
const grace = 5 * time.Second

// timing decides when a PC has to call the province. Its times are elapsed ones, which no setting of a clock moves.
type timing struct {
	connected bool          // to the main machine, at the last step
	lastMain  time.Duration // when it last was, or when the program started
	pending   bool          // a disaster report has nobody to take it on
	since     time.Duration // when that began
	hurried   bool          // a disaster report has started the calls, which go on so that the answer arrives too
}

// step takes in the present state, and reports whether the PC should be calling.
func (t *timing) step(now time.Duration, connected bool, urgent urgentSaves) (due bool) {
	if connected || t.connected {
		t.lastMain = now
	}
	pending := urgent.unsent && (!connected || urgent.notAtMain)
	if pending && !t.pending {
		t.since = now
	}
	t.connected, t.pending = connected, pending
	switch {
	case connected && !urgent.notAtMain:
		t.hurried = false
	case pending && now-min(t.since, t.lastMain) >= grace:
		t.hurried = true
	}
	return t.hurried || !connected && now-t.lastMain >= Delay
}

// nextStep returns when time alone may change the answer. It is short because timers don't count a laptop's sleep.
func (t *timing) nextStep() time.Duration {
	switch {
	case t.pending && !t.hurried:
		return time.Second
	case t.connected && !t.hurried:
		return time.Hour
	}
	return 15 * time.Second
}
