package maintenance

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestCleanUpIsDueAfterADayOrAClockReset(t *testing.T) {
	last := time.Date(2026, 11, 23, 9, 0, 0, 0, time.UTC)
	for after, want := range map[time.Duration]bool{
		time.Hour: false, 23*time.Hour + 59*time.Minute: false, 24 * time.Hour: true, 1000 * 24 * time.Hour: true,
		-time.Hour: false, -56 * 365 * 24 * time.Hour: true, // a clock that was set back to 1970
	} {
		if got := isDue(last, last.Add(after), cleanUpEvery); got != want {
			t.Errorf("after %v it is due: %v; want %v", after, got, want)
		}
	}
}

func TestRestartCollectsAttachmentsOnlyWhenDue(t *testing.T) {
	for _, test := range []struct {
		name    string
		after   time.Duration
		removed string // a file that is missing at the restart
		kept    bool
	}{
		{name: "on the same day", after: 23 * time.Hour, kept: true},
		{name: "on the next day", after: 24 * time.Hour},
		{name: "with a replaced store", removed: lastCollectionFile},
		{name: "with a scrub", removed: lastScrubFile},
	} {
		t.Run(test.name, func(t *testing.T) {
			dir, now := t.TempDir(), testkit.Start
			e := testkit.OpenEngine(t, filepath.Join(dir, datadir.DirStore), testkit.Key("box"), engine.Config{})
			defer func() { testkit.Check(t, e.Close()) }()
			start := func() *Service {
				options := attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}
				return New(Config{
					Env: part.Env{Unfiltered: e.Engine, Log: testkit.Log, Now: func() time.Time { return now }},
					Dir: dir, Store: e.Store,
					Attachments: testkit.Must(attach.OpenStore(filepath.Join(dir, "scans"), options)),
				})
			}
			s := start()
			unused, _, err := s.cfg.Attachments.Put(t.Context(), strings.NewReader("a scan of an unsaved form"))
			testkit.Check(t, err)
			keptAfter := func(d time.Duration) bool {
				now = testkit.Start.Add(d)
				testkit.Check(t, s.daily(t.Context()))
				return testkit.Must(s.cfg.Attachments.Has(unused))
			}
			testkit.Equal(t, "kept while its form may be open", keptAfter(0), true)
			if test.removed != "" {
				testkit.Check(t, os.Remove(filepath.Join(dir, test.removed)))
			}
			s = start()
			testkit.Equal(t, "kept after the restart", keptAfter(test.after), test.kept)
			testkit.Equal(t, "kept a day after the first collection", keptAfter(24*time.Hour), false)
		})
	}
}

func TestUnusedAttachmentsStayUntilTheTimeIsSettled(t *testing.T) {
	dir, m := t.TempDir(), clocktest.New(t, testkit.Start)
	e := testkit.OpenEngine(t, filepath.Join(dir, datadir.DirStore), testkit.Key("box"), engine.Config{})
	defer func() { testkit.Check(t, e.Close()) }()
	open := func() *attach.Store {
		options := attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}
		return testkit.Must(attach.OpenStore(filepath.Join(dir, "scans"), options))
	}
	unused, _, err := open().Put(t.Context(), strings.NewReader("a scan of an unsaved form"))
	testkit.Check(t, err)
	m.Reboot(testkit.Start.AddDate(1, 0, 0))
	s := New(Config{
		Env: part.Env{Unfiltered: e.Engine, Log: testkit.Log, Now: m.Now, Clock: m.Clock}, Dir: dir,
		Store: e.Store, Attachments: open(),
	})
	isKept := func() bool {
		testkit.Check(t, s.daily(t.Context()))
		return testkit.Must(s.cfg.Attachments.Has(unused))
	}
	testkit.Equal(t, "kept in doubt", isKept(), true)
	testkit.Check(t, m.Set(m.System()))
	testkit.Equal(t, "kept at the correction", isKept(), true)
	m.Pass(clock.SettlingTime)
	testkit.Equal(t, "kept afterwards", isKept(), false)
}
