package replica

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Config holds a Replica's identity, peers, storage and transport. Fields must be set unless their comment says
// otherwise.
type Config struct {
	Root        ed25519.PublicKey // the root authority that this node trusts
	Certificate []byte            // this device's own
	Directory   *identity.Directory
	Scopes      []crdt.Scope // to share, each covered by the certificate
	Peers       []Peer

	Log         Log
	Ingest      Ingest
	Sign        Sign
	Hear        Hear
	Carrier     Carrier
	Notes       Notes                                   // nil: every session starts without a memory
	Files       Files                                   // nil: attachments stay where they are
	Asides      Asides                                  // nil: no asides, such as heartbeats
	Checkpoints Checkpoints                             // nil: none is taken or passed on
	Cut         func(crdt.LogID) (seq uint64, cut bool) // where a revocation ends a log; may be nil
	// DiskFull reports whether a failure to store is due to a full disk, which the peer is then told. It may be nil.
	DiskFull func(error) bool
	// Statements says why this node can't store, and hears that of peers. It may be nil.
	Statements Statements
	// Copied is told of each session which shows that two machines run with a peer's key. It may be nil.
	Copied func(crdt.Device)
	// Incarnation returns the incarnation under which this device writes now. If it is nil, bundles omit that.
	Incarnation func() crdt.Incarnation
	// Meets decides whether a device that isn't in Peers, and connects or is found nearby, becomes a peer. Nil accepts
	// none.
	Meets func(ed25519.PublicKey) (Peer, bool)
	// FilesWait reports whether attachments and other files must stay off the connection to a peer for now. Bundles
	// for that peer carry them instead. Call [Replica.Speak] when its answer changes. It may be nil.
	FilesWait func(crdt.Device) bool
	// FilesRoom returns how many more bytes may go to a peer before FilesWait will hold. It may be nil.
	FilesRoom func(ed25519.PublicKey) int
	// SharesRaft reports whether a peer is another member of this node's Raft group. It may be nil.
	SharesRaft func(crdt.Device) bool
	// TakesLong reports whether Ingest can store a long segment now. If it is nil, it always can.
	TakesLong func() bool
	// Check tests the carrier's connections with a peer, and ends those that don't answer within patience. It returns
	// when ctx ends. Sessions call it when their connection seems dead or clogged. It may be nil.
	Check func(ctx context.Context, peer ed25519.PublicKey, patience time.Duration)
	// Unanswered is told of each call that brought no frame from the peer. It returns how long after that call's start
	// the next begins at the latest, or 0 to leave it to the backoff. It may be nil.
	Unanswered func(peer ed25519.PublicKey, err error) time.Duration

	Now    func() time.Time
	Rand   io.Reader    // for jitter and challenges
	Logger *slog.Logger // nil discards the log

	// RetryMin and RetryMax bound the wait between two calls of a peer: 1 s and
	// 60 s unless set. Each failure doubles it.
	RetryMin, RetryMax time.Duration

	// Budget limits a session's bytes, and Time its duration. Past either, only urgent items are sent. 0 means no
	// limit.
	Budget reconcile.Allowance
	Time   time.Duration
}

// Peer is a device with which the operator wants to sync. One of the two has the other's address and dials; if both do,
// they end up with one connection.
type Peer struct {
	Device  crdt.Device
	PeerKey ed25519.PublicKey
	Address string // where to dial it; "" if it dials this node
	Cut     bool   // the operator has switched the connection off
	Terms   Terms  // what the operator allows on it
}

// Replica keeps a node in sync with its peers while Run runs. It also writes and reads the content of bundles.
type Replica struct {
	cfg    Config
	own    crdt.Device
	ownKey ed25519.PublicKey
	hub    bool // this node is a member of a province

	listing sync.Mutex  // guards peers and begin
	peers   []*peer     // those of Config, then those added later
	begin   func(*peer) // tends a peer; nil while Run doesn't run

	sessions   sync.WaitGroup // also the abandoned ones
	fetching   *fetching
	windows    windows
	predictors sync.Pool // for the sessions' wire.Codec

	mu      sync.Mutex    // guards changed, and reads of cfg.Rand
	changed chan struct{} // closed when what Peers says has changed

	viewing sync.Mutex                  // held while a view is made, so that one session signs for all; guards scopes
	scopes  map[crdt.Scope]*cachedScope // as they were last read
	forks   atomic.Uint64               // how often this node has given way; changed while viewing is held
}

