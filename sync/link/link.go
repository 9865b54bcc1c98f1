// Package link carries frames between two devices that know each other's keys.
//
// A frame is a byte string of at most [MaxFrame] bytes, sent with a two-byte big-endian length prefix. A [Conn] is a
// pair of frame streams, one in each direction, between two authenticated devices. Package reconcile defines what the
// frames mean.
//
// The transport is libp2p over TCP. Noise authenticates both ends by their peer keys, and yamux multiplexes streams
// over one connection. A [Host] is assembled from only the necessary components, with no identify protocol, DHT, relays
// or pre-shared key. Every connection, incoming or outgoing, is authorised as soon as Noise has verified the peer's
// key. Limits on connections, streams and memory apply both before and after that. A peer that is refused can at most
// read one of the [Notices].
//
// A connection may also run through a tunnel that the caller provides, such as a WebSocket; see [Config.Tunnel] and
// [Host.AcceptTunnel].
//
// Package replica, not this one, decides when to dial and when to retry.
package link

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/libp2p/go-libp2p/core/crypto"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/peerstore"
	"github.com/libp2p/go-libp2p/core/protocol"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
	"github.com/multiformats/go-multistream"

	"github.com/vungxa/vungxa/internal/osfile"
)

// Protocols spoken over streams.
const (
	protocolSync protocol.ID = "/vungxa/sync/1"
	protocolRaft protocol.ID = "/vungxa/raft/0"
	protocolCall protocol.ID = "/vungxa/member/1"
	protocolPage protocol.ID = "/vungxa/page/1"
)

// Defaults of a Config.
const (
	DefaultMaxConns = 64
	DefaultStall    = 120 * time.Second // at 64 kbit/s yamux's own 10 s resets good lines
)

// Errors of this package, for errors.Is.
var (
	ErrFrameSize  = errors.New("frame too large")
	ErrStalled    = errors.New("the connection has stalled")
	ErrRefused    = errors.New("the other side refused or dropped the connection; does it hold this device's certificate?")
	ErrNotAllowed = errors.New("no certificate for the peer's key")
	ErrPortTaken  = errors.New("the port is taken: another program, or another copy of this one, listens there; stop it or choose another port")
)

// Conn is an authenticated connection to a peer, which carries the frames of a sync session. One goroutine may read and
// another write. Any error of ReadFrame or WriteFrames is final: close the Conn.
type Conn interface {
	// PeerKey returns the key with which the other side authenticated.
	PeerKey() ed25519.PublicKey
	// ReadFrame returns the next frame. It fails with io.EOF if the peer closed between frames, io.ErrUnexpectedEOF
	// within one, ErrFrameSize (before reading it) for an oversized frame, and ErrStalled if a frame stops midway.
	ReadFrame() ([]byte, error)
	// WriteFrames sends frames, together if the transport can. It blocks while the peer isn't reading, at most until
	// ErrStalled. A nil result doesn't mean that they arrived.
	WriteFrames([][]byte) error
	// Window returns how many bytes should be in flight on this transport without the reader's acknowledgement.
	Window() int
	// Close stops reading, and still delivers the frames that WriteFrames accepted. It doesn't block. A blocked
	// ReadFrame or WriteFrames returns net.ErrClosed.
	Close() error
	// RemoteAddr returns the other side's host and port.
	RemoteAddr() string
	// Bytes returns the bytes read and written so far: frames and their lengths, without transport overhead.
	Bytes() (in, out uint64)
}

// Config says how a Host is built.
type Config struct {
	Key      ed25519.PrivateKey                // the device's peer key
	Listen   string                            // host:port; port 0 picks one; "" doesn't listen
	Allow    func(peer ed25519.PublicKey) bool // authorises each connection; called from any goroutine
	Notices  Notices                           // for peers that Allow refuses; may be nil
	MaxConns int                               // in all; DefaultMaxConns when 0
	Streams  int                               // of one peer; 16 when 0
	Stall    time.Duration                     // timeout without progress; DefaultStall when 0
	Log      *slog.Logger                      // slog.Default() when nil

	// KeepAlive is the silence after which this host probes a peer that it has dialled. A peer that doesn't answer
	// within Stall is given up. When it is 0, the interval suits a metered link.
	KeepAlive time.Duration

	// ConnectTimeout returns how long the next call waits for TCP to connect, if that is less than 30 s, and otherwise
	// 0. It doesn't limit the handshake that follows. It may be nil.
	ConnectTimeout func() time.Duration

	// Count is told of the traffic with each peer, in both directions and for all protocols, with an estimate of the
	// handshake, the headers and the acknowledgements. It must not block, and may be nil.
	Count func(peer ed25519.PublicKey, bytes int)

	// Tunnel opens a byte stream to an address with a scheme, such as "https://host". It may be nil.
	Tunnel func(ctx context.Context, address string) (net.Conn, error)
}

