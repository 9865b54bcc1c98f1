package backups

import (
	"encoding/json"
	"errors"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Between backups, a connected drive is inspected without writing to it. Trying a backup would tell more, but on a
// drive that is full for an hour it would remove old backups to make room.

// fullBelow is the free space, in bytes, under which a drive counts as full.
const fullBelow = 1 << 20

var (
	driveFull     = node.Text{VI: "Ổ sao lưu đã đầy.", EN: "The drive for backups is full."}
	driveReadOnly = node.Text{VI: "Ổ sao lưu bị khóa ghi.", EN: "The drive for backups is write-protected."}
)

// obstacleAt returns why the system would refuse to write in a directory, or nil if it gives no reason.
func obstacleAt(dir string) *node.Text {
	if isReadOnly(dir) {
		return &driveReadOnly
	}
	// Some network shares report no size at all.
	if room, err := store.RoomAt(dir); err == nil && room.Total > 0 && room.Free < fullBelow {
		return &driveFull
	}
	return nil
}

// inspect asks about a directory's obstacle, and fails if its drive doesn't answer.
func inspect(dir string, ask func(string) *node.Text) (*node.Text, error) {
	return drivefs.Get(drivefs.Place(dir), func(drivefs.Step) (*node.Text, error) { return ask(dir), nil })
}

// noteObstacle remembers whether a connected drive is full or read-only. When that ends, a failed backup is due.
func (s *Scheduler) noteObstacle(d destination, root string) {
	found, err := inspect(filepath.Join(root, dailyFolder), s.obstacleAt)
	if err != nil {
		return // Status reports a stalled drive.
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if last := s.attempts[d.ID]; found == nil && s.obstacles[d.ID] != nil && last.err != nil && !last.written {
		s.attempts[d.ID] = attempt{err: last.err}
	}
	s.obstacles[d.ID] = found
}

// hasVanished reports whether a destination's last good backup is certainly not on its drive any more.
func (s *Scheduler) hasVanished(d destination, root string) bool {
	if d.heldMS() == 0 {
		return false
	}
	var numbers []uint64
	set, err := backup.Open(filepath.Join(root, dailyFolder, d.Folder), backup.Own(s.cfg.Node.Ring.Keys()))
	if err == nil {
		numbers, err = set.Manifests()
		err = errors.Join(err, set.Close())
	}
	missing := node.CodeOf(err) == node.NotFound || err == nil && slices.Max(numbers) < d.Number
	return missing && d.isAt(root) // The drive may have been pulled out meanwhile.
}

// forget stops counting a destination's last good backup. If that was the machine's newest, the newest on another
// destination takes its place.
func (s *Scheduler) forget(gone destination) error {
	if s.cfg.Unsaved != nil {
		s.cfg.Unsaved.Clear() // Those backups may have gone with it.
	}
	last, err := s.cfg.Last()
	if err != nil {
		return err
	}
	return s.edit(func(plan *schedule) error {
		var newest *recovery.BackupNote
		for i, d := range plan.Destinations {
			if d.ID == gone.ID {
				plan.Destinations[i].Gone = true
			} else if d.heldMS() != 0 && (newest == nil || d.GoodMS > newest.MadeMS) {
				to := filepath.Join(d.Path, dailyFolder, d.Folder)
				newest = &recovery.BackupNote{To: to, MadeMS: d.GoodMS, Recovery: true}
			}
		}
		if last == nil || last.MadeMS != gone.GoodMS {
			return nil
		}
		note, err := json.Marshal(newest)
		if err != nil {
			return err
		}
		return s.cfg.Node.Store.Update(func(tx *store.Tx) error { return tx.PutLocal(itemKind, itemName, note) })
	})
}
