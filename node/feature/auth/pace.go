package auth

import (
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
)

// maxPaced bounds how many sources and users are remembered.
const maxPaced = 4096

// forget is how long after its last attempt a source's or user's count is reset.
const forget = 30 * time.Minute

// A mark is a key by which attempts are counted: a source, a user, or a source of codes.
type mark struct{ kind, name string }

const (
	bySource = "source"
	byUser   = "user"
	byCode   = "code"

	byFactor  = "second factor"
	byConsole = "command line"
)

// A step is a rate limit for sign-ins: how many attempts are free of delay, and the longest delay (1 s, 2 s, 4 s, ...).
type step struct {
	free int
	most time.Duration
}

// steps sets the rate limit of sign-in attempts for each kind of key. A source may be a whole office behind one
// address, or all users of one machine, so it gets more free attempts than a user, who is one person.
var steps = map[string]step{
	bySource: {free: 10, most: time.Minute},
	byUser:   {free: 3, most: 5 * time.Minute},
	byCode:   {free: 10, most: time.Minute},

	byFactor:  {free: 3, most: 15 * time.Minute},
	byConsole: {free: 3, most: 5 * time.Minute},
}

type tries struct {
	count int
	last  time.Time
	next  time.Time // the earliest time of the next attempt
}

// pacer rate-limits sign-in attempts.
type pacer map[mark]tries

// enter counts a failed attempt for each mark, or returns how long to wait. Counting before the outcome is known stops
// many simultaneous guesses.
func (p pacer) enter(now time.Time, marks ...mark) time.Duration {
	var wait time.Duration
	for _, m := range marks {
		wait = max(wait, p[m].next.Sub(now))
	}
	if wait > 0 {
		return wait
	}
	for _, m := range marks {
		p.count(now, m)
	}
	return 0
}

func (p pacer) count(now time.Time, m mark) {
	t, known := p[m]
	if !known && len(p) >= maxPaced {
		p.shrink()
	}
	if now.Sub(t.last) > forget {
		t = tries{}
	}
	t.count, t.last = t.count+1, now
	if over := t.count - steps[m.kind].free; over >= 0 {
		t.next = now.Add(min(time.Second<<min(over, 20), steps[m.kind].most))
	}
	p[m] = t
}

// undo takes back one attempt for each mark, because it succeeded or was never checked. Other attempts from the same
// source still count.
func (p pacer) undo(marks ...mark) {
	for _, m := range marks {
		if t := p[m]; t.count > 1 {
			p[m] = tries{count: t.count - 1, last: t.last}
		} else {
			delete(p, m)
		}
	}
}

// shrink drops the least recently used quarter of the marks, so that a flood of sources doesn't cause a sort at every
// attempt.
func (p pacer) shrink() {
	oldest := slices.SortedFunc(maps.Keys(p), func(a, b mark) int { return p[a].last.Compare(p[b].last) })
	for _, m := range oldest[:len(oldest)/4] {
		delete(p, m)
	}
}

// Delayed is the error for a sign-in attempt that came too soon after failed ones.
type Delayed struct {
	Wait time.Duration
}

// Error says how long to wait, in whole seconds.
func (d *Delayed) Error() string { return d.Unwrap().Error() }

func (d *Delayed) Unwrap() error {
	return &node.Error{Code: node.RateLimited, Message: node.Textf(
		"Đã thử sai nhiều lần. Hãy chờ %d giây rồi thử lại.", "too many wrong tries; wait %d seconds and try again",
		d.Seconds())}
}

// Seconds returns Wait in seconds, rounded up.
func (d *Delayed) Seconds() int { return int((d.Wait + time.Second - 1) / time.Second) }
