package connections

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"net"
	"net/url"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/peers/connections/redial"
	"github.com/vungxa/vungxa/node/peers/connections/transport"
	"github.com/vungxa/vungxa/node/peers/connections/wstransport"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/replica"
)

// viaProxy is put before an address to tell [Router.Tunnel] that it should use the proxy.
const viaProxy = "proxy+"

// dialAddress returns the way as an address for package link.
func (w Way) dialAddress() string {
	if w.Proxy != "" {
		return viaProxy + w.Address
	}
	return w.Address
}

// fingerprint changes when a list of ways does.
func fingerprint(ways []Way) string {
	var all strings.Builder
	for _, way := range ways {
		all.WriteString(way.dialAddress() + " ")
	}
	return all.String()
}

// Tunnel opens the WebSocket of a way. It is the link's Config.Tunnel.
func (r *Router) Tunnel(ctx context.Context, dialAddress string) (net.Conn, error) {
	conn, _, err := r.dialWeb(ctx, dialAddress)
	return conn, err
}

func (r *Router) dialWeb(ctx context.Context, dialAddress string) (net.Conn, wstransport.Handshake, error) {
	var proxy *url.URL
	address, proxied := strings.CutPrefix(dialAddress, viaProxy)
	if proxied {
		proxy = r.cfg.Settings.ProxyFor(address)
	}
	return wstransport.Dial(ctx, address, wstransport.PathSync, proxy)
}

// failedRounds counts the calls in a row in which none of a server's fast ways has answered.
type failedRounds struct {
	count int
	among string // the fingerprint of the ways that there were
}

// round is what one call tries.
type round struct {
	ways    []Way
	patient bool         // each way gets as long as the link allows
	failed  failedRounds // what to note if none answers
}

// nextRound plans a call. It has all ways, each for a short time, until such a call has failed. After that, an office
// that has only the fast ways waits longer for each, because its connection may merely be slow. One that is hurried,
// because the thin link is next, tries only the way that has worked and one other, so that more ways cost it no time.
func (r *Router) nextRound(server crdt.Device, configured string, hurried bool) round {
	ways, among := r.fastWays(server, configured), fingerprint(r.unsortedFastWays(server, configured))
	r.mu.Lock()
	failed := r.failedRounds[server]
	r.mu.Unlock()
	if failed.among != among {
		failed = failedRounds{among: among}
	}
	next := round{ways: ways, patient: len(ways) == 1, failed: failedRounds{failed.count + 1, among}}
	switch {
	case failed.count == 0 || len(ways) <= 1:
	case !hurried:
		next.patient = true
	default:
		worked := slices.DeleteFunc(slices.Clone(ways), func(w Way) bool { return !w.Worked })
		others := slices.DeleteFunc(ways, func(w Way) bool { return w.Worked })
		next.ways = append(worked, others[(failed.count-1)%len(others)])
	}
	return next
}

// Count returns how many ways [Router.Fast] tries in its next call to a peer, if that call has a deadline.
func (r *Router) Count(address string, peer ed25519.PublicKey) int {
	if server, ok := r.serverOf(peer); ok {
		return len(r.nextRound(server, address, true).ways)
	}
	return 1
}

// Fast returns a carrier that tries a server's ways by TCP and WebSocket in turn. It passes other peers on to inner.
func (r *Router) Fast(inner replica.Carrier) replica.Carrier { return fast{inner, r} }

type fast struct {
	replica.Carrier
	router *Router
}

func (f fast) Dial(ctx context.Context, address string, peer ed25519.PublicKey) (replica.Conn, error) {
	server, ok := f.router.serverOf(peer)
	if !ok {
		return f.Carrier.Dial(ctx, address, peer)
	}
	_, hurried := ctx.Deadline()
	round := f.router.nextRound(server, address, hurried)
	var errs []error
	for _, way := range round.ways {
		conn, err := f.dialWay(ctx, way, peer, round.patient)
		if err == nil {
			f.router.remember(server, address, way)
			return conn, nil
		}
		errs = append(errs, err)
		if errors.Is(err, link.ErrRefused) { // That is the server itself, which would say the same on any way.
			return nil, errors.Join(errs...)
		}
		if ctx.Err() != nil {
			break
		}
	}
	f.router.mu.Lock()
	defer f.router.mu.Unlock()
	f.router.failedRounds[server] = round.failed
	return nil, redial.JoinAttempts(errs)
}

