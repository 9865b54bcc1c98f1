package ledger

import (
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// kindPin is the kind of the local items that store an [AwaitedPin], in the order of the pinned logs and their entries.
const kindPin = "pin"

// AwaitedPin is a pin of a merged entry that couldn't be checked, because the entry that it names hadn't arrived.
type AwaitedPin struct {
	_     struct{} `cbor:",toarray"`
	Scope string
	Log   storedLog // the pinned one
	Seq   uint64
	Hash  crdt.Hash
	ByLog storedLog // of the entry that has the pin
	BySeq uint64
}

func (p AwaitedPin) name() string {
	return fmt.Sprintf("%v/%016x/%v/%016x", p.Log.in(p.Scope), p.Seq, p.ByLog.in(p.Scope), p.BySeq)
}

// afterPinsOf returns a name that sorts after those of all pins on a log, as "g" does after hexadecimal numbers.
func afterPinsOf(log crdt.LogID) string { return fmt.Sprintf("%v/g", log) }

// AwaitPin notes that the entry at by has a pin that is still to be checked.
func AwaitPin(tx *store.Tx, by crdt.Pos, pin crdt.Pin) error {
	p := AwaitedPin{
		Scope: string(by.Log.Scope), Log: stored(pin.Log), Seq: pin.Seq, Hash: pin.Hash,
		ByLog: stored(by.Log), BySeq: by.Seq,
	}
	// A rebuild passes through a record's whole history, and repeated writes would fill its transaction.
	noted, err := tx.Local(kindPin, p.name())
	if noted != nil || err != nil && node.CodeOf(err) != node.Damaged {
		return err
	}
	raw, err := wire.Marshal(p)
	if err != nil {
		return err
	}
	return tx.PutLocal(kindPin, p.name(), raw)
}

// CheckPins removes the awaited pins whose entries have arrived, and reports whether others remain. It marks
// the records for rebuilding (KindAnew) whose merge the check may change.
func (led *Ledger) CheckPins() (remain bool, err error) {
	for after := ""; ; {
		var due []AwaitedPin
		var next string
		err := led.Store.View(func(tx *store.Tx) (err error) {
			due, next, err = duePins(tx, after)
			return err
		})
		if err == nil && len(due) > 0 {
			err = led.settlePins(due)
		}
		if err != nil || next == "" {
			return remain || err != nil, err
		}
		after, remain = next, remain || len(due) < pinsAtOnce
	}
}

// pinsAtOnce is how many awaited pins are removed in one transaction.
const pinsAtOnce = 100

// duePins returns the next awaited pins after a name, up to the first whose entry is still missing. next is the name
// after which to go on, or empty at the end.
func duePins(tx *store.Tx, after string) (due []AwaitedPin, next string, err error) {
	err = tx.LocalsAfter(kindPin, after, func(name string, raw []byte) (bool, error) {
		var p AwaitedPin
		if err := wire.Unmarshal(raw, store.MaxValue, &p); err != nil {
			return false, fmt.Errorf("an awaited pin: %w", err)
		}
		l, err := tx.Log(p.Log.in(p.Scope))
		if err != nil {
			return false, err
		}
		if p.Seq > l.Head.Seq {
			next = afterPinsOf(l.ID)
			return false, nil
		}
		if due = append(due, p); len(due) == pinsAtOnce {
			next = name
		}
		return next == "", nil
	})
	return due, next, err
}

// settlePins removes awaited pins. Each refuted one first has a transaction of its own, since it may mark many records.
func (led *Ledger) settlePins(due []AwaitedPin) error {
	for _, p := range due {
		var records []RecordName
		err := led.Store.View(func(tx *store.Tx) (err error) {
			records, err = p.doubted(tx)
			return err
		})
		if err == nil && len(records) > 0 {
			err = led.Store.Update(func(tx *store.Tx) error { return markAnew(tx, records) })
		}
		if err != nil {
			return err
		}
	}
	return led.Store.Update(func(tx *store.Tx) error {
		for _, p := range due {
			if err := tx.DeleteLocal(kindPin, p.name()); err != nil {
				return err
			}
		}
		return nil
	})
}

// doubted returns the records of the pinning entry if the pin is refuted, or if one of its operations was kept out
// while the pin couldn't be checked. It returns none if either entry is damaged or no longer stored, because nothing
// could be rebuilt from it.
func (p AwaitedPin) doubted(tx *store.Tx) ([]RecordName, error) {
	pinned, err := tx.Log(p.Log.in(p.Scope))
	if err != nil {
		return nil, err
	}
	hash, _, err := HashHeld(tx, pinned, p.Seq)
	if err != nil || hash == (crdt.Hash{}) {
		return nil, err
	}
	if hash == p.Hash {
		if late, err := hasLates(tx, crdt.Pos{Log: p.ByLog.in(p.Scope), Seq: p.BySeq}); !late || err != nil {
			return nil, err
		}
	}
	l, err := tx.Log(p.ByLog.in(p.Scope))
	if err != nil || p.BySeq <= l.Dropped.Seq || p.BySeq > l.Head.Seq {
		return nil, err
	}
	entry, err := Read(tx, l, p.BySeq)
	if node.CodeOf(err) == node.Damaged {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return RecordsOf(entry), nil
}

func markAnew(tx *store.Tx, records []RecordName) error {
	for _, name := range records {
		if err := tx.PutLocal(KindAnew, string(name.Place()), []byte{}); err != nil {
			return err
		}
	}
	return nil
}
