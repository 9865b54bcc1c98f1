// Package store keeps logs, records and their indexes in BadgerDB. It knows how they are stored, but not what they
// mean: node/records/engine decides what is written, and in which transaction.
//
// A transaction is durable when Update returns, because Badger runs with SyncWrites and nothing is ever put in its
// value log. FORMAT.md lists the keys, and DESIGN.md explains which kind of damage each check detects.
package store

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/skl"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
)

// Format is the version of the on-disk layout. Every later program can read it.
const Format = 1

// MaxValue is the largest value in bytes; what is larger would go, with its MAC, to
// the value log, where Badger notices no damage.
const MaxValue = valueThreshold - 1 - macSize

const (
	valueThreshold = 512 << 10 // less than a transaction takes, 15 % of a memory table
	blockSize      = 8 << 10
)

// MaxKey is the longest key in bytes.
const MaxKey = 4096

// Store is an open store. Its methods may be called from several goroutines.
type Store struct {
	db       hiddenDB
	dir, gen string // the store's directory, and Badger's in it
	opts     Options
	macs     valueMACs
	files    *digester // of Badger's files
	unlock   func() error

	gate sync.RWMutex // readers share it; whoever has it alone may change db

	write     sync.Mutex // held by whoever writes; guards journal, space, sizes, largest, first, ingested and lastItems
	journal              // what the files beside Badger say
	space     space
	sizes     sizes           // that Badger is open with
	largest   int64           // the most bytes of tables since Open
	stirs     chan struct{}   // signals that Badger has compactors again
	first     func(*Tx) error // writes before anything else is written; nil: nothing has to
	ingested  int             // bytes written since memory was last looked at
	lastItems indexItems      // of the last commit
	recovered Recovered       // set by Open
	isCopy    bool            // set by OpenCopy

	watchers map[string][]func(name string, value []byte) // by kind of local item; guarded by write
	stopped  chan struct{}                                // see Stopped

	lastDurable atomic.Pointer[hiddenTxn] // what all readers see after a failed commit
	committing  sync.RWMutex              // held from a commit's start until lastDurable reflects its outcome
	trial       sync.Mutex                // held while the trial file is in use

	state     sync.Mutex // guards what follows
	damage    []Damage
	earlier   []Damage // of it, files that were found before this opening, and not again
	unwritten bool     // damage isn't in the tables file yet

	doubt atomic.Bool // some of damage is a range

	ids   rowIDs // of index rows that were read
	merge merge

	onRead atomic.Pointer[func(bytes int)]

	unread     atomic.Pointer[unread] // tables not yet verified against their digests; nil: none
	behind     <-chan struct{}        // closed when they have been, or stopBehind was called; set by Open
	stopBehind context.CancelFunc
}

// ErrTooBig is wrapped by errors about a key, a value or a transaction that this
// store can't take, on a disk in good order.
var ErrTooBig = errors.New("too big for the store")

// refusal wraps an error about one of Badger's size limits in ErrTooBig, and returns other errors unchanged.
func refusal(err error) error {
	if errors.Is(err, badger.ErrTxnTooBig) || errors.Is(err, badger.ErrInvalidRequest) {
		return fmt.Errorf("%w: %w", ErrTooBig, err)
	}
	return err
}

// Close waits for running transactions and closes the store. If the disk refuses writes it returns an error, and the
// store closes itself as soon as it can.
func (s *Store) Close() error {
	s.merge.closing.Store(true)
	s.stopReading()
	s.write.Lock()
	defer s.write.Unlock()
	if s.db == nil {
		return s.abandon() // It was closed before, or Badger couldn't be reopened.
	}
	if err := s.tryDisk(); err != nil {
		return s.postponeClose(err)
	}
	s.gate.Lock()
	defer s.gate.Unlock()
	if txn := s.lastDurable.Swap(nil); txn != nil {
		txnOf(*txn).Discard()
	}
	_, err := s.space.reserve(s.dir)
	err = errors.Join(err, dbOf(s.db).Close())
	s.db = nil
	if err == nil && s.broken == nil {
		err = s.noteClosed()
	}
	return errors.Join(err, s.abandon(), s.space.restock(s.dir))
}

var errClosed = errors.New("the store is closed")

// View runs f in a read-only transaction on a consistent snapshot.
func (s *Store) View(f func(*Tx) error) error {
	s.gate.RLock()
	defer s.gate.RUnlock()
	if s.db == nil {
		return errClosed
	}
	ids := s.ids.read()
	defer ids.end()
	return dbOf(s.db).View(func(txn *badger.Txn) error {
		return f(&Tx{store: s, txn: durableTxn(s, txn), does: &change{}, ids: ids})
	})
}

