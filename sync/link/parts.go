package link

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/control"
	"github.com/libp2p/go-libp2p/core/crypto"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/peerstore"
	"github.com/libp2p/go-libp2p/core/sec"
	"github.com/libp2p/go-libp2p/p2p/host/eventbus"
	"github.com/libp2p/go-libp2p/p2p/host/peerstore/pstoremem"
	rcmgr "github.com/libp2p/go-libp2p/p2p/host/resource-manager"
	"github.com/libp2p/go-libp2p/p2p/muxer/yamux"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	"github.com/libp2p/go-libp2p/p2p/net/upgrader"
	"github.com/libp2p/go-libp2p/p2p/security/noise"
	"github.com/libp2p/go-libp2p/p2p/transport/tcp"
	"github.com/libp2p/go-libp2p/x/rate"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// Timeouts and limits of the transport.
const (
	dialTimeout    = 60 * time.Second // a satellite's round trips, and a busy modem
	connectTimeout = 30 * time.Second // of these, for TCP alone

	windowBytesMax   = 2 << 20 // unread bytes of a stream; yamux renews it by halves, so count on one
	connsPerPeer     = 4
	streamsPerPeer   = 16
	streamBytesMax   = 2 << 20 // accounted to a stream: its windows
	unprovedConnsMax = 256     // unauthenticated connections; also at most half of all
)

// parts holds the libp2p components behind a Host: swarm, peer store, resource limits, connection gate and transports.
type parts struct {
	swarm  *swarm.Swarm
	peers  peerstore.Peerstore
	limits network.ResourceManager
	gate   *gate
	secure *noise.Transport

	tunnels *tunnels
}

func assemble(c Config) (*parts, error) {
	key, err := crypto.UnmarshalEd25519PrivateKey(c.Key)
	if err != nil {
		return nil, fmt.Errorf("peer key: %w", err)
	}
	id, err := peer.IDFromPrivateKey(key)
	if err != nil {
		return nil, fmt.Errorf("peer key: %w", err)
	}
	p := &parts{gate: &gate{config: c}}
	if p.limits, err = newLimits(c.MaxConns, rcmgr.LimitVal(cmp.Or(c.Streams, streamsPerPeer))); err != nil {
		return nil, err
	}
	if p.peers, err = pstoremem.NewPeerstore(); err != nil {
		return nil, errors.Join(err, p.Close())
	}
	// No black hole detection: it would refuse addresses that often failed, which is for package replica to decide.
	p.swarm, err = swarm.NewSwarm(id, p.peers, eventbus.NewBus(),
		swarm.WithConnectionGater(p.gate), swarm.WithResourceManager(p.limits),
		swarm.WithDialTimeout(dialTimeout), swarm.WithDialTimeoutLocal(dialTimeout),
		swarm.WithUDPBlackHoleSuccessCounter(nil), swarm.WithIPv6BlackHoleSuccessCounter(nil))
	if err != nil {
		return nil, errors.Join(err, p.Close())
	}
	if err := p.addTCP(key, newMuxer(c, keepAliveDialler), c.dialer); err != nil {
		return nil, errors.Join(err, p.Close())
	}
	if err := p.addTunnels(newMuxer(c, keepAliveTunnel)); err != nil {
		return nil, errors.Join(err, p.Close())
	}
	return p, nil
}

// addTCP adds TCP with Noise and yamux. Port reuse is off, or a second copy of the program could silently listen on the
// same port.
func (p *parts) addTCP(key crypto.PrivKey, mux muxer, dialer tcp.DialerForAddr) error {
	muxers := []upgrader.StreamMuxer{{ID: yamux.ID, Muxer: mux}}
	secure, err := noise.New(noise.ID, key, muxers)
	if err != nil {
		return err
	}
	p.secure = secure
	up, err := upgrader.New([]sec.SecureTransport{tuned{secure}}, muxers, nil, p.limits, p.gate, upgrader.WithAcceptTimeout(dialTimeout))
	if err != nil {
		return err
	}
	t, err := tcp.NewTCPTransport(up, p.limits, nil,
		tcp.DisableReuseport(), tcp.WithConnectionTimeout(connectTimeout), tcp.WithDialerForAddr(dialer))
	if err != nil {
		return err
	}
	return p.swarm.AddTransport(t)
}

func (c Config) dialer(ma.Multiaddr) (tcp.ContextDialer, error) {
	if c.ConnectTimeout == nil {
		return &net.Dialer{}, nil
	}
	return &net.Dialer{Timeout: c.ConnectTimeout()}, nil
}

// addTunnels adds tunnels, with the Noise of addTCP.
func (p *parts) addTunnels(mux muxer) error {
	up, err := upgrader.New([]sec.SecureTransport{p.secure}, []upgrader.StreamMuxer{{ID: yamux.ID, Muxer: mux}}, nil,
		p.limits, p.gate, upgrader.WithAcceptTimeout(dialTimeout))
	if err != nil {
		return err
	}
	p.tunnels = &tunnels{
		upgrader: up, limits: p.limits, incoming: make(chan manet.Conn), closed: make(chan struct{}),
		startListening: sync.OnceValue(func() error { return p.swarm.AddListenAddr(tunnelsAddress) }),
	}
	return p.swarm.AddTransport(p.tunnels)
}

