// Package hub puts a province's writes into a single order with Raft. Commands carry log segments, and the state
// machine is minimal: the engine behind [Store] interprets and checks the segments. Raft guarantees that every member
// applies the same commands in the same order. A command is answered only once it is committed and its effect is
// durable on this member.
//
// A proposal is verified beforehand, never inside Raft, and then takes this path:
//
//	segments -> command (canonical CBOR), encrypted -> Raft log, fsynced on a majority
//	-> decrypted -> Store.ApplySegments, durable together with the Raft index -> answer
//
// The state machine keeps its own state, in the store. After a crash, Raft replays the commands since its last
// snapshot, and those at or below the store's index are skipped. Anything that would make the store and the Raft log
// disagree is never skipped, but stops the hub through Fatal. Examples are a failing disk, a log entry that isn't a
// valid command, and a Raft directory that is older than the store. DESIGN.md covers every crash scenario.
//
// A hub starts as a single member, which bootstraps itself in an empty directory. When opened with a [Group], it
// connects to other members. Any member then accepts proposals, and forwards them to the leader.
package hub

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/types"

	"github.com/vungxa/vungxa/crdt/wire"
)

// Store keeps the effects of committed commands. The node's engine implements it.
type Store interface {
	// Applied returns the highest index given to ApplySegments whose effect is durable, or 0 at first.
	Applied() (uint64, error)

	// ApplySegments durably stores a command's segments and, with or after them, its index. It skips entries that it
	// already has or that don't fit, in the same way on every member and without an error. After an error that wraps
	// ErrReadOnly, the call is retried. Any other error is fatal, and nothing more is applied. Indexes come in order,
	// except that a restore repeats one.
	ApplySegments(index uint64, segments []*wire.Segment) error

	// Segments calls yield with every stored log from its beginning. It may run concurrently with ApplySegments, and
	// may miss what that adds. An error that wraps ErrHole means that some entries were unreadable, so the result is
	// incomplete, but the store still works.
	Segments(yield func(*wire.Segment) error) error
}

// Sealer encrypts what Raft writes to the disk, which Raft doesn't do itself. Each member has its own keys; between
// members, the connection encrypts.
type Sealer interface {
	// Seal encrypts plain and authenticates it along with the label about. It adds at most SealOverhead bytes.
	Seal(about string, plain []byte) ([]byte, error)

	// Open decrypts what Seal returned for the same label, or fails.
	Open(about string, sealed []byte) ([]byte, error)
}

// SealOverhead is what a Sealer may add to an item, in bytes.
const SealOverhead = 256

// Errors of this package, for errors.Is.
var (
	ErrBehind = errors.New("raft's directory is behind the store: it was lost, replaced or restored from an " +
		"older copy; put back the newest copy of it, or begin a new hub epoch")
	ErrStoreBehind = errors.New("the store is older than raft's directory, which has no copy of what it lacks")
	ErrCommand     = errors.New("raft's log holds bytes that are no command of this program")
	ErrSnapshot    = errors.New("damaged snapshot")
	ErrHole        = errors.New("the store has a hole, so no snapshot of it is taken until a peer or " +
		"`vungxa repair` has filled it")
	ErrLong = errors.New("history that has grown through an erasure can't be passed on " +
		"until every member answers and has been updated")
	ErrDisk      = errors.New("the disk has failed under raft's log")
	ErrReadOnly  = errors.New("the store can't be written just now")
	ErrAway      = errors.New("no majority of the members can be reached from here")
	ErrChanged   = errors.New("another member has written the item meanwhile")
	ErrNotLeader = raft.ErrNotLeader
	ErrClosed    = raft.ErrRaftShutdown
)

// Config says how a hub is opened.
type Config struct {
	Dir    string           // Raft's directory, created if missing
	Member string           // this member's name in the group, which must never change
	Store  Store            // receives the committed segments
	Sealer Sealer           // seals commands and snapshots
	Layer  raft.StreamLayer // carries raft between members; nil for one member alone
	Items  Items            // where shared items go; nil: there are none
	Group  *Group           // nil for a single member; requires Layer and Items
	Epoch  uint64           // hub epoch of a directory that is empty; 1 when 0
	Log    *slog.Logger     // slog.Default() when nil

	// LogFileBytes is how much of the disk each new file of Raft's log reserves; 64 MiB when 0.
	LogFileBytes int

	vfs  types.VFS       // file system for Raft's log, set by tests
	meta types.MetaStore // its metadata, set by tests
}