// New validates a Config and returns a replica, which Run starts.
func New(cfg Config) (*Replica, error) {
	if cfg.RetryMin <= 0 {
		cfg.RetryMin = time.Second
	}
	if cfg.RetryMax <= 0 {
		cfg.RetryMax = time.Minute
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	r := &Replica{cfg: cfg, changed: make(chan struct{}), fetching: newFetching()}
	r.windows.held = map[*drive]int{}
	own, err := cfg.Directory.Verify(cfg.Certificate)
	if err != nil {
		return nil, fmt.Errorf("replica: own certificate: %w", err)
	}
	r.own, r.ownKey, r.hub = own.Device, own.PeerKey, own.Role == identity.RoleHub
	for _, s := range cfg.Scopes {
		if !own.Covers(s) {
			return nil, fmt.Errorf("replica: scope %q: %w", s, identity.ErrScope)
		}
	}
	for _, p := range cfg.Peers {
		if err := r.add(p); err != nil {
			return nil, err
		}
	}
	return r, nil
}

func (r *Replica) add(p Peer) error {
	switch {
	case len(p.PeerKey) != ed25519.PublicKeySize:
		return fmt.Errorf("replica: peer %s: its peer key must have %d bytes", p.Device, ed25519.PublicKeySize)
	case p.Device == r.own:
		return fmt.Errorf("replica: peer %s is this device itself; take it off the list", p.Device)
	case r.peer(p.Device) != nil || r.byKey(p.PeerKey) != nil:
		return fmt.Errorf("replica: peer %s: it or its key is on the list twice", p.Device)
	}
	if err := p.Terms.check(); err != nil {
		return fmt.Errorf("replica: peer %s: %w", p.Device, err)
	}
	r.listing.Lock()
	defer r.listing.Unlock()
	added := newPeer(p)
	r.peers = append(r.peers, added)
	if r.begin != nil {
		r.begin(added)
	}
	return nil
}

func (r *Replica) peer(d crdt.Device) *peer {
	return r.find(func(p *peer) bool { return p.Device == d })
}

func (r *Replica) byKey(k ed25519.PublicKey) *peer {
	return r.find(func(p *peer) bool { return p.PeerKey.Equal(k) })
}

func (r *Replica) find(is func(*peer) bool) *peer {
	all := r.list()
	if i := slices.IndexFunc(all, is); i >= 0 {
		return all[i]
	}
	return nil
}

// list returns the current peers.
func (r *Replica) list() []*peer {
	r.listing.Lock()
	defer r.listing.Unlock()
	return r.peers[:len(r.peers):len(r.peers)] // appended to or replaced, never changed
}

// Run syncs with the peers until ctx ends, and then returns nil, or until the carrier fails. When it returns, all
// sessions are closed and no goroutine is left. It may be called only once.
func (r *Replica) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var wg sync.WaitGroup
	r.tendAll(func(p *peer) {
		tending, stop := context.WithCancel(ctx)
		done := make(chan struct{})
		p.end = func() { stop(); <-done }
		wg.Go(func() {
			defer close(done)
			r.tend(tending, p)
		})
	})
	err := r.accept(ctx)
	r.tendAll(nil)
	cancel()
	wg.Wait()
	r.sessions.Wait()
	return err
}

// tendAll calls begin, which starts a peer's goroutine, for every peer now and each one added later. Nil stops that.
func (r *Replica) tendAll(begin func(*peer)) {
	r.listing.Lock()
	defer r.listing.Unlock()
	r.begin = begin
	for _, p := range r.peers {
		if begin != nil {
			begin(p)
		}
	}
}

func (r *Replica) accept(ctx context.Context) error {
	for {
		conn, err := r.cfg.Carrier.Accept(ctx)
		if ctx.Err() != nil {
			if err == nil {
				err = conn.Close()
			}
			return ignore(err)
		}
		if err != nil {
			return fmt.Errorf("replica: accept: %w", err)
		}
		p := r.caller(conn.PeerKey())
		if p == nil {
			r.cfg.Logger.Info("a device that is not on the list of peers called")
			err = conn.Close()
		} else {
			err = p.offer(conn)
		}
		if err != nil {
			r.cfg.Logger.Debug("closing a connection", "error", err)
		}
	}
}

// ignore discards an error on purpose, such as one from closing a connection that has already ended.
func ignore(error) error { return nil }

// SetCut switches the connection to a peer off, or on again. It doesn't revoke the peer. Switching off tells the peer,
// closes the session and refuses connections both ways; SetCut returns before that is done. The caller must persist the
// setting for the next start.
func (r *Replica) SetCut(d crdt.Device, cut bool) error {
	p := r.peer(d)
	if p == nil {
		return fmt.Errorf("device %s is not on the list of peers", d)
	}
	p.setCut(cut)
	r.announce()
	return nil
}

// Kick skips the retry delay, so that every disconnected peer with an address is dialled at once.
func (r *Replica) Kick() {
	for _, p := range r.list() {
		p.kick()
	}
}

// State is the state of the connection to one peer.
type State struct {
	Peer
	Connected     bool   // a session runs
	LastContactMS *int64 // the peer's last message, or when this side ended the session
	// Why explains why there is no session. Detail adds technical information in English, for the administrator.
	Why    reconcile.Text
	Detail string
	// Err is why the latest call or session failed. It is nil from the moment that a session runs.
	Err error
	// Held lists the logs that are held back from the peer, and why.
	Held map[crdt.LogID]reconcile.Held
	// CounterBack is set if the peer's session counter went back: its store was restored, or another machine has its
	// key.
	CounterBack bool
}

// Refused returns those logs of Held to whose entries the peer objects, sorted. Saving such entries again may help.
func (s State) Refused() []crdt.LogID {
	logs := slices.SortedFunc(maps.Keys(s.Held), crdt.LogID.Compare)
	return slices.DeleteFunc(logs, func(log crdt.LogID) bool { return s.Held[log].Withheld() })
}

// Peers returns the state of every peer: those of the Config in order, then those added later.
func (r *Replica) Peers() []State {
	peers := r.list()
	all := make([]State, len(peers))
	for i, p := range peers {
		all[i] = p.get()
	}
	return all
}

// Changed returns a channel that is closed when a peer connects, disconnects or is switched off or on, or its Why
// changes. To miss no change, call it before Peers.
func (r *Replica) Changed() <-chan struct{} {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.changed
}

// Announce closes the channel of [Replica.Changed], for a caller whose own view of the peers has changed.
func (r *Replica) Announce() { r.announce() }

func (r *Replica) announce() {
	r.mu.Lock()
	defer r.mu.Unlock()
	close(r.changed)
	r.changed = make(chan struct{})
}

func (r *Replica) nowMS() int64 { return r.cfg.Now().UnixMilli() }