// OnRead has f called for each key that a transaction looks up or scans, with the size of the key and its value. It is
// called by the goroutine that reads, and is for measuring what a piece of work costs.
func (s *Store) OnRead(f func(bytes int)) { s.onRead.Store(&f) }

func (s *Store) noteRead(bytes int) {
	if f := s.onRead.Load(); f != nil {
		(*f)(bytes)
	}
}

// Update writes all of f's changes or none; they are durable when it returns, in
// Badger and in the heads file. One Update runs at a time.
func (s *Store) Update(f func(*Tx) error) error {
	s.write.Lock()
	defer s.write.Unlock()
	if err := s.refusesWrites(); err != nil {
		return err
	}
	s.hold()
	room := s.tend()
	if s.db == nil {
		return room
	}
	txn := dbOf(s.db).NewTransaction(true)
	defer txn.Discard()
	tx := &Tx{store: s, txn: txn, does: &change{moved: map[crdt.LogID]crdt.Head{}, room: room}}
	tx.does.lastItems = s.lastItems
	if s.first != nil && room == nil && !s.distrusted() {
		if err := s.first(tx); err != nil {
			return refusal(err)
		}
	}
	if err := f(tx); err != nil {
		return refusal(err)
	}
	if !tx.does.wrote {
		return nil
	}
	if err := tx.PutMeta(metaCommit, binary.BigEndian.AppendUint64(nil, s.commit+1)); err != nil {
		return err
	}
	s.ids.write(tx.does.rows)
	if err := commitOrStop(s, txn); err != nil {
		return err
	}
	s.ids.written()
	s.tellWatchers(tx.does.watched)
	s.lastItems = tx.does.items
	if room == nil {
		s.first = nil
	}
	s.commit++
	if err := s.noteWithRoom(tx.does.moved); err != nil {
		return s.stop(err)
	}
	return nil
}

// First registers f to run at the start of the next successful Update, whoever calls it. It is for data that must be
// stored before anything else, but can't be while the store is unwritable.
func (s *Store) First(f func(*Tx) error) {
	s.write.Lock()
	defer s.write.Unlock()
	s.first = f
}

// Stop stops the store as a failed write of its own does (see [Store.Stopped]). It is for a failure of other files that
// the store depends on.
func (s *Store) Stop(cause error) {
	s.write.Lock()
	defer s.write.Unlock()
	_ = s.stopWriting(cause) // Each later write gets this error.
}

// metaCommit is the name of the metadata value that counts the committed transactions.
const metaCommit = "commit"

// MaxKeys is how many keys one transaction may write: Badger takes 15 % of a
// memory table at once, and counts some 100 bytes for each key.
const MaxKeys = 6_000

const (
	maxWritten  = memTableSize * 15 / 100
	keyOverhead = 12 // that Badger adds to each
)

// change tracks what one Update has written, for the size limits, the cache of row ids and the heads file.
type change struct {
	wrote bool
	keys  int                      // that were written
	size  int                      // of them and their values, as Badger counts it
	rows  [][]byte                 // keys of the index that were written
	moved map[crdt.LogID]crdt.Head // logs whose heads changed
	room  error                    // why nothing can be written now

	watched     []localWrite // see WatchLocals
	generations *Generations // as the transaction has read them; nil if they have to be read
	items       indexItems   // that it has written
	lastItems   indexItems   // that the last commit wrote, and it hasn't; nil for a reader
}

// fits returns an error if the transaction would be too large for Badger with an office's settings. A server must not
// write what an office can't apply.
func (t *Tx) fits() error {
	if t.store.Large() && (t.does.size > maxWritten || t.does.keys > maxWritten/skl.MaxNodeSize) {
		return fmt.Errorf("write the store: %w", refusal(badger.ErrTxnTooBig))
	}
	return nil
}

// forget drops what is remembered of a key that is about to be written.
func (c *change) forget(key []byte) {
	if key[0] == keyMeta {
		c.generations = nil
	} else if key[0] == keyIndex && IsItem(key[min(len(key), generationKey):]) {
		delete(c.items, string(key))
		delete(c.lastItems, string(key))
	}
}

func (c *change) row(key []byte) {
	if key[0] == keyIndex {
		c.rows = append(c.rows, key)
	}
}

