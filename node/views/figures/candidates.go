package figures

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store"
)

// Reading a record takes about a hundred times as long as reading its id from the index. So the records of a day are
// first narrowed down by what the index knows. That only saves work: each one that remains is still read and judged.

// scopeIndex is an Index that can also list a scope's records.
type scopeIndex interface {
	// InScope returns the ids in a scope, or if others is true, those that aren't in it.
	InScope(tx *store.Tx, c *schema.Collection, scope string) (ids []crdt.RecordID, others bool, err error)
}

// candidates are the sets that a record must be in to count.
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

// candidatesFor leaves out a condition whose part of the index is being rebuilt.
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
	if index, ok := f.index.(scopeIndex); ok && len(q.Scopes) == 1 && !f.splits() {
		ids, others, err := index.InScope(tx, count.Counted.Collection, q.Scopes[0])
		if err := add(ids, !others, err); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// lastDay is later than any date in a record that the figures count.
const lastDay = tally.Day(3_652_058)

// unended returns the records of a stock that hadn't ended before a day, if its end is a field with an index.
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
