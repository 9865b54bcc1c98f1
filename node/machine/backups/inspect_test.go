package backups

import (
	"context"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/testkit"
)

func refuseBackup(context.Context, recovery.BackupOrder) (recovery.BackupReport, error) {
	return recovery.BackupReport{}, syscall.EROFS
}

func TestDeletedBackupsAreMadeAgainOnceAndAreNoRollback(t *testing.T) {
	for deleted, want := range map[string]string{".": "[1]", "000002.backup": "[1 2]"} {
		p, drive := newPC(t), t.TempDir()
		p.cfg.KnowsMore = func(int64) error {
			t.Error("the store was taken to have gone back in time")
			return nil
		}
		p.configure(drive, 0)
		p.after(day)
		check(t, os.RemoveAll(filepath.Join(p.folder(drive), deleted)))
		p.after(time.Minute)
		made := p.now.UnixMilli()
		p.after(time.Minute)
		p.wantBackups(drive, want)
		equal(t, "the last good backup", p.destination().GoodMS, made)
	}
}

func TestDeletedBackupsDoNotCountWhileNoneCanBeMade(t *testing.T) {
	p, older, newer := newPC(t), t.TempDir(), t.TempDir()
	p.configure(older, 0)
	p.after(time.Hour)
	p.configure(newer, 0)
	p.make = refuseBackup
	check(t, os.RemoveAll(p.folder(newer)))
	p.after(time.Minute)
	equal(t, "the newest backup", testkit.Must(p.cfg.Last()).MadeMS, testkit.Start.UnixMilli())

	check(t, os.RemoveAll(p.folder(older)))
	p.after(time.Minute)
	p.Scheduler = NewScheduler(p.cfg)
	equal(t, "after a restart", []any{p.destination().GoodMS, testkit.Must(p.HasRecent())}, "[0 false]")
	p.after(time.Minute)
	p.wantBackups(older, "[1]")
	equal(t, "it has a recent backup", testkit.Must(p.HasRecent()), true)
}

func TestAFullDriveIsNamedWhileItIsConnectedAndLosesNothing(t *testing.T) {
	p, drive, away := newPC(t), t.TempDir(), filepath.Join(t.TempDir(), "away")
	p.configure(drive, 0)
	p.after(day)
	good := p.now.UnixMilli()
	p.obstacleAt = func(string) *node.Text { return &driveFull }
	p.after(time.Minute)
	equal(t, "it is named", p.destination().Foreseen && *p.destination().Problem == driveFull, true)

	check(t, os.Rename(drive, away))
	p.after(time.Minute)
	equal(t, "away, it is well and counts", p.destination().Problem == nil && p.destination().GoodMS == good, true)

	check(t, os.Rename(away, drive))
	p.obstacleAt = obstacleAt
	p.after(time.Minute)
	equal(t, "with room, it is well", p.destination().Problem == nil, true)
	p.wantBackups(drive, "[1 2]")
}

func TestAFailedBackupIsRepeatedAsSoonAsTheDriveCanBeWritten(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	p.configure(drive, 0)
	p.make, p.obstacleAt = refuseBackup, func(string) *node.Text { return &driveReadOnly }
	p.after(day)
	equal(t, "it has failed", p.destination().Problem != nil && !p.destination().Foreseen, true)
	p.make, p.obstacleAt = p.cfg.Make, obstacleAt
	p.after(time.Minute)
	p.wantBackups(drive, "[1 2]")
}

func TestADriveThatHangsWhenInspectedKeepsItsBackup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, answer := newPC(t), make(chan *node.Text)
		p.configure(t.TempDir(), 0)
		p.obstacleAt = func(string) *node.Text { return <-answer }
		p.after(time.Minute)
		equal(t, "connected", p.destination().Connected, false)
		equal(t, "its backup", p.destination().GoodMS, testkit.Start.UnixMilli())
		close(answer)
		synctest.Wait()
	})
}