// Host accepts and dials authenticated connections over libp2p.
type Host struct {
	config   Config
	parts    *parts
	streams  *multistream.MultistreamMuxer[protocol.ID]
	refused  *multistream.MultistreamMuxer[protocol.ID] // what a peer that isn't allowed may ask for
	accepted chan Conn

	ctx    context.Context // done when the host closes
	cancel context.CancelFunc

	closing sync.Mutex     // guards that nothing is added to work once ctx is done
	work    sync.WaitGroup // streams being negotiated, accepted or closed
}

// New builds a host and starts listening. If the port is in use, its error wraps ErrPortTaken.
func New(c Config) (*Host, error) {
	if len(c.Key) != ed25519.PrivateKeySize || c.Allow == nil {
		return nil, errors.New("link: a host needs its peer key and whom to allow")
	}
	if c.MaxConns == 0 {
		c.MaxConns = DefaultMaxConns
	}
	if c.Stall == 0 {
		c.Stall = DefaultStall
	}
	if c.Log == nil {
		c.Log = slog.Default()
	}
	p, err := assemble(c)
	if err != nil {
		return nil, fmt.Errorf("link: %w", err)
	}
	h := &Host{
		config: c, parts: p, streams: multistream.NewMultistreamMuxer[protocol.ID](),
		refused: multistream.NewMultistreamMuxer[protocol.ID](), accepted: make(chan Conn),
	}
	h.ctx, h.cancel = context.WithCancel(context.Background())
	h.streams.AddHandler(protocolSync, h.handleSync)
	if c.Notices != nil {
		h.refused.AddHandler(protocolNotice, h.handleNotice)
	}
	p.swarm.SetStreamHandler(h.negotiate)
	if err := h.listen(); err != nil {
		return nil, errors.Join(err, h.Close())
	}
	return h, nil
}

func (h *Host) listen() error {
	if h.config.Listen == "" {
		return nil
	}
	addr, err := multiaddr(h.config.Listen)
	if err != nil {
		return err
	}
	// Not Listen: that logs, and hides the cause.
	err = h.parts.swarm.AddListenAddr(addr)
	if osfile.IsError(err, syscall.EADDRINUSE) {
		err = fmt.Errorf("%w: %w", ErrPortTaken, err)
	}
	if err != nil {
		return fmt.Errorf("link: listen on %s: %w", h.config.Listen, err)
	}
	return nil
}

// multiaddr reads host:port, where the host is an IP address or a DNS name.
func multiaddr(hostport string) (ma.Multiaddr, error) {
	host, port, err := net.SplitHostPort(hostport)
	if err != nil {
		return nil, fmt.Errorf("link: address %q: want host:port: %w", hostport, err)
	}
	kind := "dns"
	switch ip := net.ParseIP(host); {
	case ip.To4() != nil:
		kind = "ip4"
	case ip != nil:
		kind = "ip6"
	}
	addr, err := ma.NewMultiaddr("/" + kind + "/" + host + "/tcp/" + port)
	if err != nil {
		return nil, fmt.Errorf("link: address %q: %w", hostport, err)
	}
	return addr, nil
}

// Addr returns the host:port that the host listens on, or "".
func (h *Host) Addr() string {
	for _, a := range h.parts.swarm.ListenAddresses() {
		if n, err := manet.ToNetAddr(a); err == nil {
			return n.String()
		}
	}
	return ""
}

// Accept waits for the next connection that a peer opened.
func (h *Host) Accept(ctx context.Context) (Conn, error) {
	select {
	case c := <-h.accepted:
		return c, nil
	case <-h.ctx.Done():
		return nil, fmt.Errorf("link: accept: %w", net.ErrClosed)
	case <-ctx.Done():
		return nil, fmt.Errorf("link: accept: %w", ctx.Err())
	}
}

// Dial connects to a peer and verifies that it holds the key. Its error wraps ErrNotAllowed if this host doesn't allow
// the key, or ErrRefused if the peer dropped the connection, which it does without giving a reason.
func (h *Host) Dial(ctx context.Context, addr string, key ed25519.PublicKey) (Conn, error) {
	id, err := peerID(key)
	if err != nil {
		return nil, fmt.Errorf("link: dial %s: %w", addr, err)
	}
	s, err := h.open(ctx, addr, id, protocolSync)
	if err != nil {
		return nil, fmt.Errorf("link: dial %s: %w", addr, err)
	}
	return h.newConn(s)
}

// dialPeer dials without the swarm's backoff, because package replica decides when to retry.
func (h *Host) dialPeer(ctx context.Context, to ma.Multiaddr, id peer.ID) (network.Conn, error) {
	sw := h.parts.swarm
	sw.Backoff().Clear(id)
	sw.Peerstore().ClearAddrs(id)
	sw.Peerstore().AddAddr(id, to, peerstore.TempAddrTTL)
	return sw.DialPeer(ctx, id)
}

