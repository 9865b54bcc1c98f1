// Package checkpoints stores the province's decisions: its checkpoints, their signatures, and the evidence if it has
// signed two conflicting ones. Package erasure defines its orders to erase data.
//
// A checkpoint is applied in three steps. Keep stores it, the engine re-evaluates the records that Reached lists, and
// Obeyed puts it into effect. Until then it is [Pending], and stays so across a crash.
//
// Memory holds only a timeline of the checkpoints, which a start reads from a stored summary. The checkpoints
// themselves are read from the store when they are needed.
package checkpoints

import (
	"maps"
	"sync"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Book holds the province's checkpoints that are in one store. Call Load before use.
type Book struct {
	Store *store.Store

	current atomic.Pointer[Authorities]

	mu           sync.Mutex // guards unsummarized
	unsummarized *backlog   // nil until Load
}

// backlog counts the checkpoints that each stored summary lacks. A Book points to it, and so stays comparable.
type backlog struct{ byScope map[crdt.Scope]int }

// Authorities is the accumulated state of the checkpoints, by scope. A missing scope gives nil, which acts as having no
// checkpoints. It is immutable: each checkpoint produces a new value.
type Authorities map[crdt.Scope]*crdt.Authority

// With returns a with one more checkpoint.
func (a Authorities) With(c *crdt.Checkpoint, hash crdt.Hash) (Authorities, error) {
	next := &crdt.Authority{}
	if old := a[c.Scope]; old != nil {
		next = old.Clone()
	}
	if err := next.Apply(c, hash); err != nil {
		return a, err
	}
	all := Authorities{}
	maps.Copy(all, a)
	all[c.Scope] = next
	return all, nil
}

// Current returns the state of the checkpoints that are in effect.
func (d *Book) Current() Authorities {
	if a := d.current.Load(); a != nil {
		return *a
	}
	return nil
}

// Authority returns the state of a scope's checkpoints, or nil if it has none. The caller must not modify it.
// For the methods that read older checkpoints, use [Authorities.In], which reports the errors of the store.
func (d *Book) Authority(scope crdt.Scope) *crdt.Authority { return d.Current()[scope] }
