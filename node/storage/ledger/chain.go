package ledger

import (
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Errors for a segment that doesn't continue the stored log.
var (
	ErrGap  = errors.New("entries are missing before the segment")
	ErrFork = errors.New("the segment differs from what is held of its log")
)

// Fit returns the stored state of a segment's log, and checks that the segment continues it or is already stored. The
// error is ErrGap if entries before the segment are missing, and ErrFork if it belongs to another history.
func (led *Ledger) Fit(s *wire.Segment) (held store.Log, err error) {
	err = led.Store.View(func(tx *store.Tx) error {
		if held, err = tx.Log(s.Log); err != nil {
			return err
		}
		if s.First > held.Head.Seq+1 {
			return ErrGap
		}
		fits, err := continues(tx, held, s)
		if err == nil && !fits {
			err = ErrFork
		}
		return err
	})
	return held, err
}

// Fits returns ErrGap or ErrFork unless a segment continues its log or is already stored; see [Ledger.Fit].
func (led *Ledger) Fits(s *wire.Segment) error {
	_, err := led.Fit(s)
	return err
}

// Holds reports whether all of a segment's entries are already stored.
func (led *Ledger) Holds(s *wire.Segment) (held bool, err error) {
	err = led.Store.View(func(tx *store.Tx) error {
		l, err := tx.Log(s.Log)
		if err != nil || s.Last() > l.Head.Seq {
			return err
		}
		hash, err := tx.HashAt(l, s.Last())
		held = err == nil && hash == s.Seal.Hash
		return err
	})
	return held, led.noticed(err)
}

// continues reports whether a segment continues the stored log or is part of it. It compares the hash of the last entry
// that both have; the chain vouches for the earlier ones. A compacted entry whose hash is gone is assumed to match.
func continues(tx *store.Tx, l store.Log, s *wire.Segment) (bool, error) {
	at := min(l.Head.Seq, s.Last())
	if at == 0 {
		return true, nil
	}
	theirs, err := hashIn(s, at)
	if err != nil {
		return false, err
	}
	if at < l.Dropped.Seq {
		ours, err := hashDropped(tx, l, at)
		return ours == theirs || ours == (crdt.Hash{}), err
	}
	if at == l.Dropped.Seq {
		return l.Dropped.Hash == theirs, nil
	}
	ours, known, err := KnownHash(tx, l, at)
	if err != nil || !known {
		return at == s.Last(), err // where nothing new comes, nothing could vouch for what was there
	}
	return ours == theirs, nil
}

// hashIn is the chain hash that a segment has at a seq, or before its first entry.
func hashIn(s *wire.Segment, seq uint64) (crdt.Hash, error) {
	if seq >= s.First {
		return wire.ChainHash(s.Entries[seq-s.First]), nil
	}
	first, err := wire.DecodeEntry(s.Entries[0])
	if err != nil {
		return crdt.Hash{}, err
	}
	return first.Prev, nil
}

// HashAt returns a log's chain hash at seq. held is false if the log doesn't reach seq. The hash is reconcile.Gone if
// compaction has removed it.
func (led *Ledger) HashAt(id crdt.LogID, seq uint64) (hash crdt.Hash, held bool, err error) {
	hash, held, err = led.hashAt(id, seq)
	return hash, held, led.noticed(err)
}

func (led *Ledger) hashAt(id crdt.LogID, seq uint64) (hash crdt.Hash, held bool, err error) {
	err = led.Store.View(func(tx *store.Tx) error {
		l, err := tx.Log(id)
		if err != nil || seq == 0 || seq > l.Head.Seq {
			return err
		}
		held = true
		if hash, err = tx.HashAt(l, seq); !errors.Is(err, store.ErrDropped) {
			return err
		}
		if hash, err = hashDropped(tx, l, seq); hash == (crdt.Hash{}) {
			hash = reconcile.Gone
		}
		return err
	})
	return hash, held, err
}

// HeldIn returns a crdt.Held that looks up chain hashes in a transaction. It stores any error in *fail.
func HeldIn(tx *store.Tx, fail *error) crdt.Held {
	return func(log crdt.LogID, seq uint64) (crdt.Hash, bool) {
		l, err := tx.Log(log)
		if err != nil {
			*fail = err
			return crdt.Hash{}, false
		}
		hash, ok, err := HashHeld(tx, l, seq)
		if err != nil {
			*fail = err
		}
		return hash, ok
	}
}

// HashHeld returns a log's chain hash at seq, and whether the entry is stored. A compacted entry counts as stored, with
// the zero Hash.
func HashHeld(tx *store.Tx, l store.Log, seq uint64) (crdt.Hash, bool, error) {
	switch {
	case seq == 0 || seq > l.Head.Seq:
		return crdt.Hash{}, false, nil
	case seq <= l.Dropped.Seq:
		return crdt.Hash{}, true, nil
	}
	hash, err := tx.HashAt(l, seq)
	if node.CodeOf(err) == node.Damaged {
		return crdt.Hash{}, false, nil // until the hole is filled
	}
	return hash, err == nil, err
}

// KnownHash returns a log's chain hash at seq, even for a damaged entry if the head, the next entry or a seal has it.
func KnownHash(tx *store.Tx, l store.Log, seq uint64) (hash crdt.Hash, known bool, err error) {
	if seq == l.Head.Seq {
		return l.Head.Hash, true, nil
	}
	at, err := tx.Stored(l, seq)
	if node.CodeOf(err) != node.Damaged {
		return at.Hash, err == nil, err
	}
	if next, err := tx.Stored(l, seq+1); err == nil {
		entry, err := wire.DecodeEntry(next.Raw)
		if err != nil {
			return hash, false, err
		}
		return entry.Prev, true, nil
	}
	seal, err := tx.SealAt(l, seq)
	if errors.Is(err, store.ErrNoSeal) || node.CodeOf(err) == node.Damaged {
		return hash, false, nil
	}
	return seal.Hash, err == nil, err
}

// hashDropped is the chain hash of an entry that compaction took away, where a seal has
// stayed; else the zero Hash.
func hashDropped(tx *store.Tx, l store.Log, seq uint64) (crdt.Hash, error) {
	seal, err := tx.SealAt(l, seq)
	if errors.Is(err, store.ErrNoSeal) || node.CodeOf(err) == node.Damaged {
		return crdt.Hash{}, nil
	}
	return seal.Hash, err
}

// sealedHash returns a log's chain hash at seq like KnownHash, but treats that of a compacted entry as unknown.
func sealedHash(tx *store.Tx, l store.Log, seq uint64) (hash crdt.Hash, known bool, err error) {
	if seq <= l.Dropped.Seq {
		return hash, false, nil
	}
	return KnownHash(tx, l, seq)
}
