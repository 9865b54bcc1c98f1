// Package journal copies a server's decisions into its sets of backups as they are made, and takes them from
// there after the server has gone back in time.
//
// A decision is an entry in a log of one of the servers, with its attachments, a shared item, or a checkpoint. The
// package knows no kind of them by name. ../../recovery/rollback/DESIGN.md has the reasons, and
// node/storage/backup/FORMAT.md the files.
package journal

import (
	"context"
	"encoding/hex"
	"errors"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

const (
	copyEvery = 5 * time.Second
	// behindAfter is how long no journal may have been complete before people are told.
	behindAfter = time.Minute
	// restAfterTaking is how long a server that has taken decisions doesn't reopen for more. Two servers that write
	// into one set would otherwise reopen each other all the time.
	restAfterTaking = 10 * time.Minute
)

// Config is what a [Journal] needs before the engine is open.
type Config struct {
	Store *store.Store
	// Sets returns the sets of backups that are connected.
	Sets func() (backups.Sets, error)
	// Clustered is set on one of several members. It takes nothing at a start, because the others refill it.
	Clustered bool
	Now       func() time.Time
	Rand      io.Reader
	Log       *slog.Logger
}

// Server is the open node whose decisions are copied or taken.
type Server struct {
	Engine      *engine.Engine
	Attachments *attach.Store
	Rollback    *rollback.Service
	Device      crdt.Device
	Scopes      []crdt.Scope
	// IsServer reports whether a device is or was one of the province's servers.
	IsServer func(crdt.Device) bool
	// Group returns the group that signs a scope's checkpoints.
	Group func(crdt.Scope) (identity.Group, bool)
	// Items returns the kinds of items that are decisions.
	Items func() []part.Item
	// Share writes an item on every member.
	Share func(ctx context.Context, kind, name string, value []byte) error
	// Revoke signs revocations again.
	Revoke func(context.Context, crdt.Scope, []crdt.Cut) error
	// BeginEpoch starts a new hub epoch. It is called only while Raft is closed.
	BeginEpoch func() error
	// Reopen closes the running node and opens it again, which calls [Journal.Take].
	Reopen func(context.Context) error
}

// Journal keeps the journals in a server's sets of backups.
type Journal struct {
	cfg    Config
	writer string // ends the names of the files that this run of the server writes

	working  sync.Mutex         // held during a pass; guards attempts
	attempts map[string]attempt // to take decisions at this start, by set

	mu      sync.Mutex // guards what follows
	current time.Time  // when a journal last held everything, or the start
	problem error      // of the latest pass
}

type attempt struct {
	at      time.Time
	brought bool
	err     error
}

// New returns a Journal. It reads and writes nothing.
func New(cfg Config) *Journal {
	return &Journal{cfg: cfg, attempts: map[string]attempt{}, current: cfg.Now()}
}

// Part returns the loop that copies decisions. A server that stops copies them a last time.
func (j *Journal) Part(s Server) part.Part {
	return part.Part{
		Name:  "backup journal",
		Items: []part.Item{{Kind: kindKey}},
		Open: func() error {
			j.warn(j.Start(s)) // A server must start with a full disk or a failing drive too.
			return nil
		},
		Loops: []loop.Loop{{
			Name: "backups.journal", Every: copyEvery, Backoff: loop.Backoff{Min: copyEvery, Max: 30 * time.Second},
			Run: func(ctx context.Context) error { return j.Run(ctx, s) },
		}},
		Close: func() error {
			j.warn(j.Flush(context.Background(), s))
			return nil
		},
	}
}

func (j *Journal) warn(err error) {
	if err != nil {
		j.cfg.Log.Warn("the journal of decisions in the backups can't be used", "error", err)
	}
}

// Start is called at every start, after any [Journal.Take] and before the server decides anything.
func (j *Journal) Start(s Server) error {
	sets, err := j.cfg.Sets()
	if err != nil || !j.isNeeded(sets) {
		return err
	}
	if err := j.noteVersions(s, 0); err != nil {
		return store.IgnoreReadOnly(err)
	}
	if len(sets.Own) == 0 && sets.Destinations > 0 && !j.cfg.Clustered {
		// Nothing can tell whether the disk was put back. In new logs, what is decided meanwhile forks none.
		return beginNewLogs(s)
	}
	return j.confirmNothingLost(s, sets)
}

// isNeeded reports whether this server has a journal, or may have to compare its items with another member's.
func (j *Journal) isNeeded(sets backups.Sets) bool { return sets.Destinations > 0 || j.cfg.Clustered }

// Run makes one pass of a running server. It reopens the server if a journal has appeared that may know more.
func (j *Journal) Run(ctx context.Context, s Server) error {
	j.working.Lock()
	defer j.working.Unlock()
	sets, err := j.cfg.Sets()
	if err != nil {
		return err
	}
	unread, err := j.unread(sets)
	for _, f := range unread {
		if j.reopensFor(f) {
			j.cfg.Log.Warn("a journal in the backups has files that this server hasn't read, so it reopens")
			return errors.Join(err, j.copyAll(ctx, s, sets), s.Reopen(ctx))
		}
	}
	return errors.Join(err, j.repeatRevocations(ctx, s), j.copyAll(ctx, s, sets), j.shareKeys(ctx, s, sets))
}

// Flush copies what has been decided since the last pass.
func (j *Journal) Flush(ctx context.Context, s Server) error {
	j.working.Lock()
	defer j.working.Unlock()
	sets, err := j.cfg.Sets()
	if err != nil {
		return err
	}
	return j.copyAll(ctx, s, sets)
}

func (j *Journal) reopensFor(f folder) bool {
	last, tried := j.attempts[f.id]
	rests := (last.brought || last.err != nil) && j.cfg.Now().Sub(last.at).Abs() < restAfterTaking
	return !j.cfg.Clustered && (!tried || (f.own || last.err != nil) && !rests)
}

// copyAll brings each connected journal up to date. One that fails doesn't stop the others.
func (j *Journal) copyAll(ctx context.Context, s Server, sets backups.Sets) (problem error) {
	began, complete := j.cfg.Now(), false
	if j.isNeeded(sets) && !j.cfg.Store.ReadOnly() {
		problem = j.noteVersions(s, began.UnixMilli())
		noted := problem == nil
		for _, set := range sets.Own {
			err := j.copyTo(ctx, s, set)
			complete, problem = complete || noted && err == nil, errors.Join(problem, err)
		}
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.problem = problem; complete {
		j.current = began
	}
	return problem
}

// State reports whether decisions are being copied.
func (j *Journal) State() (state backups.JournalState) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.cfg.Now().Sub(j.current) >= behindAfter {
		state.BehindSince = j.current
	}
	if j.problem != nil {
		state.Problem = new(node.Reason(j.problem))
	}
	return state
}

// writerName returns the name that distinguishes this run's files from those of any other.
func (j *Journal) writerName() (string, error) {
	if j.writer == "" {
		name := make([]byte, 4)
		if _, err := io.ReadFull(j.cfg.Rand, name); err != nil {
			return "", err
		}
		j.writer = hex.EncodeToString(name)
	}
	return j.writer, nil
}
