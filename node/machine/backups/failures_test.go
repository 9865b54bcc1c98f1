package backups

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"filippo.io/age"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func wantCause(t *testing.T, err error, cause string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error()+node.Reason(err).EN, cause) {
		t.Errorf("got the error %v, want one with %q", err, cause)
	}
}

func TestAFullDriveLosesNothingWhileItsLastGoodBackupIsDamaged(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	p.configure(drive, 0)
	p.after(day)
	for _, part := range testkit.Must(filepath.Glob(filepath.Join(p.folder(drive), "parts", "*", "*"))) {
		check(t, os.Truncate(part, 10))
	}
	p.make = func(context.Context, recovery.BackupOrder) (recovery.BackupReport, error) {
		return recovery.BackupReport{}, fmt.Errorf("write: %w", syscall.ENOSPC)
	}
	p.after(day)
	p.wantBackups(drive, "[1 2]")
	equal(t, "a problem is shown", p.destination().Problem != nil, true)
}

func TestAFailingDriveIsRetriedHourlyAndDoesNotStopTheOthers(t *testing.T) {
	p, bad, good := newPC(t), t.TempDir(), t.TempDir()
	p.configure(bad, 0)
	p.configure(good, 0)
	folder := p.folder(bad)
	check(t, os.Rename(folder, folder+".away"))
	check(t, os.WriteFile(folder, nil, 0o600)) // Nothing can be written below a file.
	p.after(day)
	p.wantBackups(good, "[1 2]")
	if d := p.destination(); d.Problem == nil || d.Running || d.GoodMS != testkit.Start.UnixMilli() {
		t.Errorf("the failing drive is shown as %+v", d)
	}

	check(t, os.Remove(folder))
	check(t, os.Rename(folder+".away", folder))
	p.after(retryAfter - time.Minute)
	p.wantBackups(bad, "[1]")
	p.after(time.Minute)
	p.wantBackups(bad, "[1 2]")
	equal(t, "a problem is shown", p.destination().Problem != nil, false)
}

func TestASetThatThisNodeCannotOpenIsKeptAndAnotherBegins(t *testing.T) {
	p, other, drive := newPC(t), newPC(t), t.TempDir()
	first := p.cfg.FolderOn(drive)
	testkit.Must(other.cfg.BackUp(t.Context(), BackupOrder{To: first}))
	_, err := p.cfg.BackUp(t.Context(), BackupOrder{To: first})
	wantCause(t, err, "another node")
	equal(t, "the newest backup", testkit.Must(p.cfg.Last()), "<nil>")
	equal(t, "the other node's backup opens", other.cfg.HasRecoveryKey(first), true)

	p.drives = []usbdrive.StickPlace{{Path: drive}}
	equal(t, "the proposed folder", testkit.Must(p.cfg.Backups()).Places[0].Path, first+"-2")
}

func TestTheBackupAfterAnInterruptedFirstOneShowsAKeyThatOpensIt(t *testing.T) {
	p, folder := newPC(t), filepath.Join(t.TempDir(), "by-hand")
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	made, err := p.cfg.BackUp(cancelled, BackupOrder{To: folder})
	wantCause(t, err, "context canceled")
	if _, noted := p.cfg.LastTime(); noted || made.RecoveryKey != "" {
		t.Errorf("the failed backup is noted: %t, and has the key %q", noted, made.RecoveryKey)
	}

	made = testkit.Must(p.cfg.BackUp(t.Context(), BackupOrder{To: folder}))
	equal(t, "the backup is shown as recoverable", made.Recovery, true)
	set := testkit.Must(backup.Open(folder, testkit.Must(age.ParseX25519Identity(made.RecoveryKey))))
	check(t, recovery.ReadBack(t.Context(), set, 1))
	check(t, set.Close())
}

