// Package members lets several servers act as one province.
//
// A province starts with one server, and can grow to several members that replicate each other through Raft (package
// hub). The roster, a shared item, lists the intended members. roster.go has the pure rules about it.
// sync/hub/DESIGN.md explains the invariants.
//
// Every node has a [Cluster], because every node needs to know which devices are members. What it does depends on the
// part that the node runs:
//
//   - [Cluster.MemberPart] runs on a server. It commits segments and shared items, follows the roster, polls the other
//     members, and lets offices in only while this member is up to date.
//   - [Cluster.OfficePart] runs in an office. It learns the members' addresses, and keeps them in node.json.
//
// [Admin] adds and removes members, and [Join] is the new server's side of adding one. A node that goes from one member
// to several, or back, is closed and reopened, so [Cluster.Clustered] never changes during a Cluster's life.
package members

import (
	"context"
	"crypto/ed25519"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/replica"
)

const (
	// PollInterval is the time between two rounds of asking the other members, and between retries after a failure.
	PollInterval = 5 * time.Second
	// FastPollInterval is the time between two checks while somebody waits, or a change of members is under way.
	FastPollInterval = 300 * time.Millisecond
	// CallTimeout is how long another member may take to answer a simple request.
	CallTimeout = 3 * time.Second

	// idleInterval is the time between passes of a loop that is woken whenever it has work.
	idleInterval = time.Hour
)

var retryAtNextPoll = loop.Backoff{Min: PollInterval, Max: PollInterval}

// Config is what a Cluster needs.
type Config struct {
	part.Env
	Dir     string // the data directory
	Program string // this program's version
	Self    *datadir.Self
	Store   *store.Store
	Sealer  hub.Sealer // encrypts Raft's files

	SmallRaftFiles bool // Raft's log reserves next to nothing of the disk

	// These are opened after the Cluster is constructed. Raft returns nil in an office, and on a server that is opened
	// for a command which doesn't need it.
	Raft    func() *hub.Hub
	Replica func() *replica.Replica
	Health  func() *heartbeat.Keeper

	// RevokedAtMS returns when a device was revoked, or zero.
	RevokedAtMS func(identity.Claims) int64
	// Reopen closes the node, lets change write to its directory, and opens the node again.
	Reopen func(ctx context.Context, change func(dir string) error) error

	// Handlers answer the requests that other features send between members, by topic. See [Cluster.Call].
	Handlers map[string]Handler
	// AddToReport fills in what other features tell the other members about this one.
	AddToReport func(*Report)
	// BeforeClustering is called before a single server is reopened as one of several.
	BeforeClustering func() error
	// BeforeFirstCopy is called on the leader before Raft begins to copy its data to a second member.
	BeforeFirstCopy func() error
}

// Cluster is what a node knows about its province's members.
type Cluster struct {
	cfg  Config
	self *datadir.Self

	mu           sync.Mutex            // guards the next five fields
	roster       Roster                // the newest that this node has heard of
	group        datadir.Group         // what node.json should say about the other members
	reports      map[string]*Report    // by device, from the members that answered the latest poll
	readLong     map[crdt.Device]bool  // Report.ReadsLong, as each member last said it
	announced    map[crdt.Device]int   // in how many sessions each office's machine was sent this roster
	ownCommitted map[crdt.LogID]uint64 // how far this member's own logs are known to be committed

	kinds []string // of the shared items that this program knows, in a snapshot's order; set when Raft is opened

	running    atomic.Bool           // whether the node's loops run; only then are other members answered
	door       *Door                 // nil unless clustered and syncing
	heartbeats chan relayedHeartbeat // waiting to be relayed; nil unless clustered

	// Each signal wakes one loop.
	wakeFollow, wakeReconfigure, wakeRelay, wakeExchange, wakeAddresses, groupChanged loop.Signal
}

// New returns a Cluster. It reads and starts nothing.
func New(cfg Config) *Cluster {
	return &Cluster{
		cfg: cfg, self: cfg.Self, ownCommitted: map[crdt.LogID]uint64{}, announced: map[crdt.Device]int{},
		readLong:   map[crdt.Device]bool{},
		wakeFollow: loop.NewSignal(), wakeReconfigure: loop.NewSignal(), wakeRelay: loop.NewSignal(),
		wakeExchange: loop.NewSignal(), wakeAddresses: loop.NewSignal(), groupChanged: loop.NewSignal(),
	}
}

// MemberPart returns what membership adds to a server, whether it is the only one or one of several.
func (c *Cluster) MemberPart() part.Part {
	p := part.Part{
		Name: "cluster",
		Items: []part.Item{
			{Kind: kindCertificate, Apply: c.applyCertificate},
			{Kind: ledger.KindGroup, Apply: c.applyCertificate},
			{Kind: kindMembers, Apply: c.applyRoster, Withheld: true},
		},
		Loops: []loop.Loop{loop.Service("cluster.answer", c.answerUntilDone), c.followRosterLoop()},
	}
	if c.Clustered() {
		p.Loops = append(p.Loops, c.reconfigureLoop(), c.pollLoop(), c.doorLoop(), c.relayLoop(), c.exchangeLoop())
	}
	return p
}

// Clustered reports whether this node is one of several members.
func (c *Cluster) Clustered() bool { return c.self.Config.Group != nil }

// Leads reports whether this node does the work that only one member may do. A node on its own always does.
func (c *Cluster) Leads() bool {
	raft := c.cfg.Raft()
	return raft == nil || raft.Leads()
}