// newYamux configures yamux with the stall timeout for writes, and with a fixed window that bounds memory.
func newYamux(stall, keepAlive time.Duration) *yamux.Transport {
	c := *yamux.DefaultTransport.Config()
	c.ConnectionWriteTimeout = stall
	c.KeepAliveInterval = keepAlive
	c.MeasureRTTInterval = rttInterval
	c.InitialStreamWindowSize, c.MaxStreamWindowSize = windowBytesMax, windowBytesMax
	c.LogOutput = io.Discard
	return (*yamux.Transport)(&c)
}

// newLimits sets the resource limits for all peers, for each peer and for unauthenticated connections. A whole province
// may be behind one address, so an address gets more than libp2p's 8 connections. conns is the most connections in all,
// and ofPeer the most streams of one peer.
func newLimits(conns int, ofPeer rcmgr.LimitVal) (network.ResourceManager, error) {
	streams := conns * 2
	system := rcmgr.ResourceLimits{
		Conns: rcmgr.LimitVal(conns), ConnsInbound: rcmgr.LimitVal(conns), ConnsOutbound: rcmgr.LimitVal(conns), FD: rcmgr.LimitVal(conns),
		Streams: rcmgr.LimitVal(streams), StreamsInbound: rcmgr.LimitVal(streams), StreamsOutbound: rcmgr.LimitVal(streams),
		Memory: rcmgr.LimitVal64(int64(streams) * streamBytesMax),
	}
	unproved := system
	n := rcmgr.LimitVal(min(max(conns/2, 1), unprovedConnsMax))
	unproved.Conns, unproved.ConnsInbound, unproved.ConnsOutbound, unproved.FD = n, n, n, n
	config := rcmgr.PartialLimitConfig{
		System: system, Transient: unproved,
		PeerDefault: rcmgr.ResourceLimits{
			Conns: connsPerPeer, ConnsInbound: connsPerPeer, ConnsOutbound: connsPerPeer, FD: connsPerPeer,
			Streams: ofPeer, StreamsInbound: ofPeer, StreamsOutbound: ofPeer,
			Memory: rcmgr.LimitVal64(ofPeer) * streamBytesMax,
		},
	}
	limits, err := rcmgr.NewResourceManager(rcmgr.NewFixedLimiter(config.Build(rcmgr.InfiniteLimits)),
		rcmgr.WithMetricsDisabled(), rcmgr.WithConnRateLimiters(newRate()),
		rcmgr.WithLimitPerSubnet(
			[]rcmgr.ConnLimitPerSubnet{{PrefixLength: 32, ConnCount: conns}},
			[]rcmgr.ConnLimitPerSubnet{{PrefixLength: 56, ConnCount: conns}}))
	if err != nil {
		return nil, err
	}
	return &strangers{ResourceManager: limits, most: max(int(n)/4, 1), from: map[netip.Prefix]int{}}, nil
}

// newRate bounds how many connections an address begins in a second.
func newRate() *rate.Limiter {
	perAddress := rate.Limit{RPS: 20, Burst: 256}
	return &rate.Limiter{
		NetworkPrefixLimits: []rate.PrefixLimit{
			{Prefix: netip.MustParsePrefix("127.0.0.0/8")}, {Prefix: netip.MustParsePrefix("::1/128")}, // no limit
		},
		SubnetRateLimiter: rate.SubnetLimiter{
			IPv4SubnetLimits: []rate.SubnetLimit{{PrefixLength: 32, Limit: perAddress}},
			IPv6SubnetLimits: []rate.SubnetLimit{{PrefixLength: 56, Limit: perAddress}},
			GracePeriod:      time.Minute,
		},
	}
}

// Close closes the parts that have been assembled so far.
func (p *parts) Close() error {
	var errs []error
	if p.swarm != nil {
		errs = append(errs, p.swarm.Close())
	}
	if p.peers != nil {
		errs = append(errs, p.peers.Close())
	}
	return errors.Join(append(errs, p.limits.Close())...)
}

// gate admits only connections with allowed keys. It checks before dialling, and in both directions once Noise has
// authenticated the key.
type gate struct {
	config Config
}

func (g *gate) allows(id peer.ID) bool {
	key, err := keyOf(id)
	return err == nil && g.config.Allow(key)
}

// admits reports whether a peer may connect: it is allowed, or it is refused but may fetch a notice that says why.
func (g *gate) admits(id peer.ID) bool {
	key, err := keyOf(id)
	return err == nil && (g.config.Allow(key) || g.config.Notices != nil && g.config.Notices.Has(key))
}

func (g *gate) InterceptPeerDial(id peer.ID) bool                 { return g.allows(id) }
func (g *gate) InterceptAddrDial(id peer.ID, _ ma.Multiaddr) bool { return g.allows(id) }

// InterceptAccept lets every incoming connection begin, since no key is known yet. The resource limits still apply.
func (g *gate) InterceptAccept(network.ConnMultiaddrs) bool { return true }

func (g *gate) InterceptSecured(_ network.Direction, id peer.ID, addrs network.ConnMultiaddrs) bool {
	if g.admits(id) {
		return true
	}
	g.config.Log.Info("connection refused: its key has no certificate here", "peer", id.String(), "addr", addrs.RemoteMultiaddr().String())
	return false
}

func (g *gate) InterceptUpgraded(c network.Conn) (bool, control.DisconnectReason) {
	return g.admits(c.RemotePeer()), 0
}
