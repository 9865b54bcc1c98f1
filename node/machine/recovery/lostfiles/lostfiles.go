// Package lostfiles is the part that gets back attachments which have vanished from this machine, as when an antivirus
// program removes one. A file that any read has found damaged counts as vanished.
//
// Package attachrefs decides what counts as lost, and has peers asked for it. This package searches every hour,
// restores what a connected backup has, and reports the rest until an administrator accepts the loss. Each machine
// answers for its own disk, so neither a loss nor its acceptance is synced. The province learns their number from the
// heartbeat.
package lostfiles

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// Config is what a Service works with.
type Config struct {
	Index       *attachrefs.Index
	Attachments *attach.Store
	Author      *crdt.Device // this machine; nil on a server
	// Copies calls found with each wanted attachment that a connected backup has.
	Copies func(ctx context.Context, wanted []attach.Hash, found func(attach.Hash, []byte) error) error
	// Restore stores an attachment, unless it has been erased.
	Restore func(context.Context, attach.Hash, []byte) error
	// Offer tells the peers that have asked for an attachment that it is here.
	Offer         func(attach.Hash)
	SendHeartbeat func()
	// Audit records that an officer accepts a number of losses.
	Audit func(ctx context.Context, officer string, count int) error
	Log   *slog.Logger
}

// Service looks after one machine's lost attachments.
type Service struct {
	cfg        Config
	wake       loop.Signal
	searched   loop.Signal
	suspicious atomic.Bool       // The next pass looks at every file, even in a large store.
	recovering sync.Mutex        // held while backups are read
	reported   []attachrefs.Loss // belongs to the loop that reports
}

// New returns a Service that does nothing until its loops run.
func New(cfg Config) *Service {
	s := &Service{cfg: cfg, wake: loop.NewSignal(), searched: loop.NewSignal()}
	cfg.Attachments.OnDamage(s.Wake)
	return s
}

// Part returns what the feature adds to a node. The first search waits, so that it doesn't slow down the start.
func (s *Service) Part() part.Part {
	return part.Part{Name: "lost files", Loops: []loop.Loop{
		{
			Name: "lostfiles.recover", Run: s.recoverAll, Delay: time.Minute, Every: time.Hour, Wake: s.wake,
			Backoff: loop.Backoff{Min: time.Hour},
		},
		{Name: "lostfiles.report", Run: s.report, Every: time.Minute, InStep: true, Wake: s.searched},
	}}
}

// Wake starts a search in the background, because a file was found to be missing or damaged.
func (s *Service) Wake() {
	s.suspicious.Store(true)
	s.wake.Notify()
}

// search returns the files whose loss needs attention. A large store leaves the look at every file to its backups and
// scrubs, unless there is a reason.
func (s *Service) search(ctx context.Context, everyFile bool) (lost []attach.Hash, err error) {
	losses, err := s.cfg.Index.FindLosses(ctx, attachrefs.LossSearch{
		Has: s.cfg.Attachments.Has, Damaged: s.cfg.Attachments.IsDamaged, Author: s.cfg.Author,
		Quick: !everyFile && s.cfg.Index.Store.Large(),
	})
	for _, loss := range losses {
		if loss.Open() {
			lost = append(lost, loss.Hash)
		}
	}
	return lost, err
}

// Check brings the list of losses up to date, and starts their recovery in the background.
func (s *Service) Check(ctx context.Context) error {
	lost, err := s.search(ctx, false)
	if len(lost) > 0 {
		s.wake.Notify()
	}
	return err
}

// Recover looks at every file, restores what a connected backup has, and has peers asked for the rest. It counts the
// files that had vanished, and those of them that it has restored.
func (s *Service) Recover(ctx context.Context) (lost, restored int, err error) {
	s.suspicious.Store(true)
	return s.recoverFiles(ctx)
}

func (s *Service) recoverAll(ctx context.Context) error {
	_, _, err := s.recoverFiles(ctx)
	s.searched.Notify()
	return err
}

func (s *Service) recoverFiles(ctx context.Context) (count, restored int, err error) {
	s.recovering.Lock()
	defer s.recovering.Unlock()
	if err := s.cfg.Attachments.RereadDamaged(ctx); err != nil {
		return 0, 0, err
	}
	lost, err := s.search(ctx, s.suspicious.Swap(false))
	if err != nil || len(lost) == 0 {
		return len(lost), 0, err
	}
	err = s.cfg.Copies(ctx, lost, func(h attach.Hash, content []byte) error {
		if err := s.cfg.Restore(ctx, h, content); err != nil {
			return err
		}
		restored++
		s.cfg.Offer(h)
		return nil
	})
	s.cfg.Log.Warn("attachments have vanished or are damaged", "count", len(lost), "restored", restored)
	return len(lost), restored, err
}

// report tells the province when the number of losses changes, and offers the files that have come back in any way.
func (s *Service) report(ctx context.Context) error {
	losses, err := s.Losses(ctx)
	if err != nil {
		return err
	}
	for _, loss := range s.reported {
		back, failed := s.cfg.Attachments.Has(loss.Hash)
		if err = errors.Join(err, failed); back {
			s.cfg.Offer(loss.Hash)
		}
	}
	if len(losses) != len(s.reported) {
		s.cfg.SendHeartbeat()
	}
	s.reported = losses
	return err
}

// Losses returns the known losses that need attention.
func (s *Service) Losses(ctx context.Context) ([]attachrefs.Loss, error) {
	return s.cfg.Index.OpenLosses(ctx, s.cfg.Attachments.Has)
}

// Count returns their number.
func (s *Service) Count() (int, error) {
	losses, err := s.Losses(context.Background())
	return len(losses), err
}

// State returns "lost" or "accepted" for a record's attachment that isn't here, or "" if it has yet to arrive.
func (s *Service) State(scope crdt.Scope, h attach.Hash) (string, error) {
	loss, err := s.cfg.Index.LossOf(scope, h)
	switch {
	case err != nil || loss == nil:
		return "", err
	case loss.Accepted:
		return "accepted", nil
	case !loss.Open():
		s.Wake()
	}
	return "lost", nil
}
