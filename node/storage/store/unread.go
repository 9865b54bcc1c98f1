package store

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"sort"
	"sync"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4/table"
)

// A cleanly closed store that looks unchanged serves reads before all its tables are verified against their digests,
// which takes seconds for gigabytes. But no read depends on an unverified table: each first verifies the tables that
// Badger consults for it, and the rest are verified in the background. Damage found then has the same effect as at
// open. Until all are verified Badger runs without compactors, which would give unverified data a new digest.

// unread is the tables that have yet to be compared with their digests.
type unread struct {
	hold   func(tableMark)  // verifies one table and reports damage
	all    []*unreadTable   // newest first
	levels [][]*unreadTable // by level, each sorted by key
	total  int64            // bytes
	done   atomic.Int64     // bytes
}

type unreadTable struct {
	tableMark
	once sync.Once
}

// newUnread sets up the lazy verification of tables below level 0; hold verifies one. No two tables of a level may
// overlap.
func newUnread(marks []tableMark, hold func(tableMark)) *unread {
	u := &unread{hold: hold}
	levels := map[uint32][]*unreadTable{}
	for _, mark := range marks {
		t := &unreadTable{tableMark: mark}
		u.all = append(u.all, t)
		levels[mark.Level] = append(levels[mark.Level], t)
		u.total += mark.Size
	}
	slices.SortFunc(u.all, func(a, b *unreadTable) int { return int(int64(b.ID) - int64(a.ID)) })
	for _, number := range slices.Sorted(maps.Keys(levels)) {
		level := levels[number]
		slices.SortFunc(level, func(a, b *unreadTable) int { return bytes.Compare(a.First, b.First) })
		u.levels = append(u.levels, level)
	}
	return u
}

func (u *unread) read(t *unreadTable) {
	t.once.Do(func() {
		u.hold(t.tableMark)
		u.done.Add(t.Size)
	})
}

// onTheWay verifies the tables that Badger's iterators may consult between two keys. At each level those are the tables
// in that range and the next one, which if corrupt could hide earlier keys. The same tables suffice up to the key
// until, or to the end if more is false. A level without a table there is ignored.
func (u *unread) onTheWay(from, to []byte) (until []byte, more bool) {
	for _, level := range u.levels {
		i := sort.Search(len(level), func(i int) bool { return bytes.Compare(level[i].Last, from) >= 0 })
		for ; i < len(level); i++ {
			u.read(level[i])
			if last := level[i].Last; bytes.Compare(last, to) > 0 {
				if !more || bytes.Compare(last, until) < 0 {
					until, more = last, true
				}
				break
			}
		}
	}
	return until, more
}

// backwards verifies the tables that a reverse scan may consult between two keys; see onTheWay for the results.
func (u *unread) backwards(from, to []byte) (until []byte, more bool) {
	for _, level := range u.levels {
		i := sort.Search(len(level), func(i int) bool { return bytes.Compare(level[i].First, from) > 0 }) - 1
		for ; i >= 0; i-- {
			u.read(level[i])
			if first := level[i].First; bytes.Compare(first, to) < 0 {
				if !more || bytes.Compare(first, until) > 0 {
					until, more = first, true
				}
				break
			}
		}
	}
	return until, more
}

// way verifies unchecked tables just ahead of a scan, and tracks how far it has got. It is nil if all are checked.
type way struct {
	*unread
	tx    *Tx
	scan  Scan
	at    []byte // the key up to which tables are verified
	until []byte // up to here the same tables are consulted; nil: not known
	free  bool   // and no others to the end
}

func (t *Tx) way(s Scan) *way {
	u := t.store.unreadNow()
	if u == nil {
		return nil
	}
	return &way{unread: u, tx: t, scan: s, at: s.start()}
}

// to verifies the tables that the scan consults up to a key. It fails if the scan's range can't be trusted.
func (w *way) to(key []byte) error {
	if w == nil || w.free {
		return nil
	}
	on, past := w.onTheWay, bytes.Compare(key, w.until) >= 0
	if w.scan.Reverse {
		on, past = w.backwards, w.until == nil || bytes.Compare(key, w.until) <= 0
	}
	if !past {
		return nil
	}
	until, more := on(w.at, key)
	w.at, w.until, w.free = bytes.Clone(key), until, !more
	return w.tx.believable(w.scan.bounds())
}

// toEnd verifies all remaining tables that the scan can consult.
func (w *way) toEnd() error {
	if w == nil {
		return nil
	}
	from, to := w.scan.bounds()
	if w.scan.Reverse {
		to = from
	}
	return w.to(to)
}

// unreadNow returns the tables that haven't been verified against their digests yet, or nil if there are none.
func (s *Store) unreadNow() *unread { return s.unread.Load() }

// leaveUnread registers tables whose digests are verified later, when they are first needed.
func (s *Store) leaveUnread(marks []tableMark) {
	s.unread.Store(newUnread(marks, s.holdTable))
}

// holdTable verifies a table against its digest. An unreadable table counts as damaged.
func (s *Store) holdTable(mark tableMark) {
	if ok, err := s.files.checkTable(s.gen, mark, make([]byte, pieceOfFile)); err != nil || !ok {
		s.distrustTable(mark)
	}
}

// distrustTable puts a damaged table and its keys on the damage list. Only the first is logged, since each read of it
// may end here.
func (s *Store) distrustTable(mark tableMark) {
	name := table.IDToFilename(mark.ID)
	if !s.doubt.Swap(true) && s.opts.Log != nil {
		s.opts.Log.Error("a table is damaged, so the store is read-only until `vungxa repair` has run", "file", name)
	}
	s.found(Damage{Kind: DamagedFile, Place: name})
	s.found(Damage{Kind: DamagedRange, Place: name, first: mark.First, last: mark.Last})
}

// readRest verifies the remaining tables, before everything is read or rewritten.
func (s *Store) readRest(ctx context.Context) error {
	u := s.unreadNow()
	if u == nil {
		return nil
	}
	for _, t := range u.all {
		if err := ctx.Err(); err != nil {
			return err
		}
		u.read(t)
	}
	s.unread.Store(nil)
	return nil
}

// readBehind verifies the remaining tables in the background, until stopReading. It stores any damage that it finds; if
// that fails, Close retries.
func (s *Store) readBehind() {
	if s.unreadNow() == nil || s.opts.held {
		return
	}
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan struct{})
	s.behind, s.stopBehind = ended, stop
	go func() {
		defer close(ended)
		if s.readRest(ctx) != nil || !s.newDamage() {
			return
		}
		s.write.Lock()
		defer s.write.Unlock()
		if s.db == nil || s.broken != nil {
			return
		}
		if err := s.noteDamage(); err != nil {
			s.state.Lock()
			s.unwritten = true
			s.state.Unlock()
			s.warn("the list of damage couldn't be written yet", err)
		}
	}()
}

func (s *Store) stopReading() {
	if s.behind != nil {
		s.stopBehind()
		<-s.behind
	}
}

func (s *Store) warn(message string, err error) {
	if s.opts.Log != nil {
		s.opts.Log.Warn(message, "error", err)
	}
}

// Checking returns how many bytes of tables the background verification has left, and their total. Both are 0 when it
// is done.
func (s *Store) Checking() (left, total int64) {
	u := s.unreadNow()
	if u == nil {
		return 0, 0
	}
	return u.total - u.done.Load(), u.total
}
