package replica

import (
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Attachments is a node's store of attachments. Its methods are called concurrently, but never with two pieces of one
// attachment.
type Attachments interface {
	// Lacks returns a missing attachment that records of these scopes refer to and that isn't in except, or nil.
	Lacks(scopes []crdt.Scope, except map[[32]byte]bool) (*reconcile.Content, error)
	// Piece returns up to most bytes of an attachment from offset, and its total size. It returns no bytes if the
	// attachment isn't stored, or no record of these scopes refers to it.
	Piece(scopes []crdt.Scope, hash [32]byte, offset uint64, most int) (b []byte, total uint64, err error)
	// Append stores an attachment's next piece. After the last, it checks the hash and makes the attachment durable.
	// A *reconcile.Refusal refuses the piece without ending the session.
	Append(hash [32]byte, offset, total uint64, b []byte) error
	// Have returns how many bytes of an attachment are stored, and whether it is complete.
	Have(hash [32]byte) (bytes uint64, whole bool, err error)

	// Unsure returns up to most attachments of these scopes' records that the province isn't known to have.
	Unsure(scopes []crdt.Scope, most int) ([][32]byte, error)
	// There returns those of hashes that belong to these scopes' records and that the province is known to have.
	There(scopes []crdt.Scope, hashes [][32]byte) ([][32]byte, error)
	// Arrived records that the province has these attachments.
	Arrived(hashes [][32]byte) error
}

// Files is every file that a node syncs: its attachments, and others that travel like them.
type Files interface {
	Attachments
	// Named returns the files that a segment's entries refer to.
	Named(seg *wire.Segment) ([][32]byte, error)
	// LacksForBundle is like Lacks, but begins with the files that must be among the few that a bundle asks for.
	LacksForBundle(scopes []crdt.Scope, except map[[32]byte]bool) (*reconcile.Content, error)
}

// maxFetching is how many sessions fetch attachments at a time. One that has had no piece for fetchPatience may be
// overtaken by another.
const (
	maxFetching   = 8
	fetchPatience = 2 * time.Minute
)

// maxSpoiled bounds how many peers are remembered whose attachments were refused.
const maxSpoiled = 1024

// fetching tracks which session fetches which attachment, so that no two fetch the same.
type fetching struct {
	mu      sync.Mutex
	by      map[[32]byte]claim
	spoiled map[spoilt]bool // what a peer sent and this node didn't take, in this run
	drives  map[*drive][][32]byte
	storing map[[32]byte]bool // the attachments of which a piece is being stored
	stored  sync.Cond         // signals that one has left storing
}

// claim records which session is fetching an attachment, and when it last got a piece. A claim without a session pauses
// the attachment for a while, because this node couldn't store a piece.
type claim struct {
	by      *drive
	at      time.Time
	queued  bool // it waits behind another attachment
	fromHub bool
	// takenFrom is the hub's session in whose queue it waited. That gets it back if this peer sends nothing.
	takenFrom *drive
	resumed   bool // some of it came another way, so the peer isn't blamed for a wrong hash
}

type spoilt struct {
	peer *peer
	hash [32]byte
}

func newFetching() *fetching {
	f := &fetching{
		by: map[[32]byte]claim{}, spoiled: map[spoilt]bool{}, drives: map[*drive][][32]byte{},
		storing: map[[32]byte]bool{},
	}
	f.stored.L = &f.mu
	return f
}

// join subscribes a session to newly arrived attachments. leave unsubscribes it, and releases its claims.
func (f *fetching) join(d *drive) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.drives[d] = nil
}

func (f *fetching) leave(d *drive) {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.drives, d)
	f.drop(d)
}

// drop releases the attachments that a session has claimed, except those in keep. The caller holds mu.
func (f *fetching) drop(d *drive, keep ...[32]byte) {
	for hash, c := range f.by {
		if c.by == d && !slices.Contains(keep, hash) {
			delete(f.by, hash)
			if _, runs := f.drives[c.takenFrom]; runs {
				f.by[hash] = claim{by: c.takenFrom, at: c.at, queued: true, fromHub: true, resumed: c.resumed}
			}
			f.wake(d)
		}
	}
}

// wake signals every session except but to check again for attachments to fetch or announce. The caller holds mu.
func (f *fetching) wake(but *drive) {
	for d := range f.drives {
		if d == but {
			continue
		}
		select {
		case d.more <- struct{}{}:
		default: // already woken
		}
	}
}

// claim picks a missing attachment that no other session is fetching, and reserves it for session d. It returns nil if
// there is none, or if maxFetching others are fetching.
func (f *fetching) claim(d *drive, files Attachments, a reconcile.Seek) (*reconcile.Content, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.drop(d, a.Coming...)
	except, now := maps.Clone(a.Except), d.r.cfg.Now()
	others, paused := map[*drive]bool{}, 0
	for hash, c := range f.by {
		switch expired := now.Sub(c.at).Abs() >= fetchPatience; {
		case expired && c.by == nil:
			delete(f.by, hash)
		case expired, c.by == d:
		case c.queued && c.fromHub && !d.withHub: // The hub may lack it, and says so only after all that comes before.
		case c.by == nil:
			except[hash], paused = true, paused+1
		default:
			except[hash], others[c.by] = true, true
		}
	}
	if len(others)+paused >= maxFetching {
		return nil, nil // a session that finishes wakes this one
	}
	for s := range f.spoiled {
		if s.peer == d.p {
			except[s.hash] = true
		}
	}
	wanted, err := files.Lacks(a.Scopes, except)
	if err == nil && wanted != nil {
		c := claim{by: d, at: now, queued: len(a.Coming) > 0, fromHub: d.withHub, resumed: wanted.Have > 0}
		if before := f.by[wanted.Hash]; before.queued && before.fromHub && !d.withHub {
			c.takenFrom = before.by
		}
		f.by[wanted.Hash] = c
	}
	return wanted, err
}