// Hub is one member of a province's server. It commits log segments through Raft, and applies them to its store.
type Hub struct {
	raft      *raft.Raft
	wal       *wal.WAL
	meta      types.MetaStore // of wal, unguarded
	files     types.VFS       // of wal, unguarded
	disk      disk
	fsm       *fsm
	filler    *filler
	batcher   *batcher
	transport transport
	epoch     uint64
	group     *group // nil: alone
	name      raft.ServerID
	logDir    string

	trailing sync.Mutex // held while Raft is set to keep no commands behind a snapshot

	closing sync.Mutex // guards closed, and that nothing is added to work after it
	closed  bool
	work    sync.WaitGroup // goroutines that wait for Raft; its shutdown would leave them blocked
}

type transport interface {
	raft.Transport
	Close() error
}

// Raft's timeouts. A single member elects itself at once (see lead), and rarely needs to check that it still leads.
// Members at different sites need generous timeouts.
const (
	aloneTimeout = 5 * time.Second
	groupTimeout = 1000 * time.Millisecond
	groupLease   = 1000 * time.Millisecond
	groupCommit  = 25 * time.Millisecond // how soon followers learn of a commit that no other follows
	rpcTimeout   = 10 * time.Second
)

const (
	snapshotsKept = 1
	// logsTrailing commands are kept behind a snapshot. They are two working days of the largest province, so a member
	// that was away, or took long to fill, catches up from the log.
	logsTrailing  = 100_000
	commandsAhead = 16 // of MaxCommand bytes, in one append
)

// Open opens a member's directory, and bootstraps the group if it is empty. It
// returns before there is a leader: wait with Ready. Its error wraps ErrBehind, ErrStoreBehind or
// ErrSnapshot where that is why.
func Open(c Config) (_ *Hub, err error) {
	if c.Member == "" || c.Store == nil || c.Dir == "" || c.Sealer == nil {
		return nil, errors.New("hub: needs a directory, a member's name, a store and a sealer")
	}
	if c.Group != nil && (c.Layer == nil || c.Items == nil) {
		return nil, errors.New("hub: a group needs a layer and items")
	}
	if c.Log == nil {
		c.Log = slog.Default()
	}
	c.Epoch = max(c.Epoch, 1)
	h := &Hub{name: raft.ServerID(c.Member), batcher: &batcher{}}
	defer func() {
		if err != nil {
			err = errors.Join(fmt.Errorf("hub: open %s: %w", c.Dir, err), h.Close())
		}
	}()
	if err := makeDir(c.Dir); err != nil {
		return nil, err
	}
	if h.fsm, err = newFSM(c.Store, c.Sealer); err != nil {
		return nil, err
	}
	h.fsm.items, h.fsm.alone = c.Items, c.Layer == nil
	return h, h.open(c)
}

func (h *Hub) open(c Config) error {
	logger := newLogger(c.Log)
	snapshots, err := openSnapshots(c.Dir, logger)
	if err != nil {
		return err
	}
	if c.Layer != nil {
		c.Layer = guardedLayer{c.Layer, &h.disk}
	}
	if h.transport, err = newTransport(c, logger); err != nil {
		return err
	}
	config := raftConfig(c)
	config.Logger = logger
	if err := h.openLog(c, config, snapshots); err != nil {
		return err
	}
	h.fsm.epoch, h.filler = h.epoch, newFiller(c, h.fsm)
	if err := os.RemoveAll(h.filler.dir); err != nil {
		return err
	}
	if err := h.settle(c, snapshots); err != nil && !(errors.Is(err, ErrBehind) && h.fsm.filling.Load()) {
		return err
	}
	guarded := guardedLog{h.wal, &h.disk}
	logs, kept := raft.LogStore(guarded), snapshots
	if c.Group != nil {
		if logs, kept, err = h.together(c, guarded, snapshots); err != nil {
			return err
		}
	}
	if h.raft, err = raft.NewRaft(config, h.fsm, logs, guarded, kept, h.transport); err != nil {
		return err
	}
	if err := h.disk.err(); err != nil {
		return err
	}
	h.raft.RegisterObserver(raft.NewObserver(nil, false, func(*raft.Observation) bool {
		h.fsm.changed.tell()
		return false
	}))
	if c.Group != nil {
		h.group.begin()
	}
	if c.Layer != nil {
		return nil
	}
	return h.lead()
}