func TestARefusedRequestLeavesTheScheduleAsItWas(t *testing.T) {
	p, drive, readOnly := newPC(t), t.TempDir(), t.TempDir()
	p.configure(drive, 7)
	before := testkit.Must(p.load())
	check(t, os.WriteFile(filepath.Join(readOnly, dailyFolder), nil, 0o600))
	for cause, request := range map[string]DailyRequest{
		"begins with age1":       {To: t.TempDir(), Keep: 1, Recipients: []string{"AGE-SECRET-KEY-1"}},
		"can't be written":       {To: readOnly, Keep: 1},
		"there is no directory":  {To: filepath.Join(drive, "absent"), Keep: 1},
		"no daily backups there": {To: t.TempDir(), Stop: true},
	} {
		_, err := p.Configure(t.Context(), request)
		wantCause(t, err, cause)
		equal(t, "the schedule", testkit.Must(p.load()), before)
	}
	for range maxDestinations - 1 {
		testkit.Must(p.choose(t.TempDir()))
	}
	_, err := p.choose(t.TempDir())
	wantCause(t, err, "remove one first")

	testkit.Must(p.Configure(t.Context(), DailyRequest{To: drive, Stop: true}))
	equal(t, "the destinations", len(testkit.Must(p.load()).Destinations), maxDestinations-1)
	p.wantBackups(drive, "[1]")
}

func TestAnUnreadableScheduleIsReportedAndNotOverwritten(t *testing.T) {
	p := newPC(t)
	check(t, p.cfg.Node.Store.Update(func(tx *store.Tx) error {
		return tx.PutLocal(itemKind, scheduleName, []byte("{"))
	}))
	_, err := p.choose(t.TempDir())
	wantCause(t, err, `the item "schedule"`)
	wantCause(t, p.RunDue(t.Context()), `the item "schedule"`)
}

func TestAFullDriveGetsItsBackupAsSoonAsThereIsRoom(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	p.configure(drive, 0)
	p.after(day)
	p.make = func(context.Context, recovery.BackupOrder) (recovery.BackupReport, error) {
		p.make = p.cfg.Make
		return recovery.BackupReport{}, fmt.Errorf("write: %w", syscall.ENOSPC)
	}
	p.after(day)
	p.wantBackups(drive, "[2 3]")
}

func TestADriveIsOneDestinationAndCanBeStoppedWhileItIsAway(t *testing.T) {
	p, lost, kept := newPC(t), t.TempDir(), t.TempDir()
	p.drives = []usbdrive.StickPlace{{Path: lost}}
	for _, drive := range []string{lost, lost, kept} {
		testkit.Must(p.choose(drive))
	}
	status := testkit.Must(p.Status())
	equal(t, "destinations, connected, other drives",
		[]any{len(status.Destinations), p.destination().Connected, len(status.Drives)}, "[2 true 0]")

	check(t, os.RemoveAll(lost))
	testkit.Must(p.Configure(t.Context(), DailyRequest{To: lost, Stop: true}))
	remove := &removeRequest{p.destination().ID}
	equal(t, "what is left to keep", testkit.Must(p.removePlace(t.Context(), route.Caller{}, remove)).Keep, defaultKeep)
	_, err := p.removePlace(t.Context(), route.Caller{}, remove)
	wantCause(t, err, "no daily backups there")
	equal(t, "the audit log", p.audited[3:], []string{"− " + kept})
}

func TestADailyBackupIsShownThoughTheStoreCannotNoteIt(t *testing.T) {
	p := newPC(t)
	p.cfg.Unsaved = &sync.Map{}
	p.Scheduler = NewScheduler(p.cfg)
	testkit.Must(p.choose(t.TempDir()))
	backUp := func(when string) {
		testkit.Must(p.runNow(t.Context(), route.Caller{}, nil))
		p.after(time.Hour)
		last, _ := p.cfg.LastTime()
		if d := p.destination(); d.GoodMS != p.now.UnixMilli() || d.Problem != nil || !last.Equal(p.now) {
			t.Errorf("%s: %+v, and the newest backup is of %v; want %v", when, d, last, p.now)
		}
	}
	backUp("before the failure")
	n := p.cfg.Node
	dir := filepath.Join(n.Dir, datadir.DirStore)
	obstacle := filepath.Join(dir, testkit.Must(store.ReadCurrent(dir)).Directory, "trial")
	check(t, os.Mkdir(obstacle, 0o700))
	if _, err := n.Store.Purge(); node.CodeOf(err) != node.ReadOnly {
		t.Fatalf("a purge on that disk: %v; want node.ReadOnly", err)
	}
	backUp("while the disk refuses writes")
	check(t, os.Remove(obstacle))
	check(t, n.Store.Close())
	n.Store = testkit.Must(store.Open(dir, store.Options{Keys: n.Ring.Keys(), Log: testkit.Log, Ballast: -1}))
	backUp("afterwards")
	check(t, n.Store.Close())
}
