package clock_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
)

const (
	day  = 24 * time.Hour
	year = 365 * day
)

var (
	today     = time.Date(2026, 12, 30, 1, 0, 0, 0, time.UTC)
	tomorrow  = today.Add(day)
	noBattery = time.Date(2009, 1, 1, 0, 0, 0, 0, time.UTC)
)

func want(t *testing.T, m *clocktest.Machine, now time.Time, doubt clock.Reason) {
	t.Helper()
	if got := m.Status(); !got.Now.Equal(now) || got.Doubt != doubt || m.Doubted() != (doubt != "") {
		t.Fatalf("it is %v with the doubt %q; want %v and %q", got.Now, got.Doubt, now, doubt)
	}
}

func answer(t *testing.T, m *clocktest.Machine, now time.Time) {
	t.Helper()
	if err := m.Set(now); err != nil {
		t.Fatal(err)
	}
	want(t, m, now, "")
}

func TestNightsHolidaysSleepAndATimeServiceRaiseNoDoubt(t *testing.T) {
	m := clocktest.New(t, today)
	for _, off := range []time.Duration{-time.Minute, 15 * time.Hour, 9 * day, 21 * day} {
		m.Reboot(m.System().Add(off))
		want(t, m, m.System(), "")
	}
	m.Pass(60 * day)
	for range 30 {
		m.Pass(day)
		m.SetSystem(m.System().Add(-5 * time.Minute))
		want(t, m, m.System(), "")
	}
}

func TestWrongStartHoldsTheTimeUntilTheClockIsPutRight(t *testing.T) {
	for reason, wrong := range map[clock.Reason]time.Time{
		clock.BeforeProgram: noBattery, clock.BeforeLastRun: today.Add(-3 * day), clock.LongDowntime: today.Add(year),
	} {
		m := clocktest.New(t, today)
		m.Reboot(wrong)
		m.Pass(time.Hour)
		m.Reboot(wrong.Add(5 * day)) // The slow clock has passed the last run by now.
		want(t, m, today.Add(time.Hour), reason)
		m.SetSystem(today.Add(6 * day))
		want(t, m, today.Add(6*day), "")
	}
}

func TestOneStartInNextYearLeavesNothingBehind(t *testing.T) {
	m := clocktest.New(t, today)
	m.Reboot(today.Add(year))
	m.Pass(8 * time.Second)
	m.Reboot(tomorrow)
	want(t, m, tomorrow, "")
}

func TestFirstStartWithoutABatteryCountsFromTheProgramsDate(t *testing.T) {
	m := clocktest.New(t, noBattery)
	want(t, m, clock.Built(), clock.BeforeProgram)
	m.SetSystem(today)
	want(t, m, today, "")
}

func TestJumpMovesNoDateAndEndsWhenItIsUndone(t *testing.T) {
	for _, jump := range []time.Duration{year, 3 * day, -time.Hour, -18 * year} {
		m := clocktest.New(t, today)
		changed := m.Changed()
		m.SetSystem(today.Add(jump))
		<-changed
		m.Pass(day)
		want(t, m, tomorrow, clock.Jumped)
		m.SetSystem(tomorrow.Add(day))
		want(t, m, tomorrow, clock.Jumped)
		m.SetSystem(tomorrow)
		want(t, m, tomorrow, "")
	}
}

func TestNeitherSmallStepsNorARestartHideAJump(t *testing.T) {
	m := clocktest.New(t, today)
	for range 20 {
		m.SetSystem(m.System().Add(10 * time.Minute))
	}
	m.Reboot(m.System())
	want(t, m, today.Add(10*time.Minute), clock.Jumped)
}

func TestCorrectionOutlastsRestartsUntilTheSystemsClockIsSet(t *testing.T) {
	for _, wrongBy := range []time.Duration{-3 * day, 3 * day, -7 * time.Hour, year, 10 * time.Minute} {
		m := clocktest.New(t, today.Add(wrongBy))
		answer(t, m, today)
		m.Reboot(tomorrow.Add(wrongBy))
		want(t, m, tomorrow, "")
		m.SetSystem(tomorrow)
		want(t, m, tomorrow, "")
	}
}

