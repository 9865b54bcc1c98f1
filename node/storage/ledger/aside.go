package ledger

import (
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// KindGivenUp is the kind of the local items that store an [Aside].
const KindGivenUp = "givenup"

// Aside is an entry from the losing side of a forked log, kept so that its author can save it again.
type Aside struct {
	_     struct{}  `cbor:",toarray"`
	Log   storedLog // under which it was written
	Scope string
	Seq   uint64
	After uint64    // the last entry that both histories share
	First crdt.Hash // the hash of the next entry, which identifies the losing history
	Entry []byte    // in wire encoding; empty once it has been saved again
	Into  []byte    // where it was saved again, encoded by wire.EncodePositions
	Cite  [2]uint64 // epoch and index of the checkpoint that it cites, or inherits
	AtMS  int64     // when it was put aside
}

// LogID is the log that the entry was written in.
func (a *Aside) LogID() crdt.LogID { return a.Log.in(a.Scope) }

// SavedAt returns the position at which the entry was saved again, or zero if it hasn't been.
func (a *Aside) SavedAt() (p crdt.Pos) {
	if at, err := wire.DecodePositions(a.Into); err == nil && len(at) == 1 {
		p = at[0]
	}
	return p
}

// Name returns the name of the local item that stores a. EachAside iterates in the order of names.
func (a *Aside) Name() string { return fmt.Sprintf("%v/%x/%016x", a.LogID(), a.First[:4], a.Seq) }

// Put stores the set-aside entry as a local item.
func (a *Aside) Put(tx *store.Tx) error {
	b, err := wire.Marshal(a)
	if err != nil {
		return err
	}
	return tx.PutLocal(KindGivenUp, a.Name(), b)
}

// EachAside calls f with every entry that a fork has set aside.
func EachAside(tx *store.Tx, f func(*Aside) error) error {
	return tx.Locals(KindGivenUp, func(name string, b []byte) error {
		a := &Aside{}
		if err := wire.Unmarshal(b, store.MaxValue, a); err != nil {
			return node.Errorf(node.Damaged, "Mục để riêng %s bị hỏng: %w", "the entry kept aside as %s is damaged: %w", name, err)
		}
		return f(a)
	})
}

func (led *Ledger) putAside(tx *store.Tx, l store.Log, seq uint64, p Parting) error {
	s, err := tx.Stored(l, seq)
	if err != nil {
		return err
	}
	a := &Aside{Log: p.Log, Scope: p.Scope, Seq: seq, After: p.At, First: p.First, Entry: s.Raw, Cite: [2]uint64{s.Cite.Epoch, s.Cite.Index}, AtMS: led.NowMS()}
	return a.Put(tx)
}

// SetAside stores the entries of a segment that belong to another history of its log, so that nothing read from an old
// disk or a backup is lost.
func (led *Ledger) SetAside(s *wire.Segment) error {
	return led.Store.Update(func(tx *store.Tx) error {
		l, err := tx.Log(s.Log)
		if err != nil {
			return err
		}
		p := partingOf(s.Log, s.First-1, wire.ChainHash(s.Entries[0]))
		prev, err := hashIn(s, s.First-1)
		if err != nil {
			return err
		}
		err = EachAside(tx, func(a *Aside) error { // it goes on from what came before
			if a.LogID() == s.Log && a.Seq == s.First-1 && len(a.Entry) > 0 && wire.ChainHash(a.Entry) == prev {
				p.At, p.First = a.After, a.First
			}
			return nil
		})
		for i, raw := range s.Entries {
			if err != nil {
				break
			}
			seq := s.First + uint64(i)
			held, known, herr := HashHeld(tx, l, seq)
			if err = herr; known && held == wire.ChainHash(raw) {
				p.At, p.First = seq, crdt.Hash{}
				continue
			}
			if p.First == (crdt.Hash{}) {
				p.First = wire.ChainHash(raw)
			}
			a := &Aside{Log: p.Log, Scope: p.Scope, Seq: seq, After: p.At, First: p.First, Entry: raw, AtMS: led.NowMS()}
			err = errors.Join(err, a.Put(tx))
		}
		return err
	})
}

// HasAside reports whether a fork has set aside a save by an officer that hasn't been saved again.
func (led *Ledger) HasAside(officer string) (has bool, err error) {
	err = led.Store.View(func(tx *store.Tx) error {
		return EachAside(tx, func(a *Aside) error {
			if len(a.Entry) == 0 {
				return nil
			}
			entry, err := wire.DecodeEntry(a.Entry)
			has = has || err == nil && entry.Officer == officer
			return err
		})
	})
	return has, err
}
