// Package daemon assembles and runs a node.
//
// [New] opens the data directory, the store and the engine, and then the parts of this kind of node. [Daemon.Run]
// serves the page, syncs and runs the parts' loops. [Daemon.Close] closes everything in reverse order. Commands
// open only as much as they need, as with [OpenStore] and [OpenOffice].
//
// Features don't live here. Each is a package of a lower group, and this package only connects them:
//
//   - parts.go lists every part once, with the kinds of node that run it.
//   - The files wire_*.go give a part what it needs beyond a part.Env.
//   - console.go and commands.go have what a command calls on a node that it has opened itself.
package daemon

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/app/doctor"
	"github.com/vungxa/vungxa/node/app/remotepage"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/logging"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/accounts/passwords"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens/tokensapi"
	"github.com/vungxa/vungxa/node/machine/audit/accesslog"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/backups/journal"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/keys/recoverysheet"
	"github.com/vungxa/vungxa/node/machine/postgres"
	"github.com/vungxa/vungxa/node/machine/recovery/lostfiles"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/ml/suggest"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/people/benefits"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/peers/attachsync"
	"github.com/vungxa/vungxa/node/peers/blocklist"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/connections/transport"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/privacy/restricted"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/centre/uplink"
	"github.com/vungxa/vungxa/node/server/citizens"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/server/monitor"
	"github.com/vungxa/vungxa/node/server/objectstore"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/server/province/restore"
	"github.com/vungxa/vungxa/node/server/requests"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/link/thin"
	"github.com/vungxa/vungxa/sync/replica"
)

// Options configure a node with what the calling program provides.
type Options struct {
	UI       fs.FS            // the built page
	Packs    []fs.FS          // overlays for the built-in pack
	Importer string           // the command line's user, as the author of entries
	Secrets  []keyring.Secret // open the key file; a key that is stored beside the data needs none
	Program  string           // the program's version
	Now      func() time.Time
	Rand     io.Reader
	Log      *slog.Logger

	// Uptime reads a clock that nobody can set and that counts sleep. With it the node checks Now, and doubts a wrong
	// time. If it is nil, Now is taken as true, as a simulation needs.
	Uptime func() time.Duration
	// PacketClock times the thin link's packets, and must never jump. If it is nil, Now's monotonic reading does that,
	// so only a simulation whose Now skips time needs it.
	PacketClock func() time.Time
	// CentreRefresh returns how long a province waits to send its figures again while nothing is saved. If it is nil,
	// that is centre.Refresh. Timers don't follow Now, so only a simulation whose Now skips time needs it.
	CentreRefresh func() time.Duration
	// SetSystemClock sets the clock that Now reads. It is nil except on the box's image, which has no time service.
	SetSystemClock func(time.Time) error
	// Listen is the page's loopback address. If it is empty, node.json gives the address.
	Listen string
	// SharedPC lets the node take free ports where those in node.json are in use, as by another account's node. A main
	// machine or a server keeps its port for syncing, since others call it there.
	SharedPC bool
	// Window, unless it is nil, receives the lines of JSON by which the desktop window follows its node.
	Window io.Writer
	// Network is the address on which this machine opens ports to the office's network. Empty means all addresses.
	Network string
	// Practice makes whatever is founded or joined in an empty directory a practice node.
	Practice bool
	// Roadmap is the content of deploy/roadmap. Without it, a province runs no roadmap.
	Roadmap []byte
	// OrganisationRoadmap takes its place for the Party and the Front, which keep no dossiers.
	OrganisationRoadmap []byte
	// Room returns the free space of the store's disk. If it is nil, the operating system is asked.
	Room func(dir string) (store.Room, error)
	// NoReserves gives up the disk space that lets a node survive a full disk: the store's ballast, and the room ahead
	// of its logs and Raft's. Only the demo's tour sets it; no flag of `vungxa run` and no file can.
	NoReserves bool
	// Again ends Run, so that the launcher can start an updated program. If it is nil, the node never updates itself.
	Again func()
	// Slots are the system slots of a machine that boots whole images.
	Slots update.Slots
	// AwaitLock is how long to wait for another command to release the data directory.
	AwaitLock time.Duration
	// OnlyReads says that a command needs to store nothing, so that it can work on a disk that refuses writes,
	// and in a program without the patches.
	OnlyReads bool
	// HandOver keeps a protected node's data key in memory for the program that an update starts. If it is nil,
	// the node updates itself only if Secrets will open it again.
	HandOver func(keyring.Secret) error

	clock        *clock.Clock     // see withClock
	unlockedBy   []keyring.Secret // what has opened the node since the program started, besides Secrets
	keptDir      string           // see keepDirectory
	protects     bool             // the node is opened in order to protect it
	convertError error            // why the running node couldn't be protected

	positionalIDs bool // only tests set it; see engine.Config.PositionalIDs
}

