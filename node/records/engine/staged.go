package engine

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// taking tracks the progress of applying consecutive entries of one log, which may take several transactions.
type taking struct {
	*ledger.Staged
	decoded []*crdt.Entry         // nil: they are decoded as they are taken
	at      int                   // the next of them
	down    bool                  // they are staged in the store
	with    func(*store.Tx) error // writes in the first transaction, if set
	last    func(*store.Tx) error // writes in the last, if set
}

// applyStaged applies entries in as few transactions as the store takes. What it refuses
// in between (a full disk) is completed before anything else is written.
func (e *Engine) applyStaged(t *taking) error {
	if err := e.payOwed(); err != nil {
		return err
	}
	if t.IsLong() {
		if err := e.ledger.StageLong(t.Staged, func(tx *store.Tx) error { return t.begin(tx, false) }); err != nil {
			e.owe(jobStaged)
			return err
		}
		t.down, t.with = true, nil
	}
	err := e.complete(t)
	if err == nil || !t.down {
		return err
	}
	e.owe(jobStaged)
	return node.Errorf(node.Unavailable,
		"Đã ghi lại; phần còn dở sẽ tự hoàn tất ngay khi kho ghi được tiếp, xin đừng nhập lại: %w",
		"this has been recorded, and will be completed as soon as the store can be written to again; don't enter it again: %w", err)
}

// completeStaged finishes applying the entries that were staged.
func (e *Engine) completeStaged() error {
	all, err := e.ledger.Staged()
	if err != nil {
		return err
	}
	for _, s := range all {
		err := e.arriveSingly(s.LogID(), s.First-1) // applyLong may have been interrupted in this.
		if err == nil {
			err = e.complete(&taking{Staged: s, down: true})
		}
		if err != nil {
			return fmt.Errorf("complete entries %d to %d of %v: %w", s.First, s.Last(), s.LogID(), err)
		}
	}
	return nil
}

// complete applies the remaining entries of t, and then its seals and t.last.
func (e *Engine) complete(t *taking) error {
	for done := false; !done; {
		var err error
		if done, err = e.takeSome(t, e.portion(t)); err != nil {
			return err
		}
	}
	return nil
}

// takeSome applies the next n entries in one transaction, or fewer if they don't fit. done reports that none are left.
func (e *Engine) takeSome(t *taking, n int) (done bool, err error) {
	done = t.at+n == len(t.Entries)
	var tx *store.Tx
	err = e.transact(func(b *batch) error {
		tx = b.tx
		return b.takeNext(t, n, done)
	})
	if errors.Is(err, store.ErrTooBig) && n > 0 {
		t.decoded = nil // the first try has completed them
		if n == 1 {
			return false, e.applyLong(t)
		}
		return e.takeSome(t, n/2)
	}
	if err != nil {
		return false, err
	}
	if full := tx.Full(); full > 0.25 && (t.down || done) {
		e.filling = int(float64(sizeOf(t.Entries[t.at:t.at+n])) * 0.85 / full)
	}
	t.at, t.down, t.with = t.at+n, true, nil
	return done, nil
}

func (t *taking) entry(i int) (*crdt.Entry, error) {
	if t.decoded != nil {
		return t.decoded[i], nil
	}
	return wire.DecodeEntry(t.Entries[i])
}

// hash returns the chain hash of entry i. If the entries are decoded, it takes it from the next one or from the seal.
func (t *taking) hash(i int) crdt.Hash {
	switch {
	case t.decoded == nil:
		return wire.ChainHash(t.Entries[i])
	case i+1 < len(t.decoded):
		return t.decoded[i+1].Prev
	}
	return t.Seals[0].Hash
}

// begin runs t.with before the first entries are applied. If more transactions will follow, it also stores all the
// entries, so that applying them can be completed after a crash.
func (t *taking) begin(tx *store.Tx, more bool) error {
	if t.with != nil {
		if err := t.with(tx); err != nil {
			return err
		}
	}
	if t.down || !more {
		return nil
	}
	return t.Put(tx)
}

