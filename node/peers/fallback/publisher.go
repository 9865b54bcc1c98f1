package fallback

import (
	"bytes"
	"cmp"
	"context"
	"net"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/online"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// Publisher tells an office's PCs how its main machine reaches the province.
type Publisher struct {
	Directory *identity.Directory
	Settings  connections.Settings
	// Peers returns the peers that node.json names now.
	Peers func() ([]datadir.Peer, error)
	// Revoked reports whether this machine knows of its own revocation.
	Revoked func() bool
	// Link reports whether this machine reaches the province now.
	Link func() *online.ProvinceLink
	// PeersChanged returns a channel that is closed when a peer is added, or a connection changes.
	PeersChanged func() <-chan struct{}
	// SettingsChanged receives after an administrator has changed the settings.
	SettingsChanged <-chan struct{}
	// Speak tells the open sync sessions that there is something new to say.
	Speak func()
	// AllowanceMB, unless nil, returns this machine's monthly data allowance, or 0.
	AllowanceMB func() int

	word atomic.Pointer[[]byte] // the current publication
}

// Part returns what publishing adds to a main machine.
func (p *Publisher) Part() part.Part {
	return part.Part{Name: "fallback", Loops: []loop.Loop{{
		Name: "fallback.publish", Run: p.publish,
		Changed: []func() <-chan struct{}{p.PeersChanged}, Wake: p.SettingsChanged,
	}}}
}

func (p *Publisher) publish(context.Context) error {
	peers, err := p.Peers()
	if err != nil {
		return err
	}
	next := publication{Servers: calledServers(p.Directory, peers), Revoked: p.Revoked(), Link: p.Link()}
	for i, server := range next.Servers {
		next.Servers[i].Terms = p.terms(server)
	}
	if len(next.Servers) > 0 {
		next.Address, next.Proxy = p.Settings.Address(), p.proxy(next.Servers[0])
	}
	word, err := next.encode()
	if err != nil {
		return err
	}
	if before := p.word.Load(); before == nil || !bytes.Equal(*before, word) {
		p.word.Store(&word)
		p.Speak()
	}
	return nil
}

// terms returns a server's terms for the PCs. They probably share this machine's SIM card, but can't see its count. So
// an allowance becomes their limit for a session, and any such limit makes them leave files to this machine.
func (p *Publisher) terms(server datadir.Peer) *datadir.Terms {
	if isMetered(server) || p.AllowanceMB == nil || p.AllowanceMB() == 0 {
		return server.Terms
	}
	terms := *cmp.Or(server.Terms, &datadir.Terms{})
	terms.KiB = uint64(p.AllowanceMB()) << 10
	return &terms
}

// proxy returns the host and port of the proxy for a server. It omits one on loopback, which no other machine reaches.
func (p *Publisher) proxy(server datadir.Peer) string {
	address := p.Settings.Address()
	if !ports.IsWeb(address) {
		address = "https://" + ports.HostOf(server.Address) // The province may announce a web address later.
	}
	proxy := p.Settings.ProxyFor(address)
	if proxy == nil || proxy.Scheme != "http" || proxy.Port() == "" {
		return ""
	}
	if host := proxy.Hostname(); host == "localhost" || net.ParseIP(host).IsLoopback() {
		return ""
	}
	return proxy.Host
}

// calledServers returns those of the peers that are servers and have an address.
func calledServers(directory *identity.Directory, peers []datadir.Peer) (servers []datadir.Peer) {
	for _, peer := range peers {
		device, _ := crdt.ParseDevice(peer.Device) // A malformed one has no certificate.
		if hasRole(directory, device, identity.RoleHub) && (peer.Address != "" || peer.Thin != "") {
			servers = append(servers, peer)
		}
	}
	return servers
}

func hasRole(directory *identity.Directory, device crdt.Device, role identity.Role) bool {
	claims, known := directory.ByDevice(device)
	return known && claims.Role == role
}

// Asides adds the publication to a main machine's sync sessions with PCs. USB drives don't carry it, because they
// arrive in any order.
func (p *Publisher) Asides(inner replica.Asides) replica.Asides { return publishing{inner, p} }

type publishing struct {
	replica.Asides
	publisher *Publisher
}

func (a publishing) Talk(peer crdt.Device) replica.Talk {
	if !hasRole(a.publisher.Directory, peer, identity.RoleLaptop) {
		return a.Asides.Talk(peer)
	}
	return &publishingTalk{Talk: a.Asides.Talk(peer), publisher: a.publisher}
}

type publishingTalk struct {
	replica.Talk
	publisher *Publisher
	sent      *[]byte
}

func (t *publishingTalk) Next(idle bool) ([]byte, error) {
	if word := t.publisher.word.Load(); word != t.sent {
		t.sent = word
		return *word, nil
	}
	return t.Talk.Next(idle)
}
