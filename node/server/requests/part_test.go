package requests

import (
	"context"
	"crypto/rand"
	"errors"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/logging"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// fixture is a province and an office's machine, which receives at once what the province saves.
type fixture struct {
	*testing.T
	province *Province
	office   *OfficeService

	last                  recovery.BackupNote
	unplugged             bool
	errBackup, errMeasure error
	backups, lookups      int
}

func newFixture(t *testing.T) *fixture {
	f, authority := &fixture{T: t}, testkit.NewAuthority(t)
	self := authority.Certify("Box", identity.RoleBox, testkit.CommuneScope)
	box := testkit.EngineOf(t, self)
	server := testkit.EngineOf(t,
		authority.Certify("Server", identity.RoleHub, testkit.ProvinceScope, testkit.CommuneScope))
	config := func(e *engine.Bare) Config {
		return Config{
			Env:        part.Env{Unfiltered: e.Engine, Now: testkit.Now, Rand: rand.Reader, Log: testkit.Log},
			LoadedPack: testkit.Pack(t),
		}
	}
	f.province = NewProvince(config(server), testkit.SaveIn(server, box))
	book := &rules.Book{Engine: box.Engine, Pack: testkit.Pack(t), Now: testkit.Now}
	f.office = NewOffice(config(box), Reach{
		Device: self.Claims.Device, Name: "Box", Dir: t.TempDir(), Journal: &logging.Journal{},
		Measure:     func() (fleet.Beat, error) { return fleet.Beat{}, f.errMeasure },
		Damaged:     func() int { return 3 },
		LastBackup:  func() (recovery.BackupNote, error) { f.lookups++; return f.last, nil },
		Recoverable: func(string) bool { return !f.unplugged },
		BackUp:      func(context.Context, string) error { f.backups++; return f.errBackup },
	}, book, &roadmap.Office{Engine: box, Pack: testkit.Pack(t), Now: testkit.Now})
	return f
}

func (f *fixture) requestBackup() {
	_, err := f.province.Send(f.Context(), Ask{Kind: Backup, By: "admin", Due: "2100-01-01"},
		[]places.Commune{{Code: testkit.Commune}})
	testkit.Check(f, err)
}

func TestBackupIsOnlyRepeatedWhereARecoveryKeyOpensIt(t *testing.T) {
	f := newFixture(t)
	beside := recovery.BackupNote{To: t.TempDir(), Recovery: true}
	for _, c := range []struct {
		last      recovery.BackupNote
		unplugged bool
		err       error
		outcome   string
		backups   int
	}{
		{outcome: NoPlace},
		{last: recovery.BackupNote{To: beside.To}, outcome: NoPlace},
		{last: beside, unplugged: true, outcome: Unplugged},
		{last: beside, err: errors.New("the disk is full"), outcome: Failed, backups: 1},
		{last: beside, outcome: SameDisk, backups: 1},
	} {
		f.last, f.unplugged, f.errBackup, f.backups = c.last, c.unplugged, c.err, 0
		if got := f.office.Asks.Machine.BackUpAgain(t.Context()); got != c.outcome || f.backups != c.backups {
			t.Errorf("%+v: got %q after %d backups", c, got, f.backups)
		}
	}
}

func TestRequestedBackupIsMadeOnce(t *testing.T) {
	f := newFixture(t)
	f.last = recovery.BackupNote{To: t.TempDir(), Recovery: true}
	testkit.Check(t, f.office.run(t.Context()))
	f.requestBackup()
	for range 3 {
		testkit.Check(t, f.office.run(t.Context()))
	}
	if settled := f.office.settled != (memo.Mark[uint64]{}); f.backups != 1 || !settled {
		t.Errorf("%d backups were made, and settled is %v", f.backups, settled)
	}
}

func TestErrandThatWaitsForAPersonIsCheckedWithoutNewRecords(t *testing.T) {
	f := newFixture(t)
	f.requestBackup()
	for i := range 3 {
		before := f.lookups
		testkit.Check(t, f.office.run(t.Context()))
		if f.lookups == before {
			t.Fatalf("run %d didn't look for a backup that a person may have made", i)
		}
	}
}

func TestStateIsPartialIfAMeasurementFails(t *testing.T) {
	f := newFixture(t)
	if state := f.office.Asks.Machine.State(); state.Partial {
		t.Errorf("the state of a healthy machine is %+v", state)
	}
	f.errMeasure, f.last.MadeMS = errors.New("damaged"), 7
	if state := f.office.Asks.Machine.State(); !state.Partial || state.BackupMS != 7 || state.Damaged != 3 {
		t.Errorf("the state of a damaged machine is %+v", state)
	}
}

func TestJournalIsStoredAtShutdownAndNamesTheFailedTask(t *testing.T) {
	f := newFixture(t)
	f.office.machine.Journal.Tee(testkit.Log).Warn("a task failed", "task", "errands.run")
	testkit.Check(t, f.office.Part().Close())
	lines, err := new(logging.Journal).Lines(f.office.cfg.Unfiltered)
	if err != nil || len(lines) != 1 || !strings.Contains(lines[0].Text, "errands.run") {
		t.Errorf("after a restart the journal has %+v, %v", lines, err)
	}
}
