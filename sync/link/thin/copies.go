package thin

import (
	"net/netip"
	"time"
)

const (
	shortFlight = 3 * fullPacket
	lossyFor    = time.Hour             // after a loss, a caller sends copies for so long
	copyGap     = 30 * time.Millisecond // at least, since losses come in bursts
	copyLife    = time.Second           // a copy that would go later than this after its original doesn't go
)

// spare is a sent datagram that may go a second time as it is. The peer drops whichever comes second, like any replay.
type spare struct {
	b  []byte
	at time.Time // when the original went
}

func (l *Line) flightIsShort() bool {
	return l.congestion.inFlight+l.outbox.unsentBytes() <= shortFlight
}

// keepSpare holds a datagram of a short flight ready for sendCopies.
func (l *Line) keepSpare(now time.Time, b []byte) {
	if !l.flightIsShort() {
		l.spares = nil
	} else if len(l.spares) < shortFlight/fullPacket+1 && (!l.caller || l.copying(now)) {
		l.spares = append(l.spares, spare{b, now})
	}
}

// copying reports whether short flights go twice now. The caller decides, because it knows its allowance: the called
// side only replies to a copy in kind.
func (l *Line) copying(now time.Time) bool {
	if !l.caller {
		return now.Sub(l.copyHeard).Abs() < copyLife
	}
	frugal := l.e.config.Frugal
	return !l.history.down && now.Sub(l.history.lostAt).Abs() < lossyFor && (frugal == nil || !frugal())
}

// heardAgain notes an authentic packet that has come before, if it is recent enough to be the caller's copy.
func (l *Line) heardAgain(now time.Time, from netip.AddrPort, b []byte, pn uint64) {
	if from != l.path.to || l.in.largest-pn > shortFlight/fullPacket || now.Sub(l.in.at) >= copyLife {
		return
	}
	if _, ok := l.recv.open(b, pn, now); ok {
		l.count(inbound, b)
		l.copyHeard = now
	}
}

// sendCopies sends the copies that are due, each once, and never to an address that isn't validated.
func (l *Line) sendCopies(now time.Time) {
	gap := min(max(l.history.rtt/10, copyGap), copyLife/2)
	for ; l.state != over && len(l.spares) > 0; l.spares = l.spares[1:] {
		s := l.spares[0]
		if !l.path.valid || l.after(now, s.at.Add(copyLife)) {
			continue
		}
		waiting := l.state == open && l.outbox.unsent > 0 // a copy must not delay them
		if waiting || !l.copying(now) || !l.after(now, s.at.Add(gap)) {
			return
		}
		l.emit(now, s.b)
	}
	l.spares = nil
}
