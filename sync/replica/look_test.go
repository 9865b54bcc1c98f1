package replica

import (
	"maps"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// busy is a log in which an entry is saved just after its heads were read.
type busy struct {
	Log
	heads   map[crdt.LogID]crdt.Head
	changed chan struct{}
}

func (b *busy) ChangedIn(...crdt.Scope) <-chan struct{}          { return b.changed }
func (b *busy) Receipts(crdt.Scope) ([]*identity.Receipt, error) { return nil, nil }

func (b *busy) Heads(scope crdt.Scope) (map[crdt.LogID]crdt.Head, error) {
	read := maps.Clone(b.heads)
	if len(read) == 0 {
		b.heads[crdt.LogID{Scope: scope}] = crdt.Head{Seq: 1}
		close(b.changed)
		b.changed = make(chan struct{})
	}
	return read, nil
}

// What is saved while a view is read isn't in it, and so the view is out of date at once: the
// entry doesn't wait for the next save.
func TestASaveWhileTheViewIsRead(t *testing.T) {
	log := &busy{heads: map[crdt.LogID]crdt.Head{}, changed: make(chan struct{})}
	r := &Replica{cfg: Config{Scopes: []crdt.Scope{"c/03646"}, Log: log}}
	for held := range 2 {
		s, err := r.look(t.Context())
		if err != nil || len(s.view["c/03646"].Heads) != held {
			t.Errorf("view %d: %v, %v", held, s.view, err)
		}
		if old := s.changed != log.changed; old != (held == 0) {
			t.Errorf("view %d: out of date: %v", held, old)
		}
	}
}
