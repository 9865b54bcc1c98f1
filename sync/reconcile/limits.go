package reconcile

import (
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// A scope can exceed MaxLogs, because a device's own logs are never refused and two sessions may each accept the last
// one. That isn't fatal: heads, digests and receipts list as many as they may, and both sides choose the same.

// spoken returns up to MaxLogs logs to list, sorted. It prefers those in the receipt said, which may be nil, then each
// device's first log, then each one's second and so on, so that no device crowds out the others.
func spoken[V any](logs map[crdt.LogID]V, said *identity.Receipt) []crdt.LogID {
	all := slices.SortedFunc(maps.Keys(logs), crdt.LogID.Compare)
	if len(all) <= MaxLogs {
		return all
	}
	turns, count := map[crdt.LogID]int{}, map[crdt.Device]int{}
	for _, log := range all {
		if !covers(said, log, 1) {
			count[log.Device]++
			turns[log] = count[log.Device]
		}
	}
	slices.SortStableFunc(all, func(a, b crdt.LogID) int { return cmp.Compare(turns[a], turns[b]) })
	all = all[:MaxLogs]
	slices.SortFunc(all, crdt.LogID.Compare)
	return all
}

// full returns a refusal if a device may not add another log to a scope. A device that keeps creating logs fills only
// its own share.
func (s *Session) full(log crdt.LogID) *Refusal {
	logs, own := 0, 0
	count := func(held crdt.LogID) {
		logs++
		if held.Device == log.Device {
			own++
		}
	}
	heads := s.view[log.Scope].Heads
	for held := range heads {
		count(held)
	}
	for held := range s.fresh {
		if held.Scope == log.Scope && heads[held].Seq == 0 {
			count(held)
		}
	}
	if logs < MaxLogs && own < MaxDeviceLogs {
		return nil
	}
	return Refuse(Limit, "log %s: the scope has %d logs, %d of them the device's", log, logs, own)
}