func TestCorrectionIsNotAddedToAClockThatWasSetWhileOff(t *testing.T) {
	for _, wrongBy := range []time.Duration{-18 * year, -year, 3 * day, year} {
		m := clocktest.New(t, today.Add(wrongBy))
		answer(t, m, today)
		m.Reboot(tomorrow)
		want(t, m, tomorrow, "")
	}
	m := clocktest.New(t, today.Add(-3*day))
	answer(t, m, today)
	m.Reboot(tomorrow) // It may as well have been off for four days.
	want(t, m, today, clock.Jumped)
}

func TestCorrectionOfADeadBatteryLastsForOneBoot(t *testing.T) {
	m := clocktest.New(t, noBattery)
	answer(t, m, today)
	m.Restart(noBattery.Add(time.Minute))
	want(t, m, today.Add(time.Minute), "")
	m.Reboot(noBattery.Add(2 * time.Minute))
	want(t, m, today.Add(time.Minute), clock.BeforeProgram)
}

func TestImpossibleAnswerIsRefused(t *testing.T) {
	m := clocktest.New(t, today)
	for _, wrong := range []time.Time{noBattery, {}, today.AddDate(7000, 0, 0)} {
		if err := m.Set(wrong); node.CodeOf(err) != node.Invalid {
			t.Errorf("%v: got %v", wrong, err)
		}
	}
	want(t, m, today, "")
}

func TestWrongProvinceAsksOnceAndMovesNoDate(t *testing.T) {
	m := clocktest.New(t, today)
	m.Hear(clock.Peer{Device: "pc", Time: today})
	m.Hear(clock.Peer{Device: "province", IsServer: true, Time: today.Add(year)})
	want(t, m, today, clock.DiffersFromPeer)
	answer(t, m, today)
	m.Reboot(tomorrow)
	m.Hear(clock.Peer{Device: "province", IsServer: true, Time: tomorrow.Add(year)})
	want(t, m, tomorrow, "")
	m.Hear(clock.Peer{Device: "province", IsServer: true, Time: tomorrow.Add(time.Hour)})
	want(t, m, tomorrow, clock.DiffersFromPeer)
	m.Pass(2 * day)
	want(t, m, m.System(), "")
}

func TestOneWrongPeerIsOutvoted(t *testing.T) {
	box := clocktest.New(t, today)
	box.Hear(clock.Peer{Device: "dead", Time: noBattery})
	want(t, box, today, "")
	box.Hear(clock.Peer{Device: "fast", Time: tomorrow})
	want(t, box, today, clock.DiffersFromPeer)
	box.Hear(clock.Peer{Device: "right", Time: today})
	want(t, box, today, "")
}

func TestPeerBearsOutAnOfficesClockButNotAServersLeap(t *testing.T) {
	later := today.Add(30 * day)
	office, server := clocktest.New(t, today), clocktest.New(t, today)
	office.Reboot(later)
	office.Hear(clock.Peer{Device: "peer", Time: later.Add(day)})
	want(t, office, today, clock.LongDowntime)
	office.Hear(clock.Peer{Device: "peer", Time: later})
	want(t, office, later, "")

	server.Reboot(later)
	server.AsServer()
	server.Hear(clock.Peer{Device: "peer", IsServer: true, Time: later})
	want(t, server, today, clock.LongDowntime)
	answer(t, server, later)
}

func TestAgeCountsNeitherADoubtNorACorrection(t *testing.T) {
	m := clocktest.New(t, today)
	wantAge := func(age time.Duration) {
		t.Helper()
		if got := m.Age(today); got != age {
			t.Fatalf("got %v, want %v", got, age)
		}
	}
	m.Pass(day)
	wantAge(day)
	m.SetSystem(tomorrow.Add(year))
	wantAge(0)
	answer(t, m, m.System())
	wantAge(day)
	answer(t, m, tomorrow)
	m.Pass(day)
	wantAge(2 * day)
}

func TestDamagedFileIsReportedAndTheClockStillWorks(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, clock.File), []byte(`{"time":`), 0o600); err != nil {
		t.Fatal(err)
	}
	c, err := clock.Open(clock.Config{System: func() time.Time { return today }, Uptime: clock.Uptime, Dir: dir})
	if err == nil || c.Doubted() || !c.Now().Equal(today) {
		t.Errorf("got %+v, %v", c.Status(), err)
	}
}
