package transport

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"log/slog"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/sync/link/thin"
	"github.com/vungxa/vungxa/sync/replica"
)

const (
	tcp, udp = "tcp", "udp"

	fibre, satellite = 20 * time.Millisecond, 1500 * time.Millisecond

	stallTime = 2 * time.Minute
)

// conditions are those of an office's link.
type conditions struct {
	roundTrip    time.Duration
	noTCP, noUDP bool
	downUntil    time.Time // both carriers keep trying, and get through after it
	lateTCP      time.Duration
	patienceTCP  time.Duration // 0 means 30 s
}

// office calls its province through a Chooser, as a replica does.
type office struct {
	t       *testing.T
	chooser *Chooser
	now     func() time.Time
	conn    replica.Conn // the present one
	aborted atomic.Int32

	mu sync.Mutex // guards what follows
	conditions
	stored    Memory
	dialled   []string
	dialledAt time.Time
	last      *modelConn // the latest that the province has accepted
}

// newOffice needs virtual time.
func newOffice(t *testing.T, link conditions) *office {
	o := &office{t: t, conditions: link, now: time.Now}
	o.restart()
	t.Cleanup(func() {
		o.hangUp()
		time.Sleep(time.Hour) // Moves end.
	})
	return o
}

func (o *office) locked(do func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	do()
}

func (o *office) restart() {
	o.hangUp()
	o.chooser = NewChooser(Config{
		Fast: modelCarrier{o: o, kind: tcp}, Thin: modelCarrier{o: o, kind: udp},
		ThinAddress: func(ed25519.PublicKey) string { return udp },
		AbortThin:   func(ed25519.PublicKey) { o.aborted.Add(1) },
		Recall:      func(ed25519.PublicKey) (m Memory) { o.locked(func() { m = o.stored }); return m },
		Remember:    func(_ ed25519.PublicKey, m Memory) { o.locked(func() { o.stored = m }) },
		Now:         o.now, Log: slog.New(slog.DiscardHandler),
	})
}

func (o *office) hangUp() {
	if o.conn != nil {
		_ = o.conn.Close()
	}
}

// connect calls until the province answers, and returns how long that took.
func (o *office) connect() time.Duration {
	o.hangUp()
	for began := time.Now(); time.Since(began) < 24*time.Hour; {
		conn, err := o.chooser.Dial(o.t.Context(), tcp, ed25519.PublicKey("province"))
		if err == nil {
			if _, err = conn.ReadFrame(); err == nil {
				o.conn = conn
				return time.Since(began)
			}
			_ = conn.Close()
		}
		if !errors.Is(err, replica.ErrOtherWay) {
			time.Sleep(time.Second)
		}
	}
	o.t.Fatal("the office doesn't connect")
	return 0
}

// stay keeps a session for some time, sends at a rate, and calls again when its connection is moved.
func (o *office) stay(d time.Duration, bitsPerSecond int) {
	for began := time.Now(); time.Since(began) < d; time.Sleep(100 * time.Millisecond) {
		if o.conn.WriteFrames([][]byte{make([]byte, bitsPerSecond/80)}) != nil {
			o.connect()
		}
	}
}

// want checks the calls since the last check, and which carrier the province has last answered on.
func (o *office) want(what, on string, dialled ...string) {
	o.t.Helper()
	o.locked(func() {
		o.t.Helper()
		if o.last.kind != on || !slices.Equal(o.dialled, dialled) {
			o.t.Errorf("%s: on %s after %v; want %s after %v", what, o.last.kind, o.dialled, on, dialled)
		}
		o.dialled = nil
	})
}

// endsOn is like want, and accepts any calls.
func (o *office) endsOn(what, on string) {
	o.t.Helper()
	o.want(what, on, o.dialled...)
}

type modelCarrier struct {
	replica.Carrier
	o    *office
	kind string
}

