package auth

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
)

const year = 365 * oneDay

// onMachine gives the desk a node's real clock.
func (d *desk) onMachine() *clocktest.Machine {
	m := clocktest.New(d.t, d.clock)
	d.Clock, d.now = m.Clock, func() time.Time { return m.Now() }
	return m
}

func TestCorrectingTheDateChangesNoLifetime(t *testing.T) {
	for _, step := range []time.Duration{3 * time.Hour, -3 * time.Hour, year, -year} {
		d := newDesk(t)
		m := d.onMachine()
		session, _ := d.signIn("lan")
		first, err := d.NewCode("hung")
		d.must(err)
		second, err := d.NewCode("hung")
		d.must(err)

		d.must(m.Set(m.Now().Add(step)))
		if !d.Live(session) {
			t.Errorf("a correction by %v ended the session", step)
		}
		_, _, err = d.SignInByCode("console", first)
		d.must(err)

		m.SetSystem(m.System().Add(-10 * year))
		m.Pass(CodeLifetime + time.Second)
		d.must(m.Set(d.clock))
		if d.Live(session) {
			t.Errorf("after a correction by %v the session doesn't end", step)
		}
		_, _, err = d.SignInByCode("console", second)
		d.wants(node.Unauthenticated, err)
	}
}

func TestCorrectingTheDateChangesNoDelay(t *testing.T) {
	for _, step := range []time.Duration{year, -year} {
		d := newDesk(t)
		m := d.onMachine()
		for range steps[byUser].free {
			d.wants(node.Unauthenticated, d.try("pc", "lan", "wrong"))
		}
		d.must(m.Set(m.Now().Add(step)))
		d.wants(node.RateLimited, d.try("pc", "lan", "wrong"))
		m.Pass(time.Second)
		d.wants(node.Unauthenticated, d.try("pc", "lan", "wrong"))
	}
}

func (d *desk) giveAppCode(key []byte, phone time.Time) error {
	s, _ := d.signInWith("lan", goodPassword)
	return d.VerifySecondFactor(s, codeAt(key, phone))
}

func TestTheSecondFactorWorksWhileTheTimeIsHeld(t *testing.T) {
	for name, c := range map[string]struct {
		off, wrongBy time.Duration
		needsTwo     bool
	}{
		"off for 30 days":         {off: 30 * oneDay},
		"a leap":                  {wrongBy: year},
		"a leap while it was off": {off: 3 * oneDay, wrongBy: year, needsTwo: true},
	} {
		t.Run(name, func(t *testing.T) {
			d := protectedDesk(t)
			m := d.onMachine()
			key, _ := d.enrolLan()
			m.Pass(time.Hour)
			phone := m.Now().Add(c.off)
			m.Reboot(phone.Add(c.wrongBy))
			d.Clock = m.Clock
			if c.needsTwo {
				d.wants(node.Invalid, d.giveAppCode(key, phone.Add(-time.Hour)))
				d.wants(node.Invalid, d.giveAppCode(key, phone.Add(-30*time.Second)))
			}
			d.must(d.giveAppCode(key, phone))
			d.wants(node.Invalid, d.giveAppCode(key, phone.Add(-30*time.Second)))
			d.wants(node.Invalid, d.giveAppCode(key, phone))
		})
	}
}

func TestASignInUnderNextYearsDateLocksNobodyOut(t *testing.T) {
	d := protectedDesk(t)
	m := d.onMachine()
	key, _ := d.enrolLan()
	d.must(m.Set(d.clock.Add(year)))
	d.must(d.giveAppCode(key, m.Now()))
	d.must(m.Set(d.clock))
	d.wants(node.Invalid, d.giveAppCode(key, m.Now())) // She has enrolled with this one.
	m.Pass(time.Minute)
	d.must(d.giveAppCode(key, m.Now()))
	d.wants(node.Invalid, d.giveAppCode(key, m.Now()))
}

func TestAnotherMachinesCodeWorksAfterLongDowntimeAndIsNotRevived(t *testing.T) {
	box, laptop := newDesk(t), newDesk(t)
	m := laptop.onMachine()
	laptop.Neighbours = func() []Pair { return []Pair{boxToLaptop} }
	signIn := func() error {
		code, _, err := box.NewCodeElsewhere(boxToLaptop, "lan")
		box.must(err)
		_, _, err = laptop.SignInByCode("s", code)
		return err
	}
	box.clock = box.clock.Add(30 * oneDay)
	m.Reboot(box.clock)
	laptop.Clock = m.Clock
	laptop.must(signIn())

	laptop.must(m.Set(box.clock))
	m.Pass(3 * oneDay)
	m.SetSystem(box.clock)
	laptop.wants(node.Unauthenticated, signIn())
	laptop.must(m.Set(box.clock))
	laptop.wants(node.Unauthenticated, signIn())
}

func TestAnotherMachinesCodeWorksWithADeadBatteryOnceConnected(t *testing.T) {
	box, laptop := newDesk(t), newDesk(t)
	m := laptop.onMachine()
	m.Reboot(time.Date(2009, 1, 1, 0, 0, 0, 0, time.UTC))
	laptop.Clock, laptop.Neighbours = m.Clock, func() []Pair { return []Pair{boxToLaptop} }
	box.clock = box.clock.Add(3 * oneDay)
	code, _, err := box.NewCodeElsewhere(boxToLaptop, "lan")
	box.must(err)
	m.Hear(clock.Peer{Device: "box", Time: box.clock})
	_, _, err = laptop.SignInByCode("s", code)
	laptop.must(err)
}

// codeAt returns the code that an authenticator app with a key shows at a time.
func codeAt(key []byte, at time.Time) string { return totp(key, stepOf(at)) }
