// Package daemon runs a node: it reads the node's directory, opens its parts one after
// the other, serves, and closes them in the opposite order.
// Package home knows the directory, and package care looks after what is stored there.
package daemon

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"net/http"
	"path/filepath"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/attach"
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/health"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/attachsync"
	"github.com/vungxa/vungxa/node/internal/authority"
	"github.com/vungxa/vungxa/node/internal/carrier"
	"github.com/vungxa/vungxa/node/internal/checkpoints"
	"github.com/vungxa/vungxa/node/internal/cluster"
	"github.com/vungxa/vungxa/node/internal/errands"
	"github.com/vungxa/vungxa/node/internal/heartbeat"
	"github.com/vungxa/vungxa/node/internal/loop"
	"github.com/vungxa/vungxa/node/internal/maintenance"
	"github.com/vungxa/vungxa/node/internal/monitoring"
	"github.com/vungxa/vungxa/node/internal/part"
	"github.com/vungxa/vungxa/node/internal/remotepage"
	"github.com/vungxa/vungxa/node/internal/signin"
	"github.com/vungxa/vungxa/node/internal/updater"
	"github.com/vungxa/vungxa/node/internal/uplink"
	"github.com/vungxa/vungxa/node/internal/usbdrive"
	"github.com/vungxa/vungxa/node/journal"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/registers"
	"github.com/vungxa/vungxa/node/roadmap"
	"github.com/vungxa/vungxa/node/rules"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/node/submit"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/link/thin"
	"github.com/vungxa/vungxa/sync/replica"
)

// Options are what a program gives a node.
type Options struct {
	UI       fs.FS            // the built page
	Packs    []fs.FS          // collections to add to those of the pack
	Importer string           // who imports from the command line, as entries name them
	Secrets  []keyring.Secret // open the key file; a slot beside the disk needs none
	Program  string           // its version, which backups name
	Now      func() time.Time
	Rand     io.Reader
	Log      *slog.Logger
	Listen   string // loopback address of the page, in place of the one in node.json; "": that

	// Network is this machine's address on the office's network, for when it opens a port there;
	// "": every one that it has.
	Network string

	// Roadmap is the file of deploy/roadmap; nil: a province runs none.
	Roadmap []byte

	Room func(dir string) (store.Room, error) // of the store's disk; nil asks the system

	// Again ends Run, for whoever then starts the program that the shelf names; nil: the node
	// doesn't change its program. Slots are those of a machine that boots whole images.
	Again func()
	Slots update.Slots
	// AwaitLock is how long to wait for another command to leave the directory.
	AwaitLock time.Duration
}

// Daemon is an open node.
type Daemon struct {
	dir  string
	opts Options
	self *home.Self
	ring *keyring.Ring

	pack      *schema.Pack
	store     *store.Store
	attached  *attach.Store
	files     *attachsync.Files
	engine    *engine.Engine
	host      *link.Host
	thin      *thin.Host // nil without
	hub       *hub.Hub   // nil but on a hub
	replica   *replica.Replica
	usb       *usbdrive.Service
	numbers   *reception.Numbers
	health    *health.Keeper
	desk      *authority.Desk // nil but on a province's hub
	sender    *submit.Sender  // nil but at a province
	enrolment enrolment
	uplink    *uplink.Uplink // nil except at a province
	journal   journal.Journal
	errands   *errands.Office // nil except in a commune's office
	transfer  *updater.Transfer
	updater   *updater.Province // nil in an office
	roadmap   *roadmap.Province // nil except at a province
	front     *front
	page      http.Handler

	checkpoints *checkpoints.Follower
	cluster     *cluster.Cluster
	admin       *cluster.Admin    // nil unless this is a province or the centre
	signer      *authority.Signer // nil in an office
	writer      *authority.Writer

	refusals    *carrier.Refusals
	heartbeats  *heartbeat.Sender
	monitoring  *monitoring.Service
	signIn      *signin.Service
	remotePages *remotepage.Service

	parts  []part.Part // on a node that is opened for a command, they are missing or never opened
	runner loop.Runner

	control  Control
	before   *auth.Auth // of the node that was closed for this one; nil: there was none
	reopen   chan func(dir string) error
	runs     bool           // it is opened to be run, and not for a command
	isUplink bool           // it is a province's uplink, which lives in the server's process
	staying  bool           // the page is served on when this node closes
	items    extended       // the pack with the office's own code items
	later    []func() error // what a full disk has kept the start from writing
	closing  chan struct{}
	stopping sync.Once      // closes closing
	closers  []func() error // in the order of opening
}

// New opens the node of a directory, up to the point where it listens. Run then serves
// it. Close closes it, also after New has failed half way.
func New(dir string, opts Options) (*Daemon, error) { return newAt(dir, opts, nil) }

