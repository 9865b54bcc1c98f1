package maintenance

import (
	"math"
	"runtime"
	"runtime/debug"
	"testing"
	"testing/fstest"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
)

func TestWritersWaitAboveTheLimitInForce(t *testing.T) {
	t.Cleanup(func() { debug.SetMemoryLimit(debug.SetMemoryLimit(-1)) })
	held := make([]byte, 2*memoryLimit)
	for limit, want := range map[int64]bool{memoryLimit: true, 10 * memoryLimit: false} {
		debug.SetMemoryLimit(limit)
		if OverMemoryLimit() != want {
			t.Errorf("with a limit of %d MiB and %d MiB held, writers wait: %v; want %v",
				limit>>20, len(held)>>20, !want, want)
		}
	}
	runtime.KeepAlive(held)
}

func TestTheLowestLimitOfTheControlGroupsCounts(t *testing.T) {
	root := fstest.MapFS{
		"proc/self/cgroup":                                     {Data: []byte("0::/system.slice/vungxa.service\n")},
		"sys/fs/cgroup/system.slice/memory.max":                {Data: []byte("2147483648\n")},
		"sys/fs/cgroup/system.slice/vungxa.service/memory.max": {Data: []byte("max\n")},
	}
	if got := groupLimit(root); got != 2<<30 {
		t.Errorf("the limit is %d, want 2 GiB", got)
	}
	if got := groupLimit(fstest.MapFS{}); got != math.MaxUint64 {
		t.Errorf("without control groups the limit is %d, want none", got)
	}
}

func TestHalfSpeedRestsAsLongAsItWorked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rest := HalfSpeed(time.Now)
		rest(t.Context())
		began := time.Now()
		for range 10 {
			loop.Sleep(t.Context(), 30*time.Millisecond) // the work
			rest(t.Context())
		}
		if took := time.Since(began); took != 600*time.Millisecond {
			t.Errorf("300 ms of work took %v, want twice that", took)
		}
	})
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
