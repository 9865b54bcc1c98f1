// Package maintenance is the part that looks after a node's store in the background.
//
// Once a day it removes attachments that nothing refers to. Once a week it first scrubs the store, which means reading
// all of it to find damage. All the time it watches the free disk space, and on an office's machine it returns unused
// memory to the system.
package maintenance

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
)

const (
	// A scrub is weekly because each start checks the files' digests anyway, and reading every value of a large office
	// takes half a minute of processor time.
	scrubEvery   = 7 * 24 * time.Hour
	cleanUpEvery = 24 * time.Hour
	// The wall clock is checked hourly, because a timer stands still while a laptop sleeps.
	checkEvery = time.Hour

	// These pauses between pieces of work let the officers' requests go first.
	scrubPause   = 200 * time.Millisecond
	requestPause = 20 * time.Millisecond

	lastScrubFile = "store.read" // holds the time of the latest scrub
	// lastCollectionFile holds the time at which an office last compared its attachments with all records and entries.
	// It is in the store's directory, so that a restored or repaired store lacks it.
	lastCollectionFile = datadir.DirStore + "/collected"
)

// Config is what maintenance works with.
type Config struct {
	part.Env
	Dir         string // the data directory
	Store       *store.Store
	Attachments *attach.Store
	// ServerScopes are the scopes of a server, which has too many attachments to look at all of them every day. They
	// are nil in an office.
	ServerScopes []crdt.Scope
	// ReturnMemory gives unused memory back to the system whenever the node is idle.
	ReturnMemory bool
	// Writable is called whenever the disk is found to have room, to repeat writes that a full disk had refused.
	Writable func()
}

// Service maintains one node. Each field after cfg belongs to one loop.
type Service struct {
	cfg         Config
	lastCleanUp time.Time
	idle        idleness
}

// New returns a Service that does nothing until its loops run.
func New(cfg Config) *Service {
	cfg.Clock = cfg.Clock.Or(cfg.Now)
	return &Service{cfg: cfg}
}

// Part returns what maintenance adds to a node.
func (s *Service) Part() part.Part {
	return part.Part{Name: "maintenance", Loops: []loop.Loop{
		{
			Name: "maintenance.daily", Run: s.daily, Every: checkEvery,
			Backoff: loop.Backoff{Min: checkEvery, Max: cleanUpEvery},
		},
		s.diskLoop(),
	}}
}

// daily does what is due. One step's failure doesn't keep the others from running.
func (s *Service) daily(ctx context.Context) error {
	now := s.cfg.Now()
	if !isDue(s.lastCleanUp, now, cleanUpEvery) {
		return nil
	}
	var err error
	cleaned, collect := now, s.CollectAttachments
	if isDue(s.readTime(lastScrubFile), now, scrubEvery) || len(s.cfg.Store.Damage()) > 0 {
		err = s.scrub(ctx)
	} else if last := s.readTime(lastCollectionFile); !isDue(last, now, cleanUpEvery) {
		cleaned, collect = last, s.finishErasures // A restart is no reason to read everything again.
	}
	if ctx.Err() != nil {
		return err
	}
	if err = errors.Join(err, collect(ctx)); err == nil && s.cfg.Clock.IsSettled() {
		s.lastCleanUp = cleaned
	}
	return err
}

// isDue reports whether an interval has passed, on a clock that may have been set back.
func isDue(last, now time.Time, every time.Duration) bool { return now.Sub(last).Abs() >= every }

// scrub reads the whole store. Damage that it finds goes on the store's list, which the page shows, and is then
// repaired from local data or requested from peers.
func (s *Service) scrub(ctx context.Context) error {
	done, err := s.cfg.Store.Scrub(ctx, func(uint64) { loop.Sleep(ctx, scrubPause) })
	if err != nil {
		return fmt.Errorf("check the whole store: %w", err)
	}
	s.cfg.Log.Info("the whole store was checked",
		"keys", done.Keys, "entries", done.Entries, "damaged", len(done.Damage))
	if err = s.cfg.Unfiltered.Mend(); err != nil {
		err = fmt.Errorf("repair what is damaged: %w", err)
	}
	if err == nil && s.cfg.ServerScopes != nil {
		err = s.cfg.Unfiltered.RequestMissing(ctx, s.cfg.Attachments, func() { loop.Sleep(ctx, requestPause) })
	}
	return errors.Join(err, s.writeTime(lastScrubFile))
}

func (s *Service) writeTime(file string) error {
	return atomicfile.WriteFile(filepath.Join(s.cfg.Dir, file), []byte(s.cfg.Now().UTC().Format(time.RFC3339)+"\n"))
}

// readTime returns the zero time if the file is missing or unreadable, so that the work is due.
func (s *Service) readTime(file string) time.Time {
	b, _ := os.ReadFile(filepath.Join(s.cfg.Dir, file))
	at, _ := time.Parse(time.RFC3339, strings.TrimSpace(string(b)))
	return at
}

// CollectAttachments finishes pending erasures, and removes attachments that no record refers to. It removes
// none while the time is in doubt, or was just corrected.
func (s *Service) CollectAttachments(ctx context.Context) error {
	erasing := s.finishErasures(ctx)
	if !s.cfg.Clock.IsSettled() {
		return erasing
	}
	done, err := s.collect(ctx)
	if err != nil {
		return errors.Join(erasing, fmt.Errorf("remove unused attachments: %w", err))
	}
	if done.Removed > 0 {
		s.cfg.Log.Info("attachments that nothing points to were removed",
			"kept", done.Kept, "removed", done.Removed, "bytes", done.Bytes)
	}
	return erasing
}

func (s *Service) finishErasures(context.Context) error {
	// Package erasures retries a postponed purge at night, and reports what fails.
	if err := s.cfg.Unfiltered.Obey(); err != nil && !errors.Is(err, store.ErrPurgeLater) {
		return fmt.Errorf("finish an erasure: %w", err)
	}
	return nil
}

func (s *Service) collect(ctx context.Context) (attach.Collected, error) {
	if s.cfg.ServerScopes != nil {
		return s.cfg.Unfiltered.CollectUnclaimed(ctx, s.cfg.Attachments, s.cfg.ServerScopes)
	}
	done, err := s.cfg.Unfiltered.CollectAttachments(ctx, s.cfg.Attachments)
	if err == nil && done.Kept > 0 { // Without attachments, the next collection reads nothing.
		err = s.writeTime(lastCollectionFile)
	}
	return done, err
}