// newAt is New with a page that is served already; nil: it begins to be.
func newAt(dir string, opts Options, page *front) (*Daemon, error) {
	d := unopened(dir, opts)
	d.front = page
	return d.openAll()
}

func unopened(dir string, opts Options) *Daemon {
	return &Daemon{dir: dir, opts: opts, closing: make(chan struct{}), reopen: make(chan func(string) error)}
}

func (d *Daemon) openAll() (*Daemon, error) {
	d.runs = true
	if d.front != nil {
		d.onClose(d.closePage)
	}
	return d.open(
		d.openJournal,
		d.lock,
		d.openKeys,
		d.readSelf,
		d.limitMemory,
		d.loadPack,
		d.openStore,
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

// Close closes what New opened, last first: the page, so that no new save begins; the
// lines; raft; the engine, which finishes what it has begun; the store.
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

const lockAgain = 200 * time.Millisecond

func (d *Daemon) lock() error {
	if _, err := ReadConfig(d.dir); err != nil {
		return err // before a lock file makes a directory of a mistyped name
	}
	unlock, err := Lock(d.dir)
	for left := d.opts.AwaitLock; left > 0 && node.CodeOf(err) == node.Unavailable; left -= lockAgain {
		<-time.After(lockAgain)
		unlock, err = Lock(d.dir)
	}
	if err != nil {
		return err
	}
	d.onClose(unlock)
	return home.Finish(d.dir)
}

// readSelf reads what the node is; a certificate that is damaged ends it.
func (d *Daemon) readSelf() error {
	if err := d.lookAtSelf(); err != nil {
		return err
	}
	for _, bad := range d.self.Bad {
		return bad
	}
	for _, lacks := range d.self.Lacking {
		d.opts.Log.Warn("the node goes on without a file that is gone or damaged; `vungxa repair --from BACKUP` brings it back", "file", lacks.Name)
	}
	return nil
}

// lookAtSelf is readSelf for who tells of certificates that are damaged, or can do
// without them.
func (d *Daemon) lookAtSelf() (err error) {
	d.self, err = home.ReadSelf(d.dir, d.ring.Keys())
	return err
}

// limitsMemory reports whether this node shares a cheap machine with other programs, as an office's node does.
func (d *Daemon) limitsMemory() bool {
	return d.self.Claims.Role != identity.RoleHub && !d.isUplink
}

func (d *Daemon) memoryBusy() bool { return d.limitsMemory() && maintenance.OverMemoryLimit() }

func (d *Daemon) limitMemory() error {
	if d.limitsMemory() {
		maintenance.LimitMemory()
	}
	return nil
}

func (d *Daemon) loadPack() (err error) {
	if d.self != nil && d.self.Config.Commune != nil {
		d.pack, err = packs.Of(d.self.Config.Commune.Code, d.opts.Packs...)
	} else {
		d.pack, err = PackIn(d.dir, d.opts)
	}
	return err
}

// PackIn returns the pack of the node in a directory. If node.json can't be read it is the
// commune's, so that a damaged node can still be dumped.
func PackIn(dir string, opts Options) (*schema.Pack, error) {
	if c, err := home.ReadConfig(dir); err == nil && c.Commune != nil {
		return packs.Of(c.Commune.Code, opts.Packs...)
	}
	return packs.Commune(opts.Packs...)
}

// openStore opens the store, and lets the directory know the certificates that
// came over the lines.
func (d *Daemon) openStore() error {
	if err := d.openStoreAlone(); err != nil {
		return err
	}
	return home.AddStored(d.store, d.self.Directory)
}

func (d *Daemon) openStoreAlone() (err error) {
	fills := d.runs && d.self.Config.Group != nil // a member that was wiped, from the others
	if err := home.MayMake(d.dir); err != nil && !fills {
		return err
	}
	d.store, err = store.Open(filepath.Join(d.dir, home.DirStore), store.Options{
		Log: d.opts.Log, Keys: d.ring.Keys(), Now: d.opts.Now, Busy: d.memoryBusy,
		Room:        d.opts.Room,
		Unconverted: updater.OnTrial(ShelfOf(d.dir, d.opts)),
	})
	if err != nil {
		return err
	}
	d.onClose(d.store.Close)
	return d.orLater(func() error { return home.MarkMade(d.dir) })
}

func (d *Daemon) openEngine() (err error) {
	d.engine, err = engine.Open(engine.Config{
		Store: d.store, Pack: d.pack, Device: d.self.Claims.Device, Role: d.self.Claims.Role,
		Scopes: d.self.Config.Scopes, Sign: d.sign, RoleOf: d.roleOf, CheckSeal: d.self.Directory.VerifySeal, Now: d.opts.Now, Rand: d.opts.Rand,
		Elsewhere: func(kept []byte) ([]byte, bool, error) { return home.Elsewhere(d.dir, kept) },
		Forget:    d.forget, Saved: func(ctx context.Context, entry crdt.Pos) { d.cluster.AwaitOwnCommit(ctx, entry) },
		Series: func() (engine.Series, error) { return d.numbers.Series() },
	})
	if code := node.CodeOf(err); err != nil && (code == node.Damaged || code == node.ReadOnly || code == node.Unavailable) {
		return err // a sentence that says what to do
	}
	if err != nil {
		return node.Errorf(node.Damaged,
			"Dữ liệu trong %s không đọc được; có lẽ do một bản khác của chương trình ghi (định dạng 0 chưa hứa gì). Hãy dùng bản đó, hoặc --dir khác: %w",
			"the data in %s can't be read; perhaps another version of the program wrote them: use that version, or another --dir: %w", d.dir, err)
	}
	d.onClose(d.engine.Close)
	d.makeCluster()
	d.transfer = d.newReleaseTransfer()
	d.numbers = &reception.Numbers{Engine: d.engine, Device: d.self.Claims.Device.String(), Founder: d.self.Keys.Office != nil}
	if commune := d.self.Config.Commune; commune != nil {
		d.numbers.Commune = commune.Name
	}
	return nil
}

// openNumbers lets this machine give numbers to dossiers, if it has a digit for them.
func (d *Daemon) openNumbers() error { return d.orLater(d.takeDigit) }

func (d *Daemon) takeDigit() error {
	if d.self.Claims.Role == identity.RoleHub {
		return nil
	}
	return d.numbers.Take(context.Background())
}

func (d *Daemon) sign(message []byte) []byte { return d.self.Sign(message) }

func (d *Daemon) roleOf(device crdt.Device) (identity.Role, bool) {
	c, ok := d.self.Directory.ByDevice(device)
	return c.Role, ok
}

// DeviceName is the name that people gave a device; empty if it has no certificate here.
func (d *Daemon) DeviceName(device crdt.Device) string {
	c, _ := d.self.Directory.ByDevice(device)
	return d.called(c)
}

// called is a machine's name. A province adds whose it is: many offices call theirs the same.
func (d *Daemon) called(c identity.Claims) string {
	if d.self.Config.Province == nil || c.Role == identity.RoleHub || c.Issuer == "" {
		return c.Name
	}
	return c.Name + ", " + c.Issuer
}

// extended caches the pack with the items that the province and the office add to it.
type extended struct {
	sync.Mutex
	pack     *schema.Pack
	revision uint64 // of all their collections; none ever falls
	day      string // the province's items are dated
}

// Pack is the pack, with the province's and the office's own items in its open code lists.
func (d *Daemon) Pack() *schema.Pack {
	d.items.Lock()
	defer d.items.Unlock()
	revision := d.engine.Revision(packs.CodeItems) + d.engine.Revision(rules.Collection)
	ownUnits := d.self.Claims.Role != identity.RoleHub // a province holds those of all its communes
	if ownUnits {
		revision += registers.ItemsRevision(d.engine.Revision, d.pack)
	}
	day := d.opts.Now().In(d.pack.Zone()).Format(time.DateOnly)
	if d.items.pack != nil && d.items.revision == revision && d.items.day == day {
		return d.items.pack
	}
	items, err := rules.Items(d.engine, d.pack, day)
	if err == nil && ownUnits {
		var units []schema.ListItem
		units, err = registers.Items(d.engine, d.pack, day)
		items = append(items, units...)
	}
	if err != nil {
		// The lists without the office's items still take its codes.
		d.opts.Log.Error("code items can't be read", "error", err)
		return d.pack
	}
	d.items.pack, d.items.revision, d.items.day = d.pack.WithItems(items), revision, day
	return d.items.pack
}

// Engine is the node's engine.
func (d *Daemon) Engine() *engine.Engine { return d.engine }

// OpenOffice opens only the records of a node that isn't running, for commands such as
// import.
func OpenOffice(dir string, opts Options) (*Daemon, error) {
	d := unopened(dir, opts)
	return d.open(d.lock, d.openKeys, d.readSelf, d.limitMemory, d.loadPack, d.openStore, d.openAttachments, d.openEngine, d.openNumbers)
}

// open takes the steps in order; when one fails, what was opened is closed.
func (d *Daemon) open(steps ...func() error) (*Daemon, error) {
	for _, step := range steps {
		if err := step(); err != nil {
			return nil, errors.Join(err, d.Close())
		}
	}
	return d, nil
}

// Store is the node's store.
func (d *Daemon) Store() *store.Store { return d.store }
