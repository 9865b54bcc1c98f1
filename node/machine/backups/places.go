package backups

import (
	"context"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
)

// Places returns the drives that could take the daily backups of a data directory, which needn't exist yet. Those that
// have held daily backups before come first.
func Places(dir string, drives []usbdrive.StickPlace, sameDisk func(a, b string) bool) []usbdrive.StickPlace {
	dir = nearestExisting(dir)
	var known, others []usbdrive.StickPlace
	for _, drive := range drives {
		switch {
		case sameDisk(dir, drive.Path):
		case exists(filepath.Join(drive.Path, dailyFolder)):
			known = append(known, drive)
		default:
			others = append(others, drive)
		}
	}
	return slices.Concat(known, others)
}

// nearestExisting returns dir, or the closest directory above it that exists.
func nearestExisting(dir string) string {
	for !exists(dir) && filepath.Dir(dir) != dir {
		dir = filepath.Dir(dir)
	}
	return dir
}

func exists(path string) bool {
	_, err := drivefs.Place(path).Stat(path)
	return err == nil
}

// Begin makes a directory the first destination of a protected node that is being founded. The first backup is made
// when that node runs.
func (s *Scheduler) Begin(ctx context.Context, officer, path string) error {
	err := s.edit(func(plan *schedule) error {
		_, err := s.add(plan, path)
		return err
	})
	if err != nil {
		return err
	}
	return s.cfg.Audit(ctx, officer, "+ "+path)
}
