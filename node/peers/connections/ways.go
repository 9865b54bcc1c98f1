// Package connections decides how an office reaches its province, and a province's uplink the centre.
//
// A [Way] is an address, a kind of connection, and perhaps an HTTP proxy. The addresses come from an administrator who
// typed one, from the server's announcements (package addresses), and from node.json. A [Router] tries them in turn and
// remembers the one that worked. No address needs to be trusted, because the server proves its key on every way.
//
// [Router.List] and [Router.Probe] are for diagnosis.
package connections

import (
	"cmp"
	"crypto/ed25519"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
)

// Kind is a kind of connection.
type Kind string

// The kinds of connection.
const (
	TCP       Kind = "tcp"       // straight to the server's port for syncing
	WebSocket Kind = "websocket" // over HTTPS, to a reverse proxy in front of the server
	Thin      Kind = "thin"      // the thin link, over UDP
)

// Source says where an address comes from.
type Source string

// The sources of addresses, in the order in which they are tried.
const (
	Typed      Source = "typed"      // an administrator of this machine, or the invitation
	Main       Source = "main"       // the main machine, for what is typed or configured there
	Announced  Source = "announced"  // the server's newest announcement
	Configured Source = "configured" // node.json
	Earlier    Source = "earlier"    // an older announcement
)

// Way is one way to reach a server.
type Way struct {
	Server  string `json:"server" doc:"The server's device ID."`
	Address string `json:"address" doc:"host:port, or https://host for WebSocket."`
	Kind    Kind   `json:"kind" enum:"tcp,websocket,thin"`
	Proxy   string `json:"proxy,omitempty" doc:"The host and port of the HTTP proxy that it goes through."`
	Source  Source `json:"source" enum:"typed,announced,configured,earlier,main"`
	Worked  bool   `json:"worked" doc:"The latest connection to this server took this way, and it answers."`
}

// Config is what a Router needs.
type Config struct {
	Self     *datadir.Self
	Settings Settings
	// Peers returns the peers that node.json names now, and the servers that are called in the main machine's place.
	Peers func() ([]datadir.Peer, error)
	// Announced returns the addresses of a server's announcements, the newest announcement first.
	Announced func(server crdt.Device) ([][]string, error)
	// AnnouncedThin returns where a server behind a reverse proxy offers the thin link. It may be nil.
	AnnouncedThin func(server crdt.Device) ([]string, error)
	// Connected is called when a server has been reached.
	Connected func()
	// PacketClock times a probe of the thin link, which needs Self's key for that link.
	PacketClock func() time.Time
	Log         *slog.Logger
}

// Router knows a node's ways to the servers above it.
type Router struct {
	cfg Config

	mu           sync.Mutex        // guards the maps
	inUse        map[string]string // the address of the latest connection, by server
	onThin       map[string]bool   // that connection took the thin link
	thinFailures map[crdt.Device]int
	failedRounds map[crdt.Device]failedRounds
}

// New returns a Router.
func New(cfg Config) *Router {
	return &Router{
		cfg: cfg, inUse: map[string]string{}, onThin: map[string]bool{}, thinFailures: map[crdt.Device]int{},
		failedRounds: map[crdt.Device]failedRounds{},
	}
}

// List returns the ways to all servers of the province, each server's in the order in which they are tried. It is empty
// on a machine that doesn't call a province itself, such as a PC that syncs through its office's box.
func (r *Router) List() ([]Way, error) {
	peers, err := r.cfg.Peers()
	if err != nil {
		return nil, err
	}
	all := []Way{}
	for _, p := range peers {
		device, err := crdt.ParseDevice(p.Device)
		if err != nil {
			return nil, err
		}
		if claims, ok := r.cfg.Self.Directory.ByDevice(device); !ok || !r.routes(claims) {
			continue
		}
		all = append(all, r.listedWays(device, p)...)
	}
	return all, nil
}

// listedWays marks no fast way as having worked while none of them answers. The server may be gone, and the office may
// be syncing with another member or over the thin link.
func (r *Router) listedWays(server crdt.Device, p datadir.Peer) []Way {
	var fast []Way
	if p.Address != "" {
		fast = r.fastWays(server, p.Address)
	}
	thin, thinFirst := r.thinWays(server, p), r.cfg.Settings.linkMemory(server).ThinFirst()
	r.mu.Lock()
	defer r.mu.Unlock()
	onThin := r.onThin[server.String()]
	for i := range fast {
		fast[i].Worked = fast[i].Worked && !onThin && r.failedRounds[server].count == 0
	}
	for i := range thin {
		thin[i].Worked = onThin && thin[i].Address == r.inUse[server.String()]
	}
	if thinFirst {
		return append(thin, fast...)
	}
	return append(fast, thin...)
}