// lead makes a single member start an election at once, which Raft does when its heartbeat timeout is lowered.
func (h *Hub) lead() error {
	times := h.raft.ReloadableConfig()
	times.HeartbeatTimeout = aloneTimeout
	return h.raft.ReloadConfig(times)
}

func raftConfig(c Config) *raft.Config {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(c.Member)
	config.NoSnapshotRestoreOnStart = true // the store holds the state: see DESIGN.md
	config.BatchApplyCh = true
	config.MaxAppendEntries = commandsAhead
	if c.Layer != nil {
		config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = groupTimeout, groupTimeout, groupLease
		config.CommitTimeout, config.TrailingLogs, config.ShutdownOnRemove = groupCommit, logsTrailing, false
		return config
	}
	config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = 2*aloneTimeout, 2*aloneTimeout, aloneTimeout
	config.TrailingLogs = 0 // they only help lagging members, and would keep erased values
	return config
}

func newTransport(c Config, logger hclog.Logger) (transport, error) {
	if c.Layer != nil {
		// No pipeline: its appends would pass by the gate (gate.go).
		return raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{Stream: c.Layer, MaxPool: 3, MaxRPCsInFlight: 1, Timeout: rpcTimeout, Logger: logger}), nil
	}
	_, t := raft.NewInmemTransport(raft.ServerAddress(c.Member))
	return t, nil
}

// Ready waits until there is a leader, and until all that was committed before is applied
// here. A member of a group gives up after some seconds (ErrAway).
func (h *Hub) Ready(ctx context.Context) error {
	if h.group != nil {
		_, err := h.group.submit(ctx, &order{})
		return err
	}
	for {
		changed := h.Changed()
		if _, id := h.raft.LeaderWithID(); id != "" {
			break
		}
		select {
		case <-changed:
		case <-h.fsm.broken:
			return h.fsm.err
		case <-ctx.Done():
			return fmt.Errorf("hub: no leader yet: %w", ctx.Err())
		}
	}
	if h.raft.State() != raft.Leader {
		return nil
	}
	if err := h.await(ctx, func() error { return h.raft.Barrier(0).Error() }); err != nil {
		return fmt.Errorf("hub: %w", err)
	}
	return h.fsm.failure()
}

// Propose commits segments through Raft, in as many commands as they need, and returns the index of the last once their
// effect is durable here. After an error, including that of ctx, they may or may not be committed; proposing them again
// does no harm. ErrAway means that there is no majority.
func (h *Hub) Propose(ctx context.Context, segments []*wire.Segment) (uint64, error) {
	return h.propose(ctx, segments, false)
}

// Offer is like Propose, for segments that another member may have proposed already. The leader skips a command whose
// segments are all committed (see Group.Committed).
func (h *Hub) Offer(ctx context.Context, segments []*wire.Segment) (uint64, error) {
	return h.propose(ctx, segments, true)
}

func (h *Hub) propose(ctx context.Context, segments []*wire.Segment, offered bool) (uint64, error) {
	if slices.ContainsFunc(segments, h.fsm.refusesLong) {
		return 0, fmt.Errorf("hub: propose: %w", ErrLong)
	}
	commands, err := encodeCommands(segments)
	if err != nil {
		return 0, fmt.Errorf("hub: propose: %w", err)
	}
	return h.commit(ctx, commands, offered)
}

// commit commits encoded commands through Raft, forwarding them to the leader if needed, and returns the last index.
// offered lets the leader skip segments that are already committed.
func (h *Hub) commit(ctx context.Context, commands [][]byte, offered bool) (index uint64, err error) {
	if err := h.fsm.failure(); err != nil {
		return 0, err
	}
	if h.group == nil {
		return h.commitHere(ctx, commands)
	}
	index = h.Index()
	for _, c := range commands {
		if index, err = h.group.submit(ctx, &order{Command: c, Offered: offered}); err != nil {
			return 0, err
		}
	}
	return index, nil
}

