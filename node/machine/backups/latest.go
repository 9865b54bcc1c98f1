package backups

import (
	"context"
	"path/filepath"
	"strconv"

	"github.com/vungxa/vungxa/internal/drivefs"
)

// A destination keeps the time of its latest backup in a file, which is written only once the store remembers that
// backup. If the file is ahead of the store, the store has gone back in time. The manifests can't show that, because
// they are also ahead after a crash, or after a backup of a full disk.

func (d destination) latestFile(root string) string {
	return filepath.Join(root, dailyFolder, d.ID+".latest")
}

// noteLatest writes that file. Without it a rollback is only noticed later, so a drive that is full now isn't an error.
func (d destination) noteLatest(root string) {
	_ = drivefs.Place(root).WriteFile(d.latestFile(root), strconv.AppendInt(nil, d.GoodMS, 10))
}

// compareLatest calls KnowsMore if a destination has a backup that the store has forgotten.
func (s *Scheduler) compareLatest(d destination, root string) error {
	text, _ := drivefs.Place(root).ReadFile(d.latestFile(root)) // A file that is missing or unreadable proves nothing.
	if madeMS, err := strconv.ParseInt(string(text), 10, 64); err == nil && madeMS > d.GoodMS && s.cfg.KnowsMore != nil {
		return s.cfg.KnowsMore(madeMS)
	}
	return nil
}

// compareAll is compareLatest for each connected destination.
func (s *Scheduler) compareAll(context.Context) error {
	s.working.Lock()
	defer s.working.Unlock()
	plan, err := s.load()
	for _, d := range plan.Destinations {
		if root, connected := s.locate(d); connected && err == nil {
			err = s.compareLatest(d, root)
		}
	}
	return err
}
