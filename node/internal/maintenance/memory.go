package maintenance

import (
	"os"
	"runtime/debug"
	"runtime/metrics"
)

// An office's node runs beside everything else on a cheap machine, so its memory is limited. A server's is not.
const (
	memoryLimit  = 120 << 20 // the garbage collector works harder as the heap nears this
	memoryMargin = 8 << 20   // this far above the limit, bulk writers wait
	memoryIdle   = 40 << 20  // an idle node returns what it holds beyond this
	gcPercent    = 50

	// An idle node returns memory this many times, because Badger releases its buffers one by one.
	memoryReturns = 12
)

// LimitMemory sets the garbage collector's targets for an office's machine, unless the environment sets them.
func LimitMemory() {
	if os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(memoryLimit)
	}
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
}

// OverMemoryLimit reports whether bulk writers should wait. A limit below ours only makes the collector work harder,
// since waiting wouldn't free what Badger needs anyway.
func OverMemoryLimit() bool {
	held, limit := memoryHeld()
	return held > max(limit, memoryLimit)+memoryMargin
}

// memoryHeld returns how much memory the Go runtime holds, and the collector's limit, in bytes.
func memoryHeld() (held, limit uint64) {
	samples := []metrics.Sample{
		{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"},
		{Name: "/gc/gomemlimit:bytes"},
	}
	metrics.Read(samples)
	return samples[0].Value.Uint64() - samples[1].Value.Uint64(), samples[2].Value.Uint64()
}

// idleness notices that the store has stopped changing.
type idleness struct {
	calls     int
	position  uint64 // of the store, when it last changed
	unchanged int    // observations since then
}

// observe returns memory to the system if the store hasn't changed. It acts at every tenth call while Badger is busy.
func (i *idleness) observe(position uint64, resting bool) {
	if i.calls++; i.calls%10 != 0 && !resting {
		return
	}
	if position != i.position {
		i.position, i.unchanged = position, 0
		return
	}
	i.unchanged++
	if held, _ := memoryHeld(); i.unchanged <= memoryReturns && held > memoryIdle {
		debug.FreeOSMemory()
	}
}