func (h *Hub) commitHere(ctx context.Context, commands [][]byte) (uint64, error) {
	if len(commands) == 1 {
		if segments := batchable(commands[0]); segments != nil {
			return h.commitInBatch(ctx, segments)
		}
	}
	commands, err := h.sealed(commands)
	if err != nil {
		return 0, fmt.Errorf("hub: propose: %w", err)
	}
	index := make(chan uint64, 1) // not a variable: f may outlive ctx
	err = h.await(ctx, func() error {
		i, err := h.apply(commands)
		index <- i
		return err
	})
	if err != nil {
		return 0, fmt.Errorf("hub: propose: %w", err)
	}
	return <-index, nil
}

// aboutCommand is the label under which commands are sealed. It can't include the index, which Raft assigns later, but
// a command that is moved or repeated in the log still takes effect only once.
const aboutCommand = "command"

func (h *Hub) sealed(commands [][]byte) (_ [][]byte, err error) {
	for i, c := range commands {
		if commands[i], err = h.fsm.sealer.Seal(aboutCommand, c); err != nil {
			return nil, fmt.Errorf("seal a command: %w", err)
		}
	}
	return commands, nil
}

// apply submits encoded commands to Raft on the leader, waits until all are applied, and returns the last one's index.
func (h *Hub) apply(commands [][]byte) (uint64, error) {
	index := h.Index()
	futures := make([]raft.ApplyFuture, len(commands))
	for i, c := range commands {
		futures[i] = h.raft.Apply(c, 0)
	}
	for _, f := range futures {
		if err := f.Error(); err != nil {
			return 0, err
		}
		if err, failed := f.Response().(error); failed {
			return 0, err
		}
		index = f.Index()
	}
	return index, nil
}

// await runs f and waits for it or for ctx. f must finish provided that Raft is running.
func (h *Hub) await(ctx context.Context, f func() error) error {
	done := make(chan error, 1)
	if !h.begin(func() { done <- f() }) {
		return ErrClosed
	}
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// begin runs f in a goroutine that Close waits for. It returns false without running f if Close was called.
func (h *Hub) begin(f func()) bool {
	h.closing.Lock()
	defer h.closing.Unlock()
	if !h.closed {
		h.work.Go(f)
	}
	return !h.closed
}

// Index returns the index of the last command whose effect is durable here, or 0 before the first.
func (h *Hub) Index() uint64 { return h.fsm.applied.Load() }

// Epoch returns the hub epoch of this directory, which receipts state along with Index.
func (h *Hub) Epoch() uint64 { return h.epoch }

// Fatal delivers the error after which nothing more is applied. The caller must then stop the node; only a restart
// after fixing the cause helps. If it wraps ErrDisk the member has left Raft, and the node may go on reading its store:
// open the hub again when [Hub.CheckReopen] allows it.
func (h *Hub) Fatal() <-chan error { return h.fsm.fatal }

// Snapshot takes a snapshot now, in addition to Raft's periodic ones, so that Raft can shorten its log.
func (h *Hub) Snapshot() error {
	if err := h.raft.Snapshot().Error(); err != nil {
		return fmt.Errorf("hub: snapshot: %w", err)
	}
	return nil
}

// Close waits for pending proposals, except those blocked on an unwritable store, then stops Raft and closes its log.
// The store stays open.
func (h *Hub) Close() error {
	h.closing.Lock()
	if !h.closed && h.fsm != nil {
		close(h.fsm.closing)
	}
	h.closed = true
	h.closing.Unlock()
	var errs []error
	if h.group != nil {
		errs = append(errs, h.group.end())
	}
	h.work.Wait()
	if h.raft != nil {
		errs = append(errs, h.raft.Shutdown().Error())
	}
	if h.transport != nil {
		errs = append(errs, h.transport.Close())
	}
	return errors.Join(append(errs, h.closeWAL())...)
}
