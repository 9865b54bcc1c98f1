// Package uplink is the part of a province that joins the centre and sends to it. Package centre decides what is sent.
//
// The centre must never be able to read a commune's records, so a province's server doesn't connect to it. The server
// runs a second, small [Node] instead, with its own keys, store and connection, and without a page. That node joins
// the centre as an office joins a province, and the centre receives only what is saved in it.
//
// The node is created when somebody first enters an invitation's code. It is opened only when it is needed, so that
// trouble with it never keeps a province from serving its offices. It lies on one server and is in no backup; the
// audit log records which server that is.
package uplink

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/centre"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/base/loop"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/feature/payload"
	"github.com/vungxa/vungxa/node/internal/joining/founding"
	"github.com/vungxa/vungxa/node/internal/joining/provincejoin"
	"github.com/vungxa/vungxa/node/internal/machine/cmdguard"
	"github.com/vungxa/vungxa/node/internal/personal/erasures"
	"github.com/vungxa/vungxa/node/internal/server/cluster"
	"github.com/vungxa/vungxa/node/members"
	"github.com/vungxa/vungxa/node/overview"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store/keyring"
)

const partName = "uplink"

// nodeDir is the data directory of the uplink's node, inside that of the server.
const nodeDir = "centre"

// The uplink's local items.
const (
	itemKind = "envoy"
	// itemKey, in the server's store, opens the node's store, which is thereby as well protected as the server's.
	itemKey = "key"
	// itemRecorded, in the node's store, isn't empty once the audit log records that this node has joined.
	itemRecorded = "noted"
)

// Node is the uplink's own node.
type Node interface {
	Engine() *engine.Engine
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
	Do(context.Context, provincejoin.Request) (payload.JoiningState, error)
	Joining() (payload.JoiningState, error)
	StopJoining() error
}

// Connection is the state of a Node's connection to the centre.
type Connection struct {
	Connected bool
	Revoked   bool // the centre has announced that it revoked the node
	Refused   bool // the centre keeps hanging up, which is all that a node learns if it was revoked while offline
}

// Config is what an Uplink needs of the province's server.
type Config struct {
	Dir    string // the server's data directory
	Self   *home.Self
	Engine *engine.Engine
	Pack   func() *schema.Pack
	Audit  *acts.Log
	// Console is the name of the command line's user, for the audit log.
	Console string

	// Open opens the node in a data directory.
	Open func(dir string, secret keyring.Secret) (Node, error)

	// Machines returns the offices' machines, which tell how complete the figures are. MachinesChanged is closed when
	// their connections may next differ.
	Machines        func() ([]overview.Machine, error)
	Contacts        func() (map[string]overview.Contact, error)
	MachinesChanged func() <-chan struct{}

	// Serves returns an error while this server may be out of date.
	Serves func() error
	// IsOtherMember reports whether a device is another server of this province.
	IsOtherMember func(crdt.Device) bool
	// Reports returns what the members that answered last time said, by device. It is nil if none was asked yet.
	Reports    func() map[string]*members.Report
	DeviceName func(crdt.Device) string

	Now  func() time.Time
	Rand io.Reader
}

// Uplink connects a province to the centre. It implements [api.Joining] and [api.Upwards].
//
// A nil Uplink is that of a node which isn't a province's server. Its methods ForCentre, SendToCentre, Holder, Present,
// Outage and Close may be called.
type Uplink struct {
	cfg     Config
	senders []Sender

	opening sync.Mutex // held while the node is opened or closed; guards closed
	closed  bool
	current atomic.Pointer[openNode] // set once
	opened  chan struct{}            // closed when current is set
	start   loop.Signal              // wakes the loop that runs the node

	recording sync.Mutex // held while the node's joining is written to the audit log
	holder    holderCache

	stopped error // why the node has stopped running; only its loop uses it
	pace    pacer // only the sending loop uses it
}

// openNode is a Node with the one thing that saves in it.
type openNode struct {
	Node
	post *centre.Post
}

// New returns a province's Uplink.
func New(cfg Config) *Uplink {
	return &Uplink{cfg: cfg, opened: make(chan struct{}), start: loop.NewSignal()}
}

// Part returns what the uplink adds to a province's server. A province joins the centre by the routes and the command
// with which an office joins a province.
func (u *Uplink) Part() part.Part {
	return part.Part{
		Name: partName,
		Jobs: []part.Job{
			part.NewJob("join", u.Do),
			part.NewJob("centre-list", func(context.Context, struct{}) (centre.List, error) { return u.ForCentre() }),
			part.NewJob("centre-send", func(ctx context.Context, r payload.SendOrder) (payload.SentUp, error) {
				return u.SendToCentre(ctx, cmp.Or(cmdguard.OperatorOf(ctx).Name, u.cfg.Console), r)
			}),
		},
		Loops: []loop.Loop{{Name: "uplink.node", Run: u.runNode, Wake: u.start}, u.sendLoop()},
		Close: u.Close,
	}
}

