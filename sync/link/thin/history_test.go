package thin

import (
	"bytes"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/flynn/noise"

	"github.com/vungxa/vungxa/sync/linetest/line"
)

func percentile(times []time.Duration, percent int) time.Duration {
	return slices.Sorted(slices.Values(times))[(len(times)*percent+99)/100-1]
}

func lossless(bitsPerSecond int64) line.Shape {
	shape := line.Satellite.Up
	shape.BitsPerSecond, shape.Loss = bitsPerSecond, 0
	return shape
}

// With 1.5 s and 10 % loss, nine of ten short syncs need no retry. A backlog like 300 saves needs at most one.
func TestSlowTail(t *testing.T) {
	const runs = 15
	t.Logf("seeds 0 to %d", runs-1)
	var edits, reconnections, backlogs []time.Duration
	for seed := range uint64(runs) {
		synctest.Test(t, func(t *testing.T) {
			o := newOffice(t, line.Satellite.Up, seed, nil)
			o.firstSync()
			for range 10 {
				edits = append(edits, o.oneEdit().took)
			}
			for range 10 {
				reconnections = append(reconnections, o.reconnect().took)
			}
			for range 3 {
				backlogs = append(backlogs, o.reconnect(1500).took)
			}
		})
	}
	for _, c := range []struct {
		name  string
		times []time.Duration
		most  time.Duration
	}{
		{"an edit", edits, 2 * time.Second}, {"reconnecting", reconnections, 2 * time.Second},
		{"a backlog", backlogs, 6 * time.Second},
	} {
		if p90 := percentile(c.times, 90); p90 > c.most {
			t.Errorf("%s takes %s at p90; want at most %s", c.name, p90, c.most)
		}
	}
}

func TestACleanLinkCarriesNothingTwice(t *testing.T) {
	for _, bits := range []int64{9600, 64_000} {
		synctest.Test(t, func(t *testing.T) {
			o := newOffice(t, lossless(bits), 1, nil)
			o.firstSync()
			o.reconnect(1500)
			o.reconnect(5000, 5000, 5000, 5000)
			idle, edit := o.reconnect(), o.oneEdit()
			if n := o.repeats(); n != [2]int{} || idle.bytes != 256 || edit.bytes > 280 {
				t.Errorf("%d bit/s: %v repeats, %d B idle, %d B an edit", bits, n, idle.bytes, edit.bytes)
			}
		})
	}
}

func TestAnOutageStartsNoCopies(t *testing.T) {
	for _, outage := range []time.Duration{8 * time.Second, 25 * time.Second, 5 * time.Minute} {
		for _, name := range []string{"an edit", "a call"} {
			synctest.Test(t, func(t *testing.T) {
				o := newOffice(t, lossless(64_000), 1, nil)
				o.firstSync()
				o.oneEdit()
				from := time.Since(o.box.socket.air.began)
				if name == "a call" {
					from += time.Minute // the session ends first
				}
				for _, s := range o.sockets {
					s.isDown = func(at time.Duration) bool { return at >= from && at < from+outage }
				}
				if name == "a call" {
					o.reconnect()
				} else {
					o.oneEdit()
				}
				o.repeats()
				o.oneEdit()
				o.reconnect()
				if n := o.repeats(); n != [2]int{} {
					t.Errorf("%s in an outage of %s: %v repeats after it", name, outage, n)
				}
			})
		}
	}
}

// A call is repeated too early once, and that isn't taken for a loss.
func TestALongerRoundTripStartsNoCopies(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, line.Shape{Delay: 100 * time.Millisecond}, 1, nil)
		o.firstSync()
		o.shape = lossless(64_000)
		o.reconnect()
		o.repeats()
		o.reconnect()
		o.oneEdit()
		if n := o.repeats(); n != [2]int{} {
			t.Errorf("%v repeats", n)
		}
	})
}

func TestCopiesFollowALossForAnHourUnlessTheAllowanceIsLow(t *testing.T) {
	for loser, name := range []string{"the edit", "the receipt"} {
		synctest.Test(t, func(t *testing.T) {
			low := make(chan bool, 1)
			o := newOffice(t, lossless(64_000), 1, func() bool { return len(low) > 0 })
			o.firstSync()
			want := func(when string, n [2]int) {
				t.Helper()
				o.repeats()
				o.oneEdit()
				o.reconnect()
				if got := o.repeats(); min(got[0], 1) != n[0] || min(got[1], 1) != n[1] {
					t.Errorf("%s was lost; %s: %v repeats; want %v (1: any)", name, when, got, n)
				}
			}
			o.oneEdit()
			lost := 0
			o.sockets[loser].isDown = func(time.Duration) bool { lost++; return lost == 1 }
			if took := o.oneEdit().took; took > 3800*time.Millisecond {
				t.Errorf("%s was lost, and the probe came late: %s", name, took)
			}
			want("at once", [2]int{1, 1})
			low <- true
			want("with a low allowance", [2]int{})
			<-low
			want("with a new allowance", [2]int{1, 1})
			time.Sleep(lossyFor)
			want("an hour later", [2]int{})
		})
	}
}