func (f fast) dialWay(ctx context.Context, way Way, peer ed25519.PublicKey, patient bool) (replica.Conn, error) {
	if !patient {
		limited, cancel := context.WithTimeout(ctx, transport.WayTimeout)
		defer cancel()
		ctx = limited
	}
	return f.Carrier.Dial(ctx, way.dialAddress(), peer)
}

func (r *Router) remember(server crdt.Device, configured string, way Way) {
	r.mu.Lock()
	r.inUse[way.Server], r.onThin[way.Server] = way.Address, false
	delete(r.failedRounds, server)
	r.mu.Unlock()
	last := lastWay{Way: way.dialAddress(), Among: fingerprint(r.unsortedFastWays(server, configured))}
	if err := r.cfg.Settings.setJSON(itemLastWay+server.String(), last); err != nil {
		r.cfg.Log.Debug("the way that worked can't be stored", "error", err)
	}
	r.cfg.Connected()
}

// Carrier returns the carrier that chooses between a peer's fast ways and its thin link, and keeps its judgement in the
// Settings. cfg needs only Fast, Thin, AbortThin and Now.
func (r *Router) Carrier(cfg transport.Config) *transport.Chooser {
	cfg.Fast, cfg.Thin, cfg.Log = r.Fast(cfg.Fast), thin{cfg.Thin, r}, r.cfg.Log
	cfg.Ways, cfg.ThinAddress = r.Count, r.thinAddress
	cfg.Recall = func(peer ed25519.PublicKey) transport.Memory { return r.cfg.Settings.linkMemory(r.deviceOf(peer)) }
	cfg.Remember = func(peer ed25519.PublicKey, m transport.Memory) {
		if err := r.cfg.Settings.setJSON(itemLink+r.deviceOf(peer).String(), m); err != nil {
			r.cfg.Log.Debug("the judgement of a link can't be stored", "error", err)
		}
	}
	return transport.NewChooser(cfg)
}

func (r *Router) deviceOf(peer ed25519.PublicKey) crdt.Device {
	device, _ := r.serverOf(peer)
	return device
}

// thinAddress returns where a peer is called next on the thin link, or "". For a server, that is the next of its ways
// whenever one has stayed silent. Dialling over UDP always succeeds, so one call can't try them all.
func (r *Router) thinAddress(peer ed25519.PublicKey) string {
	device, isServer := r.serverOf(peer)
	peers, _ := r.cfg.Peers() // While node.json can't be read, the address that the replica has will do.
	i := slices.IndexFunc(peers, func(p datadir.Peer) bool { return p.Device == device.String() })
	if i < 0 {
		return ""
	}
	if !isServer {
		return peers[i].Thin
	}
	ways := r.thinWays(device, peers[i])
	if len(ways) == 0 {
		return ""
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return ways[r.thinFailures[device]%len(ways)].Address
}

// thin is a carrier that notes which of a server's thin ways answers.
type thin struct {
	replica.Carrier
	router *Router
}

func (t thin) Dial(ctx context.Context, address string, peer ed25519.PublicKey) (replica.Conn, error) {
	r := t.router
	server, ok := r.serverOf(peer)
	if !ok {
		return t.Carrier.Dial(ctx, address, peer)
	}
	address = cmp.Or(r.thinAddress(peer), address)
	note := func(err error) error {
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.onThin[server.String()] = err == nil; err != nil {
			r.thinFailures[server]++
		} else {
			r.inUse[server.String()] = address
		}
		return err
	}
	conn, err := t.Carrier.Dial(ctx, address, peer)
	if err != nil {
		return nil, note(err)
	}
	return transport.OnFirstRead(conn, note), nil
}
