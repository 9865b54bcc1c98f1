package line

import "time"

// Both describes the two directions of a link.
type Both struct {
	Up, Down Shape
}

// same returns a symmetric link.
func same(s Shape) Both { return Both{s, s} }

// The links for which measurements are published. Delays are one way: half the round trip.
var (
	// LAN is an office's switch.
	LAN = same(Shape{BitsPerSecond: 100e6, Delay: 250 * time.Microsecond, QueueBytes: 256 << 10})
	// Slow is 64 kbit/s, 300 ms, 5 % loss: 2G on a good day.
	Slow = same(Shape{BitsPerSecond: 64e3, Delay: 150 * time.Millisecond, Jitter: 20 * time.Millisecond, Loss: 0.05, QueueBytes: 32 << 10})
	// Satellite is 64 kbit/s, 1.5 s, 10 % loss: a shared satellite line in the rain.
	Satellite = same(Shape{BitsPerSecond: 64e3, Delay: 750 * time.Millisecond, Jitter: 50 * time.Millisecond, Loss: 0.10, QueueBytes: 32 << 10})
)

// Drive returns a mobile link that replays recorded traces, whose gaps act as its losses. A trace has only queueing
// delay, so a mobile network's own delay is added.
func Drive(up, down *Trace) Both {
	shape := func(t *Trace) Shape {
		return Shape{Trace: t, Delay: 50 * time.Millisecond, QueueBytes: 64 << 10}
	}
	return Both{shape(up), shape(down)}
}
