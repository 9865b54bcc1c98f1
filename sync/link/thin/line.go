package thin

import (
	"crypto/ed25519"
	"net/netip"
	"time"

	"github.com/flynn/noise"
)

type state int

const (
	calling   state = iota // our handshake is unanswered
	answering              // our response waits for its first frames
	open
	over
)

// path is the peer's address to which a connection sends, and whether the peer has proved that it receives there.
type path struct {
	to      netip.AddrPort
	valid   bool
	in, out int    // bytes received and sent, which limit amplification until it is valid
	name    uint32 // number of the connection id
}

// Line is one connection of an Endpoint. Its methods must not run concurrently with each other or the endpoint's.
type Line struct {
	e      *Endpoint
	peer   ed25519.PublicKey
	caller bool
	state  state
	err    error // why it ended; nil after a clean close

	// The handshake.
	handshake *noise.HandshakeState
	begun     time.Time
	hold      time.Time // until when the first flight waits for frames
	mac       []byte    // key of the called device's mac
	call      []byte    // the first Noise message
	id        [idBytes]byte
	mark      [16]byte // the handshake's hash, to recognise repeats
	cookie    []byte
	retries   int
	tries     int
	called    time.Time // when the call first went
	resend    time.Time
	answer    []byte // the response, whole
	early     int    // frames in the first flight
	pending   bool   // not offered to Accept until the peer is heard again
	confirmed bool   // the peer has proved that it is live
	probing   bool   // the call only asks whether the peer answers

	send, recv *direction
	names      []([cidBytes]byte) // registered
	path       path
	before     path   // the last one that was valid, while path isn't
	rx         uint32 // number of the connection id that the peer uses
	challenge  [proofBytes]byte
	checks     int
	checkAt    time.Time

	pn         uint64 // of the next packet
	in         window
	inbox      inbox
	outbox     outbox
	sent       []sentPacket
	controls   []control
	probe      bool
	timing     timing
	congestion congestion
	arrived    uint64 // the largest packet known to have arrived
	reorder    uint64 // packets by which a later one must be ahead
	lossAt     time.Time
	asked      time.Time // when the last ack-eliciting packet was sent
	lastSent   time.Time
	lastHeard  time.Time
	unanswered time.Time // since when nothing was acknowledged; zero: nothing is owed
	alive      int       // keep-alives sent
	closed     time.Time // when Close was called; zero: not yet
	bytes      [2]uint64 // in, out
	reported   uint64    // those of them that Config.Count was told of

	waiting     waiting
	history     history
	upSince     time.Time // when the link came back after it was down
	missedUntil time.Time // when a datagram that hasn't come counts as lost; zero: none is missed
	spares      []spare
	copyHeard   time.Time // when the peer last sent a packet twice

	due   time.Time // of the next thing to do; zero: none
	place int       // in the endpoint's queue
	woken func()    // called when it becomes readable or writable, or ends
}

func newLine(e *Endpoint, now time.Time) *Line {
	return &Line{
		e: e, begun: now, lastHeard: now, lastSent: now, place: -1, inbox: inbox{early: map[uint64][]byte{}},
		congestion: newCongestion(now), reorder: 3, woken: func() {},
	}
}

// PeerKey returns the peer key from the certificate of the peer's Noise key.
func (l *Line) PeerKey() ed25519.PublicKey { return l.peer }

// Over reports whether the connection has ended, and why. The error is nil after a clean close.
func (l *Line) Over() (bool, error) { return l.state == over, l.err }

// Read returns the next frame, if there is one. ended reports that no more will follow.
func (l *Line) Read(now time.Time) (frame []byte, ok, ended bool) {
	frame, ok = l.inbox.read()
	if ok && l.inbox.refused {
		l.inbox.refused = false
		l.in.owe(now, ackDelayMax, true) // there is room again: the acknowledgement says so
		l.e.touch(l, now)
	}
	return frame, ok, !ok && l.inbox.ended
}

