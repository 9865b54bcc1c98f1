package thin

import (
	"net/netip"
	"time"
)

// receive handles a data packet that arrived under the peer's connection id number idx.
func (l *Line) receive(now time.Time, from netip.AddrPort, idx uint32, b []byte) {
	if l.recv == nil {
		return
	}
	b = append(make([]byte, 0, len(b)), b...)
	l.recv.hide(b)
	about := uint64(0)
	if l.in.any {
		about = l.in.largest + 1
	}
	pn := nearest(about, uint16(b[1+cidBytes])<<8|uint16(b[2+cidBytes]))
	if !l.in.fresh(pn) {
		l.heardAgain(now, from, b, pn)
		return
	}
	plain, ok := l.recv.open(b, pn, now)
	if !ok {
		return
	}
	p, err := decode(b[0]&^(typeMask|flagPhase), plain)
	if err != nil {
		l.fail(err) // it is authentic, so the peer is at fault
		return
	}
	l.count(inbound, b)
	first := nearest(l.inbox.next, p.first)
	if !l.inbox.room(first, p.frames) {
		l.inbox.refused = true
		return
	}
	previous := l.lastHeard
	l.heard(now)
	switch {
	case pn < l.in.largest:
		l.cameLate()
	case pn == about+1: // a longer gap may be an outage that this side didn't notice
		l.missed(now, previous)
	}
	odd := l.in.take(pn, now)
	l.recv.forget(l.in.largest)
	l.confirm(from)
	if idx > l.rx {
		l.rx = idx
		l.e.register(l)
	}
	l.follow(now, from, len(b), pn == l.in.largest)
	repeated := first+uint64(len(p.frames)) <= l.inbox.next
	l.hearOverdue(&p, first, pn == l.in.largest)
	oldest := l.outbox.base
	if l.process(now, &p, first); l.outbox.base > oldest || l.outbox.done() {
		l.waiting.since = time.Time{}
	}
	if !p.eliciting() {
		return
	}
	within := ackDelayMax
	if p.patient {
		within = ackPatient
	}
	l.in.owe(now, within, odd && !p.patient)
	l.hurry(now, repeated)
}

// hurry ends the long wait for packets whose acknowledgement the peer was allowed to delay, now that it is active
// again. They count as lost if the peer repeated its frames, and otherwise get the normal timeout.
func (l *Line) hurry(now time.Time, repeated bool) {
	for i := range l.sent {
		s := &l.sent[i]
		if !s.patient || s.lost {
			continue
		}
		s.patient = false
		if repeated {
			l.lose(s)
			continue
		}
		l.asked = now
		if l.unanswered.IsZero() {
			l.unanswered = now
		}
	}
}

// process applies a packet's acknowledgement, controls and frames.
func (l *Line) process(now time.Time, p *payload, first uint64) {
	if p.ack != nil {
		l.acknowledged(now, p.ack)
	}
	for _, c := range p.controls {
		switch c.kind {
		case controlChallenge:
			l.addControl(control{kind: controlProof, proof: c.proof})
		case controlProof:
			if !l.path.valid && c.proof == l.challenge {
				l.path.valid, l.before, l.checkAt = true, path{}, time.Time{}
			}
		case controlReset:
			l.fail(ErrReset)
			return
		}
	}
	if len(p.frames) > 0 {
		l.inbox.take(first, p.frames)
		l.woken()
	}
}

// confirm records that the peer is live, having received the handshake's response.
func (l *Line) confirm(from netip.AddrPort) {
	if l.confirmed {
		return
	}
	l.confirmed = true
	if l.caller {
		return
	}
	l.outbox.arrived(0, l.early)
	l.path.valid = l.path.valid || from == l.path.to
	if l.pending {
		l.pending = false
		l.e.offer(l)
	}
	l.e.replaced(l)
}

// follow switches an incoming connection to a packet's source address, if that packet is the newest so far, and starts
// to validate the address. size counts towards the amplification limit. A caller keeps the address it dialled.
func (l *Line) follow(now time.Time, from netip.AddrPort, size int, newest bool) {
	if l.path.name < l.rx && (l.caller || from == l.path.to) {
		l.path.name = l.rx // a new path gets new connection ids in both directions
	}
	if l.caller {
		return
	}
	if from == l.path.to {
		l.path.in += size
		return
	}
	if !newest {
		return
	}
	if l.before.valid && from == l.before.to {
		l.path, l.before, l.checkAt = l.before, path{}, time.Time{}
		return
	}
	next := path{to: from, in: size, name: max(l.rx, l.path.name+1)}
	if l.path.valid {
		l.before = l.path
	} else if l.before.valid {
		next.name = max(l.rx, l.before.name+1)
	}
	if l.path.to.Addr() != from.Addr() { // perhaps another network, so discard the measurements
		inFlight := l.congestion.inFlight
		l.congestion, l.timing = newCongestion(now), timing{}
		l.congestion.inFlight, l.history = inFlight, history{}
	}
	l.path, l.checks, l.waiting.since = next, 0, time.Time{}
	if !l.unanswered.IsZero() { // what went to the old address couldn't be acknowledged
		l.unanswered = now
	}
	l.check(now)
}