// end finishes applying a run of entries: it stores their seals, removes the staged copy and calls t.last.
func (b *batch) end(t *taking) error {
	if err := b.engine.meetOwn(b.tx, t.Staged); err != nil {
		return err
	}
	l, err := b.log(t.LogID())
	if err != nil {
		return err
	}
	for _, seal := range t.Seals {
		b.moved = true
		if err := b.tx.Seal(l, seal); err != nil {
			return err
		}
	}
	if len(t.Seals) == 0 { // It is this device's save.
		if err := b.engine.ledger.SealIfLong(b.tx, l); err != nil {
			return err
		}
	}
	if t.down {
		if err := ledger.Unstage(b.tx, l.ID); err != nil {
			return err
		}
	}
	if t.last == nil {
		return nil
	}
	return t.last(b.tx)
}

func (b *batch) takeNext(t *taking, n int, all bool) error {
	if err := t.begin(b.tx, !all); err != nil {
		return err
	}
	for i := range n {
		entry, err := b.appendOnce(t, t.at+i)
		if err != nil {
			return err
		}
		if err := b.take(entry, nil); err != nil {
			return err
		}
	}
	if !all {
		return nil
	}
	return b.end(t)
}

// appendOnce appends entry i of t to its log and returns it. If it was appended before a crash, it only reads it.
func (b *batch) appendOnce(t *taking, i int) (*crdt.Entry, error) {
	e := b.engine
	entry, err := t.entry(i)
	if err != nil {
		return nil, err
	}
	l, err := b.log(t.LogID())
	if err != nil {
		return nil, err
	}
	if l.Head.Seq >= entry.Seq {
		return ledger.Read(b.tx, *l, entry.Seq)
	}
	entry, raw, err := e.withoutErased(b.tx, entry, t.Entries[i])
	if err != nil {
		return nil, err
	}
	if err := e.meetOwn(b.tx, t.Staged); err != nil {
		return nil, err
	}
	e.absorb(entry.Stamp)
	if len(t.Seals) == 0 { // its own stamp
		e.clock.Last = max(e.clock.Last, entry.Stamp)
	}
	return entry, b.append(entry, raw, t.hash(i))
}

// applyLong applies the next entry when it is too large for one transaction, or too many records wait for it. It
// appends the entry first. Then it re-evaluates the waiting records, and merges the entry into its own, one by one.
func (e *Engine) applyLong(t *taking) error {
	if !t.down {
		if err := e.cfg.Store.Update(func(tx *store.Tx) error { return t.begin(tx, true) }); err != nil {
			return fmt.Errorf("write down what is to be applied: %w", err)
		}
		t.down, t.with = true, nil
	}
	var entry *crdt.Entry
	err := e.transact(func(b *batch) (err error) {
		if entry, err = b.appendOnce(t, t.at); err == nil {
			b.from[entry.Log] = b.logs[entry.Log].Head.Seq // The waiting records get transactions of their own.
		}
		return err
	})
	if err != nil {
		return err
	}
	if err := e.arriveSingly(entry.Log, entry.Seq-1); err != nil {
		return err
	}
	for _, id := range ledger.RecordsOf(entry) {
		err := e.transact(func(b *batch) error { return b.take(entry, &id) })
		if errors.Is(err, store.ErrTooBig) {
			err = e.overfull(crdt.Pos{Log: t.LogID(), Seq: entry.Seq}, id)
		}
		if err != nil {
			return err
		}
	}
	t.at++
	return nil
}

// portion estimates how many of the next entries fit in a transaction, from the last well-filled one. The first of
// several transactions must also hold the staged copy.
func (e *Engine) portion(t *taking) (n int) {
	next, room := t.Entries[t.at:], cmp.Or(e.filling, 48<<10)
	if !t.down && sizeOf(next) > room {
		room = room * 3 / 4
	}
	for n < len(next) && (n == 0 || sizeOf(next[:n+1]) <= room) {
		n++
	}
	return n
}

// sizeOf returns the size of entries, plus a fixed overhead for each.
func sizeOf(entries [][]byte) (size int) {
	for _, raw := range entries {
		size += len(raw) + 40
	}
	return size
}
