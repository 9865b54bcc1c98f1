package transport

import (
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

// endless is a carrier, and also its connection, which has full frames to read. Its first calls fail.
type endless struct {
	replica.Carrier
	replica.Conn
	failures int32
	dials    atomic.Int32
	closed   atomic.Bool
}

func (e *endless) Dial(context.Context, string, ed25519.PublicKey) (replica.Conn, error) {
	if e.dials.Add(1) <= e.failures {
		return nil, errors.New("no answer")
	}
	return e, nil
}

func (e *endless) ReadFrame() ([]byte, error) { return make([]byte, 1200), nil }
func (e *endless) WriteFrames([][]byte) error { return nil }
func (e *endless) Close() error {
	e.closed.Store(true)
	return nil
}

func TestABusyThinConnectionMovesToTCPWhereThatWorks(t *testing.T) {
	for name, c := range map[string]struct {
		address         string
		bitsPerSecond   time.Duration
		failures, dials int32
		moves, redials  bool
	}{
		"a fast link":        {"tcp", 800e3, 1, 2, true, true},
		"nobody calls again": {"tcp", 800e3, 1, 2, true, false},
		"2G":                 {"tcp", 64e3, 1, 1, false, false},
		"TCP is blocked":     {"tcp", 800e3, 99, 2, false, false},
		"TCP isn't allowed":  {ThinOnly + "udp", 800e3, 0, 0, false, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			fast, thin, peer := &endless{failures: c.failures}, &endless{}, ed25519.PublicKey("peer")
			f := NewFallback(fast, thin, map[string]string{"peer": "udp"}, time.Now, slog.New(slog.DiscardHandler))
			conn, err := f.Dial(t.Context(), c.address, peer)
			for i := 0; i < 500 && err == nil && !thin.closed.Load(); i++ {
				frame, readErr := conn.ReadFrame()
				err = errors.Join(readErr, conn.WriteFrames([][]byte{frame}))
				time.Sleep(2 * 1200 * 8 * time.Second / c.bitsPerSecond)
			}
			if err != nil {
				t.Fatal(err)
			}
			if c.redials {
				if next, err := f.Dial(t.Context(), c.address, peer); next != fast {
					t.Errorf("%s: the next call got %T, %v", name, next, err)
				}
			}
			time.Sleep(time.Minute)
			dials, moved, dropped := fast.dials.Load(), thin.closed.Load(), fast.closed.Load()
			if dials != c.dials || moved != c.moves || dropped != (c.moves && !c.redials) {
				t.Errorf("%s: %d calls by TCP; thin closed: %v; TCP closed: %v", name, dials, moved, dropped)
			}
		})
	}
}