func (m modelCarrier) Dial(ctx context.Context, _ string, _ ed25519.PublicKey) (replica.Conn, error) {
	var link conditions
	m.o.locked(func() {
		link, m.o.dialled = m.o.conditions, append(m.o.dialled, m.kind)
		if time.Now().Equal(m.o.dialledAt) { // Calls that begin side by side have no order.
			slices.Sort(m.o.dialled[max(len(m.o.dialled)-2, 0):])
		}
		m.o.dialledAt = time.Now()
	})
	conn := &modelConn{o: m.o, kind: m.kind, closed: make(chan struct{})}
	outage := max(time.Until(link.downUntil), 0)
	if m.kind == udp {
		if !link.noUDP {
			conn.hello = time.After(outage + link.roundTrip)
		}
		return conn, nil
	}
	if patience := cmp.Or(link.patienceTCP, 30*time.Second); link.noTCP || outage > patience {
		limited, cancel := context.WithTimeout(ctx, patience)
		defer cancel()
		<-limited.Done()
		return nil, limited.Err()
	}
	select {
	case <-time.After(outage + 4*link.roundTrip + link.lateTCP):
		conn.hello = time.After(0)
		return conn, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

type modelConn struct {
	replica.Conn
	o      *office
	kind   string
	hello  <-chan time.Time
	stalls bool
	once   sync.Once
	closed chan struct{}
}

func (c *modelConn) ReadFrame() ([]byte, error) {
	var stalled <-chan time.Time
	if c.stalls {
		stalled = time.After(stallTime)
	}
	select {
	case <-stalled:
		return nil, thin.ErrStalled
	case <-c.hello:
		c.o.locked(func() { c.o.last = c })
		return []byte("hello"), nil
	case <-c.closed:
		return nil, net.ErrClosed
	}
}

func (c *modelConn) WriteFrames([][]byte) error {
	select {
	case <-c.closed:
		return net.ErrClosed
	default:
		return nil
	}
}

func (c *modelConn) isOpen() bool { return c.WriteFrames(nil) == nil }

func (c *modelConn) PeerKey() ed25519.PublicKey { return ed25519.PublicKey("peer") }

func (c *modelConn) Close() error {
	c.once.Do(func() { close(c.closed) })
	return nil
}

func TestGoodLinkStaysOnTCP(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: fibre})
		for range 3 {
			o.connect()
			o.stay(time.Minute, 0)
			o.want("a call", tcp, tcp)
		}
	})
}

func TestSlowLinkCallsOverTheThinLinkFirstAlsoAfterARestart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: satellite})
		o.connect()
		o.want("the first call", tcp, tcp)
		for range 3 {
			o.restart()
			if took := o.connect(); took != satellite {
				t.Errorf("reconnecting took %s; want one round trip", took)
			}
			o.stay(time.Minute, 64e3)
			o.want("a later call", udp, udp)
		}
	})
}

func TestLostPacketInAHandshakeMakesTheThinLinkGoFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: 100 * time.Millisecond, lateTCP: time.Second})
		o.connect()
		o.connect()
		o.want("the second call", udp, tcp, udp)
	})
}

func TestLinkThatProvesGoodGoesBackToTCP(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: satellite})
		o.connect()
		o.connect()
		o.want("while it is slow", udp, tcp, udp)
		o.roundTrip = fibre
		for range 3 {
			o.connect()
			o.stay(time.Minute, 0)
		}
		o.want("after three quick calls", tcp, udp, udp, udp, tcp)
		o.restart()
		o.connect()
		o.want("after a restart", tcp, tcp)
	})
}

func TestNetworkThatDropsUDPCostsOneShortWaitWhateverTheClockSays(t *testing.T) {
	for _, leap := range []time.Duration{0, 10 * 365 * 24 * time.Hour, -10 * 365 * 24 * time.Hour} {
		synctest.Test(t, func(t *testing.T) {
			o := newOffice(t, conditions{roundTrip: satellite, noUDP: true})
			byTCP := o.connect()
			if took := o.connect(); took != byTCP+5*time.Second || o.aborted.Load() != 2 {
				t.Errorf("the second call took %s, and %d were aborted", took, o.aborted.Load())
			}
			o.stay(time.Minute, 0)
			o.want("finding it out", tcp, tcp, udp, tcp, udp, udp)
			o.now = func() time.Time { return time.Now().Add(leap) }
			for range 14 {
				o.restart()
				if took := o.connect(); took != byTCP {
					t.Errorf("a later call took %s; want %s", took, byTCP)
				}
				o.stay(time.Minute, 0)
				o.want("a later call", tcp, tcp)
			}
			o.noUDP = false
			o.connect()
			o.stay(time.Minute, 0)
			o.want("when UDP is tried again", udp, tcp, udp)
		})
	}
}

