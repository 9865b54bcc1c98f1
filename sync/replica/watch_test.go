package replica_test

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/sync/replica"
)

// bufferedCarrier takes all that is written at once, like a kernel, and passes on one frame in each pace.
type bufferedCarrier struct {
	replica.Carrier
	pace atomic.Int64
}

type bufferedConn struct {
	replica.Conn
	queue   chan []byte
	stop    context.CancelFunc
	passing sync.WaitGroup
}

func (b *bufferedCarrier) Dial(ctx context.Context, address string, key ed25519.PublicKey) (replica.Conn, error) {
	inner, err := b.Carrier.Dial(ctx, address, key)
	if err != nil {
		return nil, err
	}
	open, stop := context.WithCancel(context.Background())
	c := &bufferedConn{Conn: inner, queue: make(chan []byte, 4096), stop: stop}
	c.passing.Go(func() {
		for {
			var frame []byte
			select {
			case frame = <-c.queue:
			case <-open.Done():
				return
			}
			select {
			case <-time.After(time.Duration(b.pace.Load())):
			case <-open.Done():
				return
			}
			if inner.WriteFrames([][]byte{frame}) != nil {
				return
			}
		}
	})
	return c, nil
}

func (c *bufferedConn) WriteFrames(frames [][]byte) error {
	for _, frame := range frames {
		c.queue <- frame
	}
	return nil
}

func (c *bufferedConn) Close() error {
	c.stop()
	defer c.passing.Wait()
	return c.Conn.Close()
}

func TestAConnectionIsCheckedOnlyWhenItIsCloggedOrSilent(t *testing.T) {
	const fast, slow, dead = time.Millisecond, 240 * time.Millisecond, time.Hour
	for name, c := range map[string]struct {
		before, after time.Duration
		file, save    bool
		patiences     []time.Duration
	}{
		"a fast link":             {before: fast, after: fast, file: true, save: true},
		"2G":                      {before: slow, after: slow, file: true, save: true},
		"an idle dead link":       {before: fast, after: dead},
		"a save on a dead link":   {fast, dead, false, true, []time.Duration{30 * time.Second}},
		"a link that falls to 2G": {fast, slow, true, false, []time.Duration{4 * time.Second}},
	} {
		synctest.Test(t, func(t *testing.T) {
			net, _, box, hub := office(t)
			net.window = 1 << 20
			if content := make([]byte, 3_000_000); c.file {
				box.files, hub.files = newShelf(string(content)), newShelf()
				hub.files.wanted = [][32]byte{sha256.Sum256(content)}
			}
			var patiences []time.Duration
			link := &bufferedCarrier{}
			box.configure = func(cfg *replica.Config) {
				link.Carrier, cfg.Carrier = cfg.Carrier, link
				cfg.Check = func(_ context.Context, _ ed25519.PublicKey, patience time.Duration) {
					patiences = append(patiences, patience)
					net.cutAll()
				}
			}
			link.pace.Store(int64(c.before))
			start(hub, box)
			time.Sleep(2 * time.Second)
			if link.pace.Store(int64(c.after)); c.save {
				box.save(1)
			}
			time.Sleep(20 * time.Second)
			if halt(box, hub); !slices.Equal(patiences, c.patiences) {
				t.Errorf("%s: checks with the patiences %v, want %v", name, patiences, c.patiences)
			}
		})
	}
}

// unansweredCarrier counts its calls, and gives each up after ten seconds.
type unansweredCarrier struct {
	replica.Carrier
	calls atomic.Int32
}

func (u *unansweredCarrier) Dial(ctx context.Context, _ string, _ ed25519.PublicKey) (replica.Conn, error) {
	u.calls.Add(1)
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	<-ctx.Done()
	return nil, ctx.Err()
}

func TestCallsFollowTheHurryTheNetworkAndTheHours(t *testing.T) {
	for name, c := range map[string]struct {
		within      time.Duration
		hours       []replica.Hours
		least, most int32 // calls in ten minutes
	}{
		"idle":              {least: 12, most: 21},
		"hurried":           {within: 10 * time.Second, least: 60, most: 60},
		"outside its hours": {within: 10 * time.Second, hours: []replica.Hours{{From: time.Hour, To: 2 * time.Hour}}},
	} {
		synctest.Test(t, func(t *testing.T) {
			_, laptop, _, _ := office(t)
			laptop.peers[0].Terms.Hours = c.hours
			link := &unansweredCarrier{}
			laptop.configure = func(cfg *replica.Config) {
				link.Carrier, cfg.Carrier = cfg.Carrier, link
				cfg.Unanswered = func(ed25519.PublicKey, error) time.Duration { return c.within }
			}
			laptop.start()
			time.Sleep(595 * time.Second)
			before := link.calls.Load()
			laptop.r.NetworkChanged()
			synctest.Wait()
			if more := link.calls.Load() - before; before < c.least || before > c.most || more != min(c.most, 1) {
				t.Errorf("%s: %d calls, and %d when the network changed", name, before, more)
			}
			laptop.halt()
		})
	}
}

// muteCarrier's first call seems to succeed, and its first read fails with err.
type muteCarrier struct {
	replica.Carrier
	replica.Conn
	err    error
	called bool
}

func (m *muteCarrier) Dial(ctx context.Context, address string, key ed25519.PublicKey) (_ replica.Conn, err error) {
	if m.called {
		return m.Carrier.Dial(ctx, address, key)
	}
	m.called = true
	m.Conn, err = m.Carrier.Dial(ctx, address, key)
	return m, err
}

func (m *muteCarrier) ReadFrame() ([]byte, error) { return nil, m.err }

func TestUnansweredCallIsRepeatedAtOnceOnlyIfAnotherWayIsLeft(t *testing.T) {
	for err, atOnce := range map[error]bool{replica.ErrOtherWay: true, io.ErrUnexpectedEOF: false} {
		synctest.Test(t, func(t *testing.T) {
			_, laptop, box, _ := office(t)
			var paced atomic.Bool
			laptop.configure = func(cfg *replica.Config) {
				cfg.Carrier = &muteCarrier{Carrier: cfg.Carrier, err: err}
				cfg.Unanswered = func(ed25519.PublicKey, error) time.Duration { paced.Store(true); return 0 }
			}
			start(box, laptop)
			time.Sleep(400 * time.Millisecond)
			if state := laptop.state(box); state.Connected != atOnce || paced.Load() {
				t.Errorf("after %q: %+v; counted as unanswered: %v", err, state, paced.Load())
			}
			halt(laptop, box)
		})
	}
}

func TestPeerIsCalledAgainWhileTheClockStandsStill(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, laptop, box, _ := office(t)
		stopped := time.Now()
		laptop.configure = func(cfg *replica.Config) { cfg.Now = func() time.Time { return stopped } }
		laptop.start()
		time.Sleep(5 * time.Second)
		box.start()
		time.Sleep(time.Minute)
		if state := laptop.state(box); !state.Connected {
			t.Errorf("a minute after the box has started: %+v", state)
		}
		halt(laptop, box)
	})
}

func TestANewNetworkKeepsASessionAndTheRestAfterIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		net, _, box, hub := office(t)
		box.peers[1].Terms = replica.Terms{Time: 10 * time.Second, Rest: time.Hour}
		start(hub, box)
		for range 12 {
			time.Sleep(5 * time.Second)
			box.r.NetworkChanged()
		}
		if halt(box, hub); net.count() != 1 {
			t.Errorf("%d calls", net.count())
		}
	})
}
