package daemon

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/cluster"
	"github.com/vungxa/vungxa/node/places"
)

// composeTries is how often a save is composed anew where another entry took its place in
// the log: one that raft had from before a crash, or from a request that gave up waiting.
const composeTries = 3

// SaveIn saves for communes, each in its scope (engine.Save.Scope), and gives the records' ids
// by save. What is returned is committed, and reaches the offices by whatever contact comes
// next. Only collections and fields that the pack marks with `from: province` can be written. An error
// may leave some of the saves done, each of them whole.
func (d *Daemon) SaveIn(ctx context.Context, saves []engine.Save) (ids [][]crdt.RecordID, err error) {
	if d.isCentre() {
		return nil, errNoWayDown
	}
	if d.hub == nil {
		return nil, node.Errorf(node.ReadOnly, "Chỉ máy chủ của tỉnh mới ghi được cho các xã.", "only the province's server writes for communes")
	}
	for _, s := range saves {
		if !d.self.Claims.Covers(s.Scope) {
			return nil, node.Errorf(node.Forbidden, "Chứng thư của máy này không bao gồm phạm vi %q.", "this machine's certificate doesn't cover the scope %q", s.Scope)
		}
	}
	d.composing.Lock()
	defer d.composing.Unlock()
	if err := d.hub.Ready(ctx); err != nil {
		return nil, cluster.Explain(err)
	}
	ids = make([][]crdt.RecordID, len(saves))
	waiting := map[int]int{} // tries, by place in saves
	for i := range saves {
		waiting[i] = 0
	}
	for len(waiting) > 0 {
		if err := d.saveSome(ctx, saves, ids, waiting); err != nil {
			return nil, err
		}
	}
	return ids, nil
}

// saveSome composes the next save of each scope that has one waiting, and proposes them together.
func (d *Daemon) saveSome(ctx context.Context, saves []engine.Save, ids [][]crdt.RecordID, waiting map[int]int) error {
	var segments []*wire.Segment
	var of []int
	taken := map[crdt.Scope]bool{}
	for i, s := range saves {
		if _, waits := waiting[i]; !waits || taken[s.Scope] {
			continue
		}
		taken[s.Scope] = true
		if d.cluster.Clustered() && s.Scope == d.self.Config.Scopes[0] {
			s.Class = crdt.ClassBulk // its other logs there a member writes without raft: both could take one place
		}
		segment, made, err := d.engine.Compose(ctx, s)
		if err != nil {
			return err
		}
		if ids[i] = made; segment == nil { // it says nothing new
			delete(waiting, i)
			continue
		}
		segments, of = append(segments, segment), append(of, i)
	}
	if len(segments) == 0 {
		return nil
	}
	if _, err := d.hub.Propose(ctx, segments); err != nil {
		return cluster.Explain(err)
	}
	for n, i := range of {
		err := d.cluster.CheckApplied(segments[n : n+1])
		if waiting[i]++; err != nil && waiting[i] >= composeTries {
			return err
		}
		if err == nil {
			delete(waiting, i)
		}
	}
	return nil
}

// communes implements api.Communes.
type communes struct{ *Daemon }

func (c communes) Joined() (joined []places.Commune, err error) {
	all, err := c.desk.List()
	for _, s := range all {
		if s.JoinedMS != 0 {
			joined = append(joined, s.Commune)
		}
	}
	return joined, err
}

func (c communes) EachPlaced(collection string, f func(engine.Placed) error) error {
	return c.engine.EachPlaced(collection, f)
}

var errNoWayDown = node.Errorf(node.ReadOnly, "Trung ương chỉ nhận từ các tỉnh, không gửi gì xuống.",
	"the centre only receives from provinces, and sends nothing down")