func TestShortSessionsAlsoRememberThatUDPIsDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: satellite, noUDP: true})
		for range 4 {
			o.restart()
			o.connect()
		}
		o.want("four calls", tcp, tcp, udp, tcp, udp, tcp, tcp)
	})
}

func TestThinLinkIsTriedAgainWhenTCPFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: satellite, noTCP: true})
		o.stored = Memory{Poor: proved, SkipThin: dropped}
		o.connect()
		o.connect()
		o.want("two calls", udp, tcp, tcp, udp, udp)
	})
}

func TestOutageChangesNoJudgementWheneverItEnds(t *testing.T) {
	for roundTrip, on := range map[time.Duration]string{fibre: tcp, satellite: udp} {
		for outage := time.Second; outage < 2*time.Minute; outage += time.Second {
			synctest.Test(t, func(t *testing.T) {
				o := newOffice(t, conditions{roundTrip: roundTrip})
				o.connect()
				o.connect()
				o.downUntil = time.Now().Add(outage)
				o.connect()
				o.stay(time.Minute, 0)
				o.endsOn("after an outage of "+outage.String(), on)
				o.restart()
				o.connect()
				o.stay(time.Minute, 0)
				if o.endsOn("after a restart", on); o.stored.SkipThin != 0 {
					t.Errorf("an outage of %s is remembered as %+v", outage, o.stored)
				}
			})
		}
	}
}

func TestGoodLinkEndsOnTCPAfterOneLongOutageUponAnother(t *testing.T) {
	for outage := 10 * time.Second; outage < 2*time.Minute; outage += time.Second {
		synctest.Test(t, func(t *testing.T) {
			o := newOffice(t, conditions{roundTrip: fibre})
			for range 3 {
				o.downUntil = time.Now().Add(outage)
				o.connect()
				o.stay(time.Minute, 0)
				o.endsOn("after an outage of "+outage.String(), tcp)
			}
		})
	}
}

func TestNetworkThatBlocksTCPWaitsForItOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: fibre, noTCP: true})
		o.connect()
		for range 10 {
			o.stay(time.Minute, 0)
			o.restart()
			if took := o.connect(); took != fibre {
				t.Errorf("a later call took %s", took)
			}
		}
	})
}

func TestVerySlowTCPStillConnectsWhereUDPIsDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: 7 * time.Second, noUDP: true})
		o.connect()
		o.want("the first connection", tcp, tcp, tcp, udp)
	})
}

func TestFastTransferMovesToTCPAndStaysThere(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: satellite})
		o.stored = Memory{Poor: proved}
		o.connect()
		o.stay(time.Minute, 170e3) // the thin link's window in each round trip
		o.want("a transfer", tcp, udp, tcp)
		o.stay(20*time.Minute, 800e3)
		o.connect()
		o.stay(20*time.Minute, 0)
		o.want("a call in the midst of it", tcp, tcp)
		o.connect()
		o.want("a call long after it", udp, udp)
	})
}

func TestFastTransferStaysOnTheThinLinkWhereTCPIsBlocked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: satellite, noTCP: true})
		o.stored = Memory{Poor: proved}
		o.connect()
		o.stay(15*time.Minute, 800e3)
		o.want("a quarter of an hour", udp, udp, tcp, tcp)
	})
}

func TestMovedConnectionIsClosedIfNobodyCallsAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: satellite})
		o.stored = Memory{Poor: proved, SkipThin: doubted}
		o.connect()
		time.Sleep(time.Minute)
		if o.want("the move", udp, tcp, udp); o.last.isOpen() {
			t.Error("the new connection is still open")
		}
	})
}

func TestThinOnlyAddressNeverCallsByTCP(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: 20 * time.Second})
		conn, err := o.chooser.Dial(o.t.Context(), ThinOnly+udp, ed25519.PublicKey("province"))
		if err == nil {
			_, err = conn.ReadFrame()
		}
		if o.conn = conn; err != nil {
			t.Fatal(err)
		}
		o.stay(time.Minute, 800e3)
		o.want("a fast transfer", udp, udp)
	})
}

// stall waits until the present connection, which is a thin one, has stalled.
func (o *office) stall() {
	o.t.Helper()
	o.endsOn("before a stall", udp)
	o.locked(func() { o.last.stalls = true })
	if _, err := o.conn.ReadFrame(); !errors.Is(err, thin.ErrStalled) {
		o.t.Fatalf("got %v; want a stall", err)
	}
}

