// Package uplink is the part of a province that joins the centre and sends to it. Package centre decides what is sent.
//
// The centre must never be able to read a commune's records, so a province's server doesn't connect to it. The server
// runs a second, small [Node] instead, with its own keys, store and connection, and without a page. That node joins
// the centre as an office joins a province, and the centre receives only what is saved in it.
//
// Every member of a province has a node of its own, which stays connected and receives. The first is created when
// somebody enters an invitation's code. Its credentials then become a shared item, from which the other members, and a
// restored server, create theirs. One member sends. Trouble with the node never keeps a server from serving its
// offices. node/server/centre/DESIGN.md has the reasons.
package uplink

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"sync"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/centre"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/hub"
)

const partName = "uplink"

// NodeDir is the data directory of the uplink's node, inside that of the server.
const NodeDir = "centre"

// The uplink's local items.
const (
	itemKind = "envoy"
	// itemKey, in the server's store, opens the node's store, which is thereby as well protected as the server's.
	itemKey = "key"
	// itemRecorded, in the node's store, is empty from when a code is entered until the other members are told that
	// the centre has accepted it.
	itemRecorded = "noted"
	// itemReplaces, in the node's store, is the public office key that was shared when a code was last entered.
	itemReplaces = "replaces"
)

// Node is the uplink's own node.
type Node interface {
	Engine() *engine.Engine
	OfficeKey() ed25519.PrivateKey
	// Erasures orders values erased at the centre.
	Erasures() *erasures.Service
	// Joiner takes the node into the centre.
	Joiner() Joiner
	// Connection returns the state of the connection to the centre. Changed is closed when that may next differ.
	Connection() Connection
	Changed() <-chan struct{}
	// Run syncs and maintains the node until ctx ends. It is called once.
	Run(ctx context.Context) error
	Close() error
}

// Joiner is what the uplink needs of a [provincejoin.Joiner].
type Joiner interface {
	Do(context.Context, provincejoin.Request) (provincejoin.JoiningState, error)
	Joining() (provincejoin.JoiningState, error)
	StopJoining() error
	Credentials() (*provincejoin.Credentials, error)
	Adopt(*provincejoin.Credentials) error
}

// Members is what the uplink needs of a [members.Cluster].
type Members interface {
	Leads() bool
	CheckServing() error
	CatchUp(context.Context) error
	CheckKnown(kind string) error
	Share(ctx context.Context, kind, name string, value []byte) error
	Swap(ctx context.Context, kind, name string, old, value []byte) error
	Others() []members.Peer
	Reports() map[string]*members.Report
	Call(ctx context.Context, to members.Peer, topic string, request []byte) ([]byte, error)
}

// Connection is the state of a Node's connection to the centre.
type Connection struct {
	Connected bool
	CaughtUp  bool // the present session has brought all that the centre had when it began
	Revoked   bool // the centre has announced that it revoked the node
	Refused   bool // the centre keeps hanging up, which is all that a node learns if it was revoked while offline
}

// Config is what an Uplink needs of the province's server.
type Config struct {
	part.Env
	Dir      string // the server's data directory
	Self     *datadir.Self
	AuditLog *audit.Log
	// Console is the name of the command line's user, for the audit log.
	Console string

	// Open opens the node in a data directory.
	Open func(dir string, secret keyring.Secret) (Node, error)

	// Machines returns the offices' machines, which tell how complete the figures are. MachinesChanged is closed when
	// their connections may next differ.
	Machines        func() ([]overview.Machine, error)
	Contacts        func() (map[string]overview.Contact, error)
	MachinesChanged func() <-chan struct{}

	Members    Members
	DeviceName func(crdt.Device) string

	// Refresh, unless it is nil, replaces centre.Refresh as the wait between two passes without a change.
	Refresh func() time.Duration
}

// Uplink connects a province to the centre. It implements [api.Joining] and [api.Upwards].
//
// A nil Uplink is that of a node which isn't a province's server. Its methods ForCentre, SendToCentre, Answer, Records,
// SoleMember, AddToReport, Outage and Close may be called.
type Uplink struct {
	cfg                    Config
	senders, urgentSenders []Sender

	changing sync.Mutex // held while a code is entered, and while the node is compared with the shared credentials
	opening  sync.Mutex // held while the node is opened or closed; guards closed
	closed   bool
	current  atomic.Pointer[openNode]
	joinedAt joinedAtCache

	start, wakeShare, wakeSend loop.Signal // each wakes one loop

	// Only the sending loop uses these.
	pace      pacer
	sending   bool          // this member was the sender in the last pass
	postponed time.Duration // for how long that pass has held the figures back
}

// New returns a province's Uplink.
func New(cfg Config) *Uplink {
	return &Uplink{cfg: cfg, start: loop.NewSignal(), wakeShare: loop.NewSignal(), wakeSend: loop.NewSignal()}
}

// Part returns what the uplink adds to a province's server. A province joins the centre by the routes and the command
// with which an office joins a province.
func (u *Uplink) Part() part.Part {
	return part.Part{
		Name: partName,
		Jobs: []part.Job{
			part.NewJob("join", u.Do),
			part.NewJob("centre-list", func(context.Context, struct{}) (centre.List, error) { return u.ForCentre() }),
			part.NewJob("centre-send", func(ctx context.Context, r SendOrder) (SentUp, error) {
				return u.SendToCentre(ctx, cmp.Or(cmdguard.OperatorOf(ctx).Name, u.cfg.Console), r)
			}),
		},
		Loops: []loop.Loop{{Name: "uplink.node", Run: u.runNode, Wake: u.start}, u.shareLoop(), u.sendLoop()},
		Items: []part.Item{{Kind: sharedKind, Apply: func(_ hub.Item, store func() error) error {
			defer u.wakeShare.Notify()
			return store()
		}}},
		Close: u.Close,
	}
}

// Unavailable returns the part of any other node than a province's server. It only refuses the commands.
func Unavailable() part.Part {
	return part.Part{Name: partName, Jobs: part.RefusedJobs(ErrNoProvince, "centre-list", "centre-send")}
}
