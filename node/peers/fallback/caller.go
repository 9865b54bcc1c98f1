package fallback

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"log/slog"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/connections/transport"
	"github.com/vungxa/vungxa/node/peers/online"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// The local item with the last publication that this PC has received.
const (
	itemKind = "fallback"
	itemName = "publication"
)

// Syncer is what a Caller needs of the replica.
type Syncer interface {
	Peers() []replica.State
	Add(replica.Peer) error
	Remove(crdt.Device)
	Kick()
	Changed() <-chan struct{}
	Announce()
}

// Config is what a Caller works with.
type Config struct {
	Self   *datadir.Self
	Store  *store.Store
	Engine *engine.Engine
	// Syncer is a function because the replica is constructed after the parts.
	Syncer func() Syncer
	// Revoked reports whether this machine knows of its own revocation.
	Revoked func() bool
	// IsLocked reports whether the machine with a key answers at an address that it is locked.
	IsLocked func(ctx context.Context, address string, key ed25519.PublicKey) bool
	// SendHeartbeat is called when [Caller.ReportsLocked] has changed.
	SendHeartbeat func()
	Elapsed       func() time.Duration
	Now           func() time.Time // in office time
	Log           *slog.Logger
}

// received is a publication with its author.
type received struct {
	publication
	From string `json:"from"`
}

// Caller calls the province from a PC whose main machine is away. The methods that only report may be called on nil.
type Caller struct {
	cfg        Config
	ownServers bool // node.json names a server
	wake       loop.Signal
	wakeLook   loop.Signal

	// Only follow uses these.
	timing timing
	urgent urgentSaves
	stored received
	added  []replica.Peer

	mu       sync.Mutex // guards what follows
	received received
	calling  []datadir.Peer
	nearby   map[string]string // where discovery has found main machines, by peer key
	locked   bool              // the main machine said so when it was last asked
	reports  bool              // heartbeats say so
	status   *MainMachine
}

// NewCaller returns a Caller that does nothing until its part is opened.
func NewCaller(cfg Config) *Caller {
	return &Caller{
		cfg: cfg, ownServers: len(calledServers(cfg.Self.Directory, cfg.Self.Config.Peers)) > 0,
		wake: loop.NewSignal(), wakeLook: loop.NewSignal(), nearby: map[string]string{},
		timing: timing{lastMain: cfg.Elapsed()},
	}
}

// Part returns what the fallback adds to a PC.
func (c *Caller) Part() part.Part {
	peersChanged := func() <-chan struct{} { return c.cfg.Syncer().Changed() }
	return part.Part{Name: "fallback", Open: c.open, Loops: []loop.Loop{
		{
			Name: "fallback.follow", Run: c.follow, Next: c.timing.nextStep, Wake: c.wake,
			Changed: []func() <-chan struct{}{peersChanged, c.cfg.Engine.Changed},
			Backoff: loop.Backoff{Max: grace},
		},
		{
			Name: "fallback.look", Run: c.look, Next: c.nextLook, Wake: c.wakeLook,
			Changed: []func() <-chan struct{}{peersChanged},
		},
	}}
}

// open reads the stored publication. A damaged one doesn't stop the node, since the main machine sends it again.
func (c *Caller) open() error {
	stored, err := c.cfg.Engine.Local(itemKind, itemName)
	if err == nil && len(stored) > 0 {
		err = json.Unmarshal(stored, &c.stored)
	}
	if err != nil {
		c.cfg.Log.Warn("the main machine's list of the province's servers can't be read", "error", err)
		c.stored = received{}
	}
	c.receive(c.stored)
	return nil
}

func (c *Caller) receive(r received) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.received = r
	c.wake.Notify()
}

func (c *Caller) last() received {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.received
}

func (c *Caller) store(r received) error {
	r.Link = nil
	if reflect.DeepEqual(r, c.stored) {
		return nil
	}
	encoded, err := json.Marshal(r)
	if err == nil {
		err = c.cfg.Engine.StoreLocal(itemKind, itemName, encoded)
	}
	if err == nil {
		c.stored = r
	}
	return store.IgnoreReadOnly(err)
}

func (c *Caller) is(device crdt.Device, role identity.Role) bool {
	return hasRole(c.cfg.Self.Directory, device, role)
}

