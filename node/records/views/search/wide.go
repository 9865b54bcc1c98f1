package search

import (
	"bytes"
	"errors"
	"math"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
)

// This file keeps a province's lists from growing with its records.

// indexScopeSort rows have each commune's records in their collection's usual order: scope, 0 and the sort key. Only an
// index with Config.ByScope has them.
const indexScopeSort = 'y'

// usualOrder returns the field by which a collection's lists are sorted unless the officer chooses another, or nil.
func usualOrder(c *schema.Collection) *schema.Field {
	if f, ok := c.Field(c.Sort.Field); ok && f.Sortable {
		return f
	}
	return nil
}

func addScopeOrder(r *views.Record, add func(kind byte, parts ...[]byte)) {
	if f := usualOrder(r.Collection); f != nil {
		add(indexScopeSort, []byte(r.Scope), []byte{0}, f.SortKey(r.Values[f.Name]))
	}
}

// narrowToScope makes the walk go along one commune's rows instead of the province's, if the index has them.
func (o *ordered) narrowToScope() (narrowed bool) {
	if !o.index.cfg.ByScope || o.q.Scope == "" || len(o.q.MoreScopes) > 0 || o.by != usualOrder(o.c) {
		return false
	}
	rows := o.band(indexScopeSort, []byte(o.q.Scope), []byte{0})
	if o.current(rows.prefix) != nil {
		return false // They are still being built.
	}
	whole := o.within
	rows.from = slices.Concat(rows.prefix, whole.from[len(whole.prefix):])
	if rest, bounded := bytes.CutPrefix(whole.to, whole.prefix); bounded {
		rows.to = slices.Concat(rows.prefix, rest)
	}
	if o.cursor != nil {
		o.cursor = slices.Concat(rows.prefix, o.cursor[len(whole.prefix):])
	}
	o.within = rows
	return true
}

// errLongGap ends a walk along the sort index that has met no match for too long.
var errLongGap = errors.New("the matches lie elsewhere in the order")

// widePage returns a page's sort index rows and the total count for the records in all packed bands and not in without.
// It doesn't list the matches: it counts the bitmap's bits, and looks up the slot of each row along the sort index,
// which is one commune's if byScope is set. It gives up, with ok false, where listing them is quicker.
func (o *ordered) widePage(
	bands []band, without []crdt.RecordID, byScope bool,
) (rows [][]byte, total int, ok bool, err error) {
	matches, err := o.bitmapOf(bands)
	if err != nil {
		return nil, 0, false, err
	}
	total = matches.count()
	// So many slots can be looked up in the time that it takes to read the matches' pages of ids and sort them.
	budget := min(total, 8*len(matches)/pageSlots)/2 + total/32
	everyRow := byScope && len(bands) == 1
	if len(without) > budget || !byScope && (total == 0 || o.q.Limit*8*len(matches)/total > budget) {
		return nil, 0, false, nil
	}
	matching := func(id crdt.RecordID) (bool, error) {
		slot, has, err := readNumber(o.tx, slotName(Hit{o.c.ID, id}))
		return has && int(slot/8) < len(matches) && matches.has(slot), err
	}
	for _, id := range without {
		if is, err := matching(id); err != nil {
			return nil, 0, false, err
		} else if is {
			total--
		}
	}
	if everyRow {
		budget = math.MaxInt
	}
	// The budget assumes evenly spread matches. A gap of eight times the mean shows early that they aren't.
	meanGap := 8 * len(matches) / max(1, total)
	gap, maxGap := 0, max(8*meanGap, budget/8)
	rows, ok, err = o.walk(budget, func(id crdt.RecordID) (bool, error) {
		if left := holds(without, id); left || everyRow {
			return !left, nil
		}
		is, err := matching(id)
		if gap++; is {
			gap = 0
		} else if gap > maxGap && err == nil {
			err = errLongGap
		}
		return is, err
	})
	if errors.Is(err, errLongGap) {
		return nil, 0, false, nil
	}
	return rows, total, ok, err
}
