package maintenance

import (
	"math"
	"runtime/debug"
	"testing"
)

func TestHeapFloorNeverCountsAgainstAMemoryLimit(t *testing.T) {
	t.Setenv("GOGC", "")
	t.Setenv("GOMEMLIMIT", "")
	limit, percent := debug.SetMemoryLimit(math.MaxInt64), debug.SetGCPercent(100)
	t.Cleanup(func() {
		debug.SetMemoryLimit(limit)
		debug.SetGCPercent(percent)
	})
	CollectLessOften(2 << 30)
	if block := heapFloor.Load(); block == nil || len(*block) != 32<<20 {
		t.Fatal("a server with 2 GiB has no floor of 32 MiB")
	}
	LimitMemory()
	CollectLessOften(2 << 30)
	if heapFloor.Load() != nil {
		t.Error("a process with a memory limit has a floor")
	}
}
