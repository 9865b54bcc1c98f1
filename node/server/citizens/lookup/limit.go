package lookup

import (
	"context"
	"net/netip"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
)

// The length of the codes is what defeats guessing. These limits keep guessers from using up the server.
//
// Each look-up puts its client into debt, which time pays off. A client within its credit is answered at once. Any
// other waits in a slow lane, and is refused only if that is full. So a guesser slows down the neighbours who share his
// address, but shuts them out only while he keeps many connections waiting. Everybody else goes before him
// when the total runs short.
const (
	hitCost  = time.Second     // a client may look up one known code a second
	missCost = 6 * time.Second // or ten unknown ones a minute,
	credit   = 3 * time.Minute // after 180 known or 30 unknown ones in a row

	totalCost   = 5 * time.Millisecond // all clients together get 200 prompt answers a second
	totalCredit = 2 * time.Second
	smallDebt   = 3 * missCost // half of the total's credit is kept for clients that owe no more than this

	slowWait      = 3 * time.Second
	slowPerClient = 16
	slowInTotal   = 256

	maxClients = 1 << 14
)

type limiter struct {
	now func() time.Time

	mu        sync.Mutex                 // guards the rest
	paidAt    map[netip.Prefix]time.Time // when each client's debt is paid off
	totalPaid time.Time
	waiting   map[netip.Prefix]int // in the slow lane
	allWait   int
}

func newLimiter(now func() time.Time) *limiter {
	return &limiter{now: now, paidAt: map[netip.Prefix]time.Time{}, waiting: map[netip.Prefix]int{}}
}

// admit waits for a client's turn, and reports whether it got one. The caller calls found if the code is known. A
// look-up is charged as a miss until then, so that simultaneous guesses gain nothing.
func (l *limiter) admit(ctx context.Context, client netip.Prefix) (found func(), admitted bool) {
	if l.charge(client) {
		return func() { l.refund(client) }, true
	}
	if !l.enterSlowLane(client) {
		return nil, false
	}
	defer l.leaveSlowLane(client)
	loop.Sleep(ctx, slowWait)
	return func() {}, ctx.Err() == nil
}

func (l *limiter) charge(client netip.Prefix) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	now := l.now()
	debt, total := debtOf(l.paidAt[client], now, credit)+missCost, debtOf(l.totalPaid, now, totalCredit)+totalCost
	if debt > credit || total > totalCredit || debt > smallDebt && total > totalCredit/2 {
		return false
	}
	if len(l.paidAt) >= maxClients {
		l.forget(now)
	}
	l.paidAt[client], l.totalPaid = now.Add(debt), now.Add(total)
	return true
}

// debtOf returns what is still owed. More than the limit can only be owed if the clock was set back, and is forgiven.
func debtOf(paidAt, now time.Time, limit time.Duration) time.Duration {
	if debt := paidAt.Sub(now); debt > 0 && debt <= limit {
		return debt
	}
	return 0
}

// forget drops the clients without debt, and arbitrary others until half the table is free. A full table thus costs
// some precision, and never turns a newcomer away.
func (l *limiter) forget(now time.Time) {
	for client, paidAt := range l.paidAt {
		if !paidAt.After(now) {
			delete(l.paidAt, client)
		}
	}
	for client := range l.paidAt {
		if len(l.paidAt) <= maxClients/2 {
			break
		}
		delete(l.paidAt, client)
	}
}

func (l *limiter) refund(client netip.Prefix) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if paidAt, known := l.paidAt[client]; known {
		l.paidAt[client] = paidAt.Add(hitCost - missCost)
	}
}

func (l *limiter) enterSlowLane(client netip.Prefix) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	// The second half of the lane is kept for clients that have nobody in it yet.
	if n := l.waiting[client]; n >= slowPerClient || l.allWait >= slowInTotal || n > 0 && l.allWait >= slowInTotal/2 {
		return false
	}
	l.waiting[client]++
	l.allWait++
	return true
}

func (l *limiter) leaveSlowLane(client netip.Prefix) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.allWait--
	if l.waiting[client]--; l.waiting[client] == 0 {
		delete(l.waiting, client)
	}
}
