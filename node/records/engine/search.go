package engine

import (
	"bytes"
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Aliases of package search's query types.
type (
	Query  = search.Query
	Filter = search.Filter
	Op     = search.Op
	Work   = search.Work
	Heap   = search.Heap
)

// Aliases of package search's limits, filter operators and work queues.
const (
	MaxPage = search.MaxPage

	Equal   = search.Equal
	From    = search.From
	To      = search.To
	Missing = search.Missing

	Unassigned = search.Unassigned

	HeapDue      = search.HeapDue
	HeapWaits    = search.HeapWaits
	HeapOfficial = search.HeapOfficial
	HeapAssigned = search.HeapAssigned
	HeapFirstDue = search.HeapFirstDue
	HeapUrgent   = search.HeapUrgent
)

// Page is one page of search results.
type Page struct {
	Items  []*View
	Total  int    // across all pages
	Next   string // cursor of the page after; empty at the end
	AsOfMS int64  // the time against which deadlines were compared
}

// Search answers a query from the index; only the page's own records are read whole.
func (e *Engine) Search(_ context.Context, q Query) (Page, error) {
	now := e.nowMS()
	return e.page(now, q.Viewer, func(tx *store.Tx) (search.Found, error) { return e.search.Find(tx, q, now) })
}

// Matches returns the IDs on all pages of a query, in its order. It reads only the index.
func (e *Engine) Matches(q Query) (ids []crdt.RecordID, err error) {
	q.Cursor, q.Whole = "", true
	now := e.nowMS()
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		found, err := e.search.Find(tx, q, now)
		for _, hit := range found.Hits {
			ids = append(ids, hit.ID)
		}
		return err
	})
	return ids, err
}

// Conflicted returns the records of a collection that have a conflict, in no order. It reads only the search index, and
// fails with node.Unavailable while that is being built.
func (e *Engine) Conflicted(c *schema.Collection) (ids []crdt.RecordID, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		ids, err = e.search.Conflicted(tx, c)
		return err
	})
	return ids, err
}

// Work returns a page of a work queue across collections, earliest first, and the total count.
func (e *Engine) Work(_ context.Context, w Work) (Page, error) {
	return e.page(e.nowMS(), w.Viewer, func(tx *store.Tx) (search.Found, error) { return e.search.Work(tx, w) })
}

// page runs find and loads the records that it returns, without those that the viewer may not see. The search has
// left those out already, except while the index is being built.
func (e *Engine) page(nowMS int64, viewer *schema.Viewer, find func(*store.Tx) (search.Found, error)) (Page, error) {
	page := Page{AsOfMS: nowMS}
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		found, err := find(tx)
		if err != nil {
			return err
		}
		page.Total, page.Next = found.Total, found.Next
		for _, hit := range found.Hits {
			v, err := e.listed(tx, hit.Collection, hit.ID)
			if err != nil {
				return err
			}
			if c, ok := e.cfg.Pack.Collection(hit.Collection); ok && !viewer.Sees(c, v.Values) {
				page.Total--
				continue
			}
			page.Items = append(page.Items, v)
		}
		return nil
	})
	return page, err
}

// fieldOf reads one field of a record.
func (e *Engine) fieldOf(tx *store.Tx, r *crdt.Record, f *schema.Field) (any, error) {
	x, v := e.reader(tx, r, e.authorities()), reading{Values: map[string]any{}}
	readField(&v, x, f)
	return v.Values[f.Name], x.err
}

// ticked returns the ids of the records whose delivery status is exactly tick. If most records have that status, it
// returns the ids of all the others instead, and sets but.
func (e *Engine) ticked(tx *store.Tx, collection string, tick Tick) (ids []crdt.RecordID, but bool, err error) {
	least, most, err := e.ticks(tx)
	if err != nil || tick < least || tick > most || least == most {
		return nil, tick == least && tick == most, err
	}
	candidates := map[crdt.RecordID]struct{}{}
	err = e.below(tx, collection, min(tick+1, Province), func(id crdt.RecordID) { candidates[id] = struct{}{} })
	if err != nil {
		return nil, false, err
	}
	but = tick == Province
	for id := range candidates {
		at, shown, err := e.tickOf(tx, collection, id)
		if err != nil {
			return nil, false, err
		}
		if shown && (at == tick) != but {
			ids = append(ids, id)
		}
	}
	slices.SortFunc(ids, func(a, b crdt.RecordID) int { return bytes.Compare(a[:], b[:]) })
	return ids, but, nil
}

func (e *Engine) tickOf(tx *store.Tx, collection string, id crdt.RecordID) (at Tick, shown bool, err error) {
	r, err := tx.Record(collection, id)
	if node.CodeOf(err) == node.Damaged {
		at, err = e.historyTick(tx, id)
		return min(at, Province), true, err
	}
	if err != nil || r == nil {
		return 0, false, err
	}
	x := e.reader(tx, r, e.authorities())
	is, _ := x.existence()
	return min(e.recordTick(r), Province), is == crdt.Present, x.err
}
