package figures

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/storage/store"
)

// narrowAfter is how many records a search for a figure's records may read in vain before it filters by the index.
//
// Reading a record takes about a hundred times as long as reading its id from the index. So once narrowAfter records
// have been read in vain, the rest is narrowed down by what the index knows. That only saves work: each record that
// remains is still read and judged.
const narrowAfter = 64

// recordsOn returns, from the index, a superset of the records that a figure counts on a day.
func (f *Figures) recordsOn(tx *store.Tx, count *schema.Figure, day tally.Day) ([]crdt.RecordID, error) {
	from, to := f.ends(day, count.Date)
	return f.index.Counted(tx, count, from, to)
}

// equalsCode matches a formula that only compares a field with a code.
var equalsCode = lazyregexp.New(`^(\w+) == "(\w+)"$`)

// conditions turns a query and a figure's formula into index conditions that narrow the records, if there are any.
func (f *Figures) conditions(q Query, count *schema.Figure) (c search.Query, some bool) {
	c.Flagged, c.Conflicted = count.Where == "flagged", count.Where == "conflicted"
	if len(q.Scopes) == 1 && !f.splits() {
		c.Scope = crdt.Scope(q.Scopes[0])
	}
	// The index has only a record's present codes.
	if parts := equalsCode.FindStringSubmatch(count.Where); parts != nil && count.Measure.Over != schema.OverRounds {
		if field, ok := count.Counted.FieldFor(parts[1]); ok && field.Filter && field.Type == schema.Code {
			c.Filters = []search.Filter{{Field: field.Name, Op: search.Equal, Value: parts[2]}}
		}
	}
	return c, c.Flagged || c.Conflicted || c.Scope != "" || c.Filters != nil
}

// candidates is a list of sets of record ids from the index. A figure can count only records that are in all of them.
type candidates []map[crdt.RecordID]struct{}

func (c candidates) lack(id crdt.RecordID) bool {
	return slices.ContainsFunc(c, func(set map[crdt.RecordID]struct{}) bool { _, in := set[id]; return !in })
}

func setOf(ids []crdt.RecordID) map[crdt.RecordID]struct{} {
	set := make(map[crdt.RecordID]struct{}, len(ids))
	for _, id := range ids {
		set[id] = struct{}{}
	}
	return set
}

// candidatesFor returns sets from the index that a record must be in for a figure to count it. It leaves out a
// condition whose part of the index is being rebuilt.
func (f *Figures) candidatesFor(tx *store.Tx, q Query, count *schema.Figure, today tally.Day) (candidates, error) {
	var all candidates
	add := func(ids []crdt.RecordID, known bool, err error) error {
		if known && err == nil {
			all = append(all, setOf(ids))
		}
		if node.CodeOf(err) == node.Unavailable {
			return nil
		}
		return err
	}
	if err := add(f.unended(tx, count, min(q.Range.To, today))); err != nil {
		return nil, err
	}
	if conditions, some := f.conditions(q, count); some {
		ids, others, err := f.index.Matching(tx, count.Counted.Collection, conditions)
		if err := add(ids, !others, err); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// lastDay is later than any date in a record that the figures count.
const lastDay = tally.Day(3_652_058)

// unended returns the records that were still open on a day, for a figure that counts records until an end date. known
// is false unless that date is an indexed field.
func (f *Figures) unended(
	tx *store.Tx, count *schema.Figure, day tally.Day,
) (ids []crdt.RecordID, known bool, err error) {
	end, ok := count.Counted.FieldFor(count.Until)
	// In a formula, "due" also takes extensions and pauses into account, which the field doesn't.
	if !ok || count.Until == "due" || !end.Sortable || end.Type != schema.Datetime && end.Type != schema.Date {
		return nil, false, nil
	}
	c := count.Counted.Collection
	if ids, err = f.index.Between(tx, c, end, nil, nil); err != nil {
		return nil, false, err
	}
	from, _ := f.ends(day, end)
	_, to := f.ends(lastDay, end)
	later, err := f.index.Between(tx, c, end, from, to)
	return append(ids, later...), true, err
}
