package transport

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/sync/replica"
)

// caller is a carrier to which each step of a script happens: a call, or an error.
type caller struct {
	script []error // nil: a call
}

func (c *caller) Dial(context.Context, string, ed25519.PublicKey) (replica.Conn, error) {
	return nil, errors.New("not called")
}

func (c *caller) Accept(ctx context.Context) (replica.Conn, error) {
	if len(c.script) == 0 {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	err := c.script[0]
	if c.script = c.script[1:]; err != nil {
		return nil, err
	}
	return silent{}, nil
}

// silent is a connection that nobody uses.
type silent struct{ replica.Conn }

func (silent) Close() error               { return nil }
func (silent) PeerKey() ed25519.PublicKey { return nil }

// A carrier that can't take calls is told of and tried again, less and less often, and
// the other one goes on.
func TestOneCarrierFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		broken := errors.New("the network is down")
		fast, slow := &caller{script: []error{broken, broken, broken, nil, broken, nil}}, &caller{script: []error{nil, nil}}
		var log bytes.Buffer
		c := NewChooser(Config{Fast: fast, Thin: slow, Log: slog.New(slog.NewTextHandler(&log, nil))})
		ctx, cancel := context.WithCancel(t.Context())
		began := time.Now()
		for range 2 {
			if _, err := c.Accept(ctx); err != nil {
				t.Fatal(err)
			}
		}
		if took := time.Since(began); took != 0 {
			t.Errorf("the other carrier's calls waited %s", took)
		}
		for _, want := range []time.Duration{7 * time.Second, 8 * time.Second} {
			if _, err := c.Accept(ctx); err != nil || time.Since(began) != want {
				t.Errorf("a call after %s, %v; want one after %s", time.Since(began), err, want)
			}
		}
		if n := bytes.Count(log.Bytes(), []byte("carrier=libp2p")); n != 4 || bytes.Contains(log.Bytes(), []byte("carrier=thin")) {
			t.Errorf("told %d times; want 4:\n%s", n, log.Bytes())
		}
		cancel()
		if _, err := c.Accept(ctx); !errors.Is(err, context.Canceled) {
			t.Errorf("got %v; want that it was cancelled", err)
		}
		synctest.Wait() // both pumps end
	})
}

// door is a carrier at which a test lets calls arrive.
type door struct {
	replica.Carrier
	calls chan replica.Conn
}

func (d door) Accept(ctx context.Context) (replica.Conn, error) {
	select {
	case conn := <-d.calls:
		return conn, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func TestSummonTurnsOneThinCallAwayAndEndsAtTheNextCall(t *testing.T) {
	for _, next := range []string{tcp, udp} {
		synctest.Test(t, func(t *testing.T) {
			doors := map[string]door{tcp: {calls: make(chan replica.Conn)}, udp: {calls: make(chan replica.Conn)}}
			c := NewChooser(Config{Fast: doors[tcp], Thin: doors[udp]})
			go func() {
				for err := error(nil); err == nil; {
					_, err = c.Accept(t.Context())
				}
			}()
			call := func(kind string) *modelConn {
				conn := &modelConn{closed: make(chan struct{})}
				doors[kind].calls <- conn
				synctest.Wait()
				return conn
			}
			first := call(udp)
			var ended atomic.Bool
			go func() { c.Summon(t.Context(), first.PeerKey()); ended.Store(true) }()
			synctest.Wait()
			if first.isOpen() || call(udp).isOpen() || ended.Load() {
				t.Error("the first call or the second is kept, or the wait has ended")
			}
			if !call(next).isOpen() || !ended.Load() {
				t.Errorf("the third call, by %s, is turned away or hasn't ended the wait", next)
			}
			last := call(tcp)
			if c.Summon(t.Context(), last.PeerKey()); !last.isOpen() {
				t.Error("a call by TCP is closed")
			}
		})
	}
}
