package hub

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/vungxa/vungxa/crdt/wire"
)

// Group configures a member of a hub that has several. Members' names are their Raft addresses.
type Group struct {
	Calls raft.StreamLayer // carries calls between members
	// Admits reports whether a caller may make calls on a topic.
	Admits func(caller, about string) bool
	// Answer answers another member's Call.
	Answer func(ctx context.Context, about string, question []byte) ([]byte, error)
	// Committed reports whether Raft has already applied a segment here.
	Committed func(*wire.Segment) bool
	// AllReadLong reports whether all members can read long segments. It may be nil if they always can.
	AllReadLong func() bool
	// ReadsLong reports the same of one member, to which a snapshot is about to go. It may be nil if all always can.
	ReadsLong func(member string) bool
}

// patience is how long a member tries to get a command committed. It spans several elections.
const patience = 8 * time.Second

// busyPatience replaces patience, the timeout for a commit, while the member is still applying earlier commands.
const busyPatience = 2 * time.Minute

// logsCached is how many decrypted commands the leader caches.
const logsCached = 2 * commandsAhead

type group struct {
	Group
	h     *Hub
	calls sync.Map // by member, a channel that limits concurrent calls

	ctx  context.Context // ends with the hub
	stop context.CancelFunc
}

// together sets up a hub that is being opened as one of several members. It returns Raft's encrypted log and snapshots.
func (h *Hub) together(
	c Config, log guardedLog, snapshots raft.SnapshotStore,
) (raft.LogStore, raft.SnapshotStore, error) {
	h.group = &group{Group: *c.Group, h: h}
	h.group.ctx, h.group.stop = context.WithCancel(context.Background())
	h.transport = newGate(h.transport.(*raft.NetworkTransport), h.fsm, h.filler)
	h.fsm.sealer, h.fsm.waits, h.fsm.allReadLong = unsealed{}, true, c.Group.AllReadLong
	h.fsm.readsLong = c.Group.ReadsLong
	logs, err := raft.NewLogCache(logsCached, sealedLog{log, c.Sealer})
	return logs, sealedSnapshots{snapshots, c.Sealer}, err
}

func (g *group) begin() {
	g.h.begin(g.serve)
	g.h.begin(g.fill)
}

func (g *group) end() error {
	g.stop()
	return g.Calls.Close()
}

// fill waits until a new or wiped member has all that the leader had committed when asked, and then lets it vote.
func (g *group) fill() {
	for g.h.fsm.filling.Load() && g.ctx.Err() == nil {
		asking, stop := context.WithTimeout(g.ctx, patience)
		d, err := g.once(asking, &order{})
		stop()
		// Wait without a timeout: on a busy hub, a member that asked again would always be behind.
		if err == nil && g.reach(g.ctx, d) == nil && g.h.wal.SetUint64([]byte(keyFilling), 0) == nil {
			g.h.fsm.filling.Store(false)
			g.h.fsm.changed.tell()
			return
		}
		g.pause(g.ctx, nil, tryAgain)
	}
}

func (g *group) pause(ctx context.Context, until <-chan struct{}, most time.Duration) {
	t := time.NewTimer(most)
	defer t.Stop()
	select {
	case <-ctx.Done():
	case <-until:
	case <-t.C:
	}
}

// order is a request to the leader to commit a command. Without a command, it asks for the leader's position.
type order struct {
	_       struct{} `cbor:",toarray"`
	Command []byte
	Offered bool // from Hub.Offer: skip it if all its segments are already committed
}

// done is the leader's reply to a member's commit request (an order): how far that member must catch up to see it.
type done struct {
	_       struct{} `cbor:",toarray"`
	Applied uint64   // the command that the member must have applied
	Logged  uint64   // the log entry that it must know as committed; 0 for any
	Changed bool     // ErrChanged
}