// open opens a stream to a peer, reusing a connection if there is one.
func (h *Host) open(ctx context.Context, addr string, id peer.ID, p protocol.ID) (network.Stream, error) {
	if !h.parts.gate.allows(id) {
		return nil, ErrNotAllowed
	}
	earlier := h.parts.swarm.ConnsToPeer(id)
	conn, err := h.connect(ctx, addr, id)
	if err != nil {
		return nil, err
	}
	if slices.Contains(earlier, conn) { // It may be dead or clogged, so it gets no longer than a new one to connect.
		var giveUp context.CancelCauseFunc
		ctx, giveUp = context.WithCancelCause(ctx)
		defer giveUp(nil)
		defer time.AfterFunc(min(connectTimeout, h.config.Stall), func() {
			giveUp(ErrStalled)
			_ = conn.Close() // Even opening a stream blocks on a full connection, whatever its context says.
		}).Stop()
	}
	s, err := conn.NewStream(ctx)
	if err == nil {
		err = selectProtocol(ctx, s, p)
	}
	if err == nil {
		return s, nil
	}
	if ctx.Err() == nil {
		err = fmt.Errorf("%w: %w", ErrRefused, err)
	} else if errors.Is(context.Cause(ctx), ErrStalled) {
		err = ErrStalled
	}
	// A connection on which no stream opens is dead or refused. Close it, so that the next dial doesn't reuse it.
	return nil, errors.Join(err, conn.Close())
}

// selectProtocol asks for a protocol and waits for the answer.
func selectProtocol(ctx context.Context, s network.Stream, p protocol.ID) error {
	stop := context.AfterFunc(ctx, func() { _ = s.Reset() }) // Reset ends both directions; it has nothing to report
	defer stop()
	_, err := multistream.SelectOneOf([]protocol.ID{p}, s)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil {
		return errors.Join(err, s.Reset())
	}
	return s.SetProtocol(p)
}

// negotiate serves a stream that a peer opened, and resets it if the peer doesn't choose a protocol in time.
func (h *Host) negotiate(s network.Stream) {
	if !h.begin() {
		_ = s.Reset() // the host is closing and takes the connection with it
		return
	}
	defer h.work.Done()
	watchdog := time.AfterFunc(h.config.Stall, func() { _ = s.Reset() })
	offered := h.streams
	if !h.parts.gate.allows(s.Conn().RemotePeer()) {
		offered = h.refused
	}
	p, handle, err := offered.Negotiate(s)
	watchdog.Stop()
	if err == nil {
		err = s.SetProtocol(p) // switches from the limits for strangers to the peer's own
	}
	if err == nil {
		err = handle(p, s)
	}
	if err != nil {
		h.config.Log.Debug("stream refused", "peer", s.Conn().RemotePeer().String(), "err", err)
		_ = s.Reset() // it may be gone already; there is nobody to tell
	}
}

func (h *Host) handleSync(p protocol.ID, rwc io.ReadWriteCloser) error {
	s := rwc.(network.Stream)
	c, err := h.newConn(s)
	if err != nil {
		return err
	}
	select {
	case h.accepted <- c:
		h.closeOlder(s.Conn())
		return nil
	case <-h.ctx.Done():
		return net.ErrClosed
	}
}

// closeOlder closes a peer's connections, except that of its new session and the newest other one, which may carry
// Raft. A machine that lost its power or its address leaves them open, and connsPerPeer of them would lock it out.
func (h *Host) closeOlder(current network.Conn) {
	others := slices.DeleteFunc(h.parts.swarm.ConnsToPeer(current.RemotePeer()), func(c network.Conn) bool {
		return c == current
	})
	for _, conn := range others[:max(len(others)-1, 0)] { // The swarm lists the oldest first.
		err := conn.Close()
		h.config.Log.Debug("an older connection is closed", "peer", conn.RemotePeer().String(), "err", err)
	}
}

// Disconnect closes every connection with a peer at once, for example after its certificate was revoked.
func (h *Host) Disconnect(key ed25519.PublicKey) error {
	id, err := peerID(key)
	if err != nil {
		return fmt.Errorf("link: disconnect: %w", err)
	}
	return h.parts.swarm.ClosePeer(id)
}

// begin registers work for Close to wait for. It returns false if the host is closing.
func (h *Host) begin() bool {
	h.closing.Lock()
	defer h.closing.Unlock()
	if h.ctx.Err() != nil {
		return false
	}
	h.work.Add(1)
	return true
}

// Close closes every connection, and waits for the host's goroutines.
func (h *Host) Close() error {
	h.closing.Lock()
	h.cancel()
	h.closing.Unlock()
	err := h.parts.Close()
	h.work.Wait()
	return err
}

func peerID(key ed25519.PublicKey) (peer.ID, error) {
	k, err := crypto.UnmarshalEd25519PublicKey(key)
	if err != nil {
		return "", fmt.Errorf("peer key: %w", err)
	}
	return peer.IDFromPublicKey(k)
}

// keyOf returns the Ed25519 key in a peer id. Other kinds of key are refused.
func keyOf(id peer.ID) (ed25519.PublicKey, error) {
	k, err := id.ExtractPublicKey()
	if err != nil {
		return nil, fmt.Errorf("peer key: %w", err)
	}
	if k.Type() != crypto.Ed25519 {
		return nil, errors.New("peer key: not an Ed25519 key")
	}
	raw, err := k.Raw()
	return ed25519.PublicKey(raw), err
}