func TestOfficeLeavesAThinLinkThatAnswersAndThenStalls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: satellite})
		o.stored = Memory{Poor: proved}
		for range 2 {
			o.restart()
			o.connect()
			o.stall()
			o.connect()
			o.stay(time.Hour, 0)
			o.want("after a stall", tcp, tcp)
		}
		for range 3 {
			o.restart()
			o.connect()
			o.want("after two stalls", tcp, tcp)
			o.downUntil = time.Now().Add(time.Hour)
			o.connect()
			o.stay(time.Minute, 0)
			o.endsOn("after an outage", tcp)
		}
	})
}

func TestStallInAnOutageKeepsTheThinLinkFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: satellite})
		o.stored = Memory{Poor: proved}
		o.connect()
		for range 3 {
			o.stall()
			o.downUntil = time.Now().Add(5 * time.Minute)
			o.connect()
			o.stay(time.Minute, 0)
			o.endsOn("after the outage", udp)
			if took := o.connect(); took != satellite {
				t.Errorf("the next call took %s; want one round trip", took)
			}
		}
	})
}

func TestDroppedUDPDoesNotDelayTheEndOfAnOutage(t *testing.T) {
	for roundTrip, known := range map[time.Duration]Memory{fibre: {}, satellite: {Poor: proved, SkipThin: dropped}} {
		for outage := time.Minute; outage < 2*time.Minute; outage += time.Second {
			synctest.Test(t, func(t *testing.T) {
				o := newOffice(t, conditions{roundTrip: roundTrip, noUDP: true, patienceTCP: 10 * time.Second})
				o.stored, o.downUntil = known, time.Now().Add(outage)
				if late := o.connect() - outage - 4*roundTrip; late > time.Second {
					t.Errorf("after an outage of %s, the office is %s later than by TCP alone", outage, late)
				}
				if known.SkipThin > 0 && o.connect() != 4*roundTrip {
					t.Errorf("after an outage of %s, the office waits for UDP again", outage)
				}
			})
		}
	}
}

func TestVerySlowThinLinkStillConnectsWhereTCPIsBlocked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: 12 * time.Second, noTCP: true})
		for range 3 {
			if took := o.connect(); took > time.Minute {
				t.Errorf("connecting took %s", took)
			}
			o.stay(time.Minute, 0)
		}
	})
}

func TestSummonMovesOwnThinCallToTCP(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: satellite})
		o.stored = Memory{Poor: proved}
		o.connect()
		go o.chooser.Summon(o.t.Context(), ed25519.PublicKey("province"))
		o.stay(time.Minute, 0)
		o.want("for a page", tcp, udp, tcp)
		o.chooser.Summon(o.t.Context(), ed25519.PublicKey("province"))
		o.stay(time.Minute, 0)
		o.want("for another page", tcp)
	})
}

// overdue tells the office whether its frames on the thin link are overdue.
func (o *office) overdue(is bool) { o.chooser.ThinOverdue(ed25519.PublicKey("province"), is) }

func TestOverdueThinLinkMovesToTCPAtOnceAndIsRememberedTheSecondTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, conditions{roundTrip: satellite})
		o.stored = Memory{Poor: proved}
		for range 2 {
			o.restart()
			o.connect()
			o.overdue(true)
			o.stay(4*satellite+time.Second, 0)
			o.want("after connecting by TCP", tcp, udp, tcp)
			o.stay(time.Hour, 0)
			o.want("an hour later", tcp)
		}
		o.restart()
		o.connect()
		o.want("the third time", tcp, tcp)
	})
}

func TestOverdueThinLinkLivesThroughAnOutageWithOneCallByTCP(t *testing.T) {
	// The thin link is back before TCP has connected, or after TCP has given up.
	for _, outage := range []time.Duration{5 * time.Second, 100 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			o := newOffice(t, conditions{roundTrip: satellite})
			o.stored = Memory{Poor: proved, Stalled: true}
			o.connect()
			o.locked(func() { o.downUntil = time.Now().Add(outage) })
			o.overdue(true)
			o.stay(outage+satellite, 0)
			o.overdue(false)
			o.stay(time.Hour, 0)
			if o.want("after the outage", udp, udp, tcp); o.stored != (Memory{Poor: proved}) {
				t.Errorf("an outage of %s is remembered as %+v", outage, o.stored)
			}
			o.connect()
			o.want("the next call", udp, udp)
		})
	}
}
