package attachrefs

import (
	"bytes"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// backlog has the index's lists of waiting files in memory, where the store keeps them up to date. Every session looks
// at them after every file. A scan of the store couldn't do that at a fixed cost even if it stopped at the first item,
// because Badger steps over each deleted key until a compaction drops it.
type backlog struct {
	loading sync.Mutex // guards loaded
	loaded  []string   // the kinds that are watched

	mu      sync.Mutex // guards what follows, and is never held while the store is used
	scopes  map[crdt.Scope]scopeBacklog
	damaged map[attach.Hash]int // how many scopes have marked a file as damaged
}

// scopeBacklog has one scope's items of KindLacked and kindLost. Those of KindUnsure are either in held or in absent.
type scopeBacklog struct{ lacked, lost, held, absent fileList }

// fileList is sorted by hash.
type fileList []listedFile

type listedFile struct {
	hash attach.Hash
	mark byte // the first of the item's value, and never 0
}

func (l fileList) find(h attach.Hash) (int, bool) {
	return slices.BinarySearchFunc(l, h, func(f listedFile, h attach.Hash) int {
		return bytes.Compare(f.hash[:], h[:])
	})
}

// mark returns 0 for a file that isn't listed.
func (l fileList) mark(h attach.Hash) byte {
	if i, found := l.find(h); found {
		return l[i].mark
	}
	return 0
}

// set lists a file, or removes it if mark is 0.
func (l *fileList) set(h attach.Hash, mark byte) {
	switch i, found := l.find(h); {
	case found && mark != 0:
		(*l)[i].mark = mark
	case mark != 0:
		*l = slices.Insert(*l, i, listedFile{h, mark})
	case found && len(*l) == 1:
		*l = nil
	case found: // Files travel in this order, so few come before it.
		copy((*l)[1:], (*l)[:i])
		*l = (*l)[1:]
	}
}

// load reads the lists that questions about one kind need, unless they are watched already. A single server never asks
// about KindUnsure, where it has an item for every file.
func (x *Index) load(kind string) error {
	b := &x.backlog
	b.loading.Lock()
	defer b.loading.Unlock()
	for _, kind := range []string{KindLacked, kindLost, kind} {
		if slices.Contains(b.loaded, kind) {
			continue
		}
		if err := x.Store.WatchLocals(kind, func(name string, value []byte) { b.note(kind, name, value) }); err != nil {
			return err
		}
		b.loaded = append(b.loaded, kind)
	}
	return nil
}

// note follows one write to the store.
func (b *backlog) note(kind, name string, value []byte) {
	f, ok := fileNamed(name)
	if !ok {
		return
	}
	var mark byte
	if len(value) > 0 {
		mark = value[0]
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.scopes == nil {
		b.scopes, b.damaged = map[crdt.Scope]scopeBacklog{}, map[attach.Hash]int{}
	}
	s, h := b.scopes[f.scope], f.hash
	held, absent := s.mark(KindUnsure, h), byte(0)
	switch kind {
	case KindUnsure:
		held = mark
	case kindLost:
		s.lost.set(h, mark)
	case KindLacked:
		b.countDamage(h, s.lacked.mark(h), mark)
		s.lacked.set(h, mark)
	}
	if s.lost.mark(h) != 0 || s.lacked.mark(h) == lackedMissing {
		held, absent = absent, held
	}
	s.held.set(h, held)
	s.absent.set(h, absent)
	b.scopes[f.scope] = s
}

func (b *backlog) countDamage(h attach.Hash, before, after byte) {
	if after == lackedDamaged {
		b.damaged[h]++
	}
	if before == lackedDamaged {
		if b.damaged[h]--; b.damaged[h] == 0 {
			delete(b.damaged, h)
		}
	}
}

// mark returns a file's mark of KindLacked or KindUnsure.
func (s scopeBacklog) mark(kind string, h attach.Hash) byte {
	if kind == KindLacked {
		return s.lacked.mark(h)
	}
	return max(s.held.mark(h), s.absent.mark(h))
}

// listed returns the references to some attachments, from any scope, that have an item of a kind.
func (b *backlog) listed(kind string, hashes []attach.Hash) (all []file) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, h := range hashes {
		for scope, s := range b.scopes {
			if s.mark(kind, h) != 0 {
				all = append(all, file{scope, h})
			}
		}
	}
	return all
}

// unsure implements [Index.Unsure].
func (b *backlog) unsure(scopes []crdt.Scope, most int) (all []attach.Hash) {
	b.mu.Lock()
	defer b.mu.Unlock()
	take := func(l fileList) {
		l = l[:max(0, min(len(l), most-len(all)))]
		all = slices.Grow(all, len(l))
		for _, f := range l {
			all = append(all, f.hash)
		}
	}
	for _, scope := range scopes {
		take(b.scopes[scope].held)
	}
	for _, scope := range scopes {
		take(b.scopes[scope].absent)
	}
	return all
}

// nextLacked replaces page with the next few files that a scope lacks, or with the first few if page is empty.
func (b *backlog) nextLacked(scope crdt.Scope, page fileList) fileList {
	const pageSize = 64
	b.mu.Lock()
	defer b.mu.Unlock()
	rest := b.scopes[scope].lacked
	if len(page) > 0 {
		i, found := rest.find(page[len(page)-1].hash)
		if rest = rest[i:]; found {
			rest = rest[1:]
		}
	}
	return append(page[:0], rest[:min(len(rest), pageSize)]...)
}

func (b *backlog) isDamaged(h attach.Hash) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.damaged[h] > 0
}