// follow starts or stops the calls. A store that can't be read or written doesn't keep it from that.
func (c *Caller) follow(context.Context) error {
	last, before := c.last(), c.urgent
	var readErr error
	c.urgent, readErr = c.readUrgent(before)
	connected := slices.ContainsFunc(c.mains(), func(main replica.State) bool {
		return isThere(main) && !(last.Revoked && last.From == main.Device.String())
	})
	due := c.timing.step(c.cfg.Elapsed(), connected, c.urgent)
	usable := c.usable(last.Servers)
	var wanted []datadir.Peer
	if due {
		wanted = usable
	}
	err := c.call(wanted)
	if len(wanted) > 0 && c.urgent.unsent && c.urgent.held > before.held {
		c.cfg.Syncer().Kick() // A new report doesn't wait for the pause after a failure, or after a spent budget.
	}
	c.report(due, usable)
	return errors.Join(readErr, err, c.store(last))
}

// mains returns the main machines among the peers that aren't revoked. There are two after one has been replaced.
func (c *Caller) mains() []replica.State {
	return slices.DeleteFunc(c.cfg.Syncer().Peers(), func(peer replica.State) bool {
		return !c.is(peer.Device, identity.RoleBox) || !c.cfg.Self.Directory.Allows(peer.PeerKey)
	})
}

// isThere reports whether a main machine is connected. The demo's switch counts too, since it is meant to keep a
// laptop offline.
func isThere(main replica.State) bool {
	refusal, refused := errors.AsType[*reconcile.Refusal](main.Err)
	return main.Connected || main.Cut || refused && refusal.Code == reconcile.Cut
}

// usable returns the published servers that this PC could call.
func (c *Caller) usable(published []datadir.Peer) (servers []datadir.Peer) {
	if c.ownServers || c.cfg.Revoked() {
		return nil
	}
	for _, server := range published {
		if c.cfg.Self.Keys.Noise == nil { // An early certificate has no key for the thin link.
			server.Thin = ""
		}
		servers = append(servers, server)
	}
	return calledServers(c.cfg.Self.Directory, servers)
}

// call makes exactly these servers the ones that are called.
func (c *Caller) call(servers []datadir.Peer) (err error) {
	c.mu.Lock()
	before := c.calling
	c.calling = servers
	c.mu.Unlock()
	if reflect.DeepEqual(before, servers) {
		return nil
	}
	syncer := c.cfg.Syncer()
	for _, peer := range c.added {
		syncer.Remove(peer.Device)
	}
	c.added = nil
	for _, server := range servers {
		peer := c.peerOf(server)
		syncer.Remove(peer.Device) // Discovery may have made it a peer, without an address or terms.
		err = errors.Join(err, syncer.Add(peer))
		c.added = append(c.added, peer)
	}
	if len(servers) > 0 {
		c.cfg.Log.Info("the main machine is away, so this PC calls the province itself")
	} else {
		c.cfg.Log.Info("this PC no longer calls the province itself")
	}
	return err
}

func (c *Caller) peerOf(server datadir.Peer) replica.Peer {
	device, _ := crdt.ParseDevice(server.Device) // These two were checked when the publication arrived.
	terms, _ := server.Terms.Parse()
	terms.RecordsOnly = isMetered(server)
	claims, _ := c.cfg.Self.Directory.ByDevice(device)
	peer := replica.Peer{Device: device, PeerKey: claims.PeerKey, Address: server.Address, Terms: terms}
	if server.Address == "" {
		peer.Address = transport.ThinOnly + server.Thin
	}
	return peer
}

func isMetered(server datadir.Peer) bool { return server.Terms != nil && server.Terms.KiB > 0 }

// Calling returns the servers that this PC calls now in its main machine's place.
func (c *Caller) Calling() []datadir.Peer {
	if c == nil {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.calling
}

// Inherited returns the main machine's settings while this PC calls in its place, and otherwise nil.
func (c *Caller) Inherited() *connections.Inherited {
	if len(c.Calling()) == 0 {
		return nil
	}
	last := c.last()
	return &connections.Inherited{Address: last.Address, Proxy: last.Proxy}
}

// MainsLink returns what the main machine has last said of its way to the province, or nil.
func (c *Caller) MainsLink() *online.ProvinceLink {
	if c == nil {
		return nil
	}
	return c.last().Link
}

// Asides makes a PC's sync sessions take the publications of a main machine.
func (c *Caller) Asides(inner replica.Asides) replica.Asides { return receiving{inner, c} }

type receiving struct {
	replica.Asides
	caller *Caller
}

func (a receiving) Talk(peer crdt.Device) replica.Talk {
	if !a.caller.is(peer, identity.RoleBox) {
		return a.Asides.Talk(peer)
	}
	return receivingTalk{a.Asides.Talk(peer), a.caller, peer}
}

type receivingTalk struct {
	replica.Talk
	caller *Caller
	main   crdt.Device
}

func (t receivingTalk) Heard(word []byte) error {
	if p, ok := decode(word); ok {
		t.caller.receive(received{p, t.main.String()})
		t.caller.cfg.Syncer().Announce()
		return nil
	}
	return t.Talk.Heard(word)
}
