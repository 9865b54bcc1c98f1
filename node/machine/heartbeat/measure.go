package heartbeat

import (
	"cmp"
	"os"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/fleet"
)

// maxConflicts is how many conflicts are counted at most.
const maxConflicts = 1000

var keyProtection = map[keyring.Class]fleet.Keys{
	keyring.ClassNone:        fleet.KeysNone,
	keyring.ClassEnvironment: fleet.KeysEnvironment,
	keyring.ClassKeyFile:     fleet.KeysFile,
	keyring.ClassPassword:    fleet.KeysPassword,
}

// BootID tells one start of the machine from another. It is empty on systems other than Linux.
func BootID() string {
	b, _ := os.ReadFile("/proc/sys/kernel/random/boot_id")
	return strings.TrimSpace(string(b))
}

// Measure returns the machine's state. With an error, it returns what was measured until then.
func (s *Sender) Measure() (fleet.Beat, error) {
	beat, now := fleet.Beat{Version: s.cfg.Version, Generation: fleet.Generation}, s.cfg.Now()
	beat.Damaged = uint64(len(s.cfg.Store.Damage()))
	if s.cfg.FilesWait != nil && s.cfg.FilesWait() {
		beat.FilesWait = 1
	}
	room, err := s.cfg.Store.Room()
	if err != nil {
		return beat, err
	}
	beat.FreeMiB, beat.Full = room.Free>>20, percentFull(room)
	if made, ok := s.cfg.LastBackup(); ok {
		beat.BackupDay = uint64(max(0, now.Sub(made).Hours()/24)) + 1
	}
	if protection, err := keyring.Read(s.cfg.Dir); err == nil {
		beat.Keys = keyProtection[protection.Class]
	}
	if s.cfg.Protected {
		beat.Keys = beat.Keys.Protect()
	}
	if s.cfg.MainLocked != nil && s.cfg.MainLocked() {
		beat.MainLocked = 1
	}
	if s.cfg.BacksUpDaily != nil {
		daily, err := s.cfg.BacksUpDaily()
		if err != nil {
			return beat, err
		}
		if daily {
			beat.DailyBackup = 1
		}
	}
	waiting, err := s.cfg.Unfiltered.Waiting(maxConflicts)
	if err != nil {
		return beat, err
	}
	beat.Conflicts = uint64(waiting.Conflicts)
	if s.cfg.LostFiles != nil {
		lost, err := s.cfg.LostFiles()
		if err != nil {
			return beat, err
		}
		beat.LostFiles = uint64(lost)
	}
	err = s.measureSaves(&beat, now)
	return beat, err
}

// measureSaves counts this machine's saves, and those of them that haven't reached the province.
func (s *Sender) measureSaves(beat *fleet.Beat, now time.Time) error {
	unsent, oldestMS, err := s.cfg.Unfiltered.Unsent()
	if err != nil {
		return err
	}
	beat.Unsent = uint64(unsent)
	if oldestMS != nil {
		beat.OldestMin = uint64(max(0, now.Sub(time.UnixMilli(*oldestMS)).Minutes()))
	}
	held := 0
	for _, peer := range s.cfg.Peers() {
		beat.Refused, held = beat.Refused+uint64(len(peer.Refused())), held+len(peer.Held)
	}
	// The province can bound its figures if each unsent save changes a single record. While a log is held back, the two
	// sides may not count the same saves, so nothing is promised.
	if beat.Unsent > 0 && held == 0 {
		if single, err := s.cfg.Unfiltered.UnsentAreSingle(); err == nil && single {
			beat.Single = 1
		}
	}
	devices, err := s.cfg.Unfiltered.Devices()
	for _, device := range devices {
		if device.Device == s.cfg.Device {
			beat.Saves = device.Entries
		}
	}
	return err
}

// repeatUnmeasured fills in what a failed measurement has left at zero, which the province would take for good news.
// Single isn't repeated, since it is a promise about saves that may have been made since.
func repeatUnmeasured(beat *fleet.Beat, last fleet.Beat) {
	beat.Full, beat.FreeMiB = cmp.Or(beat.Full, last.Full), cmp.Or(beat.FreeMiB, last.FreeMiB)
	beat.BackupDay, beat.Keys = cmp.Or(beat.BackupDay, last.BackupDay), cmp.Or(beat.Keys, last.Keys)
	beat.Saves = cmp.Or(beat.Saves, last.Saves)
	beat.Unsent = cmp.Or(beat.Unsent, last.Unsent)
	beat.OldestMin = cmp.Or(beat.OldestMin, last.OldestMin)
	beat.Refused = cmp.Or(beat.Refused, last.Refused)
	beat.LostFiles = cmp.Or(beat.LostFiles, last.LostFiles)
	beat.Conflicts = cmp.Or(beat.Conflicts, last.Conflicts)
	beat.DailyBackup = cmp.Or(beat.DailyBackup, last.DailyBackup)
}

func percentFull(room store.Room) uint64 {
	if room.Total == 0 {
		return 0
	}
	return 100 - min(100, room.Free*100/room.Total)
}
