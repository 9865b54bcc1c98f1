package thin

import (
	"context"
	"crypto/ecdh"
	"errors"
	"math/rand/v2"
	"net/netip"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/linetest/line"
	"github.com/vungxa/vungxa/sync/replica"
)

// shaped is a socket behind one direction of a link of package line, which the published benchmarks use too.
type shaped struct {
	*wireless
	line      *line.Line
	isDown    func(at time.Duration) bool
	most      int // bytes in a datagram that passes; 0: any
	latest    time.Duration
	delivered chan struct{}
	datagrams [][]byte // all that were sent
}

func (s *shaped) WriteToUDPAddrPort(b []byte, to netip.AddrPort) (int, error) {
	s.air.mu.Lock()
	defer s.air.mu.Unlock()
	now := time.Since(s.air.began)
	f := inFlight{from: s.at, b: slices.Clone(b)}
	s.sent, s.datagrams = s.sent+len(b)+headerBytes, append(s.datagrams, f.b)
	if s.most > 0 && len(b) > s.most {
		return len(b), nil
	}
	if at, fate := s.line.Send(now, len(b)+headerBytes); fate == line.Delivered && !s.isDown(at) {
		s.latest = max(at, s.latest+time.Microsecond) // timers of one instant fire in any order
		time.AfterFunc(s.latest-now, func() {
			s.air.deliver(to, f)
			select {
			case s.delivered <- struct{}{}:
			default:
			}
		})
	}
	return len(b), nil
}

// office is a box and its province, whose hosts outlast their sessions, on a shaped link in virtual time.
type office struct {
	t         *testing.T
	box, hub  *station
	sockets   [2]*shaped // the box's, and the hub's
	shape     line.Shape
	seed      uint64
	shapings  uint64
	saved     uint64
	delivered chan struct{}
}

func newOffice(t *testing.T, shape line.Shape, seed uint64, frugal func() bool) *office {
	a := newAir(seed, model{})
	o := &office{
		t: t, shape: shape, seed: seed, delivered: make(chan struct{}, 1),
		box: newStation(t, a, "box", identity.RoleBox, addrA), hub: newStation(t, a, "hub", identity.RoleHub, addrB),
	}
	join(t, o.box, o.hub)
	for i, s := range []*station{o.box, o.hub} {
		o.sockets[i] = &shaped{wireless: s.socket, delivered: o.delivered, isDown: func(time.Duration) bool { return false }}
		c := HostConfig{
			Keys: []*ecdh.PrivateKey{s.key}, Directory: s.node.Directory, Now: time.Now,
			Rand: rand.NewChaCha8([32]byte{byte(i)}),
		}
		if s == o.box {
			c.Frugal = frugal
		}
		var err error
		s.host, err = newHost(c, o.sockets[i])
		must(t, err)
		t.Cleanup(func() { must(t, s.host.Close()) })
	}
	o.reshape(shape)
	o.run(o.hub)
	return o
}

// run starts a station's replica, which runs until the test ends or the station is stopped.
func (o *office) run(s *station) {
	var err error
	s.r, err = replica.New(replica.Config{
		Root: identity.Public(root), Certificate: s.node.Certificate, Directory: s.node.Directory,
		Scopes: s.node.Claims.Scopes, Peers: s.peers, Log: s.node, Ingest: s.node.Ingest, Sign: s.node.Sign, Hear: s,
		Notes: s, Carrier: replica.Over(s.host), Now: time.Now, Rand: rand.NewChaCha8([32]byte{1}),
	})
	must(o.t, err)
	ctx, cancel := context.WithCancel(o.t.Context())
	done := make(chan error, 1)
	s.stop = func() { cancel(); must(o.t, <-done); done <- nil }
	o.t.Cleanup(s.stop)
	go func() { done <- s.r.Run(ctx) }()
}

// reshape gives both directions fresh losses, so that one step's traffic doesn't shift those of the next.
func (o *office) reshape(shape line.Shape) {
	o.box.socket.air.mu.Lock()
	defer o.box.socket.air.mu.Unlock()
	for _, s := range o.sockets {
		o.shapings++
		s.line = line.New(shape, rand.New(rand.NewPCG(o.seed, o.shapings)))
	}
}

// step is what a sync cost.
type step struct {
	took  time.Duration
	bytes int
}

// timeStep returns the time from do until the box has heard from the hub and has a receipt for all that it saved, and
// the bytes until a minute after that.
func (o *office) timeStep(do func()) step {
	o.reshape(o.shape)
	spent(o.box, o.hub)
	began := time.Now()
	do()
	for synctest.Wait(); !o.box.r.Peers()[0].Connected || !o.box.received(o.hub, o.saved); synctest.Wait() {
		select {
		case <-o.delivered:
		case <-time.After(10 * time.Minute):
			o.t.Fatalf("seed %d: the sync never ends", o.seed)
		}
	}
	took := time.Since(began)
	time.Sleep(time.Minute)
	up, _, down, _ := spent(o.box, o.hub)
	return step{took, up + down}
}

func (o *office) firstSync() step {
	o.hub.save(3)
	o.save(3)
	return o.timeStep(func() { o.run(o.box) })
}

func (o *office) save(n int) {
	o.box.save(n)
	o.saved += uint64(n)
}

func (o *office) oneEdit() step { return o.timeStep(func() { o.save(1) }) }

// reconnect ends the session, saves values of these sizes that don't compress, and measures the next session.
func (o *office) reconnect(sizes ...int) step {
	lossless := o.shape
	lossless.Loss = 0
	o.reshape(lossless)
	o.box.stop()
	time.Sleep(time.Minute)
	for _, size := range sizes {
		o.saved++
		b := make([]byte, size)
		_, err := rand.NewChaCha8([32]byte{byte(o.saved)}).Read(b)
		must(o.t, err)
		_, err = o.box.node.SaveValue(scope, crdt.ClassRecords, b)
		must(o.t, err)
	}
	return o.timeStep(func() { o.run(o.box) })
}

// repeats returns how many datagrams the box and the hub have sent more than once.
func (o *office) repeats() (n [2]int) {
	o.box.socket.air.mu.Lock()
	defer o.box.socket.air.mu.Unlock()
	for i, s := range o.sockets {
		seen := map[string]bool{}
		for _, b := range s.datagrams {
			if seen[string(b)] {
				n[i]++
			}
			seen[string(b)] = true
		}
		s.datagrams = nil
	}
	return n
}

// The caller has to learn of such a path, so that it can take TCP instead.
func TestCallerSeesAStallWhereOnlySmallDatagramsPass(t *testing.T) {
	for side, within := range []time.Duration{3 * time.Minute, 7 * time.Minute} { // the limits in DESIGN.md
		synctest.Test(t, func(t *testing.T) {
			o := newOffice(t, line.Shape{}, 1, nil)
			o.firstSync()
			o.box.socket.air.mu.Lock()
			o.sockets[side].most = 1000
			o.box.socket.air.mu.Unlock()
			large := make([]byte, 5000)
			_, err := rand.NewChaCha8([32]byte{}).Read(large)
			must(t, err)
			sender := []*station{o.box, o.hub}[side]
			_, err = sender.node.SaveValue(scope, crdt.ClassRecords, large)
			must(t, err)
			sender.save(1)
			began := time.Now()
			for o.box.r.Peers()[0].Connected && time.Since(began) < time.Hour {
				time.Sleep(100 * time.Millisecond)
			}
			err, took := o.box.r.Peers()[0].Err, time.Since(began)
			if !errors.Is(err, ErrStalled) || took > within {
				t.Errorf("side %d: the session ends after %s with %v", side, took, err)
			}
		})
	}
}
