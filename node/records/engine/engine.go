// Package engine is a node's only write path. Local saves and entries from other nodes go through the same apply step,
// which in one durable transaction appends the entry to its log, merges its operations into the records and updates the
// stored views. The figures and anyone waiting for changes are then notified.
//
//	Save, Upsert -> schema -> operations -> entry \
//	                                               apply -> store -> views
//	Ingest, ApplySegments -> chain check -> entry /
//
// To follow a save, read save.go, apply.go and finish.go, in that order. Logs, checkpoints, delivery status and the
// inbox are in lower-level packages (ledger, decisions, ticks and inbox), and rooms.go forwards calls to them.
//
// The engine implements the small interfaces that sync/replica and sync/hub declare. DESIGN.md states what is
// guaranteed after a crash.
package engine

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/delivery"
	"github.com/vungxa/vungxa/node/records/inbox"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// Config holds the dependencies and settings of an [Engine].
type Config struct {
	Store  *store.Store
	Pack   *schema.Pack
	Device crdt.Device
	Role   identity.Role
	Scopes []crdt.Scope                // the scopes that this node reads; it writes to the first
	Sign   func(message []byte) []byte // Ed25519 under the device's seal key
	// RoleOf returns a device's certified role, which decides what delivery status its receipts confer.
	RoleOf func(crdt.Device) (identity.Role, bool)
	// CheckSeal verifies that a seal was signed by its log's device. Only Verify uses it, and skips the check if it is
	// nil. Its errors are those of identity.Directory.VerifySeal.
	CheckSeal func(crdt.LogID, wire.Seal) error
	Now       func() time.Time
	Rand      io.Reader // for incarnations, salts, records' ids and temporary codes
	// PositionalIDs names a new record by its position in the log, as releases up to 1.0.0 do. Such an id can come
	// twice, so this is only for testing what those releases have stored.
	PositionalIDs bool
	// Doubted reports whether Now is in doubt. A save carries Now's time while it is, or while the stamps are ahead of
	// it. If Doubted is nil, the stamp is a save's only time.
	Doubted func() bool
	// Age returns how old something dated t is, for deciding whether to delete it. If it is nil, Now decides.
	Age func(t time.Time) time.Duration
	// Series returns the prefix of the record numbers that this machine issues. If it is nil, all codes are temporary.
	// It must not save.
	Series func() (Series, error)
	// Elsewhere detects a copied or moved store, which must start new logs. It gets the stored fingerprint of the
	// store's location (nil if none), and returns the current one and whether the store has moved. If it is nil, the
	// store is assumed never to have been copied.
	Elsewhere func(kept []byte) (now []byte, moved bool, err error)
	// RefusesConfidential refuses every save to a confidential collection, as a machine that isn't protected must.
	RefusesConfidential bool
	// Erasures are erasure orders that a restored store may lack. They are carried out before anything is shown.
	Erasures []Erasure
	// Forget is called after an erasure order was applied to records and logs, and before it counts as done. It removes
	// the given attachments and purges any other copies outside the store's items. It must not use the engine.
	Forget func(erased []attach.Hash) error
	// PurgesLater, unless nil, reports that Forget would take too long. Orders then wait for ObeyInBackground.
	PurgesLater func() bool
	// Saved, unless nil, is called with the entry of each Save before that returns, and may wait.
	Saved func(context.Context, crdt.Pos)

	// Views open additional views, besides the figures and the search index. Each is called once records can be read.
	Views []func(views.Source) (views.View, error)

	step func(ctx context.Context, name string) error // for tests: called before each step that a crash may cut off
}

// Engine saves, merges and reads a node's records. It is safe for concurrent use.
type Engine struct {
	cfg Config

	ledger  *ledger.Ledger
	decided *checkpoints.Book
	arrival *delivery.Tracker
	inbox   *inbox.Inbox
	files   *attachrefs.Index
	cipher  atomic.Pointer[Cipher]        // nil until UseCipher
	lost    atomic.Pointer[lostHistories] // renewed by saveAsideAgain

	write    sync.Mutex // held by whoever writes the store; guards clock
	clock    crdt.Clock
	erased   erasure.Ops              // guarded by write
	owed     atomic.Uint32            // jobs
	halfRead bool                     // opened amid a checkpoint, so views count only some records by it; guarded by write
	reread   []ledger.RecordName      // under the checkpoint that is not yet in effect; guarded by write
	composed map[crdt.LogID]crdt.Head // what Compose made last, which comes back by raft; guarded by write
	filling  int                      // estimated entry bytes that fill a transaction; 0: unknown; guarded by write

	draggedMS int64 // where a stamp from too far ahead has last pushed clock; guarded by write

	awaitsPins bool // the store may hold pins to check, or records to rebuild for them; guarded by write

	leavesOut atomic.Bool // the store may hold entries that are left out of their records

	surveying sync.Mutex // held from the start of a survey until its checkpoint is in effect; taken before write
	survey    *survey    // guarded by write

	rules       erasure.Rules
	erasedCount atomic.Int64 // of the operations in erased

	deletedKeys   map[string]*deletedKeys // by collection, for imports; guarded by write
	deferredNotes map[string][]byte       // of peers, by name, for the next transaction; guarded by write

	state       sync.Mutex // guards what follows
	incarnation crdt.Incarnation
	changed     chan struct{}
	watches     scopeWatches
	position    uint64
	general     uint64              // see Counters.General
	revisions   map[string]revision // by collection

	views     []views.View // all views, including the two below, which also answer queries
	search    *search.Index
	figures   *figures.Figures
	derived   atomic.Pointer[derived.Cache]
	rebuild   rebuild
	gaps      gapCache
	exposures exposureCache
	ties      tieCache
	books     bookCache
}

