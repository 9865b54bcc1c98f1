package thin

import (
	"net/netip"
	"time"
)

// history is what an endpoint remembers of the link to one peer, from one connection to the next.
type history struct {
	address  netip.Addr    // at which the round trip and the rate were measured
	measured time.Time     // when
	rtt      time.Duration // 0: unknown
	rate     float64       // bytes a second that the link has carried; 0: unknown
	lostAt   time.Time     // when it last lost a datagram while it was up
	down     bool          // two waits in a row were in vain, and nothing has come since
}

const (
	maxHistories = 4096
	historyLife  = 24 * time.Hour
	firstWindow  = 10 * fullPacket // at most
	slowestRate  = 9600 / 8        // bytes a second that are assumed of any link
)

// recall gives a new connection its peer's history, less what was measured long ago or at another address.
func (l *Line) recall(now time.Time) {
	h := l.e.histories[string(l.peer)]
	if h.address != l.path.to.Addr() || now.Sub(h.measured).Abs() > historyLife {
		h.rtt, h.rate = 0, 0
	}
	l.history = h
	l.congestion.window = min(max(2*h.rate*h.rtt.Seconds(), minWindow), firstWindow)
}

// remember stores the connection's history for the next one. An unconfirmed call may be a replay, and an address that
// isn't validated may be false, so neither leaves anything behind.
func (l *Line) remember() {
	if !l.confirmed || !l.path.valid {
		return
	}
	all := l.e.histories
	before, known := all[string(l.peer)]
	if before.lostAt.After(l.history.lostAt) { // another connection has seen it
		l.history.lostAt = before.lostAt
	}
	if !known && len(all) >= maxHistories {
		oldest := ""
		for peer, h := range all {
			if oldest == "" || h.measured.Before(all[oldest].measured) {
				oldest = peer
			}
		}
		delete(all, oldest)
	}
	all[string(l.peer)] = l.history
}

// learn updates the history after a round trip was measured. A sender with little to say measures less than the link
// can carry, so only a full window lowers the rate. A round trip that has changed much means another link.
func (l *Line) learn(now time.Time, windowWasFull bool) {
	h, rtt := &l.history, l.timing.least
	if rtt == 0 {
		return
	}
	if rtt > 2*h.rtt || rtt < h.rtt/2 {
		h.rate = 0
		if l.congestion.delivered == 0 {
			l.congestion.window = minWindow
		}
	}
	if rate := max(l.congestion.rate[0], l.congestion.rate[1]); rate > h.rate || windowWasFull && !l.congestion.fast {
		h.rate = rate
	}
	h.address, h.measured, h.rtt = l.path.to.Addr(), now, rtt
	l.remember()
}

// expected returns how long the reply to so many bytes takes at most, unless something is lost or queues. It returns
// limit if that is shorter, or if the round trip is unknown.
func (l *Line) expected(bytes int, limit time.Duration) time.Duration {
	rtt := max(l.timing.srtt, l.timing.last[0], l.history.rtt)
	if rtt == 0 {
		return limit
	}
	sending := time.Duration(float64(bytes) / max(l.history.rate, slowestRate) * float64(time.Second))
	return min(max(rtt*9/8+ackDelayMax+sending, minRTO), limit)
}

// probeWait returns how long to wait for an acknowledgement. No later packet can reveal the loss of a short flight's
// tail, so its first probe goes as soon as the acknowledgement is overdue.
func (l *Line) probeWait() time.Duration {
	if l.timing.backoff > 0 || !l.flightIsShort() {
		return l.timing.rto()
	}
	return l.expected(l.congestion.inFlight, l.timing.rto())
}

// waitedInVain notes that so many waits in a row have passed without a reply.
func (l *Line) waitedInVain(waits int) {
	if waits > 1 && !l.history.down {
		l.history.down, l.missedUntil = true, time.Time{}
		l.remember()
	}
}

// heard notes that the link is up.
func (l *Line) heard(now time.Time) {
	l.lastHeard = now
	if l.history.down {
		l.history.down, l.upSince = false, now
		l.remember()
	}
}

// missed notes that a datagram which was sent after the given time hasn't come. That counts as a loss unless the link
// was down then, or the datagram still comes (cameLate).
func (l *Line) missed(now, sent time.Time) {
	if l.caller && l.missedUntil.IsZero() && !sent.Before(l.upSince) {
		l.missedUntil = now.Add(firstRTO + time.Second)
	}
}

func (l *Line) cameLate() { l.missedUntil = time.Time{} }

// countLoss records the loss of a missed datagram once it can't be merely late.
func (l *Line) countLoss(now time.Time) {
	if !l.missedUntil.IsZero() && l.after(now, l.missedUntil) {
		l.history.lostAt, l.missedUntil = now, time.Time{}
		l.remember()
	}
}
