package ledger

import (
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/reconcile"
)

const (
	// KindParting is the kind of the local items that store a [Parting], by log.
	KindParting = "parting"
	// KindAnew is the kind of the local items that mark records for rebuilding, because entries that wrote them were
	// removed. They are named by the record's store key.
	KindAnew = "anew"
)

// Parting is the fork point of a log whose later entries belong to a losing history and must be removed.
type Parting struct {
	_     struct{} `cbor:",toarray"`
	Scope string
	Log   storedLog
	At    uint64    // the last entry that stays
	First crdt.Hash // the hash of the next entry, which identifies the losing history
}

// LogID returns the forked log.
func (p Parting) LogID() crdt.LogID { return p.Log.in(p.Scope) }

func partingOf(log crdt.LogID, at uint64, first crdt.Hash) Parting {
	return Parting{
		Scope: string(log.Scope), Log: stored(log), At: at, First: first,
	}
}

// PutParting records that a log must be rolled back to its fork point.
func PutParting(tx *store.Tx, log crdt.LogID, p Parting) error {
	b, err := wire.Marshal(p)
	if err != nil {
		return err
	}
	return tx.PutLocal(KindParting, log.String(), b)
}

// Leaves returns the point at which a segment diverges from the stored log, or nil if the log has no entries past that
// point. It refuses if anything is damaged or compacted, because the records couldn't then be rebuilt.
func (led *Ledger) Leaves(s *wire.Segment) (p *Parting, err error) {
	if len(led.Store.Damage()) > 0 {
		return nil, reconcile.Refuse(reconcile.Fork, "log %v: this node has damage to mend first", s.Log)
	}
	err = led.Store.View(func(tx *store.Tx) error {
		l, err := tx.Log(s.Log)
		if err != nil {
			return err
		}
		at := s.First - 1
		for ; at < min(l.Head.Seq, s.Last()); at++ {
			if held, known, err := HashHeld(tx, l, at+1); err != nil || !known || held != wire.ChainHash(s.Entries[at+1-s.First]) {
				break
			}
		}
		if at >= l.Head.Seq {
			return nil
		}
		err = tx.Logs(func(l store.Log) error {
			if l.Dropped.Seq > 0 {
				return reconcile.Refuse(reconcile.Fork,
					"log %v: this node has compacted what records would be rebuilt from", s.Log)
			}
			return nil
		})
		if err != nil {
			return err
		}
		first, err := tx.HashAt(l, at+1)
		if err != nil {
			return err
		}
		is := partingOf(s.Log, at, first)
		p = &is
		return nil
	})
	return p, err
}

// OffEntries is how many entries one transaction removes when a forked log is rolled back.
const OffEntries = 16

// TakeOff removes a log's entries past the fork point, newest first, and sets them aside. It marks the records that
// they wrote for rebuilding (KindAnew).
func (led *Ledger) TakeOff(p Parting) error {
	for n, done := OffEntries, false; !done; {
		err := led.Store.Update(func(tx *store.Tx) error {
			l, err := tx.Log(p.LogID())
			for i := 0; i < n && err == nil && l.Head.Seq > p.At; i++ {
				err = led.takeOffLast(tx, &l, p)
			}
			done = l.Head.Seq <= p.At
			return err
		})
		if errors.Is(err, store.ErrTooBig) && n > 1 {
			n, done = 1, false
			continue
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (led *Ledger) takeOffLast(tx *store.Tx, l *store.Log, p Parting) error {
	entry, err := Read(tx, *l, l.Head.Seq)
	if err != nil {
		return err
	}
	if err := led.putAside(tx, *l, entry.Seq, p); err != nil {
		return err
	}
	for _, name := range RecordsOf(entry) {
		if err := tx.DeleteHistory(name.ID, *l, entry.Seq); err != nil {
			return err
		}
	}
	if err := markAnew(tx, RecordsOf(entry)); err != nil {
		return err
	}
	if err := DropLates(tx, entry); err != nil {
		return err
	}
	if wire.Span(entry.Seq) != wire.Span(entry.Seq-1) || entry.Seq == 1 { // the other history has its own
		if err := tx.DeleteLocal(KindSalt, SaltName(l.ID, wire.Span(entry.Seq))); err != nil {
			return err
		}
	}
	return tx.TakeOff(l)
}

// Partings returns the forked logs whose rollback hasn't finished.
func (led *Ledger) Partings() (all []Parting, err error) {
	err = led.Store.View(func(tx *store.Tx) error {
		return tx.Locals(KindParting, func(name string, b []byte) error {
			var p Parting
			if err := wire.Unmarshal(b, store.MaxValue, &p); err != nil {
				return node.Errorf(node.Damaged, "Ghi chú về nhật ký %s bị hỏng: %w", "the note of how log %s gives way is damaged: %w", name, err)
			}
			all = append(all, p)
			return nil
		})
	})
	return all, err
}
