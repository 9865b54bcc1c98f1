package thin

import (
	"bytes"
	"container/heap"
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/hmac"
	"errors"
	"fmt"
	"io"
	"net/netip"
	"time"
)

// Config configures an Endpoint. Fields without a stated default are required.
type Config struct {
	// Keys are this device's X25519 keys: first that of its current certificate, then older ones that peers may use.
	Keys []*ecdh.PrivateKey
	// Peer returns the peer key of the certified device that has a Noise key. Unknown keys get no reply.
	Peer func(noise []byte) (ed25519.PublicKey, bool)
	Rand io.Reader // cryptographically random

	// Stall is the timeout without progress; DefaultStall when 0. Incoming connections get one keep-alive interval
	// more.
	Stall    time.Duration
	MaxLines int // in all; 4,096 when 0
	// CallsMax is how many handshakes a second are processed before callers must prove their address with a cookie; 64
	// when 0. Above twice that, one address gets at most CallsMax/4. Above four times that, handshakes are dropped.
	CallsMax int
	// Count is told of the traffic with each peer, in both directions and with the headers of UDP and IP. A call that
	// is never answered isn't counted, since there may be no network at all. It must not block, and may be nil.
	Count func(peer ed25519.PublicKey, bytes int)
	// Frugal reports whether data is scarce now, so that no copies are sent. It must not block, and may be nil.
	Frugal func() bool
	// InCall reports whether a frame may travel in a call, which has no forward secrecy. The first one that may not
	// waits for the answer, with all that follow it. If InCall is nil, any may.
	InCall func(frame []byte) bool
	// Overdue is told when frames have stopped getting through on an outgoing connection, long before it stalls, and
	// when they get through again. It must not block or call the endpoint, and may be nil.
	Overdue func(peer ed25519.PublicKey, overdue bool)
}

// Endpoint runs a device's connections without doing any I/O. The caller passes in datagrams with Receive and time with
// Advance, takes datagrams out with Next, and calls Advance again at Deadline. It is not safe for concurrent use.
type Endpoint struct {
	config  Config
	statics []static
	secret  []byte // of cookies

	lines    map[*Line]bool
	names    map[[cidBytes]byte][]name
	calls    map[[idBytes]byte][]*Line // outgoing connections, by their handshake's id
	answered map[[16]byte]*Line        // incoming connections, by their handshake's hash
	seen     map[[16]byte]bool         // accepted handshakes, to detect replays
	order    [][16]byte                // of seen, the oldest first
	accepted []*Line
	queue    queue
	out      []Datagram

	histories map[string]history // by peer key

	second   int64 // in which calls are counted
	computed int
	from     map[netip.Prefix]int // of these, by address
}

// name is what an incoming packet's connection id resolves to: the connection, and the number of its network path.
type name struct {
	line *Line
	path uint32
}

// NewEndpoint validates a Config, and returns an endpoint without connections.
func NewEndpoint(c Config) (*Endpoint, error) {
	if len(c.Keys) == 0 || len(c.Keys) > 4 || c.Peer == nil || c.Rand == nil {
		return nil, errors.New("thin: an endpoint needs one to four keys, whom to know, and chance")
	}
	if c.Stall == 0 {
		c.Stall = DefaultStall
	}
	if c.MaxLines == 0 {
		c.MaxLines = 4096
	}
	if c.CallsMax == 0 {
		c.CallsMax = 64
	}
	e := &Endpoint{
		config: c, lines: map[*Line]bool{}, names: map[[cidBytes]byte][]name{}, calls: map[[idBytes]byte][]*Line{},
		answered: map[[16]byte]*Line{}, seen: map[[16]byte]bool{}, from: map[netip.Prefix]int{},
		histories: map[string]history{},
	}
	for _, k := range c.Keys {
		if k == nil || k.Curve() != ecdh.X25519() {
			return nil, errors.New("thin: a key that is not of X25519")
		}
		e.statics = append(e.statics, newStatic(k))
	}
	e.secret = make([]byte, 32)
	if _, err := io.ReadFull(c.Rand, e.secret); err != nil {
		return nil, fmt.Errorf("thin: draw a secret: %w", err)
	}
	return e, nil
}

// chance returns n random bytes. Like crypto/rand, it panics on failure, since nothing is secure without them.
func (e *Endpoint) chance(n int) []byte {
	b := make([]byte, n)
	if _, err := io.ReadFull(e.config.Rand, b); err != nil {
		panic(fmt.Errorf("thin: chance: %w", err))
	}
	return b
}

// Receive handles a datagram, and silently drops an invalid one.
func (e *Endpoint) Receive(now time.Time, from netip.AddrPort, b []byte) {
	if len(b) == 0 || len(b) > maxDatagram {
		return
	}
	switch b[0] & typeMask {
	case typeInitial:
		e.receiveCall(now, from, b)
	case typeResponse:
		e.receiveAnswer(now, b)
	case typeRetry:
		e.receiveRetry(now, b)
	case typeData:
		e.receiveData(now, from, b)
	}
}

func (e *Endpoint) receiveData(now time.Time, from netip.AddrPort, b []byte) {
	if len(b) < dataBytes {
		return
	}
	for _, n := range e.names[[cidBytes]byte(b[1:])] {
		n.line.receive(now, from, n.path, b)
		e.touch(n.line, now)
	}
}

// Advance runs the timers that have expired by now.
func (e *Endpoint) Advance(now time.Time) {
	for len(e.queue) > 0 && !e.queue[0].due.After(now) {
		l := e.queue[0]
		l.work(now)
		if !l.due.IsZero() && !l.due.After(now) {
			l.due = now.Add(time.Millisecond) // guarantees progress
		}
		e.place(l)
	}
}

