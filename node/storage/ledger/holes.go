package ledger

import (
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Head returns a log's last entry, and as gap the seq of the first entry that damage has lost, or 0 if there is none.
func (led *Ledger) Head(log crdt.LogID) (head crdt.Head, gap uint64, err error) {
	err = led.Store.View(func(tx *store.Tx) error {
		l, err := tx.Log(log)
		if err != nil {
			return err
		}
		gaps, err := tx.Gaps()
		head, gap = l.Head, gaps[log]
		return err
	})
	return head, gap, err
}

// Vouched returns the stored state of a segment's log, and how many of the segment's leading entries are proven to
// belong to it: those up to the last whose hash is known here. The error is ErrFork if that hash differs.
//
// Where entries have vanished together with their seals, the next known hash may be further away than any segment
// reaches. A segment that ends there counts in full, on its own seal, as it would at the end of a log.
func (led *Ledger) Vouched(s *wire.Segment) (l store.Log, n int, err error) {
	err = led.Store.View(func(tx *store.Tx) error {
		if l, err = tx.Log(s.Log); err != nil {
			return err
		}
		if n, err = proven(tx, l, s); err != nil || n == len(s.Entries) || s.Last() >= l.Head.Seq {
			return err
		}
		lost, err := IsLost(tx, l, s.Last())
		if lost {
			n = len(s.Entries)
		}
		return err
	})
	return l, n, err
}

// IsLost reports whether nothing is stored of an entry that wasn't compacted. Of a damaged entry, something is.
func IsLost(tx *store.Tx, l store.Log, seq uint64) (bool, error) {
	if seq <= l.Dropped.Seq {
		return false, nil
	}
	next, err := tx.NextEntry(l, seq-1)
	if node.CodeOf(err) == node.Damaged {
		return false, nil
	}
	return err == nil && next != seq, err
}

// proven returns how many of a segment's entries lie at or before the last one whose hash is known.
func proven(tx *store.Tx, l store.Log, s *wire.Segment) (int, error) {
	for seq := min(s.Last(), l.Head.Seq); seq >= s.First && seq > l.Dropped.Seq; seq-- {
		hash, known, err := KnownHash(tx, l, seq)
		if err != nil {
			return 0, err
		}
		if !known {
			continue
		}
		n := int(seq - s.First + 1)
		if hash != wire.ChainHash(s.Entries[n-1]) {
			return n, ErrFork
		}
		return n, nil
	}
	return 0, nil
}

// FillEntry rewrites a damaged entry, provided that the one before it is readable, and reports whether it did.
func (led *Ledger) FillEntry(l store.Log, entry *crdt.Entry, raw []byte) (filled bool, err error) {
	damaged := func(err error) bool { return node.CodeOf(err) == node.Damaged }
	missing := false
	err = led.Store.View(func(tx *store.Tx) error {
		if entry.Seq > l.Head.Seq || entry.Seq <= l.Dropped.Seq {
			return nil
		}
		if _, err = tx.Stored(l, entry.Seq); !damaged(err) {
			return err
		}
		missing = true
		return nil
	})
	if err != nil || !missing {
		return false, err
	}
	err = led.Store.Update(func(tx *store.Tx) error {
		before := store.Stored{Hash: l.Dropped.Hash}
		if entry.Seq > l.Dropped.Seq+1 {
			if before, err = tx.Stored(l, entry.Seq-1); damaged(err) {
				return nil // it is filled from its first entry on
			}
		}
		if err != nil {
			return err
		}
		if before.Hash != entry.Prev {
			return ErrFork
		}
		if entry.Citing(before.Cite) != nil {
			entry.Cites = before.Cite
		}
		filled = true
		return tx.PutEntry(l, entry.Seq, store.Stored{Raw: raw, Hash: wire.ChainHash(raw), Cite: entry.Cites})
	})
	return filled, err
}

// FillSeal writes a segment's seal again if it is missing or can't be read, and the log was sealed that far. Without
// it, the stretch up to the next seal might be too long to send.
func (led *Ledger) FillSeal(s *wire.Segment) (filled bool, err error) {
	var l store.Log
	err = led.Store.View(func(tx *store.Tx) error {
		if l, err = tx.Log(s.Log); err != nil || l.Sealed.Seq < s.Seal.Seq {
			return err
		}
		hash, known := l.Sealed.Hash, true
		if s.Seal.Seq < l.Sealed.Seq {
			hash, known, err = sealedHash(tx, l, s.Seal.Seq)
		}
		if err != nil || !known || hash != s.Seal.Hash {
			return err
		}
		_, err := tx.SealAt(l, s.Seal.Seq)
		if filled = errors.Is(err, store.ErrNoSeal) || node.CodeOf(err) == node.Damaged; filled {
			return nil
		}
		return err
	})
	if err != nil || !filled {
		return false, err
	}
	return true, led.Store.Update(func(tx *store.Tx) error { return tx.Seal(&l, s.Seal) })
}

// Regained rechecks the damage list if a log that had lost entries has them back.
func (led *Ledger) Regained() error {
	again := false
	for _, w := range led.Store.Wants() {
		held, gap, err := led.Head(w.Log)
		if err != nil {
			return err
		}
		again = again || gap == 0 && held.Seq >= w.To
	}
	if !again {
		return nil
	}
	return led.Store.Recheck()
}