// Daemon is an open node. One that is opened for a command has only the fields that the command needs.
type Daemon struct {
	dir        string
	opts       Options
	forRunning bool // it is opened to run, and not for a command
	isUplink   bool // it is a province's uplink, which lives in the server's process

	readOnly error // why its store is a copy that takes no writes, or nil; see Options.OnlyReads

	catchUp *uplink.CatchUpWatch // nil unless it is an uplink

	operator cmdguard.Operator // who runs the command for which a protected node is opened

	identityCache doctor.IdentityCache

	importingList sync.Mutex // keeps an import of the portal's list and a pass of its meanings apart

	// Identity and storage.
	self        *datadir.Self
	ring        *keyring.Ring
	pack        *schema.Pack
	packCache   packCache
	registers   definitions.Selection // the province's registers that the pack has
	store       *store.Store
	attachments *attach.Store
	scans       *objectstore.Service // nil except on a server
	engine      *engine.Engine
	numbers     *reception.Numbers
	handback    *restore.Service  // nil unless there is a desk
	rollback    *rollback.Service // any node with an engine has one
	journal     logging.Journal

	// Syncing.
	host        *link.Host
	thin        *thin.Host // nil unless node.json asks for the thin link
	hub         *hub.Hub   // nil in an office
	replica     *replica.Replica
	refusals    *transport.Refusals
	router      *connections.Router // the ways to the province; any node with an engine has one
	routing     routing
	peerClocks  *doctor.PeerClocks
	files       *attachsync.Files
	transfer    *updates.Transfer
	health      *heartbeat.Keeper
	checkpoints *checkpointsync.Follower
	revocation  *checkpointsync.Notices
	blocks      *blocklist.List
	attendance  *lastseen.Service
	vault       *restricted.Vault
	pensions    *benefits.Service // nil unless this is an office that keeps households

	mirrors      *postgres.Mirrors
	daysOffCache daysOffCache
	protector    *protection.Service
	officeSheet  *recoverysheet.Service
	passwords    *passwords.Service
	byOfficeCode bool // a code from the main machine has opened the key file

	cluster *members.Cluster
	writer  *province.Writer

	// The page.
	front        *front
	keepsFront   bool // the front goes on serving when this node closes, for its successor
	page         http.Handler
	workspace    *workspace.Workspace // for the services of part.Served
	control      Control
	previousAuth *auth.Auth // the sessions of the node that this one succeeds, or nil

	accountsChanged loop.Signal // wakes the sharing of passwords between members; nil in an office

	parts  []part.Part
	routes []route.Route
	services
	runner loop.Runner

	deferredWrites []func() error // what a full disk kept the start from writing
	backlog        *backlog       // shared with the successors
	reopen         chan func(dir string) error
	unlock         func() error // releases the directory; nil in a successor
	closing        chan struct{}
	stopping       sync.Once      // closes closing
	closers        []func() error // in the order of opening
}