// WhileLeading calls run whenever this node leads and has applied everything committed, until ctx ends or run returns
// by itself. The context of run ends when another member may lead. For a moment two members can both believe that they
// lead, so work that must happen only once has to be committed before it is done.
func (c *Cluster) WhileLeading(ctx context.Context, run func(context.Context) error) error {
	if raft := c.cfg.Raft(); raft != nil {
		return raft.WhileLeading(ctx, run)
	}
	return run(ctx)
}

// Peer is another member.
type Peer struct {
	identity.Claims
	raftName, address string
}

// Others returns the other members, including one that is joining or leaving.
func (c *Cluster) Others() (others []Peer) {
	_, group := c.known()
	for _, p := range group.Members {
		device, err := crdt.ParseDevice(p.Device)
		claims, ok := c.self.Directory.ByDevice(device)
		if err != nil || !ok {
			continue // Its certificate comes with the next roster.
		}
		if name, err := link.RaftAddress(claims.PeerKey); err == nil {
			others = append(others, Peer{Claims: claims, raftName: string(name), address: p.Address})
		}
	}
	return others
}

// OwnAddress returns this member's host and port in the roster. It reports false unless the node is clustered.
func (c *Cluster) OwnAddress() (string, bool) {
	roster, _ := c.known()
	own, listed := roster.Find(c.device())
	return own.Address, listed && c.Clustered()
}

// InGroup reports whether the current group certificate names a device as a member.
func (c *Cluster) InGroup(device crdt.Device) bool {
	group := c.certifiedGroup()
	return group.Member(device) != nil
}

// SharesRaft reports whether a device is another member that gets the offices' entries by Raft, as this one does.
func (c *Cluster) SharesRaft(device crdt.Device) bool {
	return c.Clustered() && slices.ContainsFunc(c.Others(), func(p Peer) bool { return p.Device == device })
}

// IsFormer reports whether a device was a member and no longer is.
func (c *Cluster) IsFormer(device crdt.Device) bool {
	group := c.certifiedGroup()
	roster, _ := c.known()
	_, listed := roster.Find(device.String())
	return group.Epoch > 1 && c.isServer(device) && group.Member(device) == nil && !listed
}

// NeedsNoDrive reports whether a device is a server that this node writes no USB drives for: another member of the
// same cluster, or a former member.
func (c *Cluster) NeedsNoDrive(device crdt.Device) bool {
	return c.certifiedGroup().Epoch > 1 && c.isServer(device) && (c.cfg.Raft() != nil || c.IsFormer(device))
}

// IsMemberSession reports whether a sync session with these scopes is between two members. No office has the
// province's own scope.
func (c *Cluster) IsMemberSession(scopes []crdt.Scope) bool {
	return c.Clustered() && slices.Contains(scopes, c.ownScope())
}

// Outdated reports whether this server runs alone although it has heard that the province has several members. That
// happens when it is restored from an old backup.
func (c *Cluster) Outdated() bool { return !c.Clustered() && len(c.certifiedGroup().Members) > 1 }

// removed reports whether this server has heard that it is no longer a member.
func (c *Cluster) removed() bool {
	roster, _ := c.known()
	own, listed := roster.Find(c.device())
	if !listed {
		return len(roster.Members) > 0
	}
	return own.Change == Leaves || own.Change == "" && !c.InGroup(c.self.Claims.Device) && c.superseded(roster)
}

// superseded reports whether the current group certificate is newer than a roster's, as it is after a recovery.
func (c *Cluster) superseded(roster Roster) bool {
	listed, err := c.self.Directory.VerifyGroup(roster.Group)
	return err == nil && c.certifiedGroup().Epoch > listed.Epoch
}

// known returns the newest roster that this node has heard of, and the other members. The caller must not change them.
func (c *Cluster) known() (Roster, datadir.Group) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.roster, c.group
}

// memberAddress returns the address of the other member that has a key.
func (c *Cluster) memberAddress(key ed25519.PublicKey) (address string, ok bool) {
	claims, ok := c.self.Directory.ByPeerKey(key)
	_, group := c.known()
	if i := indexOfDevice(group.Members, claims.Device.String()); ok && i >= 0 {
		return group.Members[i].Address, true
	}
	return "", false
}

// pastOrPresentMember is like memberAddress, but also accepts former members, which may ask whether they still belong.
func (c *Cluster) pastOrPresentMember(key ed25519.PublicKey) (address string, ok bool) {
	address, _ = c.memberAddress(key)
	claims, ok := c.self.Directory.ByPeerKey(key)
	return address, ok && claims.Role == identity.RoleHub && claims.Covers(c.ownScope())
}

func indexOfDevice(peers []datadir.Peer, device string) int {
	return slices.IndexFunc(peers, func(p datadir.Peer) bool { return p.Device == device })
}

// certifiedGroup returns the current group certificate, or the zero Group if there is none.
func (c *Cluster) certifiedGroup() identity.Group {
	group, _ := c.self.Directory.Group(c.ownScope())
	return group
}

func (c *Cluster) isServer(device crdt.Device) bool {
	claims, _ := c.self.Directory.ByDevice(device)
	return claims.Role == identity.RoleHub
}

func (c *Cluster) device() string { return c.self.Claims.Device.String() }

func (c *Cluster) ownScope() crdt.Scope { return c.self.Config.Scopes[0] }

// Pause waits for a duration, or until wake is ready. It reports false if ctx has ended. It is for a caller that polls
// the cluster while somebody waits.
func Pause(ctx context.Context, d time.Duration, wake <-chan struct{}) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-ctx.Done():
	case <-timer.C:
	case <-wake:
	}
	return ctx.Err() == nil
}