// Deadline returns when Advance must next be called, or the zero time if no timer is set.
func (e *Endpoint) Deadline() time.Time {
	if len(e.queue) == 0 {
		return time.Time{}
	}
	return e.queue[0].due
}

// Next returns the next datagram to send, if there is one.
func (e *Endpoint) Next() (d Datagram, ok bool) {
	if len(e.out) == 0 {
		return d, false
	}
	d = e.out[0]
	e.out[0] = Datagram{}
	if e.out = e.out[1:]; len(e.out) == 0 {
		e.out = nil
	}
	return d, true
}

// Accept returns the next incoming connection, or nil if there is none.
func (e *Endpoint) Accept() *Line {
	for len(e.accepted) > 0 {
		l := e.accepted[0]
		e.accepted = e.accepted[1:]
		if l.state != over {
			return l
		}
	}
	return nil
}

func (e *Endpoint) offer(l *Line) { e.accepted = append(e.accepted, l) }

// touch does a connection's pending work, and reschedules it.
func (e *Endpoint) touch(l *Line, now time.Time) {
	if l.state != over {
		l.work(now)
	}
	e.place(l)
}

func (e *Endpoint) place(l *Line) {
	switch {
	case l.state == over || l.due.IsZero():
		if l.place >= 0 {
			heap.Remove(&e.queue, l.place)
		}
	case l.place >= 0:
		heap.Fix(&e.queue, l.place)
	default:
		heap.Push(&e.queue, l)
	}
}

// register registers the connection ids under which the peer may send.
func (e *Endpoint) register(l *Line) {
	e.unregister(l)
	for path := l.rx - min(l.rx, 1); path <= l.rx+2; path++ {
		cid := l.recv.cid(path)
		l.names = append(l.names, cid)
		e.names[cid] = append(e.names[cid], name{l, path})
	}
}

func (e *Endpoint) unregister(l *Line) {
	for _, cid := range l.names {
		var others []name
		for _, n := range e.names[cid] {
			if n.line != l {
				others = append(others, n)
			}
		}
		if e.names[cid] = others; len(others) == 0 {
			delete(e.names, cid)
		}
	}
	l.names = nil
}

func (e *Endpoint) remove(l *Line) {
	e.unregister(l)
	e.forgetCall(l)
	delete(e.lines, l)
	if e.answered[l.mark] == l {
		delete(e.answered, l.mark)
	}
	e.place(l)
}

func (e *Endpoint) forgetCall(l *Line) {
	var others []*Line
	for _, o := range e.calls[l.id] {
		if o != l {
			others = append(others, o)
		}
	}
	if e.calls[l.id] = others; len(others) == 0 {
		delete(e.calls, l.id)
	}
}

// replaced ends the connections that a peer's new one makes useless: those that are closing, and the oldest if there
// are too many.
func (e *Endpoint) replaced(by *Line) {
	var oldest *Line
	n := 0
	for l := range e.lines {
		switch {
		case l.caller || l.pending || !l.peer.Equal(by.peer):
			continue
		case l != by && !l.closed.IsZero():
			l.fail(ErrReset)
			continue
		}
		n++
		if oldest == nil || l.begun.Before(oldest.begun) {
			oldest = l
		}
	}
	if n > maxPeerLines {
		oldest.fail(ErrReset)
	}
}

// taken remembers the hash (mark) of an accepted handshake, among the last seenInitials, so that a replay is ignored.
func (e *Endpoint) taken(mark [16]byte) {
	if len(e.order) == seenInitials {
		delete(e.seen, e.order[0])
		e.order = e.order[1:]
	}
	e.seen[mark], e.order = true, append(e.order, mark)
}

// called returns the local key pair that an incoming handshake message is addressed to, found by its MAC, or nil.
func (e *Endpoint) called(mac, message []byte) *static {
	for i := range e.statics {
		want := callMAC(e.statics[i].mac, message)
		if bytes.Equal(want[:], mac) {
			return &e.statics[i]
		}
	}
	return nil
}

// cookieHolds reports whether a cookie is one that was recently sent to this address.
func (e *Endpoint) cookieHolds(now time.Time, from netip.AddrPort, cookie []byte) bool {
	address, err := from.MarshalBinary()
	if err != nil || len(cookie) != cookieBytes {
		return false
	}
	return hmac.Equal(cookie, cookieOf(e.secret, address, now, 0)) || hmac.Equal(cookie, cookieOf(e.secret, address, now, 1))
}

// queue is a heap of connections, ordered by their next timer.
type queue []*Line

func (q queue) Len() int           { return len(q) }
func (q queue) Less(i, j int) bool { return q[i].due.Before(q[j].due) }
func (q queue) Swap(i, j int) {
	q[i], q[j] = q[j], q[i]
	q[i].place, q[j].place = i, j
}
func (q *queue) Push(x any) {
	l := x.(*Line)
	l.place = len(*q)
	*q = append(*q, l)
}
func (q *queue) Pop() any {
	l := (*q)[len(*q)-1]
	(*q)[len(*q)-1] = nil
	*q = (*q)[:len(*q)-1]
	l.place = -1
	return l
}

// Moved tells the endpoint that this device's address has changed. Its outgoing connections switch to new ids.
func (e *Endpoint) Moved(now time.Time) {
	for l := range e.lines {
		l.Rebind(now)
	}
}

// Reset aborts every connection, and sends each peer one reset packet, which may be lost.
func (e *Endpoint) Reset(now time.Time) {
	for l := range e.lines {
		if l.state == open && (l.closed.IsZero() || !l.outbox.done()) {
			l.ship(now, &payload{controls: []control{{kind: controlReset}}}, false)
		}
		l.fail(ErrReset)
	}
}