// Room reports whether another frame should be written. The backlog of unsent frames is kept small, so that urgent ones
// don't queue behind it.
func (l *Line) Room() bool {
	return l.state != over && !l.outbox.ended && l.outbox.room() && l.outbox.unsentBytes() < max(2*MaxFrame, int(l.congestion.window)/4)
}

// Write queues a frame for Flush. The caller must not modify it afterwards.
func (l *Line) Write(frame []byte) error {
	if len(frame) == 0 || len(frame) > MaxFrame {
		return ErrFrameSize
	}
	l.outbox.add(frame)
	return nil
}

// Flush sends as many of the queued frames as the link allows now.
func (l *Line) Flush(now time.Time) {
	l.hold = now
	l.e.touch(l, now)
}

// Close ends the outgoing stream after the frames that were already written.
func (l *Line) Close(now time.Time) {
	if !l.closed.IsZero() || l.state == over {
		return
	}
	l.closed = now
	l.outbox.end()
	l.Flush(now)
}

// fail ends the connection with err, which may be nil.
func (l *Line) fail(err error) {
	if l.state == over {
		return
	}
	l.state, l.err, l.due = over, err, time.Time{}
	l.e.remove(l)
	l.woken()
}

// work runs the connection's state machine: it sends what is due now, handles timeouts, and sets the next timer, l.due.
func (l *Line) work(now time.Time) {
	switch l.state {
	case calling:
		l.workCall(now)
	case answering:
		if l.pending || !now.Before(l.hold) {
			l.respond(now)
		} else {
			l.due = l.hold
		}
	}
	if l.state == open {
		l.workOpen(now)
	}
	l.sendCopies(now)
}

func (l *Line) workOpen(now time.Time) {
	l.discard()
	l.watch(now)
	if l.state != open {
		return
	}
	l.findLost(now)
	l.countLoss(now)
	l.watchOverdue(now)
	l.transmit(now)
	if l.closed.IsZero() || !l.outbox.done() || !l.inbox.ended {
		return
	}
	// Both sides have finished. Linger, to acknowledge a repeat of the peer's last packet.
	if end := l.lastHeard.Add(max(3*l.timing.rto(), linger)); now.Before(end) {
		l.soon(end)
	} else {
		l.fail(nil)
	}
}

// discard throws away what came after Close.
func (l *Line) discard() {
	for !l.closed.IsZero() {
		if _, ok := l.inbox.read(); !ok {
			return
		}
	}
}

// watch handles timeouts, keep-alives and probes.
func (l *Line) watch(now time.Time) {
	l.due = time.Time{}
	stall := l.e.config.Stall
	if !l.caller { // an idle caller whose address has changed is next heard at a keep-alive, and one may be lost
		stall += keepAlive
	}
	if !l.closed.IsZero() && l.inbox.ended && l.timing.backoff > 3 {
		l.fail(nil) // the peer has finished, and left after receiving everything
		return
	}
	if l.after(now, l.lastHeard.Add(idleMax)) ||
		!l.unanswered.IsZero() && l.after(now, l.unanswered.Add(stall)) ||
		!l.closed.IsZero() && l.after(now, l.closed.Add(stall)) && (l.outbox.done() || l.timing.backoff > 1) {
		l.fail(ErrStalled)
		return
	}
	if l.caller && l.after(now, l.lastSent.Add(keepAlive)) {
		l.keepAlive(now)
	}
	if !l.path.valid && !l.checkAt.IsZero() && l.after(now, l.checkAt) {
		l.checkAgain(now)
	}
	for i := range l.sent {
		if s := &l.sent[i]; s.patient && !s.lost && l.after(now, s.at.Add(patience)) {
			l.hurry(now, false)
		}
	}
	if l.flying() && l.after(now, l.asked.Add(l.probeWait())) {
		l.timing.backoff++
		l.waitedInVain(l.timing.backoff)
		l.asked = now
		l.probe = true
		l.soon(now.Add(l.timing.rto()))
	}
}