// InUse returns the servers that this machine calls, each with the address at which it was last reached since the
// start, or "".
func (r *Router) InUse() (map[string]string, error) {
	all, err := r.List()
	r.mu.Lock()
	defer r.mu.Unlock()
	inUse := map[string]string{}
	for _, way := range all {
		inUse[way.Server] = r.inUse[way.Server]
	}
	return inUse, err
}

// InUseOrFirst is like [Router.InUse], but gives a server that hasn't been reached the address that is tried first.
func (r *Router) InUseOrFirst() (map[string]string, error) {
	all, err := r.List()
	r.mu.Lock()
	defer r.mu.Unlock()
	addresses := map[string]string{}
	for _, way := range all {
		addresses[way.Server] = cmp.Or(addresses[way.Server], r.inUse[way.Server], way.Address)
	}
	return addresses, err
}

// routes reports whether a peer is a server above this node.
func (r *Router) routes(peer identity.Claims) bool {
	return peer.Role == identity.RoleHub && r.cfg.Self.Claims.Role != identity.RoleHub
}

func (r *Router) serverOf(key ed25519.PublicKey) (crdt.Device, bool) {
	claims, ok := r.cfg.Self.Directory.ByPeerKey(key)
	return claims.Device, ok && r.routes(claims)
}

// addresses returns a server's distinct addresses, as ways without a kind. What can't be read is left out, so that a
// damaged store doesn't also cut the office off.
func (r *Router) addresses(server crdt.Device, configured string) (all []Way) {
	add := func(source Source, addresses ...string) {
		for _, address := range addresses {
			if address != "" && !slices.ContainsFunc(all, func(w Way) bool { return w.Address == address }) {
				all = append(all, Way{Server: server.String(), Address: address, Source: source})
			}
		}
	}
	announcements, err := r.cfg.Announced(server)
	if err != nil {
		r.cfg.Log.Debug("the server's announced addresses can't be read", "error", err)
	}
	add(Typed, r.cfg.Settings.Address())
	origin := Configured
	if main := r.cfg.Settings.inherited(); main != nil {
		origin = Main
		add(Main, main.Address)
	}
	if len(announcements) > 0 {
		add(Announced, announcements[0]...)
		announcements = announcements[1:]
	}
	add(origin, configured)
	add(Earlier, slices.Concat(announcements...)...)
	return all
}

// fastWays returns the ways by TCP and WebSocket. The one that worked comes first, unless the ways have changed since:
// a new address gets its chance even while the old one still answers.
func (r *Router) fastWays(server crdt.Device, configured string) []Way {
	ways := r.unsortedFastWays(server, configured)
	last := r.cfg.Settings.lastWay(server)
	i := slices.IndexFunc(ways, func(w Way) bool { return w.dialAddress() == last.Way })
	if i < 0 {
		return ways
	}
	ways[i].Worked = true
	if last.Among != fingerprint(ways) {
		return ways
	}
	return slices.Concat(ways[i:i+1], ways[:i], ways[i+1:])
}

// unsortedFastWays also has a direct way for each one through a proxy, because a laptop may leave the office.
func (r *Router) unsortedFastWays(server crdt.Device, configured string) (ways []Way) {
	for _, way := range r.addresses(server, configured) {
		way.Kind = TCP
		if ports.IsWeb(way.Address) {
			way.Kind = WebSocket
			if proxy := r.cfg.Settings.ProxyFor(way.Address); proxy != nil {
				proxied := way
				proxied.Proxy = proxy.Host
				ways = append(ways, proxied)
			}
		}
		ways = append(ways, way)
	}
	return ways
}

// thinWays returns the ways by the thin link. A server announces them if it has a reverse proxy, and otherwise offers
// the thin link on the number of its TCP port. An office behind a proxy has none, unless it has no other way.
func (r *Router) thinWays(server crdt.Device, p datadir.Peer) (ways []Way) {
	var addresses []Way
	if p.Address != "" {
		isProxied := func(w Way) bool { return w.Proxy != "" }
		if r.cfg.Settings.Proxy() != nil || slices.ContainsFunc(r.unsortedFastWays(server, p.Address), isProxied) {
			return nil
		}
	}
	if r.cfg.AnnouncedThin != nil {
		announced, _ := r.cfg.AnnouncedThin(server) // Router.addresses logs what can't be read.
		for _, address := range announced {
			addresses = append(addresses, Way{Server: server.String(), Address: address, Source: Announced})
		}
	}
	if p.Thin != "" {
		addresses = append(addresses, r.addresses(server, p.Thin)...)
	}
	for _, way := range addresses {
		listed := slices.ContainsFunc(ways, func(w Way) bool { return w.Address == way.Address })
		if !ports.IsWeb(way.Address) && !listed {
			way.Kind = Thin
			ways = append(ways, way)
		}
	}
	return ways
}
