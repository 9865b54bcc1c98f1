package heartbeat

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/replica"
)

// This file has the part that measures this machine's state and sends it to its peers.
//
// A heartbeat says how many saves are unsent, how full the disk is, how old the backup is and which program runs.
// Package monitor judges heartbeats at the province.

const (
	contactsEvery = 20 * time.Minute // A server records contacts by the hour.
	pruneEvery    = 24 * time.Hour
)

// Config is what heartbeats are made from.
type Config struct {
	part.Env
	Device  crdt.Device
	Version string // of the program
	Dir     string // the data directory, which has the key file
	// Protected is set on a protected machine.
	Protected bool
	Store     *store.Store
	Keeper    *Keeper
	// LastBackup returns when the newest backup was made, or false if there is none.
	LastBackup func() (time.Time, bool)
	Peers      func() []replica.State
	// LostFiles, unless nil, counts the vanished attachments that need attention.
	LostFiles func() (int, error)
	// MainLocked, unless nil, reports whether this PC sees that its main machine is locked.
	MainLocked func() bool
	// FilesWait, unless nil, reports whether the monthly data allowance is low.
	FilesWait func() bool
	// BacksUpDaily, unless nil, reports whether daily backups are set up.
	BacksUpDaily func() (bool, error)
	// Troubles, unless nil, returns what is wrong with this machine now. It is called every minute.
	Troubles func(context.Context) trouble.Set
	// Ready, unless nil, reports whether this machine's checklist for real data is done, and its open items.
	Ready func(context.Context) (bool, trouble.Items, error)
	// Announce tells the open sync sessions that there is a new heartbeat.
	Announce func()
	// Boot is the [BootID]. Where that is empty, Uptime says for how long the machine has been on. It may be nil.
	Boot   string
	Uptime func() time.Duration
}

// Sender sends one machine's heartbeats.
type Sender struct {
	cfg    Config
	wake   loop.Signal
	damper damper
	runs   atomic.Pointer[runs] // nil until the program runs

	reopened bool // see NoteReopened
}

// New returns a Sender that does nothing until its loops run.
func New(cfg Config) *Sender { return &Sender{cfg: cfg, wake: loop.NewSignal()} }

// SendNow has the machine measured without waiting for the hour, after a change that the province is waiting to see.
func (s *Sender) SendNow() { s.wake.Notify() }

// OfficePart returns what heartbeats add to an office's machine. That may be switched off every evening, so it prunes
// old heartbeats with each new one, and not by a daily timer.
func (s *Sender) OfficePart() part.Part {
	return part.Part{Name: "heartbeats", Loops: []loop.Loop{s.sendLoop(s.cfg.Keeper.Tend), s.lookLoop()}}
}

// ServerPart returns what heartbeats add to a server, which also records who is connected. The argument returns the
// machines that are connected to any member of its cluster, itself included.
func (s *Sender) ServerPart(connected func() []crdt.Device) part.Part {
	keeper := s.cfg.Keeper
	return part.Part{Name: "heartbeats", Loops: []loop.Loop{
		s.sendLoop(func() error { return nil }),
		{
			Name: "heartbeats.contacts", Every: contactsEvery, Backoff: loop.Backoff{Min: contactsEvery},
			Run: func(context.Context) error {
				keeper.Touch(connected()...)
				return keeper.Flush()
			},
		},
		{
			Name: "heartbeats.prune", Delay: pruneEvery, Every: pruneEvery, Backoff: loop.Backoff{Min: time.Hour},
			Run: func(context.Context) error { return keeper.Tend() },
		},
		s.lookLoop(),
	}}
}

func (s *Sender) sendLoop(afterwards func() error) loop.Loop {
	return loop.Loop{
		Name: "heartbeats.send", Delay: s.cfg.Keeper.Due(), Every: Every, Wake: s.wake,
		Backoff: loop.Backoff{Min: Every}, Changed: []func() <-chan struct{}{s.cfg.Clock.Or(s.cfg.Now).Changed},
		Run: func(ctx context.Context) error {
			if err := s.send(ctx, false); err != nil {
				return err
			}
			return afterwards()
		},
	}
}

// send measures the machine, and announces the heartbeat if it says something new.
func (s *Sender) send(ctx context.Context, stopping bool) error {
	beat, err := s.Measure()
	beat.Codes = s.codes(ctx)
	beat.Readiness, beat.OpenItems = s.readiness(ctx)
	if err != nil {
		if beat.Damaged == 0 && beat.Codes == 0 { // A troubled machine may not be measurable, and that is the news.
			return err
		}
		repeatUnmeasured(&beat, s.cfg.Keeper.Last())
	}
	if stopping {
		beat.Bye = 1
	}
	isNew, err := s.cfg.Keeper.Beat(beat)
	if isNew {
		s.cfg.Announce()
	}
	return err
}

// UntilGoodbye returns a context that ends shortly after ctx does: when a last heartbeat has told the province that
// this machine is stopping, or at once if the province isn't connected. Call the function before closing the store.
func (s *Sender) UntilGoodbye(ctx context.Context) (context.Context, context.CancelFunc) {
	if err := s.noteRun(true); err != nil { // A machine with a full disk must still start.
		s.cfg.Log.Warn("this start isn't recorded, so a crash may go uncounted", "error", err)
	}
	noteStop := sync.OnceFunc(func() {
		if err := s.noteRun(false); err != nil {
			s.cfg.Log.Warn("this stop isn't recorded, so it may count as a crash", "error", err)
		}
	})
	running, stop := context.WithCancel(context.WithoutCancel(ctx))
	done := make(chan struct{})
	unhook := context.AfterFunc(ctx, func() {
		defer close(done)
		defer stop()
		noteStop()
		sent := s.cfg.Keeper.Said()
		if err := s.send(ctx, true); err != nil {
			s.cfg.Log.Warn("this machine stops without a last heartbeat", "error", err)
			return
		}
		if sent == nil {
			return
		}
		waiting, cancel := context.WithTimeout(running, Farewell)
		defer cancel()
		select {
		case <-sent:
		case <-waiting.Done():
		}
	})
	return running, sync.OnceFunc(func() {
		stop()
		if !unhook() {
			<-done
		}
		noteStop()
	})
}
