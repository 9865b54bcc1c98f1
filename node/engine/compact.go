package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sort"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/decisions"
	"github.com/vungxa/vungxa/node/internal/base/savetime"
	"github.com/vungxa/vungxa/node/ledger"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// Retention is the default time for which entries are kept although every device has acknowledged them.
const Retention = 90 * 24 * time.Hour

// compactEntries is how many log entries one transaction of Compact drops at most.
const compactEntries = 64

// Compact drops the entries at or below the floor that are older than retention, by both this device's clock and the
// newest checkpoint, and prunes the records that they wrote. It returns the number of entries dropped.
//
// Entries that a counted device hasn't acknowledged lie above the floor and stay. A hub drops nothing, nor does a node
// with a damaged record, which has to be rebuilt from its entries. A crash leaves each log at an entry boundary.
// Compact calls rest, if set, after each batch and without the write lock.
func (e *Engine) Compact(ctx context.Context, retention time.Duration, rest func(context.Context)) (dropped int, err error) {
	if e.doubtsClock() {
		return 0, nil
	}
	now := e.nowMS()
	// Age leaves out the time that a correction has skipped, so the limit may lie further back than the retention.
	oldUntil := int64(sort.Search(int(now)+1, func(ms int) bool { return e.age(int64(ms)) < retention })) - 1
	return e.compactUntil(ctx, rest, func(a *crdt.Authority) int64 {
		return min(oldUntil, a.TimeMS-retention.Milliseconds()) // a clock in 2099 makes nothing old
	})
}

// age returns how old something is, for deciding whether to delete it.
func (e *Engine) age(atMS int64) time.Duration {
	if e.cfg.Age == nil {
		return time.UnixMilli(e.nowMS()).Sub(time.UnixMilli(atMS))
	}
	return e.cfg.Age(time.UnixMilli(atMS))
}

func (e *Engine) compactUntil(ctx context.Context, rest func(context.Context), until func(*crdt.Authority) int64) (dropped int, err error) {
	if e.cfg.Role == identity.RoleHub {
		return 0, nil
	}
	if damaged, err := e.damagedRecords(); err != nil || len(damaged) > 0 {
		return 0, err
	}
	for scope, a := range e.authorities() {
		if a == nil {
			continue
		}
		whole, err := e.holdsFloor(a)
		if err != nil {
			return dropped, err
		}
		if !whole {
			continue
		}
		for _, floor := range a.Floor {
			if floor.Log.Scope != scope {
				continue
			}
			n, err := e.compactLog(ctx, a, floor, until(a), rest)
			dropped += n
			if err != nil {
				return dropped, fmt.Errorf("compact log %v: %w", floor.Log, err)
			}
		}
	}
	return dropped, nil
}

func (e *Engine) damagedRecords() (places [][]byte, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		places, err = tx.DamagedRecords()
		return err
	})
	return places, err
}

// holdsFloor reports whether all entries below the floor are stored. Until then an entry may arrive whose claims must
// be compared with entries that would be dropped.
func (e *Engine) holdsFloor(a *crdt.Authority) (whole bool, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		under := decisions.Authorities{a.Scope: a}
		whole, err = e.newBatch(tx, under, under).reaches(a.Scope, a.Floor)
		return err
	})
	return whole, err
}

// reaches reports whether all entries at or below a floor are stored, in the histories that the hub has committed.
func (b *batch) reaches(scope crdt.Scope, floor []crdt.Pos) (bool, error) {
	for _, p := range floor {
		if ours, err := b.committed(b.authority(scope), p); !ours || err != nil {
			return false, err
		}
	}
	return true, nil
}

// committed reports whether a log is stored up to p in the history that the hub has committed, even if that commitment
// has since been voided. The log must reach the hub's next head after p; otherwise it may be another history.
func (b *batch) committed(a *crdt.Authority, p crdt.Pos) (bool, error) {
	behind := []crdt.Head(nil)
	if heads := a.Committed(p.Log); len(heads) > 0 {
		i := slices.IndexFunc(heads, func(h crdt.Head) bool { return h.Seq >= p.Seq })
		behind = append(behind, heads[max(i, 0)])
		if i < 0 {
			behind[0] = heads[len(heads)-1]
		}
	}
	shared := a.Shared(p.Log)
	if b.failed != nil {
		return false, b.failed
	}
	for i, s := range shared {
		if i+1 == len(shared) || shared[i+1].At.Epoch != s.At.Epoch { // an epoch has one history
			behind = append(behind, s.Head)
		}
	}
	far := false
	for _, head := range behind {
		hash, held := b.held(p.Log, head.Seq)
		if !held || hash != head.Hash && hash != (crdt.Hash{}) {
			return false, b.failed
		}
		far = far || head.Seq >= p.Seq
	}
	if far {
		return true, nil
	}
	l, err := b.log(p.Log)
	return err == nil && l.Head.Seq >= p.Seq, err
}

