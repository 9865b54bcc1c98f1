package search

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"math"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// ordered iterates over a list's records in sort order, with those that lack a value last.
type ordered struct {
	*search
	within  band // of the sort index
	cursor  []byte
	some    bool            // only matches are in the list
	matches []crdt.RecordID // sorted, as without is
	without []crdt.RecordID // these are not in it
}

// perMatch is how many rows of the sort index are read for each match before the matches
// themselves are read and sorted, which takes as long.
const perMatch = 64

// page returns the ids in a page's rows, and sets the cursor of the next page. That is always a row of the whole sort
// index, whichever rows were walked.
func (o *ordered) page(rows [][]byte, found *Found) (ids []crdt.RecordID, err error) {
	if len(rows) > o.q.Limit {
		rows = rows[:o.q.Limit]
		last := slices.Concat(o.sortRows(o.by).prefix, rows[len(rows)-1][len(o.within.prefix):])
		found.Next = base64.RawURLEncoding.EncodeToString(last)
	}
	for _, row := range rows {
		id, err := store.IDOf(row)
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}

// rows returns the sort index's rows for the page, plus the next if there is one. If matches are few, or far from the
// cursor, it reads and sorts the records instead of walking the index.
func (o *ordered) rows() ([][]byte, error) {
	if !o.some {
		rows, _, err := o.walk(math.MaxInt, o.has)
		return rows, err
	}
	all, err := count(o.tx, o.c.ID)
	if err != nil {
		return nil, err
	}
	most := perMatch * len(o.matches)
	if min(o.q.Limit, len(o.matches))*all/len(o.matches) > most { // only worth it if they lie close to the cursor
		most /= 8
	}
	rows, found, err := o.walk(most, o.has)
	if err != nil || found {
		return rows, err
	}
	rows, err = o.sort()
	if node.CodeOf(err) == node.Damaged { // its row says where it belongs
		rows, _, err = o.walk(math.MaxInt, o.has)
	}
	return rows, err
}

// walk scans the sort index from the cursor, and collects a page of the rows whose records wanted accepts. found is
// false if it gives up after reading most rows.
func (o *ordered) walk(most int, wanted func(crdt.RecordID) (bool, error)) (rows [][]byte, found bool, err error) {
	for _, part := range []byte{schema.SortPresent, schema.SortMissing} {
		scan, ok := o.scan(part)
		if !ok {
			continue
		}
		scanRows := o.tx.ScanRows
		if part == schema.SortMissing && o.within.empty != nil {
			scanRows = o.scanEmpty
		}
		err := scanRows(scan, func(row []byte) (bool, error) {
			if o.q.Desc && bytes.Compare(row, o.within.to) >= 0 {
				return true, nil
			}
			if bytes.Compare(row, o.within.from) < 0 || bytes.Compare(row, o.within.to) >= 0 {
				return false, nil
			}
			id, err := store.IDOf(row)
			if err != nil {
				return false, err
			}
			is, err := wanted(id)
			if is {
				rows = append(rows, bytes.Clone(row))
			}
			most, found = most-1, len(rows) > o.q.Limit || o.some && len(rows) == len(o.matches)
			return most > 0 && !found, err
		})
		if err != nil || most <= 0 || found {
			return rows, found, err
		}
	}
	return rows, true, nil
}

func (o *ordered) has(id crdt.RecordID) (bool, error) {
	if o.some {
		return holds(o.matches, id), nil
	}
	return !holds(o.without, id), nil
}

// scan returns the index scan, from the cursor on, of the records with a sort value (SortPresent) or of those without
// (SortMissing). It returns false if that part can be skipped.
func (o *ordered) scan(part byte) (store.Scan, bool) {
	scan := store.Scan{Prefix: append(bytes.Clone(o.within.prefix), part), Reverse: o.q.Desc}
	if bytes.Compare(scan.Prefix, o.within.to) >= 0 {
		return scan, false
	}
	begin := o.within.from
	if o.q.Desc {
		begin = o.within.to
	}
	if bytes.HasPrefix(begin, scan.Prefix) {
		scan.From = begin
	}
	if o.cursor == nil || o.cursor[len(o.within.prefix)] < part {
		return scan, true
	}
	if scan.From == nil || o.compare(o.cursor, scan.From) > 0 {
		scan.After = o.cursor
	}
	return scan, bytes.HasPrefix(o.cursor, scan.Prefix)
}

// compare is the order of two rows in the list.
func (o *ordered) compare(a, b []byte) int {
	n := len(o.within.prefix)
	if c := bytes.Compare(a[n:n+1], b[n:n+1]); c != 0 || !o.q.Desc {
		return cmp.Or(c, bytes.Compare(a, b))
	}
	return bytes.Compare(b, a)
}

// sort finds the page's rows by reading and sorting the matching records, instead of walking the sort index.
func (o *ordered) sort() (rows [][]byte, err error) {
	for _, id := range o.matches {
		r, err := o.tx.Record(o.c.ID, id)
		if err != nil {
			return nil, err
		}
		if r == nil {
			return nil, fmt.Errorf("the index of %s names a record that isn't there: %v", o.c.ID, id)
		}
		value, err := o.index.cfg.Field(o.tx, r, o.by)
		if err != nil {
			return nil, err
		}
		row := slices.Concat(o.within.prefix, o.by.SortKey(value), id[:])
		if o.cursor == nil || o.compare(row, o.cursor) > 0 {
			rows = append(rows, row)
		}
	}
	slices.SortFunc(rows, o.compare)
	return rows[:min(len(rows), o.q.Limit+1)], nil
}
