package requests

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/storage/store"
)

// This file has the part of a node through which a province sends questions and requests to its offices.
// It serves those records, and does the work that needs no person.
//
// An errand is such work: an office's machine confirms that a rule or a phase of the roadmap has arrived, reports its
// state and its journal, repeats its last backup, or checks itself. Errands run whenever a record arrives, and before a
// USB drive is written, so that the drive that brought a request takes the reply back.

// interval is how often the journal is stored, and the longest wait before an errand is tried again.
const interval = 10 * time.Minute

// driveWait is how long a USB drive waits for checks. The answer of a longer one goes with the next drive.
const driveWait = time.Minute

// Config is what both sides need.
type Config struct {
	part.Env
	LoadedPack *schema.Pack // as it ships, without anybody's code items
}

func (c Config) reader() Reader {
	return Reader{Records: c.Unfiltered, Pack: c.LoadedPack, Now: c.Now}
}

// NewProvince returns a province's side. saveIn saves records in the scopes of communes.
func NewProvince(cfg Config, saveIn func(context.Context, []engine.Save) ([][]crdt.RecordID, error)) *Province {
	return &Province{Reader: cfg.reader(), SaveIn: saveIn, Rand: cfg.Rand}
}

// OfficeService runs the errands of one machine in a commune's office.
type OfficeService struct {
	Asks    *Office
	Roadmap *roadmap.Office

	cfg     Config
	machine Reach
	rules   *rules.Book

	mu      sync.Mutex        // held while errands run; guards the next field
	settled memo.Mark[uint64] // the revision at which nothing was left to do

	checking chan struct{} // holds a value while checks run
}

// NewOffice returns an office's side.
func NewOffice(cfg Config, m Reach, book *rules.Book, road *roadmap.Office) *OfficeService {
	return &OfficeService{
		cfg: cfg, machine: m, rules: book, Roadmap: road, checking: make(chan struct{}, 1),
		Asks: &Office{
			Reader: cfg.reader(), Engine: cfg.Unfiltered, Machine: machine{m, cfg},
			Device: m.Device.String(), Name: m.Name,
		},
	}
}

// Part returns what the errands add to an office's machine.
func (o *OfficeService) Part() part.Part {
	return part.Part{
		Name: "asks",
		Loops: []loop.Loop{
			{
				// Any change counts, because a backup that a person makes settles an errand too.
				Name: "errands.run", Run: o.run, Every: interval,
				Changed: []func() <-chan struct{}{o.cfg.Unfiltered.Changed},
				Backoff: loop.Backoff{Min: time.Minute, Max: interval},
			},
			{
				Name: "errands.checks", Run: o.runChecks, Watch: []string{Collection},
				Backoff: loop.Backoff{Min: time.Hour}, // A verification is too much work to repeat soon.
			},
			{
				Name: "errands.journal", Run: func(context.Context) error { return o.storeJournal() },
				Delay: interval, Every: interval, Backoff: loop.Backoff{Min: interval},
			},
		},
		Close: func() error {
			if err := o.storeJournal(); err != nil { // That is no reason for the shutdown to fail.
				o.cfg.Log.Warn("the journal can't be stored", "error", err)
			}
			return nil
		},
	}
}

func (o *OfficeService) storeJournal() error {
	return store.IgnoreReadOnly(o.machine.Journal.Flush(o.cfg.Unfiltered))
}

// RunNow runs the errands that are due. It only logs a failure, which must not hold up the caller's own work.
func (o *OfficeService) RunNow(ctx context.Context) {
	err := o.run(ctx)
	ctx, cancel := context.WithTimeout(ctx, driveWait)
	defer cancel()
	if err := errors.Join(err, o.runChecks(ctx)); err != nil && ctx.Err() == nil {
		o.cfg.Log.Warn("what the province has asked for is tried again later", "error", err)
	}
}

// runChecks answers the requests for checks. It takes no lock that the quick errands need.
func (o *OfficeService) runChecks(ctx context.Context) error {
	select {
	case o.checking <- struct{}{}:
		defer func() { <-o.checking }()
	case <-ctx.Done():
		return ctx.Err()
	}
	return o.Asks.RunChecks(ctx, machine{o.machine, o.cfg}.check)
}

// run runs every quick errand, even if an earlier one fails.
func (o *OfficeService) run(ctx context.Context) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	waitsForPerson := false
	revision := memo.Revision(o.cfg.Unfiltered, Collection, rules.Collection, roadmap.Phases, roadmap.News)
	err := o.settled.Do(revision, func() (err error) {
		errConfirm := errors.Join(o.rules.Confirm(ctx), o.Roadmap.Confirm(ctx))
		waitsForPerson, err = o.Asks.Work(ctx)
		return errors.Join(errConfirm, err)
	})
	if waitsForPerson {
		o.settled.Reset()
	}
	return err
}
