// Package changes provides the change feed, which tells other programs what has changed since a given position.
//
// Each transaction that changes records adds their ids, without values, to a journal. A response contains the current
// state of those records, so it never includes erased data, and applying it twice is harmless. If the journal can't
// tell what has changed, the feed starts over and lists all records. That happens when the position is too old, when it
// comes from another store, another history of this store or another pack, or when a snapshot has replaced the records.
//
// The feed leaves out restricted records. A record that becomes restricted is reported as if it had been deleted.
package changes

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"reflect"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Kept is how many transactions the journal holds. It is a ring buffer: each overwrites the one that many before it.
const Kept = 1 << 16

const kind = "changed"

// mark tells apart transactions that have the same number in different stores, or in two
// histories of one.
type mark [8]byte

type slot struct {
	_      struct{} `cbor:",toarray"`
	Number uint64
	Mark   mark
	IDs    map[string][]crdt.RecordID // by collection
}

// Journal records which records each transaction of one store has changed.
type Journal struct {
	// Store names the store: its device, and that one's incarnation.
	Store crdt.LogID
}

// Note records the ids of the records that the transaction with this number changes.
func (j Journal) Note(tx *store.Tx, number uint64, nowMS int64, changes []views.Change) error {
	s := slot{Number: number, IDs: map[string][]crdt.RecordID{}}
	var all []byte
	for _, c := range changes {
		if r := c.After; r.Collection != nil && affectsDerived(c) {
			key := originsOf(r.Collection)
			s.IDs[key], all = append(s.IDs[key], r.ID), append(all, r.ID[:]...)
		}
		if differs(c) {
			r := c.After
			if r.Collection == nil {
				r = c.Before
			}
			s.IDs[r.Collection.ID], all = append(s.IDs[r.Collection.ID], r.ID), append(all, r.ID[:]...)
		}
	}
	s.Mark = j.mark(number, binary.BigEndian.AppendUint64(all, uint64(nowMS)))
	b, err := wire.Marshal(s)
	if err != nil {
		return err
	}
	return tx.PutLocal(kind, slotName(number), b)
}

func told(r *views.Record) bool {
	return r.Collection != nil && r.Shown() && !r.Disputed && !r.Collection.IsSecret(r.Values)
}

func differs(c views.Change) bool {
	before, after := told(c.Before), told(c.After)
	return before != after || after && !reflect.DeepEqual(c.Before.Values, c.After.Values)
}

// originsOf returns the key in slot.IDs of the records whose change may have restricted or opened what came from them.
func originsOf(c *schema.Collection) string { return c.ID + "/origins" }

func affectsDerived(c views.Change) bool {
	relinked := func(f *schema.Field) bool { return f.Link != nil && c.Before.Values[f.Name] != c.After.Values[f.Name] }
	register := c.After.Collection
	return register.Secret != nil &&
		(!told(c.After) || c.Before.Existence != crdt.Unknown && !told(c.Before) ||
			slices.ContainsFunc(register.Fields, relinked))
}

func slotName(number uint64) string { return strconv.FormatUint(number%Kept, 36) }

func (j Journal) mark(number uint64, more []byte) mark {
	b := append(j.Store.Device[:], j.Store.Incarnation[:]...)
	sum := sha256.Sum256(append(binary.BigEndian.AppendUint64(b, number), more...))
	return mark(sum[:])
}

// slotOf returns the journal's entry for a transaction, or nil if it was overwritten, damaged or never written.
func slotOf(tx *store.Tx, number uint64) (*slot, error) {
	b, err := tx.Local(kind, slotName(number))
	if node.CodeOf(err) == node.Damaged {
		return nil, nil
	}
	if err != nil || b == nil {
		return nil, err
	}
	s := &slot{}
	if err := wire.Unmarshal(b, store.MaxValue, s); err != nil || s.Number != number {
		return nil, err
	}
	return s, nil
}

// markOf returns the mark that identifies a transaction in this store's history, even one from before the journal.
func (j Journal) markOf(tx *store.Tx, number uint64) (mark, error) {
	s, err := slotOf(tx, number)
	return cmp.Or(s, &slot{Mark: j.mark(number, nil)}).Mark, err
}

// Missing counts the transactions that the journal lacks although it has an earlier one. A damaged slot isn't missing.
func Missing(tx *store.Tx) (uint64, error) {
	position, err := views.Position(tx)
	if err != nil {
		return 0, err
	}
	var missing, run uint64
	for number := position; number > 0 && position-number < Kept; number-- {
		b, err := tx.Local(kind, slotName(number))
		if err != nil && node.CodeOf(err) != node.Damaged {
			return 0, err
		}
		if run++; b != nil || err != nil {
			missing, run = missing+run-1, 0
		}
	}
	return missing, nil
}
