package engine

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/ledger"
)

// recentChanges is how many of a collection's latest changes the engine remembers at least.
const recentChanges = 256

// revision counts the changes of one collection's records.
type revision struct {
	count  uint64
	recent []crdt.RecordID // the records of the latest changes, the oldest first
}

// next returns the revision after a change of one record.
func (r revision) next(id crdt.RecordID) revision {
	if len(r.recent) == 2*recentChanges {
		r.recent = slices.Delete(r.recent, 0, recentChanges)
	}
	return revision{r.count + 1, append(r.recent, id)}
}

// revise counts a change of each record. Readers must already see the changes.
func (e *Engine) revise(changed []ledger.RecordName) {
	e.state.Lock()
	defer e.state.Unlock()
	for _, name := range changed {
		e.revisions[name.Collection] = e.revisions[name.Collection].next(name.ID)
	}
}

// reviseAll notes that any record may have changed.
func (e *Engine) reviseAll() {
	e.Derived().Clear()
	e.state.Lock()
	defer e.state.Unlock()
	for _, c := range e.cfg.Pack.Collections {
		e.revisions[c.ID] = revision{count: e.revisions[c.ID].count + 1}
	}
}

// Revision counts the changes of a collection's records since the engine was opened.
func (e *Engine) Revision(collection string) uint64 {
	e.state.Lock()
	defer e.state.Unlock()
	return e.revisions[collection].count
}

// ChangedSince returns the records that have changed since an earlier [Engine.Revision], and the present revision. If
// known is false, the engine doesn't remember them all, and any record may have changed.
func (e *Engine) ChangedSince(collection string, since uint64) (changed []crdt.RecordID, now uint64, known bool) {
	e.state.Lock()
	defer e.state.Unlock()
	r := e.revisions[collection]
	if since > r.count || r.count-since > uint64(len(r.recent)) {
		return nil, r.count, false
	}
	return slices.Clone(r.recent[len(r.recent)-int(r.count-since):]), r.count, true
}
