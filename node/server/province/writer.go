package province

import (
	"context"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/hub"
)

// maxAttempts is how often a save is composed before it fails. Another entry can take its place in the log: one that
// Raft had from before a crash, or from a request that gave up waiting.
const maxAttempts = 3

var (
	errCentre = node.Errorf(node.ReadOnly,
		"Trung ương không gửi được loại này. Tỉnh chỉ nhận chỉ đạo, yêu cầu báo cáo, quy định và mốc lộ trình.",
		"the centre can't send this; provinces take only directives, report requests, rules and target dates")
	errNoServer = node.Errorf(node.ReadOnly, "Chỉ máy chủ của tỉnh mới ghi được cho các xã.",
		"only the province's server writes for communes")
)

// sentByCentre lists the collections that a province's uplink acts on. Anything else would arrive and be ignored.
var sentByCentre = []string{
	"province_directives",
	"province_disaster_filings", // Only the centre itself reads these.
	"province_rules",
	"report_acknowledgements",
	"report_forms",
	"report_requests",
	"restore_probes",
	"roadmap_targets",
	"server_addresses",
}

func centreMaySend(saves []engine.Save) bool {
	for _, save := range saves {
		for _, change := range save.Changes {
			if !slices.Contains(sentByCentre, change.Collection) {
				return false
			}
		}
	}
	return true
}

// Writer saves records in the scopes of a province's communes.
type Writer struct {
	Self    *datadir.Self
	Engine  *engine.Engine
	Cluster *members.Cluster
	Raft    func() *hub.Hub // returns nil on a node without Raft, which refuses to save
	// Hold, unless nil, returns those of some derived saves that may be committed. See [downlink.Derived].
	Hold func([]engine.Save) ([]engine.Save, error)

	mu sync.Mutex // held from composing saves until they are applied, so that no two take the same place in a log
}

// SaveIn commits saves, each in its own Scope, and returns the records' IDs for each save. They reach the offices at
// their next sync. Only collections and fields that the pack marks `from: province` can be written. After an error
// some of the saves may be committed, each of them whole.
func (w *Writer) SaveIn(ctx context.Context, saves []engine.Save) ([][]crdt.RecordID, error) {
	if p := w.Self.Config.Province; p != nil && p.Code == places.Country.Code && !centreMaySend(saves) {
		return nil, errCentre
	}
	if w.Raft() == nil {
		return nil, errNoServer
	}
	for _, save := range saves {
		if !w.Self.Claims.Covers(save.Scope) {
			return nil, node.Errorf(node.Forbidden, "Chứng thư của máy này không bao gồm phạm vi %q.",
				"this machine's certificate doesn't cover the scope %q", save.Scope)
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if err := w.Cluster.CatchUp(ctx); err != nil {
		return nil, err
	}
	if w.Hold == nil || !downlink.IsDerived(ctx) {
		return w.commit(ctx, saves)
	}
	allowed, err := w.Hold(saves)
	if err != nil {
		return nil, err
	}
	ids, err := w.commit(ctx, allowed)
	if err == nil && len(allowed) < len(saves) {
		return nil, downlink.ErrHeld
	}
	return ids, err
}

func (w *Writer) commit(ctx context.Context, saves []engine.Save) ([][]crdt.RecordID, error) {
	b := batch{saves: saves, ids: make([][]crdt.RecordID, len(saves)), pending: map[int]int{}}
	for i := range saves {
		b.pending[i] = 0
	}
	for len(b.pending) > 0 {
		if err := w.commitRound(ctx, b); err != nil {
			return nil, err
		}
	}
	return b.ids, nil
}

// batch is the state of one call of SaveIn.
type batch struct {
	saves   []engine.Save
	ids     [][]crdt.RecordID
	pending map[int]int // the attempts so far of each save that isn't done, by its index
}

// commitRound composes the first pending save of each scope, and proposes them together.
func (w *Writer) commitRound(ctx context.Context, b batch) error {
	var segments []*wire.Segment
	var indexes []int // of each segment's save
	composed := map[crdt.Scope]bool{}
	for i, save := range b.saves {
		if _, pending := b.pending[i]; !pending || composed[save.Scope] {
			continue
		}
		composed[save.Scope] = true
		if w.Cluster.Clustered() && save.Scope == w.Self.Config.Scopes[0] {
			// A member appends to its other logs of this scope without Raft, so two entries could take one place there.
			save.Class = crdt.ClassBulk
		}
		segment, ids, err := w.Engine.Compose(ctx, save)
		if err != nil {
			return err
		}
		b.ids[i] = ids
		if segment == nil { // The save changes nothing.
			delete(b.pending, i)
			continue
		}
		segments, indexes = append(segments, segment), append(indexes, i)
	}
	if len(segments) == 0 {
		return nil
	}
	if err := w.Cluster.Propose(ctx, segments); err != nil {
		return err
	}
	for n, i := range indexes {
		b.pending[i]++
		if err := w.Cluster.CheckApplied(segments[n : n+1]); err == nil {
			delete(b.pending, i)
		} else if b.pending[i] >= maxAttempts {
			return err
		}
	}
	return nil
}
