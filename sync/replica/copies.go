package replica

import "time"

// One machine's session counter only rises. A restore sets it back once, and a backup that is restored again sets it
// back to the same place. Two machines with one key displace each other's sessions, so the counter falls again and
// again, each time to a higher place.
const (
	fallsOfACopy = 3
	fallsWithin  = time.Hour // of the one before
)

// counterWatch follows the session counters of one peer.
type counterWatch struct {
	last   uint64
	fellTo uint64
	fellAt time.Time
	falls  int // in a row, each to a higher place
}

// showsCopy takes the counter of a new session, and reports whether it shows that two machines use the peer's key.
func (w *counterWatch) showsCopy(counter uint64, now time.Time) bool {
	fell := counter <= w.last
	if w.last = counter; !fell {
		return false
	}
	if counter <= w.fellTo || now.Sub(w.fellAt).Abs() > fallsWithin {
		w.falls = 0
	}
	w.falls, w.fellTo, w.fellAt = w.falls+1, counter, now
	return w.falls >= fallsOfACopy
}

// watchCounter is called once in a session, when the peer's first message has been accepted.
func (d *drive) watchCounter() {
	copied := false
	d.lease.use(func() { copied = d.p.counters.showsCopy(d.s.PeerCounter(), d.r.cfg.Now()) })
	if copied && d.r.cfg.Copied != nil {
		d.r.cfg.Copied(d.p.Device)
	}
}
