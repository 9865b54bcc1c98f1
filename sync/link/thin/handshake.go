package thin

import (
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"net/netip"
	"slices"
	"time"

	"github.com/flynn/noise"
)

// Dial creates a connection to the device that has the Noise key. The handshake is sent with the first flushed frames.
func (e *Endpoint) Dial(now time.Time, to netip.AddrPort, peer ed25519.PublicKey, key *ecdh.PublicKey) (*Line, error) {
	if key == nil {
		return nil, ErrNoKey
	}
	if len(e.lines) >= e.config.MaxLines {
		return nil, ErrBusy
	}
	h, err := noise.NewHandshakeState(noise.Config{
		CipherSuite: suite, Random: e.config.Rand, Pattern: noise.HandshakeIK, Initiator: true, Prologue: prologue,
		StaticKeypair: e.statics[0].pair, PeerStatic: key.Bytes(),
	})
	if err != nil {
		return nil, fmt.Errorf("thin: %w", err)
	}
	e.giveUp(peer)
	l := newLine(e, now)
	l.peer, l.caller, l.confirmed, l.handshake = peer, true, true, h
	l.mac, l.hold, l.path = macKey(key.Bytes()), now.Add(holdCall), path{to: to, valid: true}
	l.due = l.hold
	l.recall(now)
	e.lines[l] = true
	e.place(l)
	return l, nil
}

// giveUp ends the unanswered connections to a peer that were already closed. If one arrived late, it would displace the
// next.
func (e *Endpoint) giveUp(peer ed25519.PublicKey) {
	for l := range e.lines {
		if l.caller && l.state == calling && !l.closed.IsZero() && l.peer.Equal(peer) {
			l.fail(nil)
		}
	}
}

// flight returns a handshake message's payload: the byte form, which says how frames are listed, and their bytes b.
func flight(form byte, b []byte) []byte { return append([]byte{form}, b...) }

// firstFrames returns the handshake payload, with as many of the queued frames as fit and may go there.
func (l *Line) firstFrames(room int) []byte {
	_, frames := l.outbox.run(room - 1)
	if may := l.e.config.InCall; l.caller && may != nil {
		if i := slices.IndexFunc(frames, func(f []byte) bool { return !may(f) }); i >= 0 {
			frames = frames[:i]
		}
	}
	form, b := appendFrames(nil, frames)
	l.early = len(frames)
	for i := range frames {
		l.outbox.frames[i].sent, l.outbox.frames[i].in = true, ^uint64(0)
		l.outbox.unsent--
	}
	return flight(form, b)
}

// workCall sends the first handshake message, and retransmits it.
func (l *Line) workCall(now time.Time) {
	l.due = l.hold
	switch {
	case l.call == nil && now.Before(l.hold):
		return
	case l.call == nil:
		l.called = now
		l.makeCall()
	case now.Before(l.resend):
		l.due = l.resend
		return
	case now.Sub(l.begun) >= l.e.config.Stall:
		l.fail(ErrNoAnswer)
		return
	}
	l.waitedInVain(l.tries)
	l.sendCall(now)
	wait := firstRTO
	for range min(l.tries, 8) {
		wait = wait * 3 / 2
	}
	if l.tries == 0 {
		wait = l.expected((1+amplification)*(len(l.call)+headerBytes), wait)
	}
	l.tries++
	l.resend = now.Add(wait)
	l.due = l.resend
}

func (l *Line) makeCall() {
	plain := l.firstFrames(maxDatagram - initialBytes - cookieBytes)
	if l.probing {
		plain[0] |= formConfirm
	}
	var err error
	if l.call, _, _, err = l.handshake.WriteMessage(nil, plain); err != nil {
		l.fail(fmt.Errorf("thin: call: %w", err))
		return
	}
	l.id = callID(l.call)
	l.e.calls[l.id] = append(l.e.calls[l.id], l)
}

func (l *Line) sendCall(now time.Time) {
	if l.state == over {
		return
	}
	mac := callMAC(l.mac, l.call)
	head := byte(typeInitial)
	if l.cookie != nil {
		head |= withCookie
	}
	b := append([]byte{head}, mac[:]...)
	b = append(append(b, l.cookie...), l.call...)
	l.emit(now, b)
	l.keepSpare(now, b)
}

