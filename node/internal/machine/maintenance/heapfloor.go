package maintenance

import (
	"math"
	"os"
	"runtime/debug"
	"sync/atomic"
)

// Go collects garbage whenever the heap has doubled. A server with a small heap would do that every few saves, and
// spend an eighth of its time on it. A higher GOGC would multiply the caches of a large store too. So a server keeps a
// block that the collector counts as live, which adds a fixed distance between collections. The block is never
// written, and the system gives it no memory.
const (
	heapFloorShare = 64 // of the machine's memory
	heapFloorMax   = 128 << 20
)

var heapFloor atomic.Pointer[[]byte]

// CollectLessOften sets the garbage collector's pace for a server with so many bytes of memory. It does nothing if the
// environment sets the pace, or if the process has a memory limit. [LimitMemory] undoes it.
func CollectLessOften(memory uint64) {
	if os.Getenv("GOGC") != "" || debug.SetMemoryLimit(-1) != math.MaxInt64 || heapFloor.Load() != nil {
		return
	}
	block := make([]byte, min(memory/heapFloorShare, heapFloorMax))
	heapFloor.Store(&block)
}