// Tx is a transaction. What its methods return stays valid after it ends.
type Tx struct {
	store *Store
	txn   hiddenTxn
	does  *change
	pair  *pair     // which generations it reads and writes; nil: not looked up yet
	ids   *idReader // nil where the transaction writes
}

// Get returns the value of a key, or nil if there is none.
func (t *Tx) Get(key []byte) ([]byte, error) {
	if u := t.store.unreadNow(); u != nil {
		u.onTheWay(key, key)
	}
	if err := t.believable(key, key); err != nil {
		return nil, err
	}
	var item *badger.Item
	err := guard(func() (err error) {
		item, err = txnOf(t.txn).Get(key)
		return err
	})
	if err := t.believable(key, key); err != nil { // See tableWatch.
		return nil, err
	}
	if errors.Is(err, badger.ErrKeyNotFound) {
		t.store.noteRead(len(key))
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the store: %w", err)
	}
	return itemValue(t.store, item)
}

// guard turns a panic, which is how Badger reports most damage, into an error.
func guard(f func() error) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = node.Errorf(node.Damaged, "Kho dữ liệu có chỗ hỏng: %w. Hãy sửa kho bằng `vungxa repair`.",
				"the store is damaged: %w; run `vungxa repair`", fmt.Errorf("badger: %v", r))
		}
	}()
	return f()
}

// believable returns an error if the keys between from and to overlap a range that is known to be damaged.
func (t *Tx) believable(from, to []byte) error {
	if immutable(from) && immutable(to) {
		return nil
	}
	return t.store.uncertain(from, to)
}

// value is an item's value, if its MAC is good.
func itemValue(s *Store, item *badger.Item) ([]byte, error) {
	stored, err := item.ValueCopy(nil)
	if err != nil {
		return nil, fmt.Errorf("read the store: %w", err)
	}
	return openItem(s, item, stored)
}

func openItem(s *Store, item *badger.Item, stored []byte) ([]byte, error) {
	s.noteRead(len(item.Key()) + len(stored))
	value, ok := s.macs.open(item.Key(), stored)
	switch {
	case ok:
		return value, nil
	case !s.opts.keeps(RuleMAC):
		return stored[:max(0, len(stored)-macSize)], nil
	}
	return nil, s.badValue(item.Key())
}

// checkItem returns an error if an item's MAC is invalid. It doesn't copy the value.
func checkItem(s *Store, item *badger.Item) error {
	return item.Value(func(stored []byte) error {
		_, err := openItem(s, item, stored)
		return err
	})
}

// Put writes a value, which is never nil.
func (t *Tx) Put(key, value []byte) error {
	if len(value) > MaxValue || len(key) > MaxKey {
		return fmt.Errorf("%w: a key of %d bytes and a value of %d; at most %d and %d", ErrTooBig, len(key), len(value), MaxKey, MaxValue)
	}
	if err := t.writes(key); err != nil {
		return err
	}
	t.does.row(key)
	t.store.ingested += len(key) + len(value)
	t.does.keys, t.does.size = t.does.keys+1, t.does.size+len(key)+len(value)+macSize+keyOverhead
	if err := t.fits(); err != nil {
		return err
	}
	if err := txnOf(t.txn).Set(key, t.store.macs.seal(key, value)); err != nil {
		return fmt.Errorf("write the store: %w", refusal(err))
	}
	t.noteWatched(key, value)
	return nil
}

// writes returns an error if the store can't be written. While any part is untrusted nothing may be written, since it
// could depend on that part.
func (t *Tx) writes(key []byte) error {
	if t.does.room != nil {
		return t.does.room
	}
	t.does.wrote = true
	t.does.forget(key)
	if t.store.distrusted() {
		return node.Errorf(node.ReadOnly,
			"Kho dữ liệu có chỗ hỏng chưa rõ đến đâu nên chỉ còn xem được. Hãy sửa kho bằng `vungxa repair`.",
			"the store is damaged to an unknown extent, so it can only be read; run `vungxa repair`")
	}
	return nil
}

// Delete removes a key.
func (t *Tx) Delete(key []byte) error {
	if err := t.writes(key); err != nil {
		return err
	}
	t.does.row(key)
	t.does.keys, t.does.size = t.does.keys+1, t.does.size+len(key)+keyOverhead
	if err := t.fits(); err != nil {
		return err
	}
	if err := txnOf(t.txn).Delete(key); err != nil {
		return fmt.Errorf("write the store: %w", refusal(err))
	}
	t.noteWatched(key, nil)
	return nil
}

