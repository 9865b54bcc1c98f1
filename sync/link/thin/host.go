package thin

import (
	"bytes"
	"context"
	"crypto/ecdh"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"sync"
	"syscall"
	"time"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// ErrPortTaken means that a host can't listen because its port is in use.
var ErrPortTaken = errors.New("the port is taken: another program, or another copy of this one, listens there; stop it or choose another port")

// HostConfig says how a Host is made.
type HostConfig struct {
	Keys      []*ecdh.PrivateKey  // as in Config
	Directory *identity.Directory // the devices that may connect
	Listen    string              // host:port; port 0 picks one; "" only dials
	MaxLines  int                 // as in Config
	Stall     time.Duration       // as in Config
	Now       func() time.Time
	Rand      io.Reader
	// AcceptRevoked lets revoked devices call, so that whoever accepts their connections can tell them why they get
	// nothing else.
	AcceptRevoked bool
	Count         func(peer ed25519.PublicKey, bytes int)    // as in Config
	Frugal        func() bool                                // as in Config
	Overdue       func(peer ed25519.PublicKey, overdue bool) // as in Config
}

// Host runs an Endpoint on a UDP socket. It dials and accepts Conns.
type Host struct {
	config HostConfig
	socket socket

	mu          sync.Mutex // guards what follows, and every Line
	endpoint    *Endpoint
	timer       *time.Timer
	unreachable map[netip.AddrPort]bool // addresses to which the last send failed
	closed      bool

	accepted chan struct{} // wakes Accept
	failed   chan error    // a persistent read error, for Accept to return
	done     chan struct{} // closed when the socket isn't read any more
}

// socket is what a host needs of its UDP socket.
type socket interface {
	ReadFromUDPAddrPort(b []byte) (n int, from netip.AddrPort, err error)
	WriteToUDPAddrPort(b []byte, to netip.AddrPort) (int, error)
	LocalAddr() net.Addr
	Close() error
}

// NewHost opens the socket and starts reading it. If the port is in use, its error wraps ErrPortTaken.
func NewHost(c HostConfig) (*Host, error) {
	s, err := listen(c.Listen)
	if err != nil {
		return nil, err
	}
	h, err := newHost(c, s)
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return h, nil
}

func newHost(c HostConfig, s socket) (*Host, error) {
	if c.Directory == nil || c.Now == nil {
		return nil, errors.New("thin: a host needs a directory and a clock")
	}
	e, err := NewEndpoint(Config{
		Keys: c.Keys, Peer: peerOf(c.Directory, c.AcceptRevoked), Rand: c.Rand,
		Stall: c.Stall, MaxLines: c.MaxLines, Count: c.Count, Frugal: c.Frugal, InCall: reconcile.IsGreeting,
		Overdue: c.Overdue,
	})
	if err != nil {
		return nil, err
	}
	h := &Host{
		config: c, socket: s, endpoint: e, unreachable: map[netip.AddrPort]bool{},
		accepted: make(chan struct{}, 1), failed: make(chan error, 1), done: make(chan struct{}),
	}
	h.timer = time.AfterFunc(time.Hour, h.advance)
	h.timer.Stop()
	go h.read()
	return h, nil
}

func peerOf(d *identity.Directory, revokedToo bool) func([]byte) (ed25519.PublicKey, bool) {
	return func(noise []byte) (ed25519.PublicKey, bool) {
		c, ok := d.ByNoiseKey(noise)
		if !ok && revokedToo {
			c, ok = d.RevokedByNoiseKey(noise)
		}
		return c.PeerKey, ok
	}
}

func listen(address string) (*net.UDPConn, error) {
	at, err := net.ResolveUDPAddr("udp", address)
	if address == "" {
		at, err = nil, nil // any port, any address
	}
	if err != nil {
		return nil, fmt.Errorf("thin: address %q: %w", address, err)
	}
	socket, err := net.ListenUDP("udp", at)
	if osfile.IsError(err, syscall.EADDRINUSE) {
		err = fmt.Errorf("%w: %w", ErrPortTaken, err)
	}
	if err != nil {
		return nil, fmt.Errorf("thin: listen on %s: %w", address, err)
	}
	allowFragments(socket)
	return socket, nil
}

// Addr returns the local address of the host's socket.
func (h *Host) Addr() string { return h.socket.LocalAddr().String() }

// After badReads errors in a row, the reader pauses and Accept reports the error. Single errors are normal: some
// systems report that way that an earlier datagram reached a closed port.
const (
	badReads    = 1000
	badReadRest = time.Second
)

func (h *Host) read() {
	defer close(h.done)
	b := make([]byte, maxDatagram+1)
	for bad := 0; ; {
		n, from, err := h.socket.ReadFromUDPAddrPort(b)
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil {
			if bad++; bad%badReads == 0 {
				h.rest(err)
			}
			continue
		}
		bad = 0
		h.mu.Lock()
		if !h.closed {
			now := h.config.Now()
			h.endpoint.Receive(now, netip.AddrPortFrom(from.Addr().Unmap(), from.Port()), b[:n])
			h.pump(now)
		}
		h.mu.Unlock()
	}
}

// rest reports a persistent socket read error to Accept and pauses the reader, since the cause may be temporary.
func (h *Host) rest(err error) {
	select {
	case h.failed <- err:
	default:
	}
	time.Sleep(badReadRest)
}

func (h *Host) advance() {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return
	}
	now := h.config.Now()
	h.endpoint.Advance(now)
	h.pump(now)
}

