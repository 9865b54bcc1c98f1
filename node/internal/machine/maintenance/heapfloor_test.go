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

func TestFavourSpeedNeedsALimitAndKeepsIt(t *testing.T) {
	t.Setenv("GOGC", "")
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	for limit, want := range map[int64]int{math.MaxInt64: 100, memoryLimit: 200} {
		debug.SetMemoryLimit(limit)
		FavourSpeed()
		if got, kept := debug.SetGCPercent(100), debug.SetMemoryLimit(-1); got != want || kept != limit {
			t.Errorf("the heap grows by %d %% up to %d; want %d %% up to %d", got, kept, want, limit)
		}
	}
}