// Full returns the fraction of the transaction's capacity that is used, from 0 to 1.
func (t *Tx) Full() float64 {
	return max(float64(t.does.keys)/MaxKeys, float64(t.does.size)/maxWritten)
}

// Scan is a walk over the keys that begin with Prefix, in order, or in reverse.
type Scan struct {
	Prefix  []byte
	From    []byte // begin at this key, if set
	After   []byte // begin past this key, if set
	Reverse bool
	Values  bool // values are wanted too
	// Damaged is called for a corrupt item and reports whether to continue. If it is nil, a corrupt item ends the scan
	// with an error.
	Damaged func(key []byte) (more bool)
}

// scanPiece is how many keys one of Badger's iterators gives: while one is open,
// the memory tables and files that it reads from can't go.
const scanPiece = 1024

// Scan calls f with every key and, if wanted, its value, until f returns false.
// The key is f's only until it returns.
func (t *Tx) Scan(s Scan, f func(key, value []byte) (bool, error)) error {
	from, to := s.bounds()
	if err := t.believable(from, to); err != nil {
		return err
	}
	checked := func(key, value []byte) (bool, error) { // Any step may have skipped keys; see tableWatch.
		if err := t.believable(from, to); err != nil {
			return false, err
		}
		return f(key, value)
	}
	for {
		last, err := t.scanSome(s, t.way(s), checked)
		if err != nil {
			return err
		}
		if last == nil {
			return t.believable(from, to)
		}
		s.After = last
	}
}

// bounds returns the lowest and the highest key that a scan can reach.
func (s Scan) bounds() (from, to []byte) {
	from, to = s.start(), append(bytes.Clone(s.Prefix), bytes.Repeat([]byte{0xff}, 40)...)
	if s.Reverse {
		return s.Prefix, from
	}
	return from, to
}

// scanSome passes one piece of a scan to f, and returns the key after which it continues, or nil at the end. w, if set,
// verifies the tables for each key before f gets it.
func (t *Tx) scanSome(s Scan, w *way, f func(key, value []byte) (bool, error)) (last []byte, err error) {
	// Values lie beside the keys, so there is nothing to fetch beforehand.
	if err := w.to(s.start()); err != nil {
		return nil, err
	}
	it := txnOf(t.txn).NewIterator(badger.IteratorOptions{Reverse: s.Reverse, Prefix: s.Prefix})
	defer it.Close()
	step, next := func() error { it.Seek(s.start()); return nil }, func() error { it.Next(); return nil }
	for n := 0; ; {
		if err := guard(step); err != nil {
			return nil, err
		}
		if !it.ValidForPrefix(s.Prefix) {
			return nil, w.toEnd()
		}
		step = next
		item := it.Item()
		if err := w.to(item.Key()); err != nil {
			return nil, err
		}
		if s.After != nil && bytes.Equal(item.Key(), s.After) {
			continue
		}
		var value []byte
		if s.Values {
			value, err = itemValue(t.store, item)
		} else {
			err = checkItem(t.store, item)
		}
		if node.CodeOf(err) == node.Damaged && s.Damaged != nil {
			if !s.Damaged(item.Key()) {
				return nil, nil
			}
			continue
		}
		if err != nil {
			return nil, err
		}
		if more, err := f(item.Key(), value); err != nil || !more {
			return nil, err
		}
		if n++; n == scanPiece {
			return item.KeyCopy(nil), nil
		}
	}
}

func (s Scan) start() []byte {
	switch {
	case s.After != nil:
		return s.After
	case s.From != nil:
		return s.From
	case s.Reverse:
		return append(bytes.Clone(s.Prefix), bytes.Repeat([]byte{0xff}, 40)...) // ids are hashes: past any key
	}
	return s.Prefix
}

// badgerLog forwards Badger's warnings and errors to the node's log. They name only files and sizes.
type badgerLog struct{ log *slog.Logger }

func (l badgerLog) Errorf(f string, a ...any) { l.say(slog.LevelError, f, a) }
func (l badgerLog) Warningf(f string, a ...any) {
	if !strings.HasPrefix(f, "%s might be too small") && !strings.HasPrefix(f, "Cache life expectancy") { // caches are small on purpose
		l.say(slog.LevelWarn, f, a)
	}
}
func (l badgerLog) Infof(string, ...any)  {}
func (l badgerLog) Debugf(string, ...any) {}

func (l badgerLog) say(level slog.Level, f string, a []any) {
	if l.log != nil {
		l.log.Log(context.Background(), level, "badger", "message", strings.TrimSpace(fmt.Sprintf(f, a...)))
	}
}
