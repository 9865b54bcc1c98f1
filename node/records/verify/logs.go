package verify

import (
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

func (v *verifier) logs() error {
	var logs []store.Log
	err := v.tx.Logs(func(l store.Log) error {
		logs = append(logs, l)
		v.dropped = v.dropped || l.Dropped.Seq > 0
		return nil
	})
	for _, l := range logs {
		if err == nil {
			err = v.log(l)
		}
	}
	return err
}

// log verifies a log's entries, hash chain and seals, from its first stored entry to its head.
func (v *verifier) log(l store.Log) error {
	c := &chain{verifier: v, l: l, last: l.Dropped.Seq, hash: l.Dropped.Hash, known: true, upTo: l.Dropped.Seq}
	for {
		err := v.tx.Entries(l, c.last, c.entry)
		if node.CodeOf(err) != node.Damaged {
			if err != nil {
				return err
			}
			break
		}
		bad, err := v.tx.NextEntry(l, c.last)
		if err != nil {
			return err
		}
		if bad == 0 {
			break
		}
		if err := c.unreadable(bad); err != nil {
			return err
		}
	}
	if c.last < l.Head.Seq {
		v.found(EntryMissing, l, c.last+1, l.Head.Seq, doFetch)
	}
	if l.Sealed.Seq <= l.Dropped.Seq {
		return nil
	}
	has, err := v.tx.HasSeal(l, l.Sealed.Seq)
	if err != nil && node.CodeOf(err) != node.Damaged {
		return err
	}
	if !has {
		v.found(SealMissing, l, l.Sealed.Seq, l.Sealed.Seq, doFetch)
	}
	return nil
}

// chain holds the state while the verifier checks one log's hash chain, entry by entry.
type chain struct {
	*verifier
	l     store.Log
	last  uint64    // the last seq that was looked at
	hash  crdt.Hash // there
	known bool      // hash and, unless entries were dropped, cite are known
	cite  crdt.Cite // what the entry there cites
	seals []wire.Seal
	upTo  uint64 // seals past last and up to here are in seals

	// Since the last seal or hole: how many entries there are, the size of the unerased ones, and that of all.
	open, openBytes, allBytes int
}

func (c *chain) unreadable(seq uint64) error {
	if err := c.gap(seq); err != nil {
		return err
	}
	c.found(Unreadable, c.l, seq, seq, doFetch)
	c.last, c.known = seq, false
	return nil
}

// gap reports the entries that are missing between the last one checked and seq.
func (c *chain) gap(seq uint64) error {
	if seq > c.last+1 {
		c.found(EntryMissing, c.l, c.last+1, min(seq-1, c.l.Head.Seq), doFetch)
		c.known, c.open, c.openBytes, c.allBytes = false, 0, 0, 0
	}
	return c.ctx.Err()
}

func (c *chain) entry(seq uint64, stored store.Stored) (bool, error) {
	if seq > c.l.Head.Seq {
		c.found(EntryExtra, c.l, seq, seq, doFetch)
		return true, c.ctx.Err()
	}
	if err := c.gap(seq); err != nil {
		return false, err
	}
	entry, err := wire.DecodeEntry(stored.Raw)
	if err != nil || !c.follows(seq, entry, stored) {
		c.found(EntryWrong, c.l, seq, seq, doFetch)
		c.last, c.known = seq, false
		return true, nil
	}
	c.open, c.allBytes = c.open+1, c.allBytes+len(stored.Raw)
	if !hasErasedOp(entry) {
		c.openBytes += len(stored.Raw) // An erased entry may be much longer than it was when it was sealed.
	}
	if err := c.seal(seq); err != nil {
		return false, err
	}
	return true, c.writes(entry)
}

// follows reports whether an entry continues the chain and matches its stored metadata, and advances to it.
func (c *chain) follows(seq uint64, entry *crdt.Entry, stored store.Stored) bool {
	hash := wire.ChainHash(stored.Raw)
	sound := entry.Log == c.l.ID && entry.Seq == seq && hash == stored.Hash &&
		(!c.known || entry.Prev == c.hash) &&
		(seq != c.l.Head.Seq || hash == c.l.Head.Hash) && (seq != c.l.Sealed.Seq || hash == c.l.Sealed.Hash)
	inherits := c.known && (c.last > c.l.Dropped.Seq || c.l.Dropped.Seq == 0)
	if entry.Citing(c.cite) != nil {
		entry.Cites = c.cite // as when it was taken in
	}
	sound = sound && (!inherits || entry.Cites == stored.Cite)
	c.last, c.hash, c.cite, c.known = seq, hash, stored.Cite, true
	return sound
}

// seal compares the seal at a seq, if there is one, with what is stored.
func (c *chain) seal(seq uint64) error {
	for c.upTo < seq {
		c.seals = c.seals[:0]
		err := c.tx.Seals(c.l, c.upTo, func(s wire.Seal) (bool, error) {
			c.seals = append(c.seals, s)
			c.upTo = s.Seq
			return len(c.seals) < 64, nil
		})
		if node.CodeOf(err) == node.Damaged {
			c.found(Unreadable, c.l, seq, seq, doFetch)
			c.upTo++
			continue
		}
		if err != nil {
			return err
		}
		if len(c.seals) < 64 {
			c.upTo = ^uint64(0)
		}
	}
	for len(c.seals) > 0 && c.seals[0].Seq <= seq {
		s := c.seals[0]
		c.seals = c.seals[1:]
		if s.Seq == seq && (s.Hash != c.hash || !c.signed(s)) {
			c.found(SealWrong, c.l, seq, seq, doFetch)
		}
		// No segment has brought so much, or none can carry it.
		if c.open > wire.MaxSegmentEntries || c.openBytes > wire.MaxSegment || c.allBytes > wire.MaxLongBody {
			c.found(SealMissing, c.l, seq+1-uint64(c.open), seq-1, doFetch)
		}
		c.open, c.openBytes, c.allBytes = 0, 0, 0
	}
	return nil
}

// signed reports whether a seal was signed by its log's device. That of a device that is no longer certified can't be
// checked, and passes.
func (c *chain) signed(s wire.Seal) bool {
	if c.CheckSeal == nil {
		return true
	}
	err := c.CheckSeal(c.l.ID, s)
	return err == nil || errors.Is(err, identity.ErrUnknown) || errors.Is(err, identity.ErrScope)
}

// writes checks that an entry's records and history rows exist.
func (c *chain) writes(entry *crdt.Entry) error {
	for _, name := range ledger.RecordsOf(entry) {
		noted, err := c.tx.HasHistory(name.ID, c.l, entry.Seq)
		if err != nil {
			return err
		}
		if noted {
			c.written++
		} else {
			c.report(Finding{Kind: HistoryMissing, Place: placeOf(name), Log: c.l.ID, From: entry.Seq, To: entry.Seq, Do: doRecompute})
		}
		if has, err := c.tx.HasRecord(name.Collection, name.ID); err != nil || has {
			if err != nil {
				return err
			}
			continue
		}
		first, err := c.first(name, entry.Seq)
		if err != nil {
			return err
		}
		if first, err = c.wanted(name, first); err != nil {
			return err
		}
		if first {
			c.report(Finding{Kind: RecordMissing, Place: placeOf(name), Do: doRecompute})
		}
	}
	return nil
}

// first reports whether the entry is the first that a record's history names, so that
// what is missing is reported once.
func (c *chain) first(name ledger.RecordName, seq uint64) (first bool, err error) {
	first = true
	err = c.tx.History(name.ID, func(l store.Log, at uint64) (bool, error) {
		first = l.Number() == c.l.Number() && at == seq
		return false, nil
	})
	return first, err
}

// wanted reports whether a missing record ought to exist. It needn't if all operations on it were marked as late.
func (c *chain) wanted(name ledger.RecordName, first bool) (wanted bool, err error) {
	if !first {
		return false, nil
	}
	err = c.tx.History(name.ID, func(l store.Log, seq uint64) (bool, error) {
		entry, err := ledger.Read(c.tx, l, seq)
		if node.CodeOf(err) == node.Damaged || errors.Is(err, store.ErrDropped) {
			return true, nil
		}
		if err != nil {
			return false, err
		}
		for i, op := range entry.Ops {
			if ledger.RecordOf(&op) != name {
				continue
			}
			noted, err := ledger.IsLate(c.tx, entry, i)
			if err != nil {
				return false, err
			}
			wanted = wanted || !noted || entry.Makes(i)
		}
		return !wanted, nil
	})
	return wanted, err
}

func (v *verifier) strays() error {
	numbers, err := v.tx.Strays()
	for _, n := range numbers {
		v.report(Finding{Kind: EntryExtra, Place: fmt.Sprintf("log %d", n), Do: doFetch})
	}
	return err
}

func hasErasedOp(entry *crdt.Entry) bool {
	return slices.ContainsFunc(entry.Ops, func(op crdt.Op) bool { return op.Erased != crdt.Hash{} })
}
