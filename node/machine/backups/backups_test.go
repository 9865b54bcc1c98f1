package backups

import (
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"filippo.io/age"

	"github.com/vungxa/vungxa/internal/agekey"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/keys/boxkey"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

const day = 24 * time.Hour

var check, equal = testkit.Check, testkit.Equal

// pc is a real data directory. Its clock and its list of drives belong to the test.
type pc struct {
	*Scheduler
	t       *testing.T
	now     time.Time
	drives  []usbdrive.StickPlace
	others  time.Time
	audited []string
}

func newPC(t *testing.T) *pc {
	p, dir := &pc{t: t, now: testkit.Start}, filepath.Join(t.TempDir(), "node")
	testkit.Must(founding.Office(t.Context(), founding.Config{Dir: dir, Rand: rand.Reader},
		founding.OfficeRequest{Commune: testkit.Commune, Officer: "Nông Thị Hoa", HTTP: "127.0.0.1:0", Practice: true}))
	ring := testkit.Ring(dir)
	kept := testkit.Must(store.Open(filepath.Join(dir, datadir.DirStore), store.Options{
		Keys: ring.Keys(), Log: testkit.Log, Ballast: -1,
	}))
	t.Cleanup(func() { check(t, kept.Close()) })
	p.Scheduler = NewScheduler(SchedulerConfig{
		Service: Service{Drives: func() []usbdrive.StickPlace { return p.drives }, Node: &recovery.Node{
			Options: recovery.Options{Now: func() time.Time { return p.now }, Rand: rand.Reader, Log: testkit.Log},
			Dir:     dir, Ring: ring, Self: testkit.Must(datadir.ReadSelf(dir, ring.Keys())), Store: kept,
			Attached: testkit.Must(attach.OpenStore(filepath.Join(dir, "attachments"), attach.Options{Keys: ring.Keys()})),
		}},
		Zone: deadline.Vietnam, Colleagues: func() time.Time { return p.others },
		SameDisk: func(_, path string) bool { return strings.HasSuffix(path, "same-disk") },
		Audit: func(_ context.Context, _, about string) error {
			p.audited = append(p.audited, about)
			return nil
		},
	})
	return p
}

func (p *pc) choose(path string) (DailyBackupAdded, error) {
	return p.addPlace(p.t.Context(), route.Caller{}, &addRequest{NewDailyBackup{Path: path}})
}

// after lets time pass, and makes the loop's pass.
func (p *pc) after(d time.Duration) {
	p.now = p.now.Add(d)
	check(p.t, p.RunDue(p.t.Context()))
}

func (p *pc) folder(drive string) string { return p.cfg.FolderOn(filepath.Join(drive, dailyFolder)) }

func (p *pc) wantBackups(drive, numbers string) {
	p.t.Helper()
	set := testkit.Must(backup.Open(p.folder(drive), backup.Own(p.cfg.Node.Ring.Keys())))
	defer func() { check(p.t, set.Close()) }()
	equal(p.t, "the backups", testkit.Must(set.Manifests()), numbers)
}

func (p *pc) destination() BackupDestination {
	return testkit.Must(p.status(p.t.Context(), route.Caller{}, nil)).Destinations[0]
}

func TestOneBackupADayWhichTheRecoveryKeyRestores(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	key := testkit.Must(age.ParseX25519Identity(testkit.Must(p.choose(drive)).RecoveryKey))
	p.after(0)
	p.after(16 * time.Hour) // 01:30
	p.wantBackups(drive, "[1]")
	p.after(31 * time.Minute)
	p.wantBackups(drive, "[1 2]")

	p.Scheduler = NewScheduler(p.cfg) // A restart makes no second backup of the day.
	p.after(time.Hour)
	p.wantBackups(drive, "[1 2]")
	p.after(9 * day) // The PC was off.
	p.after(time.Minute)
	p.wantBackups(drive, "[1 2 3]")
	p.after(-400 * day) // Its clock has lost its battery.
	p.wantBackups(drive, "[1 2 3 4]")

	restored := testkit.Must(recovery.Restore(t.Context(), filepath.Join(t.TempDir(), "new"), recovery.RestoreOrder{
		From: p.folder(drive), Who: []age.Identity{key}, Secret: keyring.BesideSecret(),
	}, p.cfg.Node.Options))
	equal(t, "the restored machine", restored.Device, p.cfg.Node.Self.Claims.Device)
	equal(t, "the audit log", p.audited, []string{"+ " + drive})
}

func TestRestoredMachineCountsTheBackupThatItCameFrom(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	key := testkit.Must(age.ParseX25519Identity(testkit.Must(p.choose(drive)).RecoveryKey))
	for _, name := range []string{"the first backup", "a later one"} {
		p.after(day)
		dir, from := filepath.Join(t.TempDir(), "new"), p.folder(drive)
		request := recovery.RestoreOrder{From: from, Who: []age.Identity{key}, Secret: keyring.BesideSecret()}
		testkit.Must(recovery.Restore(t.Context(), dir, request, p.cfg.Node.Options))
		kept := testkit.Must(store.Open(filepath.Join(dir, datadir.DirStore), store.Options{
			Keys: testkit.Ring(dir).Keys(), Log: testkit.Log, Ballast: -1,
		}))
		last, err := Service{Node: &recovery.Node{Store: kept}}.Last()
		check(t, kept.Close())
		want := recovery.BackupNote{To: from, MadeMS: p.now.UnixMilli(), Recovery: true}
		if err != nil || last == nil || *last != want {
			t.Errorf("from %s: got %+v, %v; want %+v", name, last, err, want)
		}
	}
}

func TestAKnownDriveIsFoundUnderAnotherNameAndAStrangerIsLeftAlone(t *testing.T) {
	p, media := newPC(t), t.TempDir()
	first, later := filepath.Join(media, "E"), filepath.Join(media, "F")
	check(t, os.Mkdir(first, 0o700))
	testkit.Must(p.choose(first))
	p.after(0)

	check(t, os.Rename(first, later))
	check(t, os.Mkdir(first, 0o700)) // Another drive, or the empty mount point.
	p.drives = []usbdrive.StickPlace{{Path: first}}
	p.after(2 * day)
	if len(testkit.Must(os.ReadDir(first))) > 0 || p.destination().Connected {
		t.Fatal("an unknown drive was taken for the known one")
	}
	p.drives = append(p.drives, usbdrive.StickPlace{Path: later})
	p.after(time.Minute)
	p.wantBackups(later, "[1 2]")
	equal(t, "a second drive's key", testkit.Must(p.choose(first)).RecoveryKey, "")
	testkit.Must(p.removePlace(t.Context(), route.Caller{}, &removeRequest{p.destination().ID}))
	p.after(day)
	p.wantBackups(first, "[1]")
	p.wantBackups(later, "[1 2]")
}

func TestPlacesThatWouldBeLostWithTheDataAreRefused(t *testing.T) {
	p, same := newPC(t), filepath.Join(t.TempDir(), "same-disk")
	check(t, os.Mkdir(same, 0o700))
	for path, code := range map[string]node.Code{
		same: node.Invalid, "relative": node.Invalid, filepath.Join(p.cfg.Node.Dir, datadir.DirStore): node.Invalid,
		filepath.Join(t.TempDir(), "absent"): node.NotFound,
	} {
		_, err := p.choose(path)
		testkit.Refused(t, path, err, code)
	}
	_, err := p.Configure(t.Context(), DailyRequest{To: t.TempDir()})
	testkit.Refused(t, "no recovery key", err, node.Invalid)
	equal(t, "the destinations", testkit.Must(p.load()).Destinations, "[]")
}

func (p *pc) configure(drive string, keep int) {
	recipient := testkit.Must(agekey.Generate()).Recipient().String()
	testkit.Must(p.Configure(p.t.Context(), DailyRequest{To: drive, Keep: keep, Recipients: []string{recipient}}))
}

func TestRotationWaitsForAGoodBackup(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	p.configure(drive, 2)
	p.after(day)
	p.after(day)
	p.wantBackups(drive, "[2 3]")

	good := p.destination().GoodMS
	p.make = func(ctx context.Context, request recovery.BackupOrder) (recovery.BackupReport, error) {
		report, err := p.cfg.Make(ctx, request)
		report.LeftOut = []recovery.Finding{{}} // as when an attachment has rotted on this machine
		return report, err
	}
	for _, pause := range []time.Duration{day, time.Minute, retryAfter, day} {
		p.after(pause)
	}
	p.wantBackups(drive, "[2 3 4 5]")
	if d := p.destination(); d.GoodMS != good || d.Problem == nil {
		t.Errorf("incomplete backups are shown as %+v", d)
	}
	p.make = p.cfg.Make
	p.after(day)
	p.wantBackups(drive, "[5 6]")
}

func TestABackupThatLackedAFileIsRepeatedOnceWhenNoneIsLost(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	p.configure(drive, 9)
	p.make = func(ctx context.Context, request recovery.BackupOrder) (recovery.BackupReport, error) {
		report, err := p.cfg.Make(ctx, request)
		report.LeftOut = []recovery.Finding{{Part: "attachments"}}
		return report, err
	}
	for _, pause := range []time.Duration{day, time.Minute, time.Minute, retryAfter} {
		p.after(pause)
	}
	p.wantBackups(drive, "[1 2 3]")
	p.after(day)
	p.make = p.cfg.Make
	p.after(time.Minute)
	p.wantBackups(drive, "[1 2 3 4 5]")
	equal(t, "the problem has gone", p.destination().Problem == nil, true)
}

func TestAFullDriveLosesOldBackupsButNeverTheLastGoodOne(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	p.configure(drive, 0)
	for range 3 {
		p.after(day)
	}
	p.make = func(context.Context, recovery.BackupOrder) (recovery.BackupReport, error) {
		return recovery.BackupReport{}, node.Errorf(node.Unavailable, "đầy: %w", "full: %w", syscall.ENOSPC)
	}
	p.after(day)
	p.wantBackups(drive, "[3 4]")
	for range 3 {
		p.after(retryAfter)
	}
	p.wantBackups(drive, "[4]")
	check(t, p.withSet(p.folder(drive), func(set *backup.Set) error { return recovery.ReadBack(t.Context(), set, 4) }))
}

// rotting is a context that damages the drive as soon as a backup's manifest is there, and so before it is read back.
type rotting struct {
	context.Context
	folder string
	number int
}

func (r rotting) Err() error {
	if _, err := os.Stat(filepath.Join(r.folder, fmt.Sprintf("%06d.backup", r.number))); err == nil {
		for _, part := range testkit.Must(filepath.Glob(filepath.Join(r.folder, "parts", "*", "*"))) {
			if err := os.WriteFile(part, []byte("rot"), 0o600); err != nil {
				return err
			}
		}
	}
	return nil
}

func TestABackupThatCannotBeReadBackDoesNotCount(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	p.configure(drive, 1)
	p.now = p.now.Add(5 * day)
	check(t, p.RunDue(rotting{t.Context(), p.folder(drive), 2}))
	if d := p.destination(); d.Problem == nil || !strings.Contains(d.Problem.EN, "can't be read back") {
		t.Errorf("the destination is shown as %+v", d)
	}
	p.wantBackups(drive, "[1 2]")
	equal(t, "it has a recent backup", testkit.Must(p.HasRecent()), false)
}

func TestOnlyTheFirstBackupByHandBringsARecoveryKey(t *testing.T) {
	p := newPC(t)
	made := testkit.Must(p.cfg.BackUp(t.Context(), BackupOrder{To: filepath.Join(t.TempDir(), "by-hand")}))
	if made.RecoveryKey == "" || testkit.Must(p.cfg.BackUp(t.Context(), BackupOrder{To: made.To})).RecoveryKey != "" {
		t.Error("a recovery key should come with the first backup by hand, and only with that")
	}
}

func TestTheChecklistIsDoneOnlyWhileBackupsAreRecent(t *testing.T) {
	p := newPC(t)
	want := func(done bool, title string) {
		t.Helper()
		item := testkit.Must(p.Checklist(t.Context()))[0]
		equal(t, "the item", []any{item.Done, item.Title.EN}, []any{done, title})
	}
	want(false, "Set up daily backups")
	p.others = p.now
	want(true, "Another machine is backed up")
	testkit.Must(p.choose(t.TempDir()))
	want(false, "Check the drive for backups")
	p.after(0)
	want(true, "Backups are made daily")
	p.now = p.now.Add(4 * day)
	want(false, "Check the drive for backups")
}

func TestNoBackupGoesToTheDriveThatHoldsTheBoxsKey(t *testing.T) {
	p, keyDrive, other := newPC(t), t.TempDir(), t.TempDir()
	box := boxkey.Box{Dir: p.cfg.Node.Dir, Drives: func() []string { return []string{keyDrive} }, Rand: rand.Reader}
	check(t, testkit.Must(box.WriteToDrive(keyDrive)).AddTo(p.cfg.Node.Ring))

	_, daily := p.choose(keyDrive)
	_, once := p.cfg.BackUp(t.Context(), BackupOrder{To: p.cfg.FolderOn(keyDrive)})
	for _, err := range []error{daily, once} {
		if err == nil || !strings.Contains(node.Reason(err).EN, "holds this machine's key") {
			t.Errorf("a backup to the key's drive answered %v", err)
		}
	}
	equal(t, "the files on the key's drive", len(testkit.Must(os.ReadDir(keyDrive))), "1")

	testkit.Must(p.choose(other))
	p.after(0)
	p.wantBackups(other, "[1]")
}

func TestOnlyTheFirstBackupAndOneAfterAGapAreAnnounced(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	var known []bool
	p.cfg.CaughtUp = func() {
		_, ok := p.cfg.LastTime()
		known = append(known, ok)
	}
	p.Scheduler = NewScheduler(p.cfg)
	testkit.Must(p.choose(drive))
	p.after(0)
	p.after(day)
	p.wantBackups(drive, "[1 2]")
	equal(t, "whether the backup could be read at each call", known, "[true]")
	p.after(3 * day)
	equal(t, "after a gap", known, "[true true]")
}

func TestBackupsGoOnUnderAWrongClockAndNoneIsRemovedForIt(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	m := clocktest.New(t, p.now)
	p.cfg.Node.Now, p.cfg.Node.Clock = m.Now, m.Clock
	wantAfter := func(d time.Duration, numbers string) {
		t.Helper()
		m.Pass(d)
		check(t, p.RunDue(t.Context()))
		p.wantBackups(drive, numbers)
	}
	p.configure(drive, 2)
	m.SetSystem(p.now.AddDate(1, 0, 0))
	wantAfter(day, "[1 2]")
	wantAfter(day, "[1 2 3]")
	check(t, m.Set(m.System()))
	wantAfter(0, "[1 2 3 4]")
	check(t, m.Set(p.now.Add(2*day)))
	testkit.Equal(t, "next year's backup passes for a recent one", testkit.Must(p.HasRecent()), false)
	wantAfter(0, "[1 2 3 4 5]")
	wantAfter(clock.SettlingTime, "[4 5]")
}