func (e *Engine) compactLog(ctx context.Context, a *crdt.Authority, floor crdt.Pos, until int64, rest func(context.Context)) (dropped int, err error) {
	for done := false; !done; {
		if err := ctx.Err(); err != nil {
			return dropped, err
		}
		n := 0
		e.write.Lock()
		err := e.update(func(b *batch) error {
			n, done, err = b.compactSome(a, floor, until)
			return err
		})
		e.write.Unlock()
		if err != nil {
			return dropped, err
		}
		if dropped += n; n > 0 && rest != nil {
			rest(ctx)
		}
	}
	return dropped, nil
}

// compactSome drops a batch of a log's oldest entries that are at or below floor and no newer than until (Unix ms). It
// returns how many it dropped, and whether the log is done.
func (b *batch) compactSome(a *crdt.Authority, floor crdt.Pos, until int64) (n int, done bool, err error) {
	l, err := b.log(floor.Log)
	if err != nil {
		return 0, false, err
	}
	upTo := min(floor.Seq, l.Sealed.Seq)
	touched := map[string]bool{}
	for ; n < compactEntries; n++ {
		seq := l.Dropped.Seq + 1
		if seq > upTo || len(touched) > crdt.MaxRecords {
			break
		}
		entry, err := ledger.Read(b.tx, *l, seq)
		if node.CodeOf(err) == node.Damaged { // it is filled first
			return n, true, b.compactRecords(touched)
		}
		if err != nil {
			return n, false, err
		}
		keep, err := b.keeps(entry)
		if err == nil {
			err = b.touchAll(entry)
		}
		if node.CodeOf(err) == node.Damaged { // the record must first be rebuilt from its entries
			return n, true, b.compactRecords(touched)
		}
		if entryTime(a, entry) > until || keep || err != nil {
			return n, true, errors.Join(err, b.compactRecords(touched))
		}
		for _, name := range ledger.RecordsOf(entry) {
			touched[string(name.Place())] = true
			if err := b.tx.DeleteHistory(name.ID, *l, seq); err != nil {
				return n, false, err
			}
		}
		if err := ledger.DropLates(b.tx, entry); err != nil {
			return n, false, err
		}
		if err := b.tx.DropNext(l); err != nil {
			return n, false, err
		}
	}
	return n, n < compactEntries && len(touched) <= crdt.MaxRecords, b.compactRecords(touched)
}

// keeps reports whether an entry is kept regardless of its age: it holds a number that was printed, a late save that
// a person has yet to review, or values that their record may not store itself.
func (b *batch) keeps(entry *crdt.Entry) (bool, error) {
	if keep, err := b.keepsPast(entry); keep || err != nil {
		return keep, err
	}
	for i := range entry.Ops {
		if waits, err := ledger.LateUnseen(b.tx, entry, i); waits || err != nil {
			return true, err
		}
	}
	for _, name := range ledger.RecordsOf(entry) {
		if needed, err := needsEntries(b.tx, name); needed || err != nil {
			return true, err
		}
	}
	return false, nil
}

// keepsPast reports whether an entry wrote a number that has since been superseded. Printed numbers are shown for ever,
// so such an entry is kept.
func (b *batch) keepsPast(entry *crdt.Entry) (bool, error) {
	for i, op := range entry.Ops {
		c, known := b.engine.cfg.Pack.Collection(op.Collection)
		if !known {
			continue
		}
		f, known := c.FieldByID(op.Field)
		if !known || f.Reading() != crdt.Serial {
			continue
		}
		t, err := b.at(store.Place(op.Collection, op.Record.ID()))
		if err != nil || t == nil {
			return false, err
		}
		stands := slices.ContainsFunc(t.record.Cells[op.Field].Writes, func(w crdt.Write) bool { return w.Dot == entry.Dot(i) })
		if !stands {
			return true, nil
		}
	}
	return false, nil
}

// entryTime is when an entry was written: when the hub committed it, or what its
// clock claimed.
func entryTime(a *crdt.Authority, entry *crdt.Entry) int64 {
	t := a.Effective(crdt.Write{Dot: entry.Dot(0), Stamp: entry.Stamp, Cite: entry.Cites})
	if t.Witnessed {
		return t.UntilMS
	}
	return savetime.OfEntry(entry).MS
}

// touchAll loads the records that an entry writes into the batch, before compaction drops the entry.
func (b *batch) touchAll(entry *crdt.Entry) error {
	for _, name := range ledger.RecordsOf(entry) {
		if _, err := b.at(name.Place()); err != nil {
			return err
		}
	}
	return nil
}

// compactRecords prunes the records' state up to the dropped entries, and removes records that become empty.
func (b *batch) compactRecords(places map[string]bool) error {
	for place := range places {
		t, err := b.at([]byte(place))
		if node.CodeOf(err) == node.Damaged || (err == nil && t == nil) {
			continue
		}
		if err != nil {
			return err
		}
		dropped, err := ledger.Dropped(b.tx, t.record)
		if err != nil {
			return err
		}
		t.gone = !t.record.Compact(dropped)
		t.dirty = true
	}
	return nil
}
