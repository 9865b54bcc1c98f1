package store

import (
	"bytes"
	"math"
	"slices"
	"sort"
	"sync"

	"github.com/vungxa/vungxa/crdt"
)

// Rows are the index rows in [From, To), which all begin with Prefix.
type Rows struct{ Prefix, From, To []byte }

// RowIDs appends to ids the record ids of the first n index rows of a range, or somewhat more, in row order. It also
// returns the remaining range, whose From is nil at the end.
func (t *Tx) RowIDs(r Rows, n int, ids []crdt.RecordID) ([]crdt.RecordID, Rows, error) {
	head, err := t.rowKey(nil)
	if err != nil {
		return nil, r, err
	}
	prefix, at, to := slices.Concat(head, r.Prefix), slices.Concat(head, r.From), slices.Concat(head, r.To)
	if err := t.believable(at, to); err != nil {
		return nil, r, err
	}
	for begun := len(ids); bytes.Compare(at, to) < 0; {
		left := n - (len(ids) - begun)
		if left <= 0 {
			r.From = at[len(head):]
			return ids, r, nil
		}
		p, until := t.ids.find(at, to)
		if p != nil {
			ids, at = append(ids, p.ids...), p.to
		} else if ids, at, err = t.readIDs(Scan{Prefix: prefix, From: at}, until, left, ids); err != nil {
			return nil, r, err
		}
	}
	return ids, Rows{}, nil
}

// readIDs appends to ids the record ids of the next wanted index rows before the key until, and returns the key at
// which to continue. A large read is cached, and continues to the end of a cache piece.
func (t *Tx) readIDs(s Scan, until []byte, wanted int, ids []crdt.RecordID) ([]crdt.RecordID, []byte, error) {
	begun, next, pieces, many := len(ids), until, [][]byte{s.From}, wanted >= pieceRows
	err := t.Scan(s, func(row, _ []byte) (bool, error) {
		if bytes.Compare(row, until) >= 0 {
			return false, nil
		}
		n := len(ids) - begun
		begins := n > 0 && n%pieceRows == 0
		if n >= wanted && (begins || !many) {
			next = bytes.Clone(row)
			return false, nil
		}
		if begins {
			pieces = append(pieces, bytes.Clone(row))
		}
		id, err := IDOf(row)
		ids = append(ids, id)
		return true, err
	})
	if err == nil && many {
		t.ids.keep(append(pieces, next), ids[begun:])
	}
	return ids, next, err
}

// rowIDs caches the record ids of index rows, because a list may need all of them and reading a row takes a
// microsecond. It holds them in pieces of adjacent rows. A writer drops a row's piece before the row becomes visible,
// and a reader that began earlier neither uses nor caches a piece with that row.
type rowIDs struct {
	lock    sync.Mutex  // guards what follows, and the readers
	pieces  []*rowPiece // in order; none lies in another
	size    int         // ids in all of them
	writing writtenRows // rows that a new reader may see or not
	readers map[*idReader]bool
	begun   uint64 // readers so far
}

const (
	pieceRows = 512       // and up to half as many more in the last
	maxRowIDs = 256 << 10 // of 16 bytes
	maxMissed = 16 << 10  // rows written during one reading; with more it goes on without pieces
)

// rowPiece is one unit of the row id cache: the record ids of the index rows in [from, to).
type rowPiece struct {
	from, to []byte
	ids      []crdt.RecordID
	reader   uint64 // the last that used it
}

// writtenRows are the index rows of one commit. They are sorted only if a reader needs them, under the cache's lock.
type writtenRows struct {
	count  int
	sorted func() [][]byte
}

// idReader is a read transaction's access to the cache of index rows' record ids. It is nil in a write transaction.
type idReader struct {
	*rowIDs
	number uint64
	missed []writtenRows // the rows that were written since it began
	rows   int           // in all of missed
}

// read registers a reader of the cache. Call it before the read transaction begins, and the reader's end after it.
func (r *rowIDs) read() *idReader {
	r.lock.Lock()
	defer r.lock.Unlock()
	r.begun++
	reader := &idReader{rowIDs: r, number: r.begun}
	reader.miss(r.writing)
	if r.readers == nil {
		r.readers = map[*idReader]bool{}
	}
	r.readers[reader] = true
	return reader
}

func (r *idReader) end() {
	r.lock.Lock()
	defer r.lock.Unlock()
	delete(r.readers, r)
}

func (r *idReader) miss(rows writtenRows) {
	if r.rows += rows.count; r.rows > maxMissed {
		r.missed = nil
	} else if rows.count > 0 {
		r.missed = append(r.missed, rows)
	}
}