// after reports whether the time at has come, and otherwise schedules a wake-up for it.
func (l *Line) after(now, at time.Time) bool {
	if !now.Before(at) {
		return true
	}
	l.soon(at)
	return false
}

func (l *Line) soon(at time.Time) {
	if l.due.IsZero() || at.Before(l.due) {
		l.due = at
	}
}

// keepAlive keeps a NAT mapping open. Only some keep-alives ask for an acknowledgement.
func (l *Line) keepAlive(now time.Time) {
	l.alive++
	if l.alive%keepAlivePing == 0 {
		l.addControl(control{kind: controlPing})
		return
	}
	l.ship(now, &payload{}, false)
	l.soon(now.Add(keepAlive))
}

func (l *Line) addControl(c control) {
	for _, have := range l.controls {
		if have == c {
			return
		}
	}
	if len(l.controls) < 4 {
		l.controls = append(l.controls, c)
	}
}

// transmit builds and sends packets until nothing is due, or congestion control or the amplification limit stops it.
func (l *Line) transmit(now time.Time) {
	for l.state == open {
		p := l.compose(now)
		if p == nil {
			return
		}
		if !l.ship(now, p, true) { // the amplification limit is reached
			l.prove(now, p)
			return
		}
	}
}

// prove sends an address challenge if frames are waiting for the path's validation, since the peer may have nothing to
// send by itself.
func (l *Line) prove(now time.Time, p *payload) {
	if len(p.frames) > 0 && l.checkAt.IsZero() {
		l.check(now)
	}
	if len(p.frames) > 0 && len(l.controls) > 0 {
		l.ship(now, &payload{controls: l.controls}, true)
	}
}

// compose makes the next packet, nil if there is nothing to send now.
func (l *Line) compose(now time.Time) *payload {
	ackDue := !l.in.due.IsZero() && l.after(now, l.in.due)
	p := &payload{controls: l.controls}
	room := maxDatagram - dataBytes - pnBytes
	for _, c := range p.controls {
		room--
		if hasProof(c.kind) {
			room -= proofBytes
		}
	}
	owes := l.in.any && l.in.owed > 0
	if owes {
		room -= 3 + 9
	}
	switch {
	case l.probe:
		if p.first64(l.outbox.oldest(room)); len(p.frames) == 0 {
			p.controls = append(p.controls[:len(p.controls):len(p.controls)], control{kind: controlPing})
		}
	case l.outbox.unsent > 0 && l.mayData(now):
		p.first64(l.outbox.run(room))
		if len(p.frames) == 0 { // a full frame, and an acknowledgement: one after the other
			ackDue = true
		}
	}
	if len(p.frames) == 0 && len(p.controls) == 0 && !ackDue {
		return nil
	}
	if owes && room+3+9 > 0 {
		p.patient = l.in.urgent && l.answers(p)
		p.ack = l.in.told(now)
	}
	return p
}

// answers reports whether a packet is the complete reply to what it acknowledges, so that the peer may delay its own
// acknowledgement until it sends anyway. If the packet is lost, the peer times out and repeats its request.
func (l *Line) answers(p *payload) bool {
	return !l.probe && l.closed.IsZero() && l.congestion.inFlight == 0 && len(p.frames) == 1 && len(p.controls) == 0 && l.outbox.unsent == 1
}

// first64 sets the payload's frames, and the number of the first one truncated to the 16 bits that are sent.
func (p *payload) first64(first uint64, frames [][]byte) {
	p.first, p.frames = uint16(first), frames
}

// mayData reports whether congestion control and pacing allow a packet with frames now.
func (l *Line) mayData(now time.Time) bool {
	if len(l.sent) >= maxSent || !l.congestion.may(min(l.outbox.bytes+dataBytes+headerBytes, fullPacket)) {
		return false
	}
	return l.after(now, l.congestion.paced)
}

