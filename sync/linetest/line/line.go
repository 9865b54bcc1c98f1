// Package line models a bad network connection. Given a packet and the time at which it is sent, the model computes
// when it arrives, or that it is lost.
//
// It is plain arithmetic on virtual time, with no clock, goroutines or I/O. Randomness comes from the caller's seed, so
// the same seed and packets give the same deliveries. The simulator uses it for frames, the thin link's tests for
// datagrams, and package linetest for the IP packets of whole programs.
//
// A [Line] is one direction of a connection. A packet waits in a queue, is sent at the line's rate (or at the times
// given by a recorded [Trace]), may be lost, and arrives after the delay plus some jitter. A full queue drops packets,
// as a modem does.
package line

import (
	"math/rand/v2"
	"time"
)

// Shape describes one direction of a link. The zero Shape is a perfect link.
type Shape struct {
	BitsPerSecond int64         // 0 for no limit
	Trace         *Trace        // a recorded capacity that replaces BitsPerSecond; may be nil
	Delay         time.Duration // from the last bit sent to the packet's arrival
	Jitter        time.Duration // the most extra delay, uniformly distributed
	Reorder       bool          // jitter lets a packet overtake those before it
	Loss          float64       // the share of packets that are sent and don't arrive, 0 to 1
	QueueBytes    int           // capacity of the send queue; 0 for no limit
}

// Fate is what happened to a packet.
type Fate uint8

// What can happen to a packet that is sent over a simulated link.
const (
	Delivered Fate = iota
	Lost           // lost in transit, after using up bandwidth
	Dropped        // the queue was full
)

// Line simulates one direction of a link. It isn't safe for concurrent use.
type Line struct {
	shape    Shape
	rand     *rand.Rand
	capacity capacity
	queue    []packet // packets not yet completely sent, in order
	queued   int      // bytes of these
	free     time.Duration
	arrived  time.Duration // the latest arrival so far
}

// packet is an entry of the link's send queue: its size, and the time at which its last bit is sent.
type packet struct {
	bytes int
	sent  time.Duration
}

// capacity computes when the last of some bytes is sent, if the first may be sent at from. from never decreases.
type capacity interface {
	serve(from time.Duration, bytes int) time.Duration
}

// New returns one direction of a simulated link with shape s, at time 0. chance decides its losses and jitter.
func New(s Shape, chance *rand.Rand) *Line {
	l := &Line{shape: s, rand: chance, capacity: rate(s.BitsPerSecond)}
	if s.Trace != nil {
		l.capacity = s.Trace.play()
	}
	return l
}

// Send sends a packet at time now, which is measured from the link's creation and must not decrease. It returns the
// packet's fate and, if that is Delivered, its arrival time.
func (l *Line) Send(now time.Duration, bytes int) (arrives time.Duration, fate Fate) {
	l.advance(now)
	if l.shape.QueueBytes > 0 && l.queued+bytes > l.shape.QueueBytes {
		return 0, Dropped
	}
	l.free = l.capacity.serve(max(now, l.free), bytes)
	l.queue = append(l.queue, packet{bytes, l.free})
	l.queued += bytes
	// Draw both for every packet, so that one packet's fate doesn't shift the random numbers of the next.
	lost, jitter := l.rand.Float64() < l.shape.Loss, time.Duration(l.rand.Float64()*float64(l.shape.Jitter))
	if lost {
		return 0, Lost
	}
	arrives = l.free + l.shape.Delay + jitter
	if !l.shape.Reorder {
		arrives = max(arrives, l.arrived)
	}
	l.arrived = max(l.arrived, arrives)
	return arrives, Delivered
}

// Queued returns how many bytes are waiting or being sent at time now.
func (l *Line) Queued(now time.Duration) int {
	l.advance(now)
	return l.queued
}

// advance removes from the link's queue the packets that have been completely sent by now.
func (l *Line) advance(now time.Duration) {
	n := 0
	for n < len(l.queue) && l.queue[n].sent <= now {
		l.queued -= l.queue[n].bytes
		n++
	}
	l.queue = l.queue[n:]
}

// rate is a constant link capacity in bits per second; 0 means no limit.
type rate int64

func (r rate) serve(from time.Duration, bytes int) time.Duration {
	if r == 0 {
		return from
	}
	return from + time.Duration(int64(bytes)*8*int64(time.Second)/int64(r))
}
