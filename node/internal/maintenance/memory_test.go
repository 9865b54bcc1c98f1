package maintenance

import (
	"runtime"
	"runtime/debug"
	"testing"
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