// receiveRetry repeats a handshake with the cookie that the responder sent.
func (e *Endpoint) receiveRetry(now time.Time, b []byte) {
	if len(b) != retryBytes {
		return
	}
	for _, l := range e.calls[[idBytes]byte(b[1:])] {
		if l.state == calling && l.retries < 4 { // anyone can send these
			l.retries++
			l.cookie = append([]byte(nil), b[1+idBytes:]...)
			l.spares = nil // they lack the cookie
			l.sendCall(now)
			e.touch(l, now)
		}
	}
}

// receiveAnswer handles the response to an outgoing handshake.
func (e *Endpoint) receiveAnswer(now time.Time, b []byte) {
	if len(b) < responseBytes+1 {
		return
	}
	for _, l := range e.calls[[idBytes]byte(b[1:])] {
		if l.state != calling {
			l.answeredAgain(now, b)
			continue
		}
		plain, out, in, err := l.handshake.ReadMessage(nil, b[1+idBytes:])
		if err != nil {
			continue // not this call's, or forged
		}
		l.count(inbound, b)
		l.answer = slices.Clone(b)
		l.answeredBy(now, plain, out, in)
		return
	}
}

func (l *Line) answeredBy(now time.Time, plain []byte, out, in *noise.CipherState) {
	frames, err := decodeFrames(plain[0]&^formConfirm, plain[1:])
	if err != nil || l.probing {
		l.fail(err)
		return
	}
	l.opened(now, out, in)
	l.outbox.arrived(0, l.early)
	l.spares = nil
	l.heard(now)
	if l.tries == 1 {
		l.timing.sample(now.Sub(l.called))
		l.learn(now, false)
	} else {
		l.missed(now, l.called)
	}
	l.inbox.take(0, frames)
	if plain[0]&formConfirm != 0 {
		l.addControl(control{kind: controlPing})
	}
	l.woken()
	l.e.touch(l, now)
}

// answeredAgain handles a second answer to a call. Unless it replies to a copy, it shows that a repeated call wasn't
// lost: the round trip is longer than was thought.
func (l *Line) answeredAgain(now time.Time, b []byte) {
	if !slices.Equal(b, l.answer) {
		return
	}
	l.count(inbound, b)
	l.answer = nil
	if l.tries > 1 && !l.copying(now) {
		l.cameLate()
		l.history.rtt, l.history.rate = l.timing.least, 0
		l.remember()
	}
}

// opened installs the session keys from the handshake.
func (l *Line) opened(now time.Time, send, recv *noise.CipherState) {
	l.send, l.recv = newDirection(send.UnsafeKey(), now), newDirection(recv.UnsafeKey(), now)
	l.state, l.handshake, l.lastHeard = open, nil, now
	l.congestion.deliveredAt, l.congestion.paced = now, time.Time{} // two packets may go at once
	l.e.register(l)
}

// receiveCall handles an incoming handshake: it accepts it, asks for a cookie, or ignores it.
func (e *Endpoint) receiveCall(now time.Time, from netip.AddrPort, b []byte) {
	head := 1 + macBytes
	if b[0]&withCookie != 0 {
		head += cookieBytes
	}
	if b[0]&^withCookie != typeInitial || len(b) < head+initialBytes-1-macBytes+1 {
		return
	}
	message := b[head:]
	own := e.called(b[1:1+macBytes], message)
	if own == nil {
		return
	}
	h := sha256.Sum256(message)
	mark := [16]byte(h[16:])
	if l := e.answered[mark]; l != nil {
		l.calledAgain(now, from, len(b))
		return
	}
	if e.seen[mark] || !e.mayCompute(now, from, b[1+macBytes:head], message) {
		return
	}
	e.answerCall(now, from, b, message, own, mark)
}

// mayCompute reports whether to spend CPU time on a handshake. Under load, callers must prove their address first.
func (e *Endpoint) mayCompute(now time.Time, from netip.AddrPort, cookie, message []byte) bool {
	if s := now.Unix(); s != e.second {
		e.second, e.computed = s, 0
		clear(e.from)
	}
	if e.computed >= 4*e.config.CallsMax {
		return false
	}
	if e.computed >= e.config.CallsMax && !e.cookieHolds(now, from, cookie) {
		address, err := from.MarshalBinary()
		if err != nil {
			return false
		}
		id := callID(message)
		b := append([]byte{typeRetry}, id[:]...)
		e.out = append(e.out, Datagram{To: from, B: append(b, cookieOf(e.secret, address, now, 0)...)})
		return false
	}
	sender := network(from.Addr())
	if e.computed >= 2*e.config.CallsMax && e.from[sender] >= max(e.config.CallsMax/4, 1) {
		return false // so that one address can't lock the others out
	}
	e.computed++
	e.from[sender]++
	return true
}

