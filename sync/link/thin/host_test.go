package thin

import (
	"context"
	"crypto/ecdh"
	"crypto/ed25519"
	"errors"
	"math/rand/v2"
	"net"
	"net/netip"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/sync/identity"
)

var errDown = errors.New("the network is down")

// flaky is a socket that can't be read so many times.
type flaky struct {
	*wireless
	bad int
}

func (s *flaky) ReadFromUDPAddrPort(b []byte) (int, netip.AddrPort, error) {
	if s.bad > 0 {
		s.bad--
		return 0, netip.AddrPort{}, errDown
	}
	return s.wireless.ReadFromUDPAddrPort(b)
}

// A socket that can't be read is told of, and is read again when it can.
func TestSocketComesBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAir(1, model{delay: time.Millisecond})
		box, hub := newStation(t, a, "box", identity.RoleBox, addrA), newStation(t, a, "hub", identity.RoleHub, addrB)
		join(t, box, hub)
		h, err := newHost(HostConfig{
			Keys: []*ecdh.PrivateKey{hub.key}, Directory: hub.node.Directory, Now: time.Now, Rand: rand.NewChaCha8([32]byte{1}),
		}, &flaky{hub.socket, 3*badReads + 1})
		must(t, err)
		if _, err := h.Accept(t.Context()); !errors.Is(err, errDown) {
			t.Errorf("got %v; want %v", err, errDown)
		}
		box.start()
		for err = errDown; errors.Is(err, errDown); {
			_, err = h.Accept(t.Context())
		}
		must(t, err)
		box.halt()
		must(t, h.Close())
		if _, err := h.Accept(context.Background()); !errors.Is(err, net.ErrClosed) {
			t.Errorf("got %v; want %v", err, net.ErrClosed)
		}
	})
}

// cutOff is a socket with no way to some address.
type cutOff struct {
	*wireless
	from atomic.Pointer[netip.AddrPort]
}

func (s *cutOff) WriteToUDPAddrPort(b []byte, to netip.AddrPort) (int, error) {
	if from := s.from.Load(); from != nil && to == *from {
		return 0, errDown
	}
	return s.wireless.WriteToUDPAddrPort(b, to)
}

// A peer that there is no way to costs nothing on the line to another; when there is one
// again, this machine has moved.
func TestNoWayToOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAir(1, model{delay: 100 * time.Millisecond})
		box := newStation(t, a, "box", identity.RoleBox, addrA)
		hubs := []*station{newStation(t, a, "one", identity.RoleHub, addrB), newStation(t, a, "two", identity.RoleHub, addrC)}
		s := &cutOff{wireless: box.socket}
		h, err := newHost(HostConfig{Keys: []*ecdh.PrivateKey{box.key}, Directory: box.node.Directory, Now: time.Now, Rand: rand.NewChaCha8([32]byte{1})}, s)
		must(t, err)
		var conns []*Conn
		write := func(i int) {
			must(t, conns[i].WriteFrames(frames(1, 10)))
			time.Sleep(10 * time.Second)
		}
		for i, hub := range hubs {
			join(t, box, hub)
			hub.start()
			c, err := h.Dial(t.Context(), hub.socket.at.String(), hub.node.Claims.PeerKey)
			must(t, err)
			conns = append(conns, c)
			write(i)
		}
		s.take()
		s.from.Store(&addrB)
		write(0)
		for range 5 {
			write(1)
		}
		if _, n := s.take(); n != 5 {
			t.Errorf("%d datagrams for 5 frames", n)
		}
		s.from.Store(nil)
		write(0)
		if name := conns[0].line.path.name; name != 1 {
			t.Errorf("path %d after a way was found; want 1", name)
		}
		must(t, h.Close())
		for _, hub := range hubs {
			hub.halt()
		}
	})
}

func TestTrafficIsCountedOnceTheCallIsAnswered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAir(1, model{delay: 100 * time.Millisecond})
		box, hub := newStation(t, a, "box", identity.RoleBox, addrA), newStation(t, a, "hub", identity.RoleHub, addrB)
		join(t, box, hub)
		var counted atomic.Uint64
		h, err := newHost(HostConfig{
			Keys: []*ecdh.PrivateKey{box.key}, Directory: box.node.Directory, Now: time.Now,
			Rand: rand.NewChaCha8([32]byte{1}), Count: func(_ ed25519.PublicKey, n int) { counted.Add(uint64(n)) },
		}, box.socket)
		must(t, err)
		c, err := h.Dial(t.Context(), hub.socket.at.String(), hub.node.Claims.PeerKey)
		must(t, err)
		must(t, c.WriteFrames(frames(1, 10)))
		time.Sleep(2 * time.Second)
		if counted.Load() != 0 {
			t.Errorf("%d bytes of an unanswered call were counted", counted.Load())
		}
		hub.start()
		time.Sleep(20 * time.Second)
		synctest.Wait()
		if in, out := c.Bytes(); in == 0 || counted.Load() != in+out {
			t.Errorf("%d bytes were counted of %d in and %d out", counted.Load(), in, out)
		}
		hub.halt()
		must(t, h.Close())
	})
}
