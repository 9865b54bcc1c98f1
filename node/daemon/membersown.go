package daemon

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
)

// What a member saves for itself, such as its log of administration, it stores first, so that it can be
// rescued without a majority. Its sessions bring that to the others, which have it committed.

// noteOwn notes how far raft has brought this member's own logs.
func (d *Daemon) noteOwn(segments []*wire.Segment) {
	m := &d.members
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, s := range segments {
		if s.Log.Device != d.self.Claims.Device || !d.together() {
			continue
		}
		if m.own == nil {
			m.own = map[crdt.LogID]uint64{}
		}
		m.own[s.Log] = max(m.own[s.Log], s.Last())
	}
}

func (d *Daemon) ownCommitted(p crdt.Pos) bool {
	d.members.mu.Lock()
	defer d.members.mu.Unlock()
	return d.members.own[p.Log] >= p.Seq
}

// ownWait is longer than a session between members takes to come back.
const ownWait = retryMax + 5*time.Second

// awaitOwn keeps who has saved waiting until the save is committed, as long as there is a majority.
func (d *Daemon) awaitOwn(ctx context.Context, p crdt.Pos) {
	if !d.members.running.Load() || !d.together() || len(d.otherMembers()) == 0 {
		return
	}
	ctx, stop := context.WithTimeout(ctx, ownWait)
	defer stop()
	for changed := d.engine.Changed(); d.members.door.Open() && !d.ownCommitted(p); changed = d.engine.Changed() {
		if !pauseFor(ctx, soon/10, changed) {
			d.opts.Log.Warn("what this member has just saved hasn't reached the others yet")
			return
		}
	}
}

var errNotServing = node.Errorf(node.Unavailable,
	"Máy chủ này lúc này không phục vụ, nên những gì nó giữ có thể đã cũ. Hãy dùng máy chủ khác của tỉnh, hoặc thử lại sau.",
	"this member doesn't serve just now, so what it holds may be out of date; use another member of the province, or try again later")

// serves says why this machine mustn't speak for the province: it is a member that may lag behind.
func (d *Daemon) serves() error {
	if d.together() && (d.members.door == nil || !d.members.door.Open()) || d.desk != nil && d.outdated() {
		return errNotServing
	}
	return nil
}

// amongMembers says whether a session with these scopes is one of two members: no office has the province's own.
func (d *Daemon) amongMembers(scopes []crdt.Scope) bool {
	return d.together() && slices.Contains(scopes, d.self.Config.Scopes[0])
}