// network returns an address's prefix, without the lower 64 bits that an IPv6 host chooses itself.
func network(a netip.Addr) netip.Prefix {
	p, _ := a.Prefix(min(a.BitLen(), 64)) // the length is always valid
	return p
}

func (e *Endpoint) answerCall(now time.Time, from netip.AddrPort, b, message []byte, own *static, mark [16]byte) {
	h, err := noise.NewHandshakeState(noise.Config{
		CipherSuite: suite, Random: e.config.Rand, Pattern: noise.HandshakeIK, Prologue: prologue, StaticKeypair: own.pair,
	})
	if err != nil {
		return
	}
	plain, _, _, err := h.ReadMessage(nil, message)
	if err != nil || len(plain) == 0 {
		return
	}
	peer, known := e.config.Peer(h.PeerStatic())
	if !known {
		return
	}
	frames, err := decodeFrames(plain[0]&^formConfirm, plain[1:])
	if err != nil {
		return
	}
	pending, ok := e.makeRoom(peer)
	if !ok {
		return
	}
	pending = pending || plain[0]&formConfirm != 0 // a probe is never confirmed, so it displaces no session
	e.taken(mark)
	l := newLine(e, now)
	l.peer, l.handshake, l.state, l.hold = peer, h, answering, now.Add(holdAnswer)
	l.path = path{to: from, in: len(b), valid: b[0]&withCookie != 0 && e.cookieHolds(now, from, b[1+macBytes:1+macBytes+cookieBytes])}
	l.id, l.mark, l.pending = callID(message), mark, pending
	l.recall(now)
	l.count(inbound, b)
	l.inbox.take(0, frames)
	e.lines[l], e.answered[mark] = true, l
	if !pending {
		e.offer(l)
	}
	e.touch(l, now)
}

// makeRoom reports whether a peer may have another connection, and whether it must first prove that it is live, so that
// a replayed handshake can't displace an existing connection.
func (e *Endpoint) makeRoom(peer ed25519.PublicKey) (pending, ok bool) {
	var oldest *Line
	waiting := 0
	for l := range e.lines {
		if l.caller || !l.closed.IsZero() || !l.peer.Equal(peer) {
			continue
		}
		if !l.pending {
			pending = true
			continue
		}
		waiting++
		if oldest == nil || l.begun.Before(oldest.begun) {
			oldest = l
		}
	}
	if waiting >= maxPending {
		oldest.fail(ErrBusy)
	}
	return pending, len(e.lines) < e.config.MaxLines
}

// respond sends the answer, with the frames that were written so far.
func (l *Line) respond(now time.Time) {
	room := maxDatagram - responseBytes
	if !l.path.valid {
		room = min(room, amplification*l.path.in-responseBytes)
	}
	plain := l.firstFrames(room)
	if l.pending || l.outbox.unsent > 0 && !l.path.valid { // more can be sent once the caller's address is validated
		plain[0] |= formConfirm
	}
	message, in, out, err := l.handshake.WriteMessage(nil, plain)
	if err != nil {
		l.fail(fmt.Errorf("thin: answer: %w", err))
		return
	}
	l.answer = append(append([]byte{typeResponse}, l.id[:]...), message...)
	l.emit(now, l.answer)
	l.opened(now, out, in)
}

// calledAgain repeats the response to a repeated handshake. The first was lost or delayed, or the caller's address has
// changed.
func (l *Line) calledAgain(now time.Time, from netip.AddrPort, size int) {
	if l.confirmed {
		return
	}
	if from != l.path.to { // it may be a replay, so don't move the path yet
		if l.answer != nil && len(l.answer) <= amplification*size {
			l.sendTo(from, l.answer)
		}
		return
	}
	l.path.in += size
	if l.answer != nil && (l.path.valid || l.path.out+len(l.answer) <= amplification*l.path.in) {
		l.emit(now, l.answer)
	}
	l.e.touch(l, now)
}
