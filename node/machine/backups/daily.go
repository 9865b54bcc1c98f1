package backups

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/store"
)

const (
	dayBegins         = 2 * time.Hour // A machine that is always on makes its backup at 02:00.
	retryAfter        = time.Hour
	retryStalledAfter = 5 * time.Minute
)

// RunDue makes a backup on each connected destination that has none of today, or none with the present keys. So a PC
// that was off, or a drive that was away, catches up within a minute. A destination's failure is shown on the page, and
// doesn't stop the others.
func (s *Scheduler) RunDue(ctx context.Context) error {
	s.working.Lock()
	defer s.working.Unlock()
	plan, err := s.load()
	for _, d := range plan.Destinations {
		root, connected := s.locate(d)
		if !connected {
			continue
		}
		s.noteObstacle(d, root)
		due := s.isDue(d, root)
		if !due && s.hasVanished(d, root) {
			// A store that can't note the loss couldn't note the new backup either, and would repeat it every minute.
			failed := s.forget(d)
			due, err = failed == nil, errors.Join(err, store.IgnoreReadOnly(failed))
		}
		if due {
			if _, err := s.backUp(ctx, d, root); err != nil && ctx.Err() == nil {
				s.cfg.Node.Log.Warn("a daily backup has failed", "destination", d.ID, "error", err)
			}
		} else {
			s.catchUpRotation(d, root, plan.Keep)
		}
	}
	return err
}

// isDue compares days for equality, so that a clock that was set back doesn't stop the backups.
func (s *Scheduler) isDue(d destination, root string) bool {
	s.mu.Lock()
	last, tried := s.attempts[d.ID]
	s.mu.Unlock()
	now, keys := s.cfg.Node.Now(), s.keyStamp()
	switch {
	case tried && errors.Is(last.err, drivefs.ErrStalled):
		return now.Sub(last.at).Abs() >= retryStalledAfter
	case tried && !last.written && last.err != nil:
		return now.Sub(last.at).Abs() >= retryAfter
	case last.awaitsFiles && s.filesAreBack():
		return true
	case tried: // The stored time may be older, if this machine's own disk is full.
		return s.dayOf(last.at) != s.dayOf(now) || last.keys != keys
	}
	if d.heldMS() == 0 || s.dayOf(time.UnixMilli(d.GoodMS)) != s.dayOf(now) || d.Keys != keys {
		return true
	}
	_, canAdd := s.ownSet(d, root)
	return !canAdd // Today's backup is of the machine from which this one was restored.
}

func (s *Scheduler) dayOf(t time.Time) string {
	return t.Add(-dayBegins).In(s.cfg.Zone).Format(time.DateOnly)
}

// backUp makes one backup on a destination, and remembers how it went. s.working is held.
func (s *Scheduler) backUp(ctx context.Context, d destination, root string) (report recovery.BackupReport, err error) {
	written, postponed, keys := false, false, s.keyStamp()
	s.mu.Lock()
	s.running = d.ID
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		// A full disk can't note losses, so they always seem to be back. Hence a repetition isn't repeated.
		now, last := s.cfg.Node.Now(), s.attempts[d.ID]
		repeated := last.awaitsFiles && s.dayOf(last.at) == s.dayOf(now)
		s.running, s.attempts[d.ID] = "", attempt{now, err, written, postponed, keys, lacksAttachments(report) && !repeated}
	}()
	plan, err := s.load()
	if err != nil {
		return report, err
	}
	if err := store.IgnoreReadOnly(s.compareLatest(d, root)); err != nil {
		return report, err
	}
	folder := s.cfg.FolderOn(filepath.Join(root, dailyFolder))
	request := recovery.BackupOrder{To: folder, Recipients: plan.Recipients, Program: s.cfg.Version}
	report, err = s.make(ctx, request)
	// An earlier release called a backup good although it lacked a vanished file, so an older one may have the last copy.
	mayExpire := filepath.Base(folder) == d.Folder && len(report.Carried) == 0
	if osfile.IsError(err, syscall.ENOSPC) && mayExpire && s.makeRoom(ctx, folder, d) {
		report, err = s.make(ctx, request)
	}
	if err != nil {
		return report, err
	}
	written = true
	defer s.noteObstacle(d, root) // Removing old backups may have made room.
	if len(report.LeftOut) > 0 {  // An older backup may be the only one that still has what is damaged.
		if i := slices.IndexFunc(report.LeftOut, func(f recovery.Finding) bool { return f.Part == "store" }); i >= 0 {
			return report, &node.Error{Code: node.Damaged, Message: report.LeftOut[i].What}
		}
		return report, node.Errorf(node.Damaged,
			"Đã sao lưu, nhưng thiếu %d tệp bị hỏng hoặc mất trên máy này, nên các bản cũ đều được giữ. "+
				"Hãy chạy `vungxa verify`.",
			"the backup lacks %d files that are damaged or lost on this machine, so all older ones are kept; "+
				"run `vungxa verify`",
			len(report.LeftOut))
	}
	good := s.afterBackup(d, root, keys, report, plan.Keep)
	if err := s.rememberGood(good); err != nil {
		return report, err
	}
	if postponed = !s.timeIsSettled(); postponed {
		return report, nil
	}
	return report, s.withSet(folder, func(set *backup.Set) (err error) {
		report.Expired, err = set.Expire(plan.Keep + len(good.Extra))
		return err
	})
}

