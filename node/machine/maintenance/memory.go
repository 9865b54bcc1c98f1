package maintenance

import (
	"io/fs"
	"math"
	"os"
	"path"
	"runtime/debug"
	"runtime/metrics"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/pbnjay/memory"
)

// An office's node runs beside everything else on a cheap machine, so its memory is limited. A server's is not.
const (
	// The garbage collector works harder as the heap nears the limit. An import keeps up to 150 MiB alive, and would
	// spend half its time collecting at the lower one. So the limit is a quarter of the machine's memory, within these
	// bounds.
	memoryLimit, memoryLimitMax = 120 << 20, 208 << 20

	memoryMargin = 8 << 20 // this far above the limit, bulk writers wait
	gcPercent    = 50
)

var sharedProcess atomic.Bool

// ShareProcess makes [LimitMemory] do nothing from now on. Its targets suit one office, and not the tour's many nodes.
func ShareProcess() { sharedProcess.Store(true) }

// LimitMemory sets the garbage collector's targets for an office's machine, unless the environment sets them.
func LimitMemory() {
	if sharedProcess.Load() {
		return
	}
	if os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(limitFor(MachineMemory()))
	}
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
}

// FavourSpeed lets the heap grow further between collections, still within the limit that [LimitMemory] has set. It is
// for a command that ends when its work is done.
func FavourSpeed() {
	const commandGCPercent = 200 // With 400, a dry run of a long file takes 95 MiB.
	if os.Getenv("GOGC") == "" && debug.SetMemoryLimit(-1) != math.MaxInt64 {
		debug.SetGCPercent(commandGCPercent)
	}
}

func limitFor(machine uint64) int64 { return int64(min(max(machine/4, memoryLimit), memoryLimitMax)) }

// MachineMemory returns how many bytes of memory this process may count on: the machine's, or less if its container or
// its service has a limit.
func MachineMemory() uint64 { return min(memory.TotalMemory(), groupLimit(os.DirFS("/"))) }

// groupLimit returns the lowest memory limit of the process's control group (version 2) and those above it.
func groupLimit(root fs.FS) uint64 {
	limit := uint64(math.MaxUint64)
	groups, _ := fs.ReadFile(root, "proc/self/cgroup") // Only Linux has these files.
	_, group, _ := strings.Cut(string(groups), "0::")
	for group = path.Clean("/" + strings.TrimSpace(group)); ; group = path.Dir(group) {
		text, _ := fs.ReadFile(root, path.Join("sys/fs/cgroup", group, "memory.max"))
		if n, err := strconv.ParseUint(strings.TrimSpace(string(text)), 10, 64); err == nil {
			limit = min(limit, n)
		}
		if group == "/" {
			return limit
		}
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