// Open starts an engine on a store, and begins to compute the KPIs in the background.
func Open(cfg Config) (*Engine, error) {
	e := &Engine{cfg: cfg, changed: make(chan struct{}), revisions: map[string]revision{}}
	e.deletedKeys, e.deferredNotes = map[string]*deletedKeys{}, map[string][]byte{}
	e.connect()
	e.rebuild.ctx, e.rebuild.cancel = context.WithCancel(context.Background())
	e.owe(allJobs)
	err := firstError(
		e.begin, e.openSearch, e.loadErased, e.loadCheckpoints,
		func() error { return e.run(jobForks) },
		func() error { return cfg.Store.View(e.arrival.Load) }, // before a log gives way, which drops receipts
		e.catchUp, e.obeyConfigured, e.openViews,
	)
	if err == nil {
		e.rebuild.start(e)
		err = e.run(jobJoined)
	}
	if err != nil {
		return nil, fmt.Errorf("open the engine: %w", err)
	}
	return e, nil
}

// connect creates the engine's components: ledger, checkpoints, delivery tracker, inbox and attachment index.
func (e *Engine) connect() {
	cfg := e.cfg
	e.ledger = &ledger.Ledger{Store: cfg.Store, Device: cfg.Device, Sign: cfg.Sign, Rand: cfg.Rand, NowMS: e.nowMS, Write: &e.write, Tell: e.announce}
	e.decided = &checkpoints.Book{Store: cfg.Store}
	e.arrival = delivery.New(delivery.Config{
		Store: cfg.Store, Device: cfg.Device, Role: cfg.Role, RoleOf: cfg.RoleOf, Decided: e.decided, NowMS: e.nowMS, Write: &e.write, Tell: e.announce,
		TellIn: e.announceIn,
	})
	e.inbox = &inbox.Inbox{
		Store: cfg.Store, Pack: cfg.Pack, Device: cfg.Device, Incarnation: e.Incarnation, Decided: e.decided,
		Ticks: e.arrival, Show: e.listed, Edits: e.editsAfterDeletion, Numbered: numbered, NowMS: e.nowMS,
		Write: &e.write, Tell: e.announce,
	}
	e.files = &attachrefs.Index{Store: cfg.Store, Write: &e.write, Tell: func() { e.announceIn() }, TellIn: e.announceIn}
}

// Close stops background work and waits for running writes. It doesn't close the store.
func (e *Engine) Close() error {
	e.rebuild.stop()
	e.write.Lock()
	defer e.write.Unlock()
	err := e.closeViews()
	if e.cfg.Store.ReadOnly() {
		return err
	}
	return errors.Join(err, unlessReadOnly(e.cfg.Store.Update(e.arrival.WriteHeard))) // on a full disk devices seem to have been silent for longer
}

type storedClock struct {
	_    struct{} `cbor:",toarray"`
	Last uint64
	Own  int64
}

func (e *Engine) loadClock(tx *store.Tx) error {
	b, err := tx.Meta("clock")
	if err != nil || b == nil {
		return err
	}
	var stored storedClock
	if err := wire.Unmarshal(b, 32, &stored); err != nil {
		return fmt.Errorf("the stored clock: %w", err)
	}
	e.clock = crdt.Clock{Last: crdt.Stamp(stored.Last), Own: stored.Own}
	return nil
}

func (e *Engine) saveClock(tx *store.Tx) error {
	b, err := wire.Marshal(storedClock{Last: uint64(e.clock.Last), Own: e.clock.Own})
	if err != nil {
		return err
	}
	return tx.PutMeta("clock", b)
}

func (e *Engine) nowMS() int64 { return e.cfg.Now().UnixMilli() }

// Changed returns a channel that is closed at the next change of records, receipts or heads. Call it before reading the
// state that you want to watch.
func (e *Engine) Changed() <-chan struct{} {
	e.state.Lock()
	defer e.state.Unlock()
	return e.changed
}

// Position counts the changes since the engine was opened.
func (e *Engine) Position() uint64 {
	e.state.Lock()
	defer e.state.Unlock()
	return e.position
}

// unlessReadOnly returns err, or nil if err only means that the store can't be written now.
func unlessReadOnly(err error) error {
	if node.CodeOf(err) == node.ReadOnly {
		return nil
	}
	return err
}
