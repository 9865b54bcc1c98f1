package phone

import (
	"sync"
	"time"
)

// rate allows a burst of requests in a row, and then one at each interval.
type rate struct {
	burst int
	every time.Duration
}

var (
	textRate     = rate{1000, 100 * time.Millisecond} // 300 forms go at once, each with a question about its state
	pieceRate    = rate{2000, 50 * time.Millisecond}  // 2.6 Mbit/s in whole pieces
	strangerRate = rate{30, 6 * time.Second}          // as for unknown look-up codes
	logRate      = rate{1, time.Minute}
)

const maxCallers = 1 << 14

// limiter puts a caller into debt with each request, which time pays off.
type limiter[K comparable] struct {
	rate

	mu     sync.Mutex      // guards paidAt
	paidAt map[K]time.Time // when each caller's debt is paid off
}

func newLimiter[K comparable](r rate) *limiter[K] {
	return &limiter[K]{rate: r, paidAt: map[K]time.Time{}}
}

func (l *limiter[K]) allow(caller K, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	debt, credit := l.paidAt[caller].Sub(now), time.Duration(l.burst)*l.every
	if debt < 0 || debt > credit+l.every { // So much can only be owed if the clock was set back.
		debt = 0
	}
	if debt+l.every > credit {
		return false
	}
	if len(l.paidAt) >= maxCallers { // A full table costs some precision, and never turns a newcomer away.
		clear(l.paidAt)
	}
	l.paidAt[caller] = now.Add(debt + l.every)
	return true
}