// submit has the leader commit a request, waits until it is applied here, and returns its index. It retries, and so may
// execute the request twice.
func (g *group) submit(ctx context.Context, o *order) (uint64, error) {
	index := g.h.Index()
	trying, stop := patientContext(ctx, func() bool {
		before := index
		index = g.h.Index()
		return len(o.Command) > 0 && g.h.Standing().Leader != "" && (index > before || g.h.fsm.applying.Load())
	})
	defer stop()
	defer context.AfterFunc(g.ctx, stop)()
	var why error = ErrNotLeader
	for trying.Err() == nil && g.h.fsm.failure() == nil {
		changed := g.h.Changed()
		if g.h.fsm.stuck.Load() > 0 {
			return 0, fmt.Errorf("hub: %w", ErrReadOnly)
		}
		d, err := g.once(trying, o)
		if err == nil {
			err = g.reach(trying, d)
		}
		switch {
		case err == nil && d.Changed:
			return 0, fmt.Errorf("hub: %w", ErrChanged)
		case err == nil:
			return d.Applied, nil
		}
		if why = err; errors.Is(err, context.Canceled) && trying.Err() != nil {
			why = context.DeadlineExceeded // The caller hasn't cancelled anything.
		}
		g.pause(trying, changed, tryAgain)
	}
	if err := errors.Join(ctx.Err(), g.h.fsm.failure()); err != nil {
		return 0, err
	}
	return 0, fmt.Errorf("hub: %w: %w", ErrAway, why)
}

// patientContext returns a context that ends after patience. If busy then reports true, it gets as long again, up to
// busyPatience. Giving up on a majority that is only busy would disconnect the office, which then sends the same again.
func patientContext(ctx context.Context, busy func() bool) (context.Context, context.CancelFunc) {
	ctx, stop := context.WithTimeout(ctx, busyPatience)
	go func() {
		defer stop()
		for ticks, waiting := time.Tick(patience), true; waiting; {
			select {
			case <-ticks:
				waiting = busy()
			case <-ctx.Done():
				return
			}
		}
	}()
	return ctx, stop
}

// once makes a single attempt to have the current leader carry out a request, and gives up if the leader changes.
func (g *group) once(ctx context.Context, o *order) (d done, err error) {
	before := g.h.Standing()
	if before.Leader == "" {
		return d, ErrNotLeader
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	go func() {
		defer stop()
		for changed := g.h.Changed(); ctx.Err() == nil && g.h.Standing() == before; changed = g.h.Changed() {
			g.pause(ctx, changed, patience)
		}
	}()
	if before.Leader == string(g.h.name) {
		return g.lead(ctx, o)
	}
	question, err := wire.Marshal(order{Command: append([]byte{}, o.Command...), Offered: o.Offered})
	if err != nil {
		return d, err
	}
	answer, err := g.h.Call(ctx, before.Leader, aboutOrder, question)
	if err != nil {
		return d, err
	}
	err = wire.Unmarshal(answer, maxCall, &d)
	return d, err
}

// lead runs on the leader. It commits a member's command or, without one, returns the log position to catch up to.
func (g *group) lead(ctx context.Context, o *order) (d done, err error) {
	h := g.h
	if !h.Leads() {
		return d, ErrNotLeader
	}
	if len(o.Command) == 0 {
		logged := make(chan uint64, 1)
		err := h.await(ctx, func() error {
			barrier := h.raft.Barrier(0)
			if err := barrier.Error(); err != nil {
				return err
			}
			logged <- barrier.(raft.IndexFuture).Index()
			return h.fsm.failure()
		})
		if err != nil {
			return d, err
		}
		return done{Applied: h.Index(), Logged: <-logged}, nil
	}
	// A command that this version can't read would stop this member, and all others of the same version.
	segments, _, err := h.fsm.open(o.Command)
	if err != nil {
		return d, err
	}
	if o.Offered && !slices.ContainsFunc(segments, func(s *wire.Segment) bool { return !g.Committed(s) }) {
		return done{Applied: h.Index()}, nil
	}
	d.Applied, err = h.commitHere(ctx, [][]byte{o.Command})
	if errors.Is(err, ErrChanged) {
		return done{Applied: h.Index(), Changed: true}, nil
	}
	return d, err
}

// reach waits until this member has applied Raft's log up to the position in the leader's reply d.
func (g *group) reach(ctx context.Context, d done) error {
	for {
		moved := g.h.fsm.moved.next()
		switch {
		case g.h.Index() >= d.Applied && g.h.raft.AppliedIndex() >= d.Logged:
			return nil
		case g.h.fsm.stuck.Load() > 0:
			return ErrReadOnly
		case ctx.Err() != nil:
			return fmt.Errorf("this member lags behind: %w", ctx.Err())
		}
		g.pause(ctx, moved, groupCommit) // poll, because entries other than commands aren't signalled
	}
}
