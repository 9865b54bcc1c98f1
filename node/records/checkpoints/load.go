package checkpoints

import (
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Load reads the checkpoints that are in effect, and reports whether others are pending. It writes nothing.
func (d *Book) Load() (pending bool, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	l := loader{now: Authorities{}, applied: map[crdt.Scope]int{}}
	err = d.Store.View(l.load)
	for scope, a := range l.now {
		a.Unload(d.Archive(scope))
	}
	d.current.Store(&l.now)
	d.unsummarized = &backlog{l.applied}
	return len(l.pending) > 0, err
}

// loader restores each scope from its summary, and applies the checkpoints that the summary lacks. Those may be at the
// end of any hub epoch, since void ones arrive late. It needs no marks from whoever stored them, so an earlier release
// may have written to the store meanwhile.
type loader struct {
	pending map[string][]byte // by name
	now     Authorities
	applied map[crdt.Scope]int
}

func (l *loader) load(tx *store.Tx) (err error) {
	l.pending, err = marked(tx)
	for after := ""; err == nil; {
		var skipTo string
		err = tx.LocalsAfter(localCheckpoint, after, func(name string, b []byte) (more bool, err error) {
			skipTo, err = l.add(tx, name, b)
			return skipTo == "", err
		})
		if after = skipTo; after == "" {
			break
		}
	}
	return err
}

// add applies a stored checkpoint. If the summary has it, add returns the name of the summary's last in that hub epoch.
func (l *loader) add(tx *store.Tx, name string, b []byte) (skipTo string, err error) {
	k, err := decodeKept(name, b)
	if _, waits := l.pending[name]; waits || err != nil {
		return "", err
	}
	c := &k.Checkpoint
	if l.now[c.Scope] == nil {
		l.now[c.Scope] = l.restore(tx, c.Scope)
	}
	a := l.now[c.Scope] // Nobody sees it yet, so it changes in place.
	if last, ok := a.LastIn(c.At.Epoch); ok && c.At.Index <= last.Index {
		return max(name, nameAt(c.Scope, last)), nil
	}
	if err := a.Apply(c, k.Hash); err != nil {
		return "", fmt.Errorf("the stored checkpoint %s: %w", name, err)
	}
	a.Unload(archiveIn(tx, c.Scope))
	l.applied[c.Scope]++
	return "", nil
}

// restore returns the state in a scope's summary, or the empty state if there is none that fits the store.
func (l *loader) restore(tx *store.Tx, scope crdt.Scope) *crdt.Authority {
	inEffect := func(at crdt.Cite) (*crdt.Checkpoint, crdt.Hash, error) {
		if _, waits := l.pending[nameAt(scope, at)]; waits {
			return nil, crdt.Hash{}, errors.New("the checkpoint is not in effect yet")
		}
		return archiveIn(tx, scope)(at)
	}
	if summary, ok := readSummary(tx, scope); ok {
		if a, err := summary.Restore(inEffect); err == nil {
			return a
		}
	}
	return &crdt.Authority{} // If a checkpoint is unreadable, applying them all reports that.
}
