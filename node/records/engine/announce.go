package engine

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// scopeWatches holds the open channels of ChangedIn, by the list of scopes that each is for.
type scopeWatches struct {
	open       map[string]scopeWatch
	wasDamaged bool // the store was damaged at the last announcement
}

type scopeWatch struct {
	scopes  []crdt.Scope
	changed chan struct{}
}

// ChangedIn is like Changed, but ignores entries, receipts and routine checkpoints that arrive in other scopes.
func (e *Engine) ChangedIn(scopes ...crdt.Scope) <-chan struct{} {
	var key []byte
	for _, scope := range scopes {
		key = append(append(key, scope...), 0)
	}
	e.state.Lock()
	defer e.state.Unlock()
	w, ok := e.watches.open[string(key)]
	if !ok {
		if e.watches.open == nil {
			e.watches.open = map[string]scopeWatch{}
		}
		w = scopeWatch{slices.Clone(scopes), make(chan struct{})}
		e.watches.open[string(key)] = w
	}
	return w.changed
}

// announce wakes everyone who waits for a change, after one that may affect how any record reads.
func (e *Engine) announce() {
	e.countGeneralChange()
	e.announceIn()
}

// announceIn announces a change in some scopes, or in all if none is given. While the store is damaged, every change
// concerns all scopes, because finding or mending a hole moves a log's head without an announcement of its own.
func (e *Engine) announceIn(scopes ...crdt.Scope) {
	damaged := len(e.cfg.Store.Damage()) > 0
	e.state.Lock()
	defer e.state.Unlock()
	e.position++
	close(e.changed)
	e.changed = make(chan struct{})

	all := len(scopes) == 0 || damaged || e.watches.wasDamaged
	e.watches.wasDamaged = damaged
	for key, w := range e.watches.open {
		if all || slices.ContainsFunc(scopes, func(s crdt.Scope) bool { return slices.Contains(w.scopes, s) }) {
			close(w.changed)
			delete(e.watches.open, key)
		}
	}
}