// current reports whether the reader sees the rows in [from, to) as they are now.
func (r *idReader) current(from, to []byte) bool {
	return r.rows <= maxMissed && !slices.ContainsFunc(r.missed, func(written writtenRows) bool {
		rows := written.sorted()
		i, _ := slices.BinarySearchFunc(rows, from, bytes.Compare)
		return i < len(rows) && bytes.Compare(rows[i], to) < 0
	})
}

// find returns the cached piece that begins at a key and ends by to. Without one, until is where the uncached stretch
// or the unusable piece ends.
func (r *idReader) find(at, to []byte) (p *rowPiece, until []byte) {
	if r == nil {
		return nil, to
	}
	r.lock.Lock()
	defer r.lock.Unlock()
	i := r.behind(at)
	if i > 0 && bytes.Compare(r.pieces[i-1].to, at) > 0 {
		switch p := r.pieces[i-1]; {
		case bytes.Compare(p.to, to) > 0:
			return nil, to
		case bytes.Equal(p.from, at) && r.current(p.from, p.to):
			p.reader = r.number
			return p, p.to
		default:
			return nil, p.to
		}
	}
	if i < len(r.pieces) && bytes.Compare(r.pieces[i].from, to) < 0 {
		return nil, r.pieces[i].from
	}
	return nil, to
}

// behind returns the index of the first piece that begins after a key.
func (r *rowIDs) behind(key []byte) int {
	return sort.Search(len(r.pieces), func(i int) bool { return bytes.Compare(r.pieces[i].from, key) > 0 })
}

// keep caches the record ids of adjacent index rows, split into pieces whose boundary keys are between.
func (r *idReader) keep(between [][]byte, ids []crdt.RecordID) {
	if r == nil {
		return
	}
	r.lock.Lock()
	defer r.lock.Unlock()
	for len(ids) >= pieceRows/2 {
		n := pieceRows
		if len(ids) < pieceRows*3/2 { // the rest goes with it
			n, between = len(ids), slices.Concat(between[:1], between[len(between)-1:])
		}
		at := r.behind(between[0])
		free := (at == 0 || bytes.Compare(r.pieces[at-1].to, between[0]) <= 0) &&
			(at == len(r.pieces) || bytes.Compare(r.pieces[at].from, between[1]) >= 0)
		if free && r.current(between[0], between[1]) && r.room(n) {
			p := &rowPiece{between[0], between[1], slices.Clone(ids[:n]), r.number}
			r.pieces = slices.Insert(r.pieces, r.behind(p.from), p)
			r.size += n
		}
		ids, between = ids[n:], between[1:]
	}
}

// room frees cache space for n more ids, and reports whether it could. It evicts the least recently used pieces, but
// none that this reader has used: a list longer than the cache would evict itself.
func (r *idReader) room(n int) bool {
	for r.size+n > maxRowIDs {
		oldest := uint64(math.MaxUint64)
		for _, p := range r.pieces {
			oldest = min(oldest, p.reader)
		}
		if oldest >= r.number {
			return false
		}
		r.drop(func(p *rowPiece) bool { return p.reader == oldest })
	}
	return true
}

func (r *rowIDs) drop(which func(*rowPiece) bool) {
	r.pieces = slices.DeleteFunc(r.pieces, func(p *rowPiece) bool {
		if !which(p) {
			return false
		}
		r.size -= len(p.ids)
		return true
	})
}

// write invalidates the cached ids of index rows that are being committed. Call it before they become visible, and call
// written afterwards. If the commit's outcome is unknown, they count as being written from then on.
func (r *rowIDs) write(rows [][]byte) {
	written := writtenRows{len(rows), sync.OnceValue(func() [][]byte {
		slices.SortFunc(rows, bytes.Compare)
		return rows
	})}
	r.lock.Lock()
	defer r.lock.Unlock()
	r.writing = written
	for reader := range r.readers {
		reader.miss(written)
	}
	changed := map[*rowPiece]bool{}
	for _, row := range rows {
		if i := r.behind(row); i > 0 && bytes.Compare(row, r.pieces[i-1].to) < 0 {
			changed[r.pieces[i-1]] = true
		}
	}
	if len(changed) > 0 {
		r.drop(func(p *rowPiece) bool { return changed[p] })
	}
}

func (r *rowIDs) written() {
	r.lock.Lock()
	defer r.lock.Unlock()
	r.writing = writtenRows{}
}
