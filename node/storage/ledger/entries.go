package ledger

import (
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/store"
)

// RecordName identifies a record: the same id in another collection is another record.
type RecordName struct {
	Collection string
	ID         crdt.RecordID
}

// RecordOf returns the name of the record that an operation writes.
func RecordOf(op *crdt.Op) RecordName { return RecordName{op.Collection, op.Record.ID()} }

// NameOf returns a record's collection and id.
func NameOf(r *crdt.Record) RecordName { return RecordName{r.Collection, r.Ref.ID()} }

// Place returns the record's key in the store.
func (n RecordName) Place() []byte { return store.Place(n.Collection, n.ID) }

// RecordsOf returns the records that an entry writes, each once.
func RecordsOf(entry *crdt.Entry) []RecordName {
	var names []RecordName
	for i := range entry.Ops {
		op := &entry.Ops[i]
		if i > 0 && op.Record == entry.Ops[i-1].Record && op.Collection == entry.Ops[i-1].Collection {
			continue // A name costs a hash.
		}
		if name := RecordOf(op); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// Read decodes a stored entry, and fills in the checkpoint that it cites or inherits.
func Read(tx *store.Tx, l store.Log, seq uint64) (*crdt.Entry, error) {
	s, err := tx.Stored(l, seq)
	if err != nil {
		return nil, err
	}
	entry, err := wire.DecodeEntry(s.Raw)
	if err != nil {
		return nil, err
	}
	entry.Cites = s.Cite
	return entry, nil
}

// Entry returns an entry's wire encoding, or nil if it isn't stored.
func (led *Ledger) Entry(id crdt.LogID, seq uint64) (raw []byte, err error) {
	err = led.Store.View(func(tx *store.Tx) error {
		l, err := tx.Log(id)
		if err != nil || seq <= l.Dropped.Seq || seq > l.Head.Seq {
			return err
		}
		raw, err = tx.Entry(l, seq)
		return err
	})
	return raw, led.noticed(err)
}

// Cited returns, for each device, the newest checkpoint of a scope that its entries cite, and that it is thus known to
// have had.
func (led *Ledger) Cited(scope crdt.Scope) (map[crdt.Device]crdt.Cite, error) {
	all := map[crdt.Device]crdt.Cite{}
	err := led.Store.View(func(tx *store.Tx) error {
		return tx.Logs(func(l store.Log) error {
			if l.ID.Scope == scope && l.Cite.Compare(all[l.ID.Device]) >= 0 {
				all[l.ID.Device] = l.Cite
			}
			return nil
		})
	})
	return all, err
}

// SweepSome removes a batch of entries that a snapshot has made obsolete, with their history rows. It reports whether
// it should be called again.
func SweepSome(tx *store.Tx) (more bool, err error) {
	err = tx.Logs(func(l store.Log) error {
		if more {
			return nil
		}
		seq, err := tx.NextEntry(l, 0)
		if err != nil || seq == 0 || seq > l.Dropped.Seq {
			return err
		}
		more = true
		return sweep(tx, l)
	})
	return more, err
}

func sweep(tx *store.Tx, l store.Log) error {
	type old struct {
		seq uint64
		raw []byte
	}
	var some []old
	err := tx.Entries(l, 0, func(seq uint64, s store.Stored) (bool, error) {
		if seq <= l.Dropped.Seq {
			some = append(some, old{seq, s.Raw})
		}
		return seq < l.Dropped.Seq && len(some) < crdt.MaxRecords, nil
	})
	for _, o := range some {
		if err != nil {
			return err
		}
		if entry, decodeErr := wire.DecodeEntry(o.raw); decodeErr == nil { // one that is damaged names nothing
			for _, name := range RecordsOf(entry) {
				err = errors.Join(err, tx.DeleteHistory(name.ID, l, o.seq))
			}
		}
		err = errors.Join(err, tx.Sweep(l, o.seq))
	}
	return err
}

// Dropped returns how far each log that a record refers to has been compacted, sorted by log.
func Dropped(tx *store.Tx, r *crdt.Record) ([]crdt.Pos, error) {
	var out []crdt.Pos
	var failed error
	add := func(log crdt.LogID) {
		l, err := tx.Log(log)
		if err != nil {
			failed = err
			return
		}
		i, found := slices.BinarySearchFunc(out, log, func(p crdt.Pos, l crdt.LogID) int { return p.Log.Compare(l) })
		if !found && l.Dropped.Seq > 0 {
			out = slices.Insert(out, i, crdt.Pos{Log: log, Seq: l.Dropped.Seq})
		}
	}
	for _, p := range r.Known() {
		add(p.Log)
	}
	r.EachCell(func(c crdt.Cell) {
		for _, p := range c.Pending {
			add(p.Over.Log)
		}
	})
	return out, failed
}
