package clock

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"
)

// testBox is a machine whose node may set the system's clock.
type testBox struct {
	*Clock
	t            *testing.T
	dir          string
	real, system time.Time
	uptime       time.Duration
	refusal      error // what setting the system's clock returns
}

func newTestBox(t *testing.T) *testBox {
	b := &testBox{t: t, dir: t.TempDir(), real: time.Date(2027, 3, 1, 9, 0, 0, 0, time.UTC)}
	b.powerOn(b.real)
	return b
}

// powerOn starts the box after a power cut, so the last run has had no time to store anything.
func (b *testBox) powerOn(system time.Time) {
	b.system, b.uptime = system, 0
	var err error
	b.Clock, err = Open(Config{
		System: func() time.Time { return b.system }, Uptime: func() time.Duration { return b.uptime }, Dir: b.dir,
	})
	b.must(errors.Join(err, b.Save()))
}

func (b *testBox) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

func (b *testBox) pass(d time.Duration) {
	b.real, b.system, b.uptime = b.real.Add(d), b.system.Add(d), b.uptime+d
}

func (b *testBox) set(t time.Time) error {
	if b.refusal == nil {
		b.system = t
	}
	return b.refusal
}

func (b *testBox) hearProvince(ahead time.Duration) {
	b.Hear(Peer{Device: "province", IsServer: true, Time: b.real.Add(ahead)})
}

func (b *testBox) wantStep(want time.Duration) {
	b.t.Helper()
	b.must(b.CorrectSystem(b.set))
	if step, err := b.FollowServer(b.set); step != want || err != nil {
		b.t.Fatalf("the step is %v (%v), want %v", step, err, want)
	}
}

// wantAhead checks the node's time and the system's.
func (b *testBox) wantAhead(ahead time.Duration, doubt Reason) {
	b.t.Helper()
	if s, want := b.Status(), b.real.Add(ahead); !s.Now.Equal(want) || !b.system.Equal(want) || s.Doubt != doubt {
		b.t.Fatalf("got %+v, want %v with the doubt %q", s, want, doubt)
	}
}

func TestBoxTakesOnlySmallStepsFromTheProvince(t *testing.T) {
	for _, c := range []struct {
		ahead, step time.Duration
		doubt       Reason
	}{
		{ahead: 3 * time.Second},
		{ahead: time.Minute, step: time.Minute},
		{ahead: 5 * time.Minute, step: 5 * time.Minute},
		{ahead: 5*time.Minute + time.Second},
		{ahead: 365 * day, doubt: DiffersFromPeer},
	} {
		for _, sign := range []time.Duration{1, -1} {
			b := newTestBox(t)
			b.hearProvince(sign * c.ahead)
			b.wantStep(sign * c.step)
			b.wantAhead(sign*c.step, c.doubt)
		}
	}
}

func TestBoxTakesOneStepADayAcrossPowerCuts(t *testing.T) {
	for _, step := range []time.Duration{maxDailyStep, -maxDailyStep} {
		b := newTestBox(t)
		for days := range time.Duration(5) {
			b.hearProvince((days + 1) * step)
			b.wantStep(step)
			for _, pause := range []time.Duration{0, day - time.Minute} {
				b.pass(pause)
				b.powerOn(b.system)
				b.hearProvince((days + 2) * step)
				b.wantStep(0)
			}
			b.pass(time.Minute)
		}
		b.wantAhead(5*step, "")
	}
}

func TestBoxTakesNoTimeFromALaptopOrAnOldReading(t *testing.T) {
	b := newTestBox(t)
	b.Hear(Peer{Device: "laptop", Time: b.real.Add(time.Minute)})
	b.wantStep(0)
	b.hearProvince(time.Minute)
	b.pass(liveFor + time.Second)
	b.wantStep(0)
}

func TestBoxWithoutABatteryTakesAnyStepAtEachStart(t *testing.T) {
	b := newTestBox(t)
	for _, off := range []time.Duration{90 * day, time.Hour, time.Second} {
		b.pass(off)
		b.powerOn(Built().Add(-time.Hour))
		b.wantStep(0)
		b.hearProvince(2 * century)
		b.wantStep(0)
		b.hearProvince(0)
		b.wantStep(off)
		b.wantAhead(0, "")
		all := b.Periods()
		if held, next := all[len(all)-2], all[len(all)-1]; off > time.Second && held.Error != off || next.Step != 0 {
			t.Errorf("want an error of %v and no step by a person, got %+v and %+v", off, held, next)
		}
	}
}

func TestBoxWithAnotherWrongClockWaitsForAPerson(t *testing.T) {
	for _, wrongBy := range []time.Duration{365 * day, -365 * day} {
		b := newTestBox(t)
		b.pass(time.Minute)
		b.powerOn(b.real.Add(wrongBy))
		b.hearProvince(0)
		b.wantStep(0)
		if !b.Doubted() || b.system.Sub(b.real) != wrongBy {
			t.Fatalf("nobody has answered, and the status is %+v", b.Status())
		}
		b.must(b.Set(b.real))
		b.wantStep(0)
		b.wantAhead(0, "")
	}
}

func TestBoxAppliesAPersonsCorrectionOnlyOnce(t *testing.T) {
	for _, by := range []time.Duration{4 * time.Minute, 2 * time.Hour, 3 * day, -3 * day} {
		b := newTestBox(t)
		b.must(errors.Join(b.Set(b.real.Add(by)), b.Save()))
		b.wantStep(0)
		b.wantAhead(by, "")
		b.pass(7 * day)
		b.powerOn(b.system)
		b.wantAhead(by, "")
	}
}

func TestPowerCutJustAfterTheHardwareWasSetDoesNotRepeatTheCorrection(t *testing.T) {
	b := newTestBox(t)
	b.must(errors.Join(b.Set(b.real.Add(2*time.Hour)), b.Save()))
	file := filepath.Join(b.dir, File)
	var stored []byte
	b.must(b.CorrectSystem(func(to time.Time) (err error) {
		stored, err = os.ReadFile(file)
		return errors.Join(err, b.set(to))
	}))
	b.must(os.WriteFile(file, stored, 0o600))
	b.powerOn(b.system)
	b.wantAhead(2*time.Hour, "")
}

func TestBoxKeepsACorrectionThatTheSystemRefuses(t *testing.T) {
	b := newTestBox(t)
	b.refusal = errors.New("refused")
	b.must(b.Set(b.real.Add(time.Hour)))
	b.hearProvince(61 * time.Minute)
	_, err := b.FollowServer(b.set)
	if !errors.Is(err, b.refusal) || !errors.Is(b.CorrectSystem(b.set), b.refusal) || b.Now().Sub(b.real) != time.Hour {
		t.Fatalf("got %v and %+v, want the refusal and the person's time", err, b.Status())
	}
	b.refusal = nil
	b.wantStep(0)
	b.wantAhead(time.Hour, "")
}

func TestBoxTakesNoDailyStepThatItCannotStore(t *testing.T) {
	b := newTestBox(t)
	b.must(errors.Join(os.RemoveAll(b.dir), os.WriteFile(b.dir, nil, 0o600)))
	b.hearProvince(time.Minute)
	if _, err := b.FollowServer(b.set); err == nil {
		t.Error("the failure isn't reported")
	}
	b.wantAhead(0, "")
}