// append stores a piece of an attachment that the session has claimed, and updates the claim by the result.
func (f *fetching) append(d *drive, files Attachments, a reconcile.Append) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.renew(d, a.Hash)
	mine := f.by[a.Hash]
	if mine.by != d {
		return reconcile.Refuse(reconcile.Unavailable, "another device is already sending it")
	}
	err := f.store(files, a)
	var refusal *reconcile.Refusal
	switch whole := a.Offset+uint64(len(a.Bytes)) == a.Total; {
	// a disk problem: pause, or it would be fetched over and over
	case errors.As(err, &refusal) && refusal.Code == reconcile.Unavailable:
		f.by[a.Hash] = claim{at: d.r.cfg.Now()}
		return err
	case refusal != nil && !mine.resumed:
		if len(f.spoiled) >= maxSpoiled {
			clear(f.spoiled)
		}
		f.spoiled[spoilt{d.p, a.Hash}] = true
	case err == nil && whole:
		for other := range f.drives {
			f.drives[other] = append(f.drives[other], a.Hash)
		}
	case err == nil:
		return nil
	}
	delete(f.by, a.Hash)
	f.wake(nil)
	return err
}

// store stores a piece. The caller holds mu, which is released meanwhile.
func (f *fetching) store(files Attachments, a reconcile.Append) error {
	f.storing[a.Hash] = true
	f.mu.Unlock()
	defer func() {
		f.mu.Lock()
		delete(f.storing, a.Hash)
		f.stored.Broadcast()
	}()
	return files.Append(a.Hash, a.Offset, a.Total, a.Bytes)
}

// renew extends all of a session's claims when a piece of one attachment arrives. The caller holds mu.
func (f *fetching) renew(d *drive, arriving [32]byte) {
	now := d.r.cfg.Now()
	for hash, c := range f.by {
		if c.by == d {
			if c.at = now; hash == arriving {
				c.queued, c.takenFrom = false, nil
			}
			f.by[hash] = c
		}
	}
}

// Came announces an attachment that arrived outside the sessions, to peers that asked for it earlier.
func (r *Replica) Came(hash [32]byte) {
	f := r.fetching
	f.mu.Lock()
	defer f.mu.Unlock()
	for d := range f.drives {
		f.drives[d] = append(f.drives[d], hash)
	}
	f.wake(nil)
}

// came returns the attachments that have arrived since the session last asked.
func (f *fetching) came(d *drive) [][32]byte {
	f.mu.Lock()
	defer f.mu.Unlock()
	all := f.drives[d]
	f.drives[d] = nil
	return all
}

// content carries out a session's requests about attachments: choosing one to fetch, and reading or storing a piece.
func (d *drive) content(a reconcile.Action) {
	files := d.r.cfg.Files
	if files == nil || d.p.Terms.RecordsOnly {
		files = NoFiles{}
	}
	d.pauseFiles()
	switch a := a.(type) {
	case reconcile.Seek:
		if d.s.ContentPaused() {
			files = NoFiles{} // Claiming nothing releases the session's ended attachments to others.
		}
		wanted, err := d.r.fetching.claim(d, files, a)
		d.answer(err, func() { d.s.Sought(wanted) })
	case reconcile.Fetch:
		b, total, err := files.Piece(a.Scopes, a.Hash, a.Offset, a.Max)
		d.answer(err, func() { d.s.Fetched(b, total) })
	case reconcile.Append:
		var err error
		if d.alone {
			err = d.keepEnclosed(a)
		} else {
			err = d.r.fetching.append(d, files, a)
		}
		var refusal *reconcile.Refusal
		if errors.As(err, &refusal) {
			d.s.Declined(refusal)
			return
		}
		d.answer(err, d.s.Kept)
	}
}

func (r *Replica) filesWait(peer crdt.Device) bool {
	return r.cfg.FilesWait != nil && r.cfg.FilesWait(peer)
}

// pauseFiles tells the session whether files have to wait now.
func (d *drive) pauseFiles() { d.s.PauseContent(!d.alone && d.r.filesWait(d.p.Device)) }

// moreContent tells the session which attachments have newly arrived, here or at the province, and to look for more.
func (d *drive) moreContent() {
	d.pauseFiles()
	came := d.r.fetching.came(d)
	for _, hash := range came {
		d.s.Came(hash)
	}
	d.s.MoreContent()
	if err := d.wonder(came); err != nil {
		d.trouble(err)
	}
}

// NoFiles is the Files of a node that keeps no attachments: it wants none, serves none, and refuses any piece.
type NoFiles struct{}

func (NoFiles) Lacks([]crdt.Scope, map[[32]byte]bool) (*reconcile.Content, error) { return nil, nil }
func (NoFiles) Piece([]crdt.Scope, [32]byte, uint64, int) ([]byte, uint64, error) { return nil, 0, nil }
func (NoFiles) Append([32]byte, uint64, uint64, []byte) error {
	return reconcile.Refuse(reconcile.Missing, "attachments")
}

func (NoFiles) Have([32]byte) (uint64, bool, error)                { return 0, false, nil }
func (NoFiles) Unsure([]crdt.Scope, int) ([][32]byte, error)       { return nil, nil }
func (NoFiles) There([]crdt.Scope, [][32]byte) ([][32]byte, error) { return nil, nil }
func (NoFiles) Arrived([][32]byte) error                           { return nil }
func (NoFiles) Named(*wire.Segment) ([][32]byte, error)            { return nil, nil }
func (NoFiles) LacksForBundle([]crdt.Scope, map[[32]byte]bool) (*reconcile.Content, error) {
	return nil, nil
}
