package search

import (
	"math"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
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
		ids, err := s.having(s.emptyRows(f))
		return sorted(ids), err
	}
	rows.narrow(f.SortKey(from), after(f.SortKey(to)))
	found := look(rows)
	err = s.readOn(found, math.MaxInt32)
	return found.ids, err
}

// InScope returns one commune's records of a collection, in no order.
func (x *Index) InScope(tx *store.Tx, c *schema.Collection, scope crdt.Scope) ([]crdt.RecordID, error) {
	s, err := x.search(tx, c)
	if err != nil {
		return nil, err
	}
	return s.having(s.exact(indexScope, []byte(scope), []byte{0}))
}

// Matching returns the records that meet a query's Scope, Flagged, Conflicted and Filters, in no order. If others is
// true, ids are instead the records that don't match. The query has at least one condition, and only Equal filters.
func (x *Index) Matching(tx *store.Tx, c *schema.Collection, q Query) (ids []crdt.RecordID, others bool, err error) {
	s, err := x.search(tx, c)
	if err != nil {
		return nil, false, err
	}
	var bands []band
	for _, filter := range q.Filters {
		if err := s.filter(filter, nil, &bands); err != nil {
			return nil, false, err
		}
	}
	if q.Scope != "" {
		bands = append(bands, s.exact(indexScope, []byte(q.Scope), []byte{0}))
	}
	if q.Flagged {
		bands = append(bands, s.exact(indexFlag))
	}
	if q.Conflicted {
		bands = append(bands, s.exact(byte(Conflict)))
	}
	for _, b := range bands {
		if err := s.current(b.prefix); err != nil {
			return nil, false, err
		}
	}
	return s.all(bands)
}

// Conflicted returns the records that have a conflict, in no order.
func (x *Index) Conflicted(tx *store.Tx, c *schema.Collection) ([]crdt.RecordID, error) {
	s, err := x.search(tx, c)
	if err != nil {
		return nil, err
	}
	return s.having(s.exact(byte(Conflict)))
}
