package search

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Heap is a work queue: an index of the records that wait for some kind of action. Each is sorted by its own time, so
// reading it costs only its size.
type Heap byte

// The work queues, each with the time by which it is sorted.
const (
	HeapDue      Heap = indexOpen // open, with a due date: when that is
	HeapWaits    Heap = 'w'       // open, and waiting for the citizen's papers: since when
	HeapOfficial Heap = 'p'       // made here, and without the national portal's code: when it was received
	HeapAssigned Heap = 'a'       // open, and somebody's: when it is due
	HeapFirstDue Heap = 'l'       // open: the deadline by which it is late, whatever extension it got
	HeapUrgent   Heap = 'u'       // open, and marked as urgent: when it is due
)

// MaxCounted is how many records of a heap are counted in one collection.
const MaxCounted = 10_000

// Work is a query for the first records of a work queue.
type Work struct {
	Collections []string
	Heap        Heap
	Whose       []string       // for HeapAssigned: one officer's names, in any spelling
	From, To    int64          // only records whose time is in [From, To), in Unix milliseconds
	Tags        []schema.Tag   // as in Query
	Viewer      *schema.Viewer // likewise
	Limit       int
	UrgentFirst bool // open records that are marked as urgent come before all others
}

// Work returns the first records of a work queue across collections, earliest first, and the total count.
func (x *Index) Work(tx *store.Tx, w Work) (out Found, err error) {
	var found []heapRow
	for _, id := range w.Collections {
		c, ok := x.cfg.Pack.Collection(id)
		if !ok || c.KPI == nil {
			return out, node.Errorf(node.NotFound, "Sổ %q không có hạn.", "the register %q has no due dates", id)
		}
		s, err := x.search(tx, c)
		if err != nil {
			return out, err
		}
		wanted, err := s.wanted(w)
		if err != nil {
			return out, err
		}
		urgent, err := s.urgent(w)
		if err != nil {
			return out, err
		}
		for _, part := range s.parts(w) {
			if err := s.current(part.prefix); err != nil {
				return out, err
			}
			first, n, err := s.first(part, w.Limit, wanted, urgent)
			if err != nil {
				return out, err
			}
			found, out.Total = append(found, first...), out.Total+n
		}
	}
	slices.SortFunc(found, func(a, b heapRow) int {
		return cmp.Or(cmp.Compare(b.rank, a.rank), bytes.Compare(a.moment, b.moment), compareIDs(a.ID, b.ID))
	})
	for _, r := range found[:min(w.Limit, len(found))] {
		out.Hits = append(out.Hits, r.Hit)
	}
	return out, nil
}

// heapRow is one record in a work queue, with the urgency and time by which it is sorted.
type heapRow struct {
	rank   int // 1 if it is urgent
	moment []byte
	Hit
}

// urgent returns the collection's urgent records, each with rank 1, if the query puts them first.
func (s *search) urgent(w Work) (map[crdt.RecordID]int, error) {
	if !w.UrgentFirst || s.c.Working().Urgent == "" {
		return nil, nil
	}
	ranks, prefix := map[crdt.RecordID]int{}, s.band(byte(HeapUrgent), nil).prefix
	if err := s.current(prefix); err != nil {
		return nil, err
	}
	return ranks, s.tx.ScanRows(store.Scan{Prefix: prefix}, func(row []byte) (bool, error) {
		id, err := store.IDOf(row)
		ranks[id] = 1
		return len(ranks) < MaxCounted, err
	})
}

// parts returns the index ranges of the work queue that w asks for.
func (s *search) parts(w Work) (all []band) {
	if w.Heap == HeapUrgent && s.c.Working().Urgent == "" {
		return nil
	}
	keys := [][]byte{nil}
	if w.Heap == HeapAssigned {
		keys = nil
		for _, name := range w.Whose {
			keys = append(keys, nameKey(name))
		}
		slices.SortFunc(keys, bytes.Compare)
		keys = slices.CompactFunc(keys, bytes.Equal)
	}
	for _, key := range keys {
		part := s.band(byte(w.Heap), key)
		part.narrow(momentBytes(w.From), momentBytes(w.To))
		all = append(all, part)
	}
	return all
}

// first returns the first limit rows in a work queue's index range whose records wanted accepts, plus later ones that
// are in urgent. total counts the accepted rows, up to about MaxCounted.
func (s *search) first(
	of band, limit int, wanted func(crdt.RecordID) bool, urgent map[crdt.RecordID]int,
) (rows []heapRow, total int, err error) {
	err = s.tx.ScanRows(store.Scan{Prefix: of.prefix, From: of.from}, func(row []byte) (bool, error) {
		if bytes.Compare(row, of.to) >= 0 {
			return false, nil
		}
		id, err := store.IDOf(row)
		if err != nil || !wanted(id) {
			return err == nil, err
		}
		if total++; total > limit && urgent[id] == 0 {
			return total < MaxCounted, nil
		}
		rows = append(rows, heapRow{urgent[id], bytes.Clone(row[len(of.prefix) : len(row)-len(id)]), Hit{s.c.ID, id}})
		return true, nil
	})
	return rows, total, err
}

// nameKey returns an officer's name as the index stores it: folded, truncated and ended by a zero byte.
func nameKey(name string) []byte { return append(wordKey(fold.Text(name)), 0) }

// addWork adds a record's index rows for the work queues, except for HeapDue, whose rows lists use as well.
func addWork(r *views.Record, state facts.State, holder string, add func(kind byte, parts ...[]byte)) {
	c := r.Collection
	last := int64(1<<63 - 2) // what has no moment lies behind all that have one
	moment := func(field string) []byte { return momentBytes(*cmp.Or(c.Moment(field, r.Values), &last)) }
	if c.OfficialField != "" && !r.Ref.ByKey() && r.Values[c.OfficialField] == nil && !c.IsPrepared(r.Values) {
		add(byte(HeapOfficial), moment(c.KPI.Received))
	}
	if !state.Open() {
		return
	}
	if known(state.FirstDue) {
		add(byte(HeapFirstDue), momentBytes(*state.FirstDue))
	}
	if c.IsUrgent(r.Values) {
		add(byte(HeapUrgent), moment(c.KPI.Due))
	}
	if state.Phase == facts.Waiting {
		add(byte(HeapWaits), moment(c.KPI.Waits))
	}
	if holder != "" {
		add(byte(HeapAssigned), nameKey(holder), moment(c.KPI.Due))
	}
}
