package search

import (
	"math"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store"
)

// Between returns the records whose sortable field lies between two values, both included, in
// the field's order. Two nils ask for the records that have no value.
func (x *Index) Between(tx *store.Tx, c *schema.Collection, f *schema.Field, from, to any) ([]crdt.RecordID, error) {
	s, err := x.search(tx, c)
	if err != nil {
		return nil, err
	}
	rows := s.band(indexSort, fieldBytes(f))
	if err := s.current(rows.prefix); err != nil {
		return nil, err
	}
	if from == nil {
		rows = s.exact(indexSort, fieldBytes(f), f.SortKey(nil))
	} else {
		rows.narrow(f.SortKey(from), after(f.SortKey(to)))
	}
	found := look(rows)
	err = s.readOn(found, math.MaxInt32)
	return found.ids, err
}

// InScope returns the records of a scope. If most are in it, it returns the others instead.
func (x *Index) InScope(tx *store.Tx, c *schema.Collection, scope string) (ids []crdt.RecordID, others bool, err error) {
	s, err := x.search(tx, c)
	if err != nil {
		return nil, false, err
	}
	rows := s.exact(indexScope, []byte(scope), []byte{0})
	if err := s.current(rows.prefix); err != nil {
		return nil, false, err
	}
	return s.all([]band{rows})
}
