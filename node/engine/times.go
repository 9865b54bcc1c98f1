package engine

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/base/savetime"
)

// stamp gives a new entry its stamp, and the node's time too if the stamp can't serve as its date. The caller holds
// e.write.
func (e *Engine) stamp(entry *crdt.Entry) {
	nowMS := e.nowMS()
	entry.Stamp = e.clock.Next(nowMS)
	if e.cfg.Doubted == nil {
		return
	}
	ms := entry.Stamp.Millis()
	disagrees := ms > nowMS+crdt.MaxAhead.Milliseconds() || ms > nowMS && ms == e.draggedMS
	if doubted := e.cfg.Doubted(); doubted || disagrees {
		savetime.Mark(entry, nowMS, doubted)
	}
}

// absorb makes later stamps follow another machine's, as far as crdt.Clock allows. The caller holds e.write.
func (e *Engine) absorb(foreign crdt.Stamp) {
	e.clock.Absorb(foreign, e.nowMS())
	if foreign > e.clock.Last {
		e.draggedMS = e.clock.Last.Millis()
	}
}
