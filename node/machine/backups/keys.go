package backups

import (
	"crypto/sha256"
	"encoding/hex"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// A protected machine's backups open with the key file that the last of them has copied. Until the next one, a replaced
// sheet or password still opens them, and a new one doesn't. So every change of that file makes a backup due.

// keyStamp returns a digest of the key file, or "" if backups don't copy it.
func (s *Scheduler) keyStamp() string {
	if !s.cfg.Node.Self.Config.Protected {
		return ""
	}
	raw, err := os.ReadFile(filepath.Join(s.cfg.Node.Dir, keyring.FileName))
	if err != nil {
		return "" // That counts as one change. The backup then takes the file's copy, or reports what is wrong.
	}
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:8])
}

// afterBackup returns a destination as it is after a good backup. One that only a change of keys has called for is an
// extra one, so that a day on which everybody sets a password doesn't push the last month out.
func (s *Scheduler) afterBackup(d destination, root, keys string, report recovery.BackupReport, keep int) destination {
	good := destination{
		ID: d.ID, Path: root, Folder: filepath.Base(report.To), Number: report.Number, GoodMS: report.MadeMS,
		Keys: keys,
	}
	if good.Folder != d.Folder {
		return good
	}
	extra := d.Extra
	if keys != d.Keys && s.dayOf(time.UnixMilli(d.GoodMS)) == s.dayOf(time.UnixMilli(good.GoodMS)) {
		extra = append(slices.Clone(extra), good.Number)
	}
	for n := good.Number; n > 0 && keep > 0; n-- {
		if slices.Contains(extra, n) {
			good.Extra = append(good.Extra, n)
		} else {
			keep--
		}
	}
	return good
}
