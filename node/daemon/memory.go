package daemon

import (
	"context"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/sync/identity"
)

// Memory of an office's node, which runs beside everything else on a cheap box: the
// collector works harder as the heap comes near memoryLimit, whoever writes much
// waits where that doesn't help, memoryOver above it, and after work what is over
// memoryRest is given back. A hub has memory, and thousands of lines: it has none of
// these.
const (
	memoryLimit   = 120 << 20
	memoryOver    = 8 << 20
	memoryRest    = 40 << 20
	memoryPercent = 50
	memoryReturns = 12 // times that a node at rest gives memory back: Badger lets go of its builders' buffers one by one
)

// limitMemory sets the collector's aims, unless the environment does.
func (d *Daemon) limitMemory() error {
	if d.small() {
		limitMemory()
	}
	return nil
}

func limitMemory() {
	if os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(memoryLimit)
	}
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(memoryPercent)
	}
}

func (d *Daemon) small() bool { return d.self.Claims.Role != identity.RoleHub && !d.envoy.itself }

// memoryHeld is what the Go runtime has of the machine's memory, and the limit that
// its collector aims at, in bytes.
func memoryHeld() (held, limit uint64) {
	s := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}, {Name: "/gc/gomemlimit:bytes"}}
	metrics.Read(s)
	return s[0].Value.Uint64() - s[1].Value.Uint64(), s[2].Value.Uint64()
}

func (d *Daemon) memoryBusy() bool { return d.small() && busy() }

// busy says whether who writes much is to wait. With a limit below ours only the
// collector works harder: to wait for what Badger needs anyway would gain nothing.
func busy() bool {
	held, limit := memoryHeld()
	return held > max(limit, memoryLimit)+memoryOver
}

// How often a running node looks after its disk: often while Badger writes by itself, and
// then after its memory every tenth time.
const (
	tendEvery = 250 * time.Millisecond
	tendRest  = 10 * time.Second
)

// tend follows the room on the disk also while nobody writes, so that a disk that
// fills is met before Badger's own work meets it, and gives memory back when work
// is over.
func (d *Daemon) tend(ctx context.Context) error {
	tick := time.NewTimer(tendEvery)
	defer tick.Stop()
	failing, position, still := false, uint64(0), 0
	for n := 1; ; n++ {
		select {
		case <-ctx.Done():
			return nil
		case <-d.store.Stirs():
		case <-tick.C:
		}
		err := d.store.Tend()
		if failed := err != nil && node.CodeOf(err) != node.ReadOnly; failed != failing {
			failing = failed // told once; whoever saves is told too
			d.opts.Log.Warn("looking after the disk", "failing", failed, "error", err)
		}
		if err == nil {
			d.engine.Resume()
			d.writeLater()
		}
		resting := d.store.Resting()
		if tick.Reset(tendEvery); resting {
			tick.Reset(tendRest)
		}
		if n%10 != 0 && !resting {
			continue
		}
		if still++; d.engine.Position() != position {
			position, still = d.engine.Position(), 0
		} else if held, _ := memoryHeld(); d.small() && still <= memoryReturns && held > memoryRest {
			debug.FreeOSMemory()
		}
	}
}