// check sends a challenge to validate the peer's address.
func (l *Line) check(now time.Time) {
	if l.checks == 0 {
		l.challenge = [proofBytes]byte(l.e.chance(proofBytes))
	}
	l.checks++
	l.addControl(control{kind: controlChallenge, proof: l.challenge})
	l.checkAt = now.Add(l.timing.rto())
	l.soon(l.checkAt)
}

// checkAgain repeats the challenge, or returns to the previous path if the new one doesn't answer.
func (l *Line) checkAgain(now time.Time) {
	if l.checks < validateTries || !l.before.valid {
		l.checks = min(l.checks, validateTries)
		l.check(now)
		return
	}
	l.path, l.before, l.checkAt = l.before, path{}, time.Time{}
	l.controls = nil
}

// Rebind tells an outgoing connection that this device's address has changed. It switches to the next connection id,
// and pings the peer.
func (l *Line) Rebind(now time.Time) {
	if !l.caller || l.state != open {
		return
	}
	l.path.name = l.rx + 1
	l.timing.backoff = 0
	l.addControl(control{kind: controlPing})
	l.e.touch(l, now)
}

// acknowledged processes an ack from the peer: it releases the packets it covers, and updates round trips and losses.
func (l *Line) acknowledged(now time.Time, a *ack) {
	largest := nearest(l.pn, a.largest)
	if largest >= l.pn {
		return // that packet was never sent
	}
	kept, progress, oldest, windowWasFull := l.sent[:0], false, sentPacket{}, l.congestion.limited
	for i := range l.sent {
		s := &l.sent[i]
		if s.pn > largest || s.pn < largest && (largest-s.pn > ackWindow || a.got>>(largest-s.pn-1)&1 == 0) {
			kept = append(kept, *s)
			continue
		}
		if !progress {
			progress, oldest = true, *s
		}
		if s.pn == largest && a.delay != 255 {
			l.measure(now.Sub(s.at)-time.Duration(a.delay)*8*time.Millisecond, &oldest, s.pn-oldest.pn)
		}
		if s.lost {
			l.reorder = min(l.reorder+1, 16) // it was late, not lost
			l.cameLate()
		}
		l.send.acked = l.send.acked || s.phase == l.send.phase
		l.congestion.arrived(s, now, &l.timing)
		l.outbox.arrived(s.first, s.count)
	}
	l.sent = kept
	if !progress {
		return
	}
	l.learn(now, windowWasFull)
	l.timing.backoff, l.probe = 0, false
	l.unanswered = time.Time{}
	if l.flying() {
		l.unanswered = now
	}
	l.arrived = max(l.arrived, largest)
	l.declareLost(now)
	l.woken() // there may be room
}

// measure records a round-trip sample. after is the packet's distance from the oldest one acknowledged with it.
func (l *Line) measure(rtt time.Duration, oldest *sentPacket, after uint64) {
	l.timing.sample(rtt)
	switch {
	case !oldest.alone:
	case after > 1: // it tells nothing of the one that was alone
		l.congestion.drain = l.congestion.drain || oldest.awake
	case l.timing.alone(rtt, oldest.awake) && oldest.awake:
		l.congestion.fast = true // the link has more capacity than estimated
	}
}

// declareLost marks packets as lost if a later one was acknowledged and they are overdue.
func (l *Line) declareLost(now time.Time) {
	l.lossAt = time.Time{}
	for i := range l.sent {
		s := &l.sent[i]
		if s.lost || s.pn > l.arrived {
			continue
		}
		if at := s.at.Add(l.timing.lossDelay()); l.arrived-s.pn < l.reorder && now.Before(at) {
			if l.lossAt.IsZero() || at.Before(l.lossAt) {
				l.lossAt = at
			}
			continue
		}
		l.lose(s)
		l.missed(now, s.at)
	}
	if !l.flying() { // everything is acknowledged or queued for resending
		l.unanswered = time.Time{}
	}
	l.forgetLost(now)
}

// lose queues a packet's frames for retransmission.
func (l *Line) lose(s *sentPacket) {
	s.lost = true
	l.congestion.gone(s)
	l.congestion.drain = l.congestion.drain || s.awake
	l.outbox.lost(s)
}

// forgetLost drops lost packets that are too old to be acknowledged.
func (l *Line) forgetLost(now time.Time) {
	kept := l.sent[:0]
	for _, s := range l.sent {
		if !s.lost || now.Sub(s.at) < 3*l.timing.rto() {
			kept = append(kept, s)
		}
	}
	l.sent = kept
}

// findLost runs declareLost when its timer has expired.
func (l *Line) findLost(now time.Time) {
	if !l.lossAt.IsZero() && l.after(now, l.lossAt) {
		l.declareLost(now)
		if !l.lossAt.IsZero() {
			l.soon(l.lossAt)
		}
	}
}