// Unavailable returns the part of any other node than a province's server. It only refuses the commands.
func Unavailable() part.Part {
	return part.Part{Name: partName, Jobs: part.RefusedJobs(payload.ErrNoProvince, "centre-list", "centre-send")}
}

// runNode runs the node, if there is one. Its failure doesn't stop the server, but lasts until the next start.
func (u *Uplink) runNode(ctx context.Context) error {
	if u.stopped != nil {
		return u.stopped
	}
	n, err := u.node(false)
	if n == nil {
		return err
	}
	if err := n.Run(ctx); err != nil {
		u.stopped = fmt.Errorf("nothing goes to the centre until the next start: %w", err)
	}
	return u.stopped
}

// Close closes the node, if it is open.
func (u *Uplink) Close() error {
	if u == nil {
		return nil
	}
	u.opening.Lock()
	defer u.opening.Unlock()
	u.closed = true
	if n := u.current.Load(); n != nil {
		return n.Close()
	}
	return nil
}

func (u *Uplink) dir() string { return filepath.Join(u.cfg.Dir, nodeDir) }

// Present reports whether this server has an uplink's node and its key. A member that was wiped has lost the key.
func (u *Uplink) Present() (bool, error) {
	if u == nil || !home.IsNode(u.dir()) {
		return false, nil
	}
	key, err := u.cfg.Engine.Local(itemKind, itemKey)
	return len(key) > 0, err
}

// node returns the open node. If there is none, it creates one or returns nil.
func (u *Uplink) node(create bool) (*openNode, error) {
	u.opening.Lock()
	defer u.opening.Unlock()
	if n := u.current.Load(); n != nil {
		return n, nil
	}
	present, err := u.Present()
	if err != nil || !present && !create {
		return nil, err
	}
	if u.closed {
		return nil, context.Canceled
	}
	if !present && home.IsNode(u.dir()) { // Nobody can read it without its key.
		if err := cluster.RemoveDir(u.dir()); err != nil {
			return nil, err
		}
	}
	secret, err := u.secret()
	if err != nil {
		return nil, err
	}
	province := *u.cfg.Self.Config.Province
	if !present {
		if err := founding.Uplink(u.dir(), province, secret, u.cfg.Rand); err != nil {
			return nil, err
		}
	}
	inner, err := u.cfg.Open(u.dir(), secret)
	if err != nil {
		return nil, u.unusable(err)
	}
	n := &openNode{inner, &centre.Post{
		Province: places.Province{Code: province.Code, Name: province.Name}, Pack: u.cfg.Pack,
		From: u.cfg.Engine, Machines: u.cfg.Machines, Envoy: inner.Engine(), Now: u.cfg.Now,
		Erase: inner.Erasures().EraseCopies, Contacts: u.cfg.Contacts,
	}}
	u.current.Store(n)
	close(u.opened)
	u.start.Notify()
	return n, nil
}

// secret returns the key to the node's store, and generates it at first.
func (u *Uplink) secret() (keyring.Secret, error) {
	stored, err := u.cfg.Engine.Local(itemKind, itemKey)
	text := string(stored)
	if err == nil && text == "" {
		if text, err = keyring.NewKeyText(u.cfg.Rand); err == nil {
			err = u.cfg.Engine.StoreLocal(itemKind, itemKey, []byte(text))
		}
	}
	if err != nil {
		return keyring.Secret{}, err
	}
	return keyring.KeySecret(keyring.KeyFile, text)
}

// unusable tells the user how to replace the node. All that it holds is computed again or comes back from the centre.
func (u *Uplink) unusable(cause error) error {
	return node.Errorf(node.Unavailable,
		"Đường lên trung ương không dùng được nữa (%w). Hãy dừng máy chủ, xóa thư mục %s, "+
			"rồi vào lại bằng một thư mời mới.",
		"the way to the centre can't be used any more (%w); stop the server, remove the directory %s, "+
			"and join again by a new invitation", cause, u.dir())
}

var (
	errRevoked = node.Errorf(node.Forbidden, "trung ương đã cắt máy này", "the centre has revoked this machine")
	errRefused = node.Errorf(node.Forbidden,
		"trung ương từ chối máy này, có thể đã cắt nó", "the centre refuses this machine, and may have revoked it")
)

// rejected returns an error if the centre no longer takes anything from the node.
func (u *Uplink) rejected(n Node) error {
	switch c := n.Connection(); {
	case c.Revoked:
		return u.unusable(errRevoked)
	case c.Refused && !c.Connected:
		return u.unusable(errRefused)
	}
	return nil
}