// ship encrypts and sends a packet. It returns false if the amplification limit forbids that. counted is set for a
// packet that congestion control tracks and that serves as a due probe.
func (l *Line) ship(now time.Time, p *payload, counted bool) bool {
	flags, plain := p.encode()
	if size := dataBytes + len(plain); !l.path.valid && l.path.out+size > amplification*l.path.in {
		if p.ack != nil {
			l.in.owe(now, ackDelayMax, true) // the acknowledgement is still owed
			l.in.due = now.Add(ackDelayMax)
		}
		return false
	}
	l.rekey(now)
	b := l.send.seal(l.path.name, l.pn, flags, plain)
	if counted && p.eliciting() {
		l.track(now, p, len(b)+headerBytes)
	}
	if len(p.controls) > 0 {
		l.controls = nil
	}
	if counted {
		l.probe = false
	}
	if len(p.frames) > 0 || !l.caller || l.pn == 0 && p.eliciting() { // a first ping confirms the connection
		l.keepSpare(now, b)
	}
	l.pn++
	l.emit(now, b)
	return true
}

func (l *Line) emit(now time.Time, b []byte) {
	l.path.out += len(b)
	l.lastSent = now
	l.sendTo(l.path.to, b)
}

func (l *Line) sendTo(to netip.AddrPort, b []byte) {
	l.count(outbound, b)
	l.e.out = append(l.e.out, Datagram{To: to, B: b})
}

// track remembers a packet that asks for an acknowledgement.
func (l *Line) track(now time.Time, p *payload, size int) {
	first := nearest(l.outbox.base, p.first)
	if len(p.frames) > 0 {
		l.outbox.carried(first, len(p.frames), l.pn)
		l.woken() // there is room
	}
	if len(l.sent) >= maxSent { // a probe: the oldest is given up
		l.congestion.inFlight -= l.sent[0].flying
		l.outbox.lost(&l.sent[0])
		l.sent = l.sent[1:]
	}
	l.sent = append(l.sent, sentPacket{
		pn: l.pn, at: now, size: size, flying: size, first: first, count: len(p.frames), phase: l.send.phase, patient: p.patient,
		delivered: l.congestion.delivered, deliveredAt: l.congestion.deliveredAt,
	})
	if l.congestion.inFlight == 0 { // after an idle period, the last delivery time is meaningless
		s := &l.sent[len(l.sent)-1]
		s.alone, s.awake = true, l.congestion.drain && now.Sub(l.congestion.deliveredAt) < l.timing.rto()
		l.congestion.clear, l.congestion.drain = now, false
		s.deliveredAt, l.congestion.deliveredAt = now, now
	}
	l.congestion.inFlight += size
	l.congestion.pace(size, now, &l.timing)
	if p.patient {
		l.soon(now.Add(patience))
		return
	}
	l.asked = now
	if l.unanswered.IsZero() {
		l.unanswered = now
	}
	if l.waiting.since.IsZero() && len(p.frames) > 0 {
		l.waiting.since = now
	}
	l.soon(now.Add(l.probeWait()))
}

// flying reports whether a sent packet awaits its ack, not counting those whose ack the peer may delay (patient).
func (l *Line) flying() bool {
	for i := range l.sent {
		if !l.sent[i].lost && !l.sent[i].patient {
			return true
		}
	}
	return false
}

// rekey switches to the next key when that is due and the peer is known to have the current one.
func (l *Line) rekey(now time.Time) {
	if l.send.acked && (l.pn-l.send.since >= rekeyPackets || now.Sub(l.send.at) >= rekeyAfter) {
		l.send.turn(l.send.next(), l.pn, now)
	}
}

// The indexes of Line.bytes.
const (
	inbound = iota
	outbound
)

// count adds a datagram to the connection's traffic.
func (l *Line) count(direction int, datagram []byte) {
	l.bytes[direction] += uint64(len(datagram) + headerBytes)
	if report := l.e.config.Count; report != nil && l.bytes[inbound] > 0 {
		total := l.bytes[inbound] + l.bytes[outbound]
		report(l.peer, int(total-l.reported))
		l.reported = total
	}
}