// pump sends the queued datagrams and sets the timer. The caller holds h.mu. A datagram that can't be sent counts as
// lost. If a later one to the same address succeeds, this machine is taken to have changed networks.
func (h *Host) pump(now time.Time) {
	for d, ok := h.endpoint.Next(); ok; d, ok = h.endpoint.Next() {
		if _, err := h.socket.WriteToUDPAddrPort(d.B, d.To); err != nil {
			h.noWay(d.To)
		} else if h.unreachable[d.To] {
			clear(h.unreachable)
			h.endpoint.Moved(now)
		}
	}
	if len(h.endpoint.accepted) > 0 {
		select {
		case h.accepted <- struct{}{}:
		default:
		}
	}
	if at := h.endpoint.Deadline(); !at.IsZero() {
		h.timer.Reset(max(at.Sub(now), time.Millisecond))
	}
}

// unreachableMost is how many unreachable addresses are remembered.
const unreachableMost = 64

func (h *Host) noWay(to netip.AddrPort) {
	if len(h.unreachable) == unreachableMost { // a hub may answer more
		clear(h.unreachable)
	}
	h.unreachable[to] = true
}

// Dial returns a connection to a peer without waiting for the handshake, which carries the session's greeting but
// never a record. A failure shows in ReadFrame. Nothing is read until the peer has authenticated, and only the peer can
// decrypt what is written.
func (h *Host) Dial(ctx context.Context, address string, peer ed25519.PublicKey) (*Conn, error) {
	return h.dial(ctx, address, peer, false)
}

// Probe returns nil once a peer has answered a call, which starts no session there and disturbs none. It fails with
// ErrNoAnswer when ctx ends. Releases up to 1.3.0 don't answer such a call.
func (h *Host) Probe(ctx context.Context, address string, peer ed25519.PublicKey) error {
	conn, err := h.dial(ctx, address, peer, true)
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })() // Closing never fails.
	if _, err := conn.ReadFrame(); !errors.Is(err, io.EOF) {
		return fmt.Errorf("thin: probe %s: %w", address, ErrNoAnswer)
	}
	return nil
}

func (h *Host) dial(ctx context.Context, address string, peer ed25519.PublicKey, probing bool) (*Conn, error) {
	to, err := resolve(ctx, address)
	if err != nil {
		return nil, err
	}
	claims, ok := h.config.Directory.ByPeerKey(peer)
	if !ok {
		return nil, fmt.Errorf("thin: call %s: %w", address, ErrNotOurs)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return nil, fmt.Errorf("thin: call %s: %w", address, net.ErrClosed)
	}
	now := h.config.Now()
	l, err := h.endpoint.Dial(now, to, claims.PeerKey, claims.NoiseKey)
	if err != nil {
		return nil, fmt.Errorf("thin: call %s: %w", address, err)
	}
	l.probing = probing
	h.pump(now)
	return newConn(h, l), nil
}

func resolve(ctx context.Context, address string) (netip.AddrPort, error) {
	host, service, err := net.SplitHostPort(address)
	if err != nil {
		return netip.AddrPort{}, fmt.Errorf("thin: address %q: want host:port: %w", address, err)
	}
	port, err := net.DefaultResolver.LookupPort(ctx, "udp", service)
	if err != nil {
		return netip.AddrPort{}, fmt.Errorf("thin: address %q: %w", address, err)
	}
	ips, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
	if err == nil && len(ips) == 0 {
		err = errors.New("no address")
	}
	if err != nil {
		return netip.AddrPort{}, fmt.Errorf("thin: address %q: %w", address, err)
	}
	return netip.AddrPortFrom(ips[0].Unmap(), uint16(port)), nil
}

// Accept waits for the next incoming connection. An error other than net.ErrClosed may be temporary.
func (h *Host) Accept(ctx context.Context) (*Conn, error) {
	for {
		if c := h.accept(); c != nil {
			return c, nil
		}
		select {
		case <-h.accepted:
		case err := <-h.failed:
			return nil, fmt.Errorf("thin: accept: %w", err)
		case <-h.done:
			return nil, fmt.Errorf("thin: accept: %w", net.ErrClosed)
		case <-ctx.Done():
			return nil, fmt.Errorf("thin: accept: %w", ctx.Err())
		}
	}
}

func (h *Host) accept() *Conn {
	h.mu.Lock()
	defer h.mu.Unlock()
	if l := h.endpoint.Accept(); l != nil {
		return newConn(h, l)
	}
	return nil
}

// Disconnect aborts the connections to a peer.
func (h *Host) Disconnect(peer ed25519.PublicKey) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for l := range h.endpoint.lines {
		if bytes.Equal(l.peer, peer) {
			l.fail(ErrReset)
		}
	}
}

// Close aborts every connection, sends each peer one reset, and closes the socket.
func (h *Host) Close() error {
	h.mu.Lock()
	if h.closed {
		h.mu.Unlock()
		return nil
	}
	now := h.config.Now()
	h.endpoint.Reset(now)
	h.pump(now)
	h.closed = true
	h.timer.Stop()
	err := h.socket.Close()
	h.mu.Unlock()
	<-h.done
	return err
}
