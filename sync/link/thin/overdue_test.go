package thin

import (
	"crypto/ed25519"
	"net/netip"
	"slices"
	"testing"
	"time"
)

// watched is an open connection whose caller notes what Config.Overdue is told.
type watched struct {
	*world
	b         *end
	near, far *side
	told      []bool
}

func newWatched(t *testing.T, seed uint64, line model) *watched {
	w := &watched{world: newWorld(t, seed, line)}
	note := func(c *Config) { c.Overdue = func(_ ed25519.PublicKey, is bool) { w.told = append(w.told, is) } }
	a := w.end("a", addrA, note)
	w.b = w.end("b", addrB, note)
	w.near, w.far = w.dial(a, w.b, "b", frames(1, 20)...)
	w.far.write = frames(1, 20)
	w.pass(time.Minute)
	return w
}

func (w *watched) pass(d time.Duration) { w.talk(d, w.b, w.near, w.far, func() bool { return false }) }

func TestCallerLearnsSoonThatFramesDoNotGetThrough(t *testing.T) {
	small := func(_ netip.AddrPort, d *Datagram) bool { return len(d.B) < 600 }
	mixed := slices.Concat(frames(1, MaxFrame), frames(3, 20))
	for name, c := range map[string]struct {
		passes   func(netip.AddrPort, *Datagram) bool
		up, down [][]byte
		within   time.Duration
	}{
		"UDP is blocked":           {func(netip.AddrPort, *Datagram) bool { return false }, frames(1, 100), nil, 16},
		"large ones are lost up":   {small, mixed, nil, 16},
		"large ones are lost down": {small, nil, frames(5, MaxFrame), 18}, // The address is validated first.
	} {
		w := newWatched(t, 1, model{delay: 750 * time.Millisecond})
		w.tap, w.near.write, w.far.write = c.passes, c.up, c.down
		if w.pass(14 * time.Second); w.told != nil {
			t.Errorf("%s: told %v too early", name, w.told)
		}
		if w.pass((c.within - 14) * time.Second); !slices.Equal(w.told, []bool{true}) {
			t.Errorf("%s: told %v after %d s", name, w.told, c.within)
		}
		w.pass(time.Minute)
		w.tap = func(netip.AddrPort, *Datagram) bool { return true }
		if w.pass(time.Minute); !slices.Equal(w.told, []bool{true, false}) {
			t.Errorf("%s: told %v once the path is mended", name, w.told)
		}
		sameFrames(t, name, w.far.got[1:], c.up)
		sameFrames(t, name, w.near.got[1:], c.down)
	}
}

func TestIdleOrSlowLinkIsNotOverdue(t *testing.T) {
	for seed := range uint64(20) {
		w := newWatched(t, seed, model{bits: 9600, delay: 750 * time.Millisecond, loss: 0.1})
		w.pass(time.Hour)
		w.near.write = frames(100, MaxFrame)
		if w.pass(time.Hour); w.told != nil || len(w.far.got) != 101 {
			t.Errorf("seed %d: told %v, and %d frames have arrived", seed, w.told, len(w.far.got))
		}
	}
}

func TestProbeIsAnsweredAndNeverAccepted(t *testing.T) {
	w := newWorld(t, 1, model{delay: 750 * time.Millisecond})
	a, b := w.end("a", addrA), w.end("b", addrB)
	near, far := w.dial(a, b, "b")
	near.l.probing = true
	lost := false
	w.tap = func(from netip.AddrPort, _ *Datagram) bool { // The first answer is lost.
		passes := lost || from == addrA
		lost = lost || from == addrB
		return passes
	}
	w.talk(time.Hour, b, near, far, func() bool { return false })
	if over, err := near.l.Over(); !over || err != nil || far.l != nil || a.packets != 2 || len(b.e.lines) != 0 {
		t.Errorf("over: %v, %v; accepted: %v; %d calls; %d lines left", over, err, far.l != nil, a.packets, len(b.e.lines))
	}
}