// services holds the features that another feature or an exported method calls. Those that a node lacks are nil.
type services struct {
	// On every node.
	signIn      *signin.Service
	notices     *notices.Board
	access      *accesslog.Log     // see accessLog
	scheduler   *backups.Scheduler // see dailyBackups
	losses      *lostfiles.Service // see lostFiles
	eraser      *erasures.Service  // see erasures
	heartbeats  *heartbeat.Sender
	usb         *usbdrive.Service
	remotePages *remotepage.Service
	enrolment   enrolment
	guard       *cmdguard.Guard
	tokens      *tokensapi.Service
	loader      *definitions.Loader

	delays suggest.Delays // the model of delays, which suggestions and the counter share

	findUndecided func(context.Context) (map[string][]crdt.RecordID, error) // see undecided

	// In an office.
	asks          *requests.OfficeService
	officeUpdates *updates.Office
	merges        *duplicates.Index // see duplicates

	// At a province or the centre.
	decisions       *journal.Journal // see backupJournal
	desk            *province.Desk
	signer          *province.Signer
	admin           *members.Admin
	watch           *monitor.Service
	provinceUpdates *updates.ProvinceService
	roadmap         *roadmap.Province
	sender          *submit.Sender
	uplink          *uplink.Uplink
	rules           *rules.Book
	definitions     *definitions.Book
	publicSide      *citizens.Server
}

// New opens the node in a data directory, and starts listening. Call Run to serve it, and Close afterwards.
func New(dir string, opts Options) (*Daemon, error) { return newAt(dir, opts, nil) }

// newAt is like New, but takes over a front that already serves, unless that is nil.
func newAt(dir string, opts Options, page *front) (*Daemon, error) {
	d := unopened(dir, opts)
	d.front = page
	return d.openAll()
}

func unopened(dir string, opts Options) *Daemon {
	opts = opts.withClock(dir)
	return &Daemon{
		dir: dir, opts: opts, closing: make(chan struct{}), reopen: make(chan func(string) error), backlog: &backlog{},
	}
}

func (d *Daemon) openAll() (*Daemon, error) {
	d.forRunning = true
	if d.front != nil {
		d.onClose(d.closePage)
	}
	return d.open(
		d.openJournal,
		d.lock,
		d.openKeys,
		d.readSelf,
		d.keepKey,
		d.keepClock,
		d.limitMemory,
		d.loadPack,
		d.openStore,
		d.takeDecisions,
		d.openAttachments,
		d.openEngine,
		d.openNumbers,
		d.openHealth,
		d.makeParts,
		d.listenSync,
		d.listenThin,
		d.openHub,
		d.openReplica,
		d.openParts,
		d.listenHTTP,
		d.writeControl,
	)
}

// Close closes what New opened, in reverse order: first the page, so that no new save begins, then the parts, the
// connections and Raft, then the engine, which finishes what it has begun, and last the store.
func (d *Daemon) Close() error {
	d.stopping.Do(func() { close(d.closing) })
	var errs []error
	for i := len(d.closers) - 1; i >= 0; i-- {
		errs = append(errs, d.closers[i]())
	}
	d.closers = nil
	return errors.Join(errs...)
}

func (d *Daemon) onClose(f func() error) { d.closers = append(d.closers, f) }

// Engine returns the node's engine.
func (d *Daemon) Engine() *engine.Engine { return d.engine }

// OpenOffice opens only the records of a node that isn't running, for commands such as import.
func OpenOffice(dir string, opts Options) (*Daemon, error) {
	d := unopened(dir, opts)
	return d.open(d.lock, d.openKeys, d.readSelf, d.limitMemory, d.loadPack, d.openStore, d.openAttachments,
		d.keepClock, d.openEngine, d.openNumbers)
}

// open runs the steps in order. If one fails, it closes what was opened.
func (d *Daemon) open(steps ...func() error) (*Daemon, error) {
	for _, step := range steps {
		if err := step(); err != nil {
			return nil, errors.Join(err, d.Close())
		}
	}
	return d, nil
}

// Store returns the node's store.
func (d *Daemon) Store() *store.Store { return d.store }
