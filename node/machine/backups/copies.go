package backups

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/backup"
)

// Copies calls found with each wanted attachment that a connected backup of this machine has. It looks at the daily
// backups, at the place of the newest backup, and at this machine's folder on each USB drive.
func (s *Scheduler) Copies(ctx context.Context, wanted []attach.Hash, found func(attach.Hash, []byte) error) error {
	sets, err := s.Sets()
	last, lastErr := s.cfg.Last()
	if err = errors.Join(err, lastErr); err != nil {
		return err
	}
	dirs := sets.Others()
	for _, set := range sets.Own {
		dirs = append(dirs, set.Dir)
	}
	for _, drive := range s.cfg.Drives() {
		dirs = append(dirs, s.cfg.FolderOn(drive.Path))
	}
	if last != nil {
		dirs = append(dirs, last.To)
	}
	slices.Sort(dirs)
	done := map[attach.Hash]bool{}
	for _, dir := range slices.Compact(dirs) {
		set, unopened := backup.Open(dir, backup.Own(s.cfg.Node.Ring.Keys()))
		if unopened != nil {
			continue // It isn't connected, or is another machine's.
		}
		left := slices.DeleteFunc(slices.Clone(wanted), func(h attach.Hash) bool { return done[h] })
		failed := recovery.FindCopies(ctx, set, left, func(h attach.Hash, _ *backup.Manifest, content []byte) error {
			done[h] = true
			return found(h, content)
		})
		err = errors.Join(err, failed, set.Close())
	}
	return err
}

// lacksAttachments reports whether a backup has left out attachments that may yet come back.
func lacksAttachments(report recovery.BackupReport) bool {
	return slices.ContainsFunc(report.LeftOut, func(f recovery.Finding) bool { return f.Part == "attachments" })
}

// filesAreBack reports whether all lost attachments are known to be back, or their loss to be accepted.
func (s *Scheduler) filesAreBack() bool {
	index := attachrefs.Index{Store: s.cfg.Node.Store} // A command has no engine, and this only reads.
	losses, err := index.OpenLosses(context.Background(), s.cfg.Node.Attached.Has)
	return err == nil && len(losses) == 0
}
