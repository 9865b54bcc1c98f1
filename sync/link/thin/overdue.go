package thin

import "time"

// Frames are overdue when the oldest has waited for so many round trips, and at least so long.
const (
	overdueTrips = 10
	overdueLeast = 15 * time.Second
)

// waiting tracks whether frames get through. Unlike a stall, it ignores the acknowledgements of later packets, since
// a path may pass small datagrams and drop large ones.
type waiting struct {
	since time.Time // when the wait for the oldest frame's acknowledgement began; zero: it hasn't
	peer  bool      // the called side has said that its frames are overdue, and the next of them hasn't come
	told  bool      // what Config.Overdue was last told
}

// watchOverdue reports overdue frames. Only the caller can take another way, and it can't see what the path drops on
// the way to it. So the called side tells it with an empty packet, and again before each probe.
func (l *Line) watchOverdue(now time.Time) {
	w := &l.waiting
	own := !w.since.IsZero() && l.after(now, w.since.Add(max(overdueTrips*l.timing.srtt, overdueLeast)))
	overdue := own || w.peer
	switch {
	case !l.closed.IsZero():
	case !l.caller && own && l.path.valid && (!w.told || l.probe):
		l.ship(now, &payload{}, false)
	case l.caller && overdue != w.told && l.e.config.Overdue != nil:
		l.e.config.Overdue(l.peer, overdue)
	}
	w.told = overdue
}

// hearOverdue notes what a packet, whose frames are numbered from first, shows of the called side's frames.
func (l *Line) hearOverdue(p *payload, first uint64, newest bool) {
	if len(p.frames) > 0 && first <= l.inbox.next {
		l.waiting.peer = false
	} else if l.caller && newest && p.ack == nil && !p.eliciting() {
		l.waiting.peer = true
	}
}
