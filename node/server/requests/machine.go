package requests

import (
	"context"
	"errors"
	"runtime"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/logging"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/fleet"
)

// Reach is all that a province's requests can reach of an office's machine.
type Reach struct {
	Device  crdt.Device
	Name    string
	Version string // of the program
	Dir     string // the data directory
	Journal *logging.Journal

	// Measure returns the machine's heartbeat as of now.
	Measure func() (fleet.Beat, error)
	// Damaged returns how many stored items are known to be damaged.
	Damaged func() int

	// LastBackup describes the newest backup. It returns the zero value if there is none.
	LastBackup func() (recovery.BackupNote, error)
	// Recoverable reports whether a directory holds backups that a recovery key opens.
	Recoverable func(dir string) bool
	// BackUp adds a backup to a directory.
	BackUp func(ctx context.Context, dir string) error

	// Doctor returns the problems that the machine's diagnosis finds, without personal data.
	Doctor func(context.Context) []CheckFinding
	// Verify reads all that is stored, and calls its argument with each fault.
	Verify func(context.Context, func(recovery.Finding) error) (recovery.Verified, error)
	// RecoverFiles counts the vanished attachments, and those of them that it has restored from a backup.
	RecoverFiles  func(context.Context) (lost, restored int, err error)
	SendHeartbeat func()
}

// machine implements [Machine].
type machine struct {
	of  Reach
	cfg Config
}

// State leaves out what can't be read rather than fail, because a damaged machine needs help most.
func (m machine) State() MachineState {
	heartbeat, errHeartbeat := m.of.Measure()
	backup, errBackup := m.of.LastBackup()
	log, errLog := m.of.Journal.Lines(m.cfg.Unfiltered)
	return MachineState{
		Name: m.of.Name, Version: m.of.Version, System: runtime.GOOS + "/" + runtime.GOARCH,
		ClockMS: m.cfg.Now().UnixMilli(), BackupMS: backup.MadeMS, Damaged: m.of.Damaged(), Log: log,
		Unsent: heartbeat.Unsent, Full: heartbeat.Full, FreeMiB: heartbeat.FreeMiB, Conflicts: heartbeat.Conflicts,
		Partial: errors.Join(errHeartbeat, errBackup, errLog) != nil,
	}
}

func (m machine) LastBackup() (atMS int64, outcome string, err error) {
	last, err := m.of.LastBackup()
	return last.MadeMS, m.outcome(last.To), err
}

// outcome names the result of a successful backup to a directory.
func (m machine) outcome(dir string) string {
	if datadir.SameDisk(m.of.Dir, dir) {
		return SameDisk
	}
	return BackedUp
}

// BackUpAgain never makes a first backup, because nobody would be there to take its recovery key.
func (m machine) BackUpAgain(ctx context.Context) (outcome string) {
	last, err := m.of.LastBackup()
	if err == nil {
		if !last.Recovery {
			return NoPlace
		}
		if !m.of.Recoverable(last.To) {
			return Unplugged
		}
		err = m.of.BackUp(ctx, last.To)
	}
	if err != nil {
		m.cfg.Log.Warn("the backup that the province asked for has failed", "error", err)
		return Failed
	}
	return m.outcome(last.To)
}
