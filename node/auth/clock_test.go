package auth

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/clock/clocktest"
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
