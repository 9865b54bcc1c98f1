package submit

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Engine is what a Sender needs from the engine of a province's server.
type Engine interface {
	Records
	Local(kind, name string) ([]byte, error)
	Revision(collection string) uint64
	Changed() <-chan struct{}
}

// Config configures a Sender.
type Config struct {
	Engine   Engine
	SaveIn   func(context.Context, []engine.Save) ([][]crdt.RecordID, error)  // returns when they are committed, and applied here
	Share    func(ctx context.Context, kind, name string, value []byte) error // stores a local item on all of the province's servers
	Scopes   []crdt.Scope                                                     // of the communes
	Others   func() []Contact                                                 // of the province's other servers; nil: there are none
	Adapters Adapters
	Now      func() time.Time
	Clock    *clock.Clock // if it is nil, Now is taken as true
	Rand     io.Reader
	Log      *slog.Logger
}

// Sender submits the offices' dossiers from a province's server. Its in-memory state only saves requests to the
// authority.
type Sender struct {
	Config
	wake    loop.Signal
	changed atomic.Bool // the settings have changed since the last pass

	// Only Pass uses these. After a failure the authority isn't asked, or is given no further
	// dossier, for a while.
	next              map[crdt.RecordID]turn
	askFrom, handFrom time.Time

	mu      sync.Mutex // guards contact
	contact Contact
}

// turn is when a dossier is looked at again, unless it changes.
type turn struct {
	at time.Time
	as progress // the dossier's progress when the turn was set
}

// Contact is the result of the last request to the authority.
type Contact struct {
	AtMS    int64     // 0: there was none since the start
	Trouble node.Text // empty: none
}

// NewSender returns a Sender, which sends nothing until it is configured.
func NewSender(cfg Config) *Sender { return &Sender{Config: cfg, wake: loop.NewSignal()} }

const (
	// The pause between passes grows with the queue, so that a busy province doesn't read it at each save.
	passesApart, apartByDossier = 300 * time.Millisecond, 2 * time.Millisecond
	// lookAgain is the longest that a server waits after it couldn't read or save.
	lookAgain = 10 * time.Second
)

// Loop returns the background work of the server that leads. A pass is due when a dossier, an offer or the settings
// change, and when a dossier's wait is over.
func (s *Sender) Loop() loop.Loop {
	var next time.Duration // until the next pass; 0 if that waits for a change
	return loop.Loop{
		Name: "submissions.send", LeaderOnly: true, Watch: []string{Collection, Offers}, Wake: s.wake,
		// The limit is low, because one dossier's failure fails the pass, and the others must not wait long.
		Backoff: loop.Backoff{Max: lookAgain},
		Next:    func() time.Duration { return next },
		Run: func(ctx context.Context) (err error) {
			next, err = s.Pass(ctx)
			pause := passesApart + time.Duration(len(s.next))*apartByDossier
			loop.Sleep(ctx, pause)
			if next > 0 {
				next = max(next-pause, time.Millisecond)
			}
			return err
		},
	}
}

// Run runs [Sender.Loop] until ctx ends, for a caller that has no runner of its own. Only one server may call it.
func (s *Sender) Run(ctx context.Context) {
	runner := loop.Runner{Log: s.Log, Now: s.Now, Records: s.Engine}
	_ = runner.Run(ctx, s.Loop()) // It returns only fatal errors, and this loop has none.
}

// Reconfigured notifies the Sender that the settings have changed, here or at another server.
func (s *Sender) Reconfigured() {
	s.mu.Lock()
	s.contact = Contact{}
	s.mu.Unlock()
	s.changed.Store(true)
	s.wake.Notify()
}

// queue returns the query for the dossiers with a pending submission.
func queue(limit int) engine.Query {
	wanted := dossiers.Wanted.Name()
	return engine.Query{
		Collection: Collection, SortField: wanted, Limit: limit,
		Filters: []engine.Filter{{Field: wanted, Op: engine.From, Value: int64(1)}},
	}
}

// Pass advances each waiting dossier as far as is possible now. It returns the time until another pass is needed, or 0
// if none is until something changes. Passes must not overlap.
func (s *Sender) Pass(ctx context.Context) (again time.Duration, err error) {
	rested := s.next
	if s.changed.Swap(false) {
		rested, s.askFrom, s.handFrom = nil, time.Time{}, time.Time{}
	}
	s.next = map[crdt.RecordID]turn{}
	var failed error // the first; one dossier's failure doesn't hold up the others
	for q := queue(engine.MaxPage); ; {
		page, err := s.Engine.Search(ctx, q)
		if node.CodeOf(err) == node.Unavailable { // the index is being made
			return lookAgain, nil
		}
		if err != nil {
			return 0, err
		}
		for _, v := range page.Items {
			if ctx.Err() != nil {
				return 0, ctx.Err()
			}
			if t := rested[v.ID]; t.as == progressOf(v.Values) && s.steady().Before(t.at) {
				s.next[v.ID] = t
			} else if err := s.advance(ctx, v.ID); failed == nil {
				failed = err
			}
		}
		if q.Cursor = page.Next; page.Next == "" {
			return s.soonest(), failed
		}
	}
}

// steady returns the time by which pauses are measured. Correcting the date doesn't move it.
func (s *Sender) steady() time.Time { return s.Clock.Or(s.Now).Steady() }

func (s *Sender) soonest() (again time.Duration) {
	for _, t := range s.next {
		if in := max(t.at.Sub(s.steady()), time.Millisecond); again == 0 || in < again {
			again = in
		}
	}
	return again
}

// advance takes one dossier a step further, and notes when its next turn is.
func (s *Sender) advance(ctx context.Context, id crdt.RecordID) error {
	e := &errand{Sender: s}
	err := e.begin(ctx, id)
	if err == nil {
		err = e.step(ctx)
	}
	if errors.Is(err, errOvertaken) || node.CodeOf(err) == node.NotFound { // or deleted meanwhile
		return nil
	}
	if err == nil && e.wish > 0 {
		s.next[id] = turn{s.steady().Add(e.rest()), e.progress}
	}
	return err
}

// Contact returns the result of this server's last request to the authority.
func (s *Sender) Contact() Contact {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.contact
}

// heard records the result of a request.
func (s *Sender) heard(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.contact = Contact{AtMS: s.Now().UnixMilli()}
	if err != nil {
		s.contact.Trouble = node.Reason(err)
	}
}
