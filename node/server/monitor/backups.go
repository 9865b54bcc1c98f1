package monitor

import (
	"time"

	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/officestatus"
)

const (
	// missedBackups is on how many days a machine must have run without making a backup. Days on which it was off don't
	// count, so an office that reopens after Tết raises nothing in the minutes before its backup.
	missedBackups = 3
	// firstBackupWithin is the time that an office has for its first backup after it has joined.
	firstBackupWithin = 7 * 24 * time.Hour
)

// backupNeeds names each machine whose daily backups have stopped. Without one, it says if the whole office has no
// backup or only an old one, which also covers backups by hand and programs that don't tell of daily ones.
func (o *office) backupNeeds(now time.Time) (needs []officestatus.OfficeNeed) {
	for _, m := range o.alive {
		last := m.backupMS()
		if last == nil || m.Last.DailyBackup == 0 || m.NotInUse {
			continue
		}
		if since := m.missedSinceMS(*last); since != 0 {
			needs = append(needs, m.need(trouble.Drive, since, int(m.Last.BackupDay)-1))
		}
	}
	if len(needs) > 0 || o.BackupWarning == "" {
		return needs
	}
	for _, m := range o.alive {
		if o.BackupMS == nil {
			if since := m.missedSinceMS(0); since != 0 && now.Sub(o.known.Joined) >= firstBackupWithin {
				since = max(since, o.known.Joined.Add(firstBackupWithin).UnixMilli())
				return []officestatus.OfficeNeed{{Kind: string(trouble.NoBackup), SinceMS: since}}
			}
		} else if since := m.missedSinceMS(*o.BackupMS); since != 0 {
			days := int((now.UnixMilli() - *o.BackupMS) / dayMS)
			return []officestatus.OfficeNeed{{Kind: string(trouble.Backup), SinceMS: since, Value: days}}
		}
	}
	return nil
}

// missedSinceMS returns the day on which the machine had run on too many days since a backup, or 0 if it hasn't.
func (m *Machine) missedSinceMS(backupMS int64) int64 {
	missed, latest := 0, minMS(m.Last.Dated().AtMin)
	for _, day := range m.Days {
		// A day after the latest heartbeat was dated by a clock that has been corrected since.
		if begins := int64(day.Day) * dayMS; begins > backupMS && begins <= latest {
			if missed++; missed == missedBackups {
				return begins
			}
		}
	}
	return 0
}

func (m *Machine) need(code trouble.Code, sinceMS int64, value int) officestatus.OfficeNeed {
	return officestatus.OfficeNeed{
		Kind: string(code), Device: m.Device.String(), Machine: m.Name, SinceMS: sinceMS, Value: value,
	}
}
