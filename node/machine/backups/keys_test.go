package backups

import (
	"context"
	"crypto/rand"
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

// newSheet makes a new sheet the only thing that opens the machine.
func (p *pc) newSheet() keyring.Secret {
	sheet := testkit.Must(keyring.SheetSecret(testkit.Must(keyring.NewSheet(rand.Reader))))
	check(p.t, p.cfg.Node.Ring.Swap(sheet, "", func(keyring.Slot) bool { return true }))
	p.cfg.Node.Self.Config.Protected = true
	return sheet
}

func (p *pc) backupOpensWith(drive string, sheet keyring.Secret) bool {
	_, err := keyring.ReadOnly(p.folder(drive), sheet)
	return err == nil
}

func TestANewSheetStartsABackupThatTheOldOneDoesNotOpen(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	old := p.newSheet()
	testkit.Must(p.choose(drive))
	p.after(0)
	sheet := p.newSheet()
	p.after(time.Minute)
	p.after(time.Minute)
	p.wantBackups(drive, "[1 2]")
	equal(t, "the old sheet opens it", p.backupOpensWith(drive, old), false)
	equal(t, "the new sheet opens it", p.backupOpensWith(drive, sheet), true)

	// A command changes the keys while the node is stopped and the drive is away.
	check(t, os.Rename(drive, drive+"-away"))
	sheet = p.newSheet()
	p.Scheduler = NewScheduler(p.cfg)
	p.after(time.Minute)
	check(t, os.Rename(drive+"-away", drive))
	p.after(time.Minute)
	equal(t, "the third sheet opens it", p.backupOpensWith(drive, sheet), true)

	p.Scheduler = NewScheduler(p.cfg)
	p.after(time.Minute)
	p.wantBackups(drive, "[1 2 3]")
}

func TestChangesOfKeysPushNoEarlierDayOut(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	p.newSheet()
	testkit.Must(p.Configure(t.Context(), DailyRequest{To: drive, Keep: 2}))
	p.after(day)
	for range 3 {
		p.newSheet()
		p.after(time.Minute)
	}
	p.wantBackups(drive, "[1 2 3 4 5]")
	p.after(day)
	p.wantBackups(drive, "[2 3 4 5 6]")
	p.after(day)
	p.wantBackups(drive, "[6 7]")
}

func TestAFullDriveLosesOnlyHalfOfItsDaysAfterManyChangesOfKeys(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	p.newSheet()
	testkit.Must(p.Configure(t.Context(), DailyRequest{To: drive}))
	for range 3 {
		p.after(day)
	}
	for range 4 {
		p.newSheet()
		p.after(time.Minute)
	}
	p.make = func(context.Context, recovery.BackupOrder) (recovery.BackupReport, error) {
		return recovery.BackupReport{}, syscall.ENOSPC
	}
	p.after(day)
	p.wantBackups(drive, "[3 4 5 6 7 8]")
}
