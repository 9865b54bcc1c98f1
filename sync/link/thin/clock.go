package thin

import (
	"slices"
	"time"
)

// timing estimates round trips (RFC 6298), and how long to wait for an answer.
type timing struct {
	srtt, rttvar time.Duration    // 0: nothing measured
	last         [4]time.Duration // round trips, the newest first
	least        time.Duration    // the base round trip, without queueing
	lone         time.Duration    // of the last packet that was alone in flight
	backoff      int              // probes since the last acknowledgement
}

func (t *timing) sample(rtt time.Duration) {
	rtt = max(rtt, time.Millisecond)
	t.last = [4]time.Duration{rtt, t.last[0], t.last[1], t.last[2]}
	if t.srtt == 0 {
		t.srtt, t.rttvar, t.last = rtt, rtt/2, [4]time.Duration{rtt, rtt, rtt, rtt}
	} else {
		t.rttvar += ((t.srtt - rtt).Abs() - t.rttvar) / 4
		t.srtt += (rtt - t.srtt) / 8
	}
	if t.least == 0 || rtt < t.least {
		t.least = rtt
	}
}

// alone records the round trip of a packet that didn't queue behind our own, and reports whether the base round trip
// has grown. After an idle period (awake is false) it takes two samples in a row, because a modem is slow to wake.
func (t *timing) alone(rtt time.Duration, awake bool) (longer bool) {
	if !awake {
		rtt, t.lone = min(rtt, t.lone), rtt
	}
	if longer = rtt > t.least*5/4; longer {
		t.least = rtt
	}
	return longer
}

// recent returns the least of the last four round trips, so that jitter isn't mistaken for a queue.
func (t *timing) recent() time.Duration { return slices.Min(t.last[:]) }

// rto returns how long to wait for an acknowledgement before probing.
func (t *timing) rto() time.Duration {
	d := firstRTO
	if t.srtt != 0 {
		d = max(t.srtt+max(4*t.rttvar, 50*time.Millisecond)+ackDelayMax, minRTO)
	}
	for range min(t.backoff, 16) {
		d = min(d*3/2, max(d, maxRTO))
	}
	return min(d, 4*maxRTO)
}

// lossDelay is after how long a packet counts as lost when a later one has arrived.
func (t *timing) lossDelay() time.Duration {
	return max(max(t.srtt, t.last[0])*9/8, 10*time.Millisecond)
}

// congestion is delay-based congestion control. Loss says little on these links, while queueing shows in the round
// trips. So the window grows while the queueing delay is below a target, and shrinks above it.
type congestion struct {
	window   float64 // bytes allowed in flight, including headers
	inFlight int
	fast     bool // slow start: the window doubles each round trip
	limited  bool // the window has kept something back since the last acknowledgement

	clear time.Time // when there was last no queue, or a packet went alone
	drain bool      // clear is too long ago: send nothing until all has arrived

	delivered   int // bytes, in all
	deliveredAt time.Time
	rate        [2]float64 // bytes a second: the most of the last two rounds
	round       int        // delivered, when the round ends

	acked, lost int       // packets of this round of judging losses
	paced       time.Time // when the next packet may go
}

const (
	fullPacket = maxDatagram + headerBytes
	minWindow  = 2 * fullPacket
	maxWindow  = maxQueueBytes
	queueLeast = 400 * time.Millisecond // the lowest target for the queueing delay
	queueMost  = 4 * time.Second
	clearEvery = time.Minute
	badRound   = 8   // packets at least, to judge by
	badShare   = 0.4 // a higher loss rate than bad links have by themselves
)

func newCongestion(now time.Time) congestion {
	return congestion{window: minWindow, fast: true, deliveredAt: now, paced: now, clear: now}
}

// arrived records that a packet was acknowledged.
func (c *congestion) arrived(p *sentPacket, now time.Time, t *timing) {
	c.inFlight -= p.flying
	c.delivered += p.size
	c.deliveredAt = now
	if p.patient {
		return // its acknowledgement was delayed on purpose
	}
	if d := now.Sub(p.deliveredAt).Seconds(); d > 0 {
		c.rate[0] = max(c.rate[0], float64(c.delivered-p.delivered)/d)
	}
	if p.delivered >= c.round {
		c.rate[1], c.rate[0], c.round = c.rate[0], 0, c.delivered
	}
	c.acked++
	c.judge()
	c.steer(p.size, now, t)
}

// aim returns the target for the queueing delay.
func (c *congestion) aim() time.Duration {
	rate := max(c.rate[0], c.rate[1])
	if rate == 0 {
		return queueLeast
	}
	return min(max(queueLeast, time.Duration(2*fullPacket/rate*float64(time.Second))), queueMost)
}

func (c *congestion) steer(n int, now time.Time, t *timing) {
	if t.srtt == 0 {
		return
	}
	queue, aim := t.recent()-t.least, c.aim()
	if queue < aim/4 {
		c.clear = now
	}
	c.drain = c.drain || now.Sub(c.clear) > clearEvery
	switch {
	case c.fast && t.last[0]-t.least > aim/2: // use the newest sample, since the window is doubling
		c.fast = false
	case c.fast && c.limited:
		c.window += float64(n)
	case c.limited || queue > aim:
		off := max(-1, float64(aim-queue)/float64(aim))
		c.window += off * float64(n) * fullPacket / c.window
	}
	c.window = min(max(c.window, minWindow), maxWindow)
	c.limited = false
}

// gone records that a packet is lost.
func (c *congestion) gone(p *sentPacket) {
	c.inFlight -= p.flying
	p.flying = 0
	c.lost++
	c.judge()
}

// judge shrinks the window if the loss rate is higher than any link's own, which means that a queue too short to
// measure is overflowing.
func (c *congestion) judge() {
	n := c.acked + c.lost
	if n < badRound {
		return
	}
	if float64(c.lost) > badShare*float64(n) {
		c.window, c.fast = max(c.window*0.7, minWindow), false
	}
	c.acked, c.lost = 0, 0
}

// may reports whether the window allows a packet now. A link that has had a queue for a minute is drained once, the
// only way to tell a queue from a longer base round trip.
func (c *congestion) may(size int) bool {
	if c.inFlight == 0 || !c.drain && float64(c.inFlight+size) <= c.window {
		return true
	}
	c.limited = true
	return false
}

// pace records that a packet was sent, and sets when the next may be.
func (c *congestion) pace(size int, now time.Time, t *timing) {
	rtt := max(t.srtt, 10*time.Millisecond)
	if t.srtt == 0 {
		rtt = time.Second
	}
	gain := 1.25
	if c.fast {
		gain = 2
	}
	each := time.Duration(float64(rtt) / (gain * c.window) * float64(size))
	if early := now.Add(-2 * each); c.paced.Before(early) { // allow a burst of two after an idle period
		c.paced = early
	}
	c.paced = c.paced.Add(each)
}
