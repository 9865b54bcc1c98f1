package maintenance

import (
	"runtime/debug"
	"runtime/metrics"
)

const (
	// workBytes are allocated before memory is returned again.
	workBytes  = 8 << 20
	busyBytes  = 2 << 20  // a node that allocates more between two observations isn't idle
	memoryIdle = 32 << 20 // a node that holds less has nothing worth returning

	// An idle node returns memory several times: a sync.Pool outlasts one collection, and Badger releases the buffers
	// of its compactions one by one.
	returnsResting, returnsCompacting = 2, 12
)

// idleness notices that the node has finished some work. Searches and reports count as much as saves, so it goes by how
// much was allocated.
type idleness struct {
	calls     int
	allocated uint64 // bytes, up to the last observation
	returned  uint64 // bytes allocated up to the last return
	returns   int    // since the last work
	resting   bool   // at the last observation
}

// observe reports whether to return memory now. It looks only at every tenth call while Badger is busy.
func (i *idleness) observe(allocated uint64, resting bool) bool {
	if i.calls++; i.calls%10 != 0 && !resting {
		return false
	}
	if allocated-i.returned > workBytes || resting != i.resting {
		i.returns = 0
	}
	busy := allocated-i.allocated > busyBytes
	i.allocated, i.resting = allocated, resting
	if busy || i.returns >= returnsCompacting || resting && i.returns >= returnsResting {
		return false
	}
	i.returns, i.returned = i.returns+1, allocated
	return true
}

// returnMemory gives the system what an idle node doesn't need.
func (s *Service) returnMemory() {
	allocated := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(allocated)
	if held, _ := memoryHeld(); s.idle.observe(allocated[0].Value.Uint64(), s.cfg.Store.Resting()) && held > memoryIdle {
		debug.FreeOSMemory()
	}
}