func (s *Scheduler) timeIsSettled() bool { return s.cfg.Node.Clock.Or(s.cfg.Node.Now).IsSettled() }

// catchUpRotation removes the old backups that today's has left in place because of the clock. s.working is held.
func (s *Scheduler) catchUpRotation(d destination, root string, keep int) {
	s.mu.Lock()
	last := s.attempts[d.ID]
	s.mu.Unlock()
	if !last.postponed || !s.timeIsSettled() {
		return
	}
	last.postponed = false
	last.err = s.withSet(filepath.Join(root, dailyFolder, d.Folder), func(set *backup.Set) error {
		_, err := set.Expire(keep + len(d.Extra))
		return err
	})
	s.mu.Lock()
	defer s.mu.Unlock()
	s.attempts[d.ID] = last
}

func (s *Scheduler) rememberGood(good destination) error {
	err := s.edit(func(plan *schedule) error {
		if i := slices.IndexFunc(plan.Destinations, func(d destination) bool { return d.ID == good.ID }); i >= 0 {
			plan.Destinations[i] = good
		}
		return nil
	})
	s.cfg.keepUnsaved(good.ID, recovery.BackupNote{MadeMS: good.GoodMS}, err)
	if err == nil {
		good.noteLatest(good.Path)
	}
	return store.IgnoreReadOnly(err)
}

// makeRoom removes the older half of a full drive's days, and reports whether it did. It never removes the last good
// backup, and removes nothing unless that one can still be read.
func (s *Scheduler) makeRoom(ctx context.Context, folder string, d destination) (removed bool) {
	err := s.withSet(folder, func(set *backup.Set) error {
		numbers, err := set.Manifests()
		if err != nil {
			return err
		}
		days := slices.DeleteFunc(slices.Clone(numbers), func(n uint64) bool { return slices.Contains(d.Extra, n) })
		older := slices.Index(numbers, d.Number)
		if len(days) > 1 {
			older = min(older, slices.Index(numbers, days[len(days)/2]))
		}
		if older <= 0 {
			return nil
		}
		if err := recovery.ReadBack(ctx, set, d.Number); err != nil {
			return err
		}
		_, err = set.Expire(len(numbers) - older)
		removed = err == nil
		return err
	})
	return removed && err == nil // The caller reports that the drive is full.
}

func (s *Scheduler) withSet(folder string, use func(*backup.Set) error) error {
	set, err := backup.Writable(folder, s.cfg.Node.Ring.Keys(), nil, s.cfg.Node.Rand)
	if err == nil {
		err = errors.Join(use(set), set.Close())
	}
	if err != nil {
		return fmt.Errorf("remove old backups: %w", err)
	}
	return nil
}