func TestALostCallIsRepeatedAfterTheRememberedRoundTrip(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, line.Shape{Delay: 150 * time.Millisecond}, 1, nil)
		o.firstSync()
		o.reconnect()
		callAt, lost := time.Since(o.box.socket.air.began)+time.Minute, 0
		o.sockets[0].isDown = func(at time.Duration) bool {
			if at >= callAt {
				lost++
			}
			return lost == 1
		}
		if took := o.reconnect().took; took < 600*time.Millisecond || took > 1500*time.Millisecond {
			t.Errorf("it took %s; want two round trips to 1.5 s", took)
		}
	})
}

func TestTheFirstWindowFollowsTheRememberedRate(t *testing.T) {
	for _, c := range []struct{ bits, least, most float64 }{{9600, 2, 4}, {64e3, 10, 10}} {
		w := newWorld(t, 1, model{bits: c.bits, delay: 750 * time.Millisecond})
		a, b := w.end("a", addrA), w.end("b", addrB)
		near, far := w.dial(a, b, "b")
		if near.l.congestion.window != minWindow {
			t.Errorf("an unknown link begins with %.0f B", near.l.congestion.window)
		}
		w.pour(b, near, far, 30*time.Second)
		near, _ = w.dial(a, b, "b")
		if packets := near.l.congestion.window / fullPacket; packets < c.least || packets > c.most {
			t.Errorf("%.0f bit/s: %.1f packets; want %.0f to %.0f", c.bits, packets, c.least, c.most)
		}
		b.move(addrC)
		if near, _ = w.dial(a, b, "b"); near.l.congestion.window != minWindow {
			t.Errorf("another address begins with %.0f B", near.l.congestion.window)
		}
	}
}

func TestReplaysLeaveNoHistory(t *testing.T) {
	w := newWorld(t, 1, model{delay: 300 * time.Millisecond})
	a, b := w.end("a", addrA), w.end("b", addrB)
	var recorded [][]byte
	w.tap = func(from netip.AddrPort, d *Datagram) bool {
		if from == addrA {
			recorded = append(recorded, d.B)
		}
		return true
	}
	near, far := w.dial(a, b, "b", frames(1, 50)...)
	w.talk(5*time.Second, b, near, far, func() bool { return false })
	exchange(t, w, b, near, far)
	replay := func(to *end) {
		for _, d := range recorded {
			to.e.Receive(w.now, addrA, d)
		}
	}
	before, sent := maps.Clone(b.e.histories), b.packets
	replay(b)
	w.run(5*time.Second, nil)
	if !maps.Equal(b.e.histories, before) || b.packets != sent {
		t.Errorf("the history is %v, and was %v; %d datagrams in reply", b.e.histories, before, b.packets-sent)
	}
	restarted := w.end("b", addrB)
	replay(restarted)
	w.talk(10*time.Minute, restarted, &side{}, &side{w: w, write: frames(5, 1000)}, func() bool { return false })
	if len(restarted.e.histories) != 0 {
		t.Errorf("after a restart: %v", restarted.e.histories)
	}
}

func TestHistoriesAreBounded(t *testing.T) {
	w, _, b, _, far := meet(t)
	clear(b.e.histories)
	far.l.confirmed, far.l.path.valid = true, true
	for i := range maxHistories + 2 {
		far.l.peer, far.l.history.measured = fmt.Append(nil, i), w.now.Add(time.Duration(i))
		far.l.remember()
	}
	if _, kept := b.e.histories["1"]; kept || len(b.e.histories) != maxHistories {
		t.Errorf("%d histories; the second oldest is kept: %v", len(b.e.histories), kept)
	}
}

// Whoever steals the province's key and has recorded the calls finds a greeting in each, and nothing else.
func TestNoRecordTravelsInACall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, lossless(64_000), 1, nil)
		o.firstSync()
		o.reconnect(20)
		o.reconnect(1500)
		var kinds []byte
		for _, d := range o.sockets[0].datagrams {
			if d[0]&typeMask != typeInitial {
				continue
			}
			thief, err := noise.NewHandshakeState(noise.Config{
				CipherSuite: suite, Pattern: noise.HandshakeIK, Prologue: prologue, StaticKeypair: newStatic(o.hub.key).pair,
			})
			must(t, err)
			plain, _, _, err := thief.ReadMessage(nil, d[1+macBytes:])
			must(t, err)
			inCall, err := decodeFrames(plain[0], plain[1:])
			must(t, err)
			for _, f := range inCall {
				kinds = append(kinds, f[1])
			}
		}
		if hello, resume := byte(0), byte(1); !bytes.Equal(kinds, []byte{hello, resume, resume}) {
			t.Errorf("the calls hold messages of the kinds %v", kinds)
		}
	})
}
