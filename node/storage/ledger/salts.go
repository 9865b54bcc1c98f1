package ledger

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/store"
)

// KindSalt is the kind of the local items that hold the salt of a span of a log, from which the keys of its entries'
// commitments are derived. Salts of other devices' logs are stored too, so that a forwarded segment needs no key for
// each entry. An erasure replaces its span's salt with an empty value, so that it isn't stored again.
const KindSalt = "salt"

// SaltName returns the name of the local item that holds the salt for one span of a log's entries.
func SaltName(log crdt.LogID, span uint64) string { return fmt.Sprintf("%v/%d", log, span) }

// DrawSalt makes sure that the span of the next entry of this device's log has a durable salt. If an erasure removed
// the salt in the middle of the span, the rest gets a new one. The caller holds Write.
func (led *Ledger) DrawSalt(log crdt.LogID) error {
	var name string
	var have []byte
	err := led.Store.View(func(tx *store.Tx) error {
		l, err := tx.Log(log)
		if err != nil {
			return err
		}
		name = SaltName(log, wire.Span(l.Head.Seq+1))
		have, err = tx.Local(KindSalt, name)
		return err
	})
	if err != nil || len(have) > 0 {
		return err
	}
	salt := make([]byte, len(wire.Salt{}))
	if _, err := io.ReadFull(led.Rand, salt); err != nil {
		return fmt.Errorf("draw a salt: %w", err)
	}
	return led.Store.Update(func(tx *store.Tx) error {
		if have != nil {
			if err := tx.PutLocal(kindRedrawn, name, []byte{1}); err != nil {
				return err
			}
		}
		return tx.PutLocal(KindSalt, name, salt)
	})
}

// kindRedrawn marks the spans that got a second salt after an erasure. That salt is never sent: a peer may still have
// the first, and refuses a salt that comes with an erased entry.
const kindRedrawn = "salt-redrawn"

var errNoSalt = errors.New("the span's salt is not stored")

// SaltAt returns the salt of the span that contains an entry of this device's log.
func SaltAt(tx *store.Tx, log crdt.LogID, seq uint64) (salt wire.Salt, err error) {
	b, err := tx.Local(KindSalt, SaltName(log, wire.Span(seq)))
	if err == nil && len(b) != len(salt) {
		err = errNoSalt
	}
	copy(salt[:], b)
	return salt, err
}

// Salt returns the salt from which the entry keys of a log's span are derived, or nil if it isn't stored.
func (led *Ledger) Salt(id crdt.LogID, span uint64) (salt *wire.Salt, err error) {
	err = led.Store.View(func(tx *store.Tx) error {
		b, err := tx.Local(KindSalt, SaltName(id, span))
		if err == nil && len(b) == len(wire.Salt{}) {
			s := wire.Salt(b)
			salt = &s
		}
		return err
	})
	return salt, err
}

// Salts returns the stored salts to send with a segment, by span.
func Salts(tx *store.Tx, s *wire.Segment) (map[uint64]wire.Salt, error) {
	have := map[uint64]wire.Salt{}
	for span := wire.Span(s.First); span <= wire.Span(s.Last()); span++ {
		b, err := tx.Local(KindSalt, SaltName(s.Log, span))
		if err != nil {
			return nil, err
		}
		redrawn, err := tx.Local(kindRedrawn, SaltName(s.Log, span))
		if err != nil {
			return nil, err
		}
		if len(b) == len(wire.Salt{}) && redrawn == nil {
			have[span] = wire.Salt(b)
		}
	}
	return have, nil
}

// NewSalts returns a function that stores the salts in a segment that are new here and match its entries' keys. It
// also drops the salt of an entry that arrives erased, since the order may come much later. NewSalts returns nil if
// there is nothing to do, which is the usual case.
func (led *Ledger) NewSalts(s *wire.Segment, entries []*crdt.Entry) (put func(*store.Tx) error, err error) {
	news := map[string][]byte{}
	for _, entry := range entries {
		if slices.ContainsFunc(entry.Ops, func(op crdt.Op) bool { return op.Erased != crdt.Hash{} }) {
			news[SaltName(s.Log, wire.Span(entry.Seq))] = []byte{}
		}
	}
	err = led.Store.View(func(tx *store.Tx) error {
		for span, salt := range s.Salts {
			name := SaltName(s.Log, span)
			have, err := tx.Local(KindSalt, name)
			if err != nil {
				return err
			}
			if have == nil && opens(salt, span, entries) {
				news[name] = salt[:]
			}
		}
		return nil
	})
	if err != nil || len(news) == 0 {
		return nil, err
	}
	return func(tx *store.Tx) error {
		for name, salt := range news {
			if err := tx.PutLocal(KindSalt, name, salt); err != nil {
				return err
			}
		}
		return nil
	}, nil
}

// opens reports whether a salt derives the keys of all those entries that lie in span, and there is at least one.
func opens(salt wire.Salt, span uint64, entries []*crdt.Entry) bool {
	any := false
	for _, entry := range entries {
		if wire.Span(entry.Seq) != span {
			continue
		}
		if entry.Key != wire.EntryKey(salt, entry.Seq) {
			return false
		}
		any = true
	}
	return any
}

// DropSalt removes the salt of an entry's span. An empty item in its place keeps it from
// coming back with a segment.
func DropSalt(tx *store.Tx, p crdt.Pos) error {
	return tx.PutLocal(KindSalt, SaltName(p.Log, wire.Span(p.Seq)), []byte{})
}
